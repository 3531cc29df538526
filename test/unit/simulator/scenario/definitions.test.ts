import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadSuite } from '../../../../src/cli/test/suite-files.ts';
import { diagnosticBlocks } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { stepText } from '../../../../src/simulator/report/listing/step-text.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { branchInVariant } from '../../../../src/simulator/scenario/variants.ts';
import { cli, inFolder } from '../../../support/cli.ts';

const common = `define:
  claim: INSERT INTO inbox VALUES ($1)
  pay: INSERT INTO payments VALUES ($1)
  handle: [BEGIN, claim, pay, COMMIT]
variants:
  no-claim: {claim: []}
`;
const setup = `id: pay
title: Pay
include: ./common.yaml
databases:
  shop:
    schema: CREATE TABLE inbox (event_id text PRIMARY KEY); CREATE TABLE payments (event_id text)
    roles: {effect: payments}
topics: {orders: {partitions: 1}}
groups: {billing: {topic: orders, reset: earliest}}
actors: {C1: {database: shop, sessions: {other: shop}, group: billing}}
invariants: [one-row-per-event]
`;

function load(text: string, included = common) {
  return loadScenario(setup + text, () => ({ text: included }));
}

function scenarioOf(text: string, included = common) {
  const loaded = load(text, included);
  if (loaded.kind !== 'scenario') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.scenario;
}

function script(text: string, variant?: string): string[] {
  return scenarioOf(text).branches.flatMap((branch) =>
    branchInVariant(branch, variant).steps.map((step) => stepText(step, [])),
  );
}

function errors(text: string, included = common): string {
  const loaded = load(text, included);
  const blocks = diagnosticBlocks(
    'a/pay.yaml',
    setup + text,
    loaded.kind === 'scenario' ? [] : loaded.diagnostics,
    'en',
  );
  return blocks.map((block) => block.split('\n')[0]).join('\n');
}

const claim = '{C1: INSERT INTO inbox VALUES ($1), params: [e1]}';
const pay = '{C1: INSERT INTO payments VALUES ($1), params: [e1]}';

describe('using a definition is equivalent to inlining its steps', () => {
  test.each([
    ['steps: [{C1: {do: handle}, params: [e1]}]', `C1: BEGIN, ${claim}, ${pay}, C1: COMMIT`],
    ['steps: [{C1: {do: handle, from: claim, until: commit}, params: [e1]}]', `${claim}, ${pay}`],
    ['steps: [{C1: {do: handle}, fault: {begin: crash-after}}]', '{C1: BEGIN, fault: crash-after}'],
    ['steps: [{C1: {do: handle, from: commit}, fault: {error: 40001}}]', '{C1: COMMIT, fault: {error: 40001}}'],
    ['define: {a: [fetch, BEGIN]}\nsteps: [C1.other: {do: a}]', 'C1: fetch, C1.other: BEGIN'],
    ['define: {fetch: [fetch, ack2], ack2: BEGIN}\nsteps: [C1: {do: fetch}]', 'C1: fetch, C1: BEGIN'],
    ['define: {a: [C1: BEGIN, crash: C1]}\nsteps: [do: a]', 'C1: BEGIN, crash: C1'],
    ['define: {pay: {sql: SELECT 1, as: x}}\nsteps: [{C1: {do: pay}, as: y}]', '{C1: SELECT 1, as: y}'],
    [
      'define: {a: [BEGIN, b, SELECT 2], b: SELECT 1}\nsteps: [{C1: {do: a}, label: l, as: x, fault: {b: lost-reply}}]',
      '{C1: BEGIN, label: l}, {C1: SELECT 1, fault: lost-reply}, {C1: SELECT 2, as: x}',
    ],
  ])('%s', (short, long) => {
    expect(script(short)).toEqual(script(`steps: [${long}]`));
  });

  test.each([
    ['claim: []', 'handle', '{claim: lost-reply}', `C1: BEGIN, ${pay}, C1: COMMIT`],
    ['claim: []', 'handle', '{claim: crash-after}', 'C1: BEGIN, crash: C1'],
    ['claim: []', 'claim', 'crash-before', 'crash: C1'],
    ['claim: []', 'claim', 'lost-reply', ''],
    ['handle: [pay]', 'handle', '{commit: lost-reply}', pay],
  ])('the variant {%s} removes the step of %s with the fault %s', (variant, name, fault, long) => {
    const text = `variants: {v: {${variant}}}\nsteps: [C1: fetch, {C1: {do: ${name}}, params: [e1], fault: ${fault}}]`;
    expect(script(text, 'v')).toEqual(script(`steps: [C1: fetch, ${long}]`));
  });

  test('a step that a variant removes still marks its place', () => {
    const text = 'steps: [C1: {do: handle, until: claim}, {C1: {do: handle, from: claim}, params: [e1]}]';
    expect(script(text, 'no-claim')).toEqual(script(`steps: [C1: BEGIN, ${pay}, C1: COMMIT]`));
  });
});

test('without definitions, an actor may be named "do"', () => {
  const text = setup.replace(/include.*/, '').replace('C1', 'do');
  expect(loadScenario(`${text}steps: [do: BEGIN]`).kind).toBe('scenario');
});

test('each invalid case produces one error at the correct position', () => {
  const doubling = Array.from({ length: 60 }, (_, n) => `  d${n + 1}: [d${n}, d${n}] `).join('\n');
  expect(
    [
      errors('steps: [C1: {do: handel}]'),
      errors('steps: [C1: {do: handle, until: comit}]'),
      errors('steps: [C1: {do: handle, until: begin}]'),
      errors('steps: [{C1: {do: handle}, until: commit}]'),
      errors('steps: [do: handle]'),
      errors('steps: [{C1: {do: handle}, each: x}]'),
      errors('steps: [{C1: {do: handle}, fault: lost-reply}]'),
      errors('variants: {v: {handle: {do: pay, fault: {pai: lost-reply}}}}\nsteps: [C1: {do: handle}]'),
      errors('steps: [C1: {do: a}]\ndefine: {a: [b], b: [a]}'),
      errors(`steps: [C1: {do: d60}]\ndefine:\n  d0: SELECT '${'x'.repeat(9000)}'\n${doubling}`),
      errors('variants: {v: {clam: []}}'),
      errors('variants: {default: {claim: []}}'),
      errors('end: {violates: {no-clam: []}}'),
      errors('steps: [C1: {do: a}]', '\uFEFFdefine:\r\n  a: SELECT 1; SELECT 2\r\n'),
      errors('steps: [C1: {do: a}]', 'define:\n  a: [fetc]'),
      errors('steps: [C1: {do: a}]', 'define:\n  a: "open'),
      errors('steps: [C1: {do: a}]', 'include: ./common.yaml'),
    ].join('\n'),
  ).toMatchInlineSnapshot(`
    "a/pay.yaml:12:18 error unknown-name: there is no definition "handel"; did you mean handle?
    a/pay.yaml:12:33 error unknown-name: there is no step "comit" of handle; did you mean commit?
    a/pay.yaml:12:33 error wrong-value: expected a later step, because nothing runs before this one; found "begin"
    a/pay.yaml:12:28 error wrong-value: expected "from" and "until" next to "do", as in C1: {do: handle, until: commit}
    a/pay.yaml:12:9 error wrong-value: expected an actor to run this definition, as in C1: {do: handle}
    a/pay.yaml:12:28 error modifier-not-here: "each" does not apply to do: handle; remove it or move it to the right step
    a/pay.yaml:12:35 error wrong-value: expected a mapping from operations to faults, such as {commit: lost-reply}
    a/pay.yaml:12:42 error unknown-name: there is no step "pai" of pay (--variant v); did you mean pay?
    a/pay.yaml:13:22 error wrong-value: expected a definition that does not use itself; found "a → b → a"
    a/pay.yaml:12:9 error wrong-value: expected at most 2 MiB and 100000 steps after all definitions and variants are expanded
    a/pay.yaml:12:16 error unknown-name: there is no definition "clam"; did you mean claim?
    a/pay.yaml:12:12 error reserved-name: "default" is a reserved word; choose another name
    a/pay.yaml:12:18 error unknown-name: there is no variant "no-clam"; did you mean no-claim?
    a/common.yaml:2:16 error several-statements: a step can have only one SQL statement; move this one to a separate step
    a/common.yaml:2:7 error unknown-name: there is no definition "fetc"; did you mean fetch?
    a/common.yaml:2:6 error yaml-syntax: invalid YAML: unclosed quote; add the closing quote
    a/common.yaml:1:1 error unknown-key: unknown key "include"; available: databases, topics, events, groups, processes, actors, invariants, define, variants"
  `);
});

test('an expectation has its own line, or the line of the use if it is included', () => {
  const define = 'define: {a: {sql: SELECT 1, expect: {count: 2}}}';
  const lineIn = (text: string) => scenarioOf(text, define).branches[0]?.steps[0]?.expect?.count?.line;
  expect([lineIn(`steps: [C1: {do: a}]\n${define}`), lineIn('steps: [C1: {do: a}]')]).toEqual([13, 12]);
});

describe('commands', () => {
  const twice = `${setup}steps:
  - {C1: {do: handle}, params: [e1]}
branches:
  again:
    steps:
      - {C1: {do: retry}, params: [e1]}
      - check: {violates: {no-claim: [one-row-per-event]}}
define:
  retry: INSERT INTO payments SELECT $1::text EXCEPT SELECT event_id FROM inbox
end: {violates: {default: [], no-claim: [one-row-per-event]}}
`;
  const inProject = (use: (run: (line: string) => ReturnType<typeof cli>, folder: string) => Promise<void>) =>
    inFolder((cwd) => {
      writeFileSync(join(cwd, 'common.yaml'), common);
      writeFileSync(join(cwd, 'pay.yaml'), twice);
      return use((line) => cli(line.split(' '), { cwd }), cwd);
    });

  test('test, show and compare know the variants', () =>
    inProject(async (run) => {
      const tested = await run('test . -u --reporter tap');
      expect([tested.code, tested.out.match(/^(not )?ok.*/gm)]).toMatchInlineSnapshot(`
        [
          0,
          [
            "ok 1 - pay",
            "ok 2 - pay.no-claim",
          ],
        ]
      `);
      expect((await run('show pay.yaml')).out).toMatch(/\* default +the steps as written\n +no-claim +replaces claim/);
      expect((await run('compare pay.yaml default no-claim')).out).toMatchInlineSnapshot(`
        "pay · Pay
        pay: variant default: the steps as written
        pay: variant no-claim, deliberate bug: replaces claim

        Branch 1 of 1: again

        1  C1 begins a transaction

        The first difference
        ── default ─────────────────────────────────────────────────────────────────────
        2  C1 inserts into inbox                                                   1 row
        ≠  INSERT INTO inbox VALUES ('e1')
        ── no-claim ────────────────────────────────────────────────────────────────────
        ≠  this variant has no such step

        3  C1 inserts into payments                                                1 row
           INSERT INTO payments VALUES ('e1')

        ── default ─────────────────────────────────────────────────────────────────────
        4  C1 commits
        ≠  inbox
             event_id
           + e1
           payments
             event_id
           + e1
        ── no-claim ────────────────────────────────────────────────────────────────────
        3  C1 commits
           payments
             event_id
           + e1
        ≠  unchanged: inbox empty

        ── default ─────────────────────────────────────────────────────────────────────
        5  C1 inserts into payments                                      no rows changed
           INSERT INTO payments SELECT 'e1'::text EXCEPT SELECT event_id FROM inbox
        ── no-claim ────────────────────────────────────────────────────────────────────
        4  C1 inserts into payments                                                1 row
           INSERT INTO payments SELECT 'e1'::text EXCEPT SELECT event_id FROM inbox
        ≠  payments
        ≠    event_id
        ≠    e1
        ≠  ✗ e1
        ≠  ✗ Invariant one-row-per-event fails here: e1 has 2 rows in shop.payments.
        ≠  unchanged: inbox empty

        ── default ─────────────────────────────────────────────────────────────────────
        6  current state
        ≠  tables: inbox 1 row, payments 1 row
           Kafka: orders empty
        ── no-claim ────────────────────────────────────────────────────────────────────
        5  current state
        ≠  tables: inbox empty, payments 2 rows
           Kafka: orders empty

        What you saw
        ── default ─────────────────────────────────────────────────────────────────────
           at the end: inbox 1 row, payments 1 row
           ✓ Invariant one-row-per-event holds.
        ── no-claim ────────────────────────────────────────────────────────────────────
           at the end: inbox empty, payments 2 rows
           ✗ Invariant one-row-per-event is violated, as expected:
             step 4: e1 has 2 rows in shop.payments.
        "
      `);
    }));

  test('a counterexample is self-contained, and its token depends on the included file', () =>
    inProject(async (run, folder) => {
      const { out } = await run('explore pay.yaml --variant no-claim --save found.yaml --format json');
      const replay = `run pay.yaml --replay ${/2\.[0-9a-f]{12}\.[\w-]+/.exec(out)?.[0]}`;
      const violated = { code: 0, out: expect.stringContaining('one-row-per-event') };
      expect(await run(replay)).toMatchObject(violated);
      writeFileSync(join(folder, 'common.yaml'), common.replace('claim: []', 'pay: []'));
      expect((await run(replay)).code).toBe(2);
      expect(await run('run found.yaml')).toMatchObject(violated);
    }));

  test('invalid SQL fails a variant even if it violates what it should', () =>
    inProject(async (run, folder) => {
      writeFileSync(join(folder, 'common.yaml'), common.replace('claim: []', 'handle: [pay, SELECT FROM nowhere]'));
      expect((await run('run pay.yaml --variant no-claim')).code).toBe(1);
    }));

  test.each([common, 'define: ['])('an included file is watched, whether or not it is valid', (text) =>
    inProject(async (_, folder) => {
      const paths = [join(folder, 'pay.yaml'), join(folder, 'common.yaml')] as const;
      writeFileSync(paths[1], text);
      expect(loadSuite([paths[0]], {}, 'en').entries[0]?.inputs).toEqual(paths);
    }),
  );
});

import { expect, test } from 'vitest';
import { computeChallengeVersion } from '../../../../src/course/challenge/challenge-version.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';

const files = {
  text: `id: pay
title: Pay once
include: [./shared.yaml]
databases:
  shop:
    schema: |
      CREATE TABLE payments (event_id text);
  audit: { schema: ./audit.sql }
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1, title: Lamp, amount: 5 } }] }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing:
    program: handler
    database: shop
    group: billing
    code: |
      INSERT INTO payments VALUES (:event_id)
      commit offset
invariants:
  - { name: once, database: shop, sql: "SELECT 'a  b' FROM payments OFFSET 1", message: Paid twice. }
steps:
  - { do: work }
challenge:
  goal: Store each payment once.
  max-faults: 1
  solution: { schema: { shop: }, code: { billing: commit offset } }
`,
  'shared.yaml': 'define:\n  work:\n    - { run: billing, say: It pays. }\n',
  'audit.sql': 'CREATE TABLE notes (note text);\n',
};

function computeVersion(edit: (text: string) => string): string {
  const { text = '', ...attached } = Object.fromEntries(
    Object.entries(files).map(([name, content]) => [name, edit(content)]),
  );
  return computeChallengeVersion(loadFile({ target: 'pay', path: 'pay.yaml', name: 'pay.yaml', text, attached }, 'en'));
}

const version = computeVersion((text) => text);

function computeAfterEdit(before: string, after: string): string {
  expect(Object.values(files).join('')).toContain(before);
  return computeVersion((text) => text.replaceAll(before, after));
}

test('a later release must compute the same version, or it would invalidate stored grades', () => {
  expect(version).toMatchInlineSnapshot(`"a30084ea3977"`);
});

test.each([
  ['line endings', '\n', '\r\n'],
  ['a BOM', 'id: pay', '\ufeffid: pay'],
  ['a YAML comment', 'steps:', '# The input\nsteps:'],
  ['YAML style', '{ topic: orders, reset: earliest }', '\n    topic: "orders"\n    reset: earliest'],
  ['a comment in the code', '      commit offset', '      -- TODO\n        commit offset -- last'],
  ['a comment in a schema', '(event_id text)', '(\n        event_id text -- the key\n      )'],
  ['a comment in a schema file', '(note text);', '(note text); -- unused'],
  ['the title and the takeaway', 'title: Pay once', 'title: Pay\nteaches: Use a key.'],
  ['a translation', 'Store each payment once.', '{ en: Store it once., ru: Сохраните один раз. }'],
  ['hints', '  max-faults', '  hints: [Use a key.]\n  max-faults'],
  ['test solutions', '  max-faults', '  must-lose: { idle: { code: { billing: SELECT 1 } } }\n  max-faults'],
  ["an invariant's message", 'Paid twice.', 'Duplicated.'],
  ['narration in an included file', 'It pays.', 'It charges.'],
])('%s cannot affect a verdict', (_, before, after) => {
  expect(computeAfterEdit(before, after)).toBe(version);
});

test.each([
  ['an invariant', 'OFFSET 1', 'OFFSET 2'],
  ['a string in SQL', "'a  b'", "'a b'"],
  ['a field that is named like prose', 'title: Lamp', 'title: Desk'],
  ['the type of a field', 'amount: 5', 'amount: "5"'],
  ['the starter code', '(:event_id)', '(:title)'],
  ['the starter schema', '(event_id text)', '(event_id text UNIQUE)'],
  ['a schema file', 'note text', 'note integer'],
  ['an included step', 'run: billing,', 'run: billing, times: 2,'],
  ['a grading key', 'max-faults: 1', 'max-faults: 2'],
  ['the editable parts', 'schema: { shop: }, ', ''],
])('%s makes a new version', (_, before, after) => {
  expect(computeAfterEdit(before, after)).not.toBe(version);
});

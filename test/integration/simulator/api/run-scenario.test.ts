import '../../../support/built.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { assertScenario, runScenario, ScenarioError, type ScenarioOptions, type ScenarioResult } from 'inbox-sim';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import type { PgliteServer } from '../../../../src/servers/postgres/pglite/pglite-server.ts';
import { renderSnapshot } from '../../../../src/simulator/stored/snapshot/snapshot.ts';
import { createCase, findVariantCase } from '../../../../src/simulator/suite/cases.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { bundledText } from '../../../support/bundled.ts';
import { cli, inFolder, script } from '../../../support/cli.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';

/** A scenario with actors and its own database. It expects empty tables unless `end` says otherwise. */
function own(
  steps: string,
  { schema = 'CREATE TABLE t(id int PRIMARY KEY)', actors = ['A'], end = '[]' }: Partial<OwnParts> = {},
): string {
  return `id: own
title: A row is written twice
teaches: The key refuses the second.
databases: { shop: { schema: ${JSON.stringify(schema)} } }
actors: { ${actors.map((name) => `${name}: { database: shop }`).join(', ')} }
end: { tables: { shop.t: ${end} } }
steps:
${steps}
`;
}

interface OwnParts {
  readonly schema: string;
  readonly actors: readonly string[];
  readonly end: string;
}

const twice = own('  - A: INSERT INTO t VALUES (1)\n  - A: INSERT INTO t VALUES (1)\n    expect: { error: 23505 }', {
  end: '[[1]]',
});

const refused = own('  - A: SELECT set_config(lower($$SEARCH_PATH$$), $$x$$, false)');

/** Saves a text to a file and plays it. */
function played(text: string, options?: ScenarioOptions): Promise<ScenarioResult> {
  return inFolder((folder) => {
    writeFileSync(join(folder, 'own.yaml'), text);
    return runScenario(join(folder, 'own.yaml'), options);
  });
}

describe('a result', () => {
  test('reads well as a snapshot', async () => {
    expect(await played(twice)).toMatchInlineSnapshot(`
      {
        "id": "own",
        "problems": [],
        "text": "own · A row is written twice
      The key refuses the second.

      1  A · INSERT INTO t VALUES (1)
           sql             INSERT 0 1

         shop.t
           id
         + 1

      2  A · INSERT INTO t VALUES (1)
           sql             error 23505     t_pkey

      As announced: what the scenario promises is what happened.
      ",
        "variant": null,
        "verdict": "as-announced",
      }
    `);
  });

  test('says why a run did not end as expected', async () => {
    expect(
      await played(own('  - A: SELECT nope FROM t\n  - A: SELECT 1 AS n\n    expect: { rows: [[2]] }')),
    ).toMatchInlineSnapshot(`
      {
        "id": "own",
        "problems": [
          "line 8: no error expected, found 42703",
          "line 10: rows: expected ["2"], found ["1"]",
        ],
        "text": "own · A row is written twice
      The key refuses the second.

      1  A · SELECT nope FROM t
           sql             error 42703
           SELECT nope FROM t
                  ^
           line 8: no error expected, found 42703

      2  A · SELECT 1 AS n
           sql             SELECT 1
             n
             1
           line 10: rows: expected ["2"], found ["1"]

      end
         step 1, line 8: no error expected, found 42703
         step 2, line 10: rows: expected ["2"], found ["1"]

      Not as announced: something else happened than the scenario promises.
      Again: inbox-sim run own
      ",
        "variant": null,
        "verdict": "not-as-announced",
      }
    `);
  });

  test('has the trace outside the keys that are compared', async () => {
    const result = await runScenario('duplicate-900');
    const { id, variant, verdict, problems, text } = result;
    expect(result).toStrictEqual({ id, variant, verdict, problems, text });
    const { out } = await cli(['run', 'duplicate-900', '--format', 'json']);
    const { picture, ...stored } = JSON.parse(out);
    expect(result.trace).toEqual(stored);
    expect(picture.title.en).toBe('The same event arrives twice');
  });

  test('has the warnings that the command writes to stderr', async () => {
    await inFolder(async (folder) => {
      const file = join(folder, 'own.yaml');
      writeFileSync(file, own('  - A: SELECT nope FROM t', { actors: ['A', 'B'] }));
      const { err } = await cli(['run', file]);
      expect(err).toContain('warning unused-actor');
      expect(err).toContain('PostgreSQL says: column "nope" does not exist\n');
      expect((await runScenario(file)).notes).toBe(err);
    });
  });

  describe('text', () => {
    let server: PgliteServer;
    beforeAll(() => {
      server = openServer();
    });
    afterAll(() => server.close());

    test.each([
      ['two-events-901', undefined],
      ['duplicate-900', 'no-inbox'],
      ['duplicate-900', 'inbox'],
    ])('is the snapshot of %s %s', async (id, variant) => {
      const scenario = loadValidScenario(bundledText(id));
      const suiteCase = variant === undefined ? createCase(scenario, null) : findVariantCase(scenario, variant);
      const runs = await runAllBranches(scenario, server, { variant: suiteCase?.variant ?? undefined });
      const result = await runScenario(id, { variant });
      expect([result.id, result.variant]).toEqual([id, variant ?? null]);
      expect(result.text).toBe(suiteCase && renderSnapshot(suiteCase, runs));
    });
  });
});

describe('a scenario', () => {
  test('is the same by relative path, absolute path and URL', async () => {
    await inFolder(async (folder) => {
      const file = join(folder, 'with blank.yaml');
      writeFileSync(file, twice);
      const [first, ...others] = await Promise.all(
        [file, relative(process.cwd(), file), pathToFileURL(file)].map((target) => runScenario(target)),
      );
      expect(first?.verdict).toBe('as-announced');
      expect(others).toEqual([first, first]);
    });
  });

  test('can read an SQL file next to it', async () => {
    await inFolder(async (folder) => {
      writeFileSync(join(folder, 'own.sql'), 'CREATE TABLE t(id int PRIMARY KEY)');
      writeFileSync(join(folder, 'own.yaml'), twice.replace(/schema: ".*?"/, 'schema: ./own.sql'));
      expect((await runScenario(pathToFileURL(join(folder, 'own.yaml')))).problems).toEqual([]);
    });
  });
});

describe('a scenario that cannot be run', () => {
  const loop = 'DO $$ BEGIN LOOP END LOOP; END $$';
  const cases: [what: string, text: string | null, options: ScenarioOptions, flags: string[]][] = [
    ['is missing', null, {}, []],
    ['is invalid', 'id: own\nstpes: []\nactors: 1\n', {}, []],
    ['has no such variant', bundledText('duplicate-900'), { variant: 'inbx' }, ['--variant', 'inbx']],
    ['has no variants', twice, { variant: 'inbox' }, ['--variant', 'inbox']],
    ['changes a protected setting', refused, {}, []],
    ['has a schema that PostgreSQL rejects', own('  - A: SELECT 1', { schema: 'CREATE TABLE t(a itn)' }), {}, []],
    [
      'has a schema that never ends',
      own('  - A: SELECT 1', { schema: loop }),
      { statementTimeout: 1000 },
      ['--statement-timeout', '1s'],
    ],
  ];

  withSlowRows(test, {
    except: [
      'is missing',
      'is invalid',
      'has no such variant',
      'has no variants',
      'changes a protected setting',
      'has a schema that PostgreSQL rejects',
    ],
  }).each(cases)("because it %s rejects with the command's message", async (_what, text, options, flags) => {
    await inFolder(async (folder) => {
      const file = join(folder, 'own.yaml');
      if (text !== null) writeFileSync(file, text);
      const { err } = await cli(['run', file, ...flags]);
      expect(err).toMatch(/^inbox-sim: ./);
      const error = await runScenario(file, options).catch((error: unknown) => error);
      expect(error).toBeInstanceOf(ScenarioError);
      expect(`inbox-sim: ${(error as Error).message}\n`).toBe(err);
    });
  });

  test('names the file as it was given', async () => {
    await expect(runScenario('./missing.yaml')).rejects.toThrow(
      new ScenarioError('./missing.yaml cannot be read: there is no such file or folder'),
    );
    await expect(runScenario('duplicate-90')).rejects.toThrow(
      new ScenarioError('there is no scenario "duplicate-90"; did you mean duplicate-900?'),
    );
  });

  test('does not affect the next run', async () => {
    const [broken, next] = await Promise.allSettled([played(refused), played(twice)]);
    expect([broken.status, next.status === 'fulfilled' && next.value.verdict]).toEqual(['rejected', 'as-announced']);
  });
});

describe('the second argument', () => {
  test('names the variant if it is a string', async () => {
    const result = await assertScenario('duplicate-900', 'no-inbox');
    expect(result).toEqual(await runScenario('duplicate-900', { variant: 'no-inbox' }));
    expect(result.variant).toBe('no-inbox');
    await expect(runScenario('duplicate-900', 'no-inbx')).rejects.toThrow('did you mean no-inbox');
  });

  test.each([
    ['varient', 'did you mean variant?'],
    ['statement-timeout', 'did you mean statementTimeout?'],
    [
      'kafka',
      'the options are variant, statementTimeout, scenarioTimeout, memoryLimit, maxRows, postgres, signal, programs, entries, replay',
    ],
  ])('with the unknown option %s rejects', async (name, advice) => {
    const result = assertScenario('duplicate-900', { [name]: 'no-inbox' });
    await expect(result).rejects.toThrow(TypeError);
    await expect(result).rejects.toThrow(`there is no option "${name}"`);
    await expect(result).rejects.toThrow(advice);
  });

  test.each([
    [AbortSignal.abort(), 'an instance of AbortSignal'],
    [0, '0'],
  ])('with %s in place of the options rejects', async (options, found) => {
    await expect(assertScenario('duplicate-900', options as never)).rejects.toThrow(
      new TypeError(`options must be an object, but it is ${found}`),
    );
  });
});

describe('limits', () => {
  const rows = own('  - A: SELECT * FROM generate_series(1, 4)\n    expect: { tag: SELECT 4 }');

  test('apply to one run, which is inconclusive if it reaches one', { tags: 'slow' }, async () => {
    const results = await Promise.all([
      played(rows, { maxRows: 4 }),
      played(rows, { maxRows: 3 }),
      played(own('  - A: SELECT count(*) FROM (SELECT generate_series(1, 1e12)) AS numbers'), {
        scenarioTimeout: 1000,
      }),
      played(rows),
    ]);
    expect(results.map(({ verdict, problems }) => [verdict, ...problems])).toEqual([
      ['as-announced'],
      ['inconclusive', 'line 8: step 1 was stopped: a statement answered more than 3 rows (--max-rows allows more)'],
      [
        'inconclusive',
        'line 8: step 1 was stopped: PostgreSQL has worked longer than 1s for this scenario (--scenario-timeout allows more)',
      ],
      ['as-announced'],
    ]);
  });

  test('use the real clock, even if a test fakes it', async () => {
    vi.useFakeTimers();
    try {
      const endless = own('  - A: SELECT count(*) FROM (SELECT generate_series(1, 1e12)) AS numbers');
      expect((await played(endless, { statementTimeout: 1000 })).problems).toEqual([
        'line 8: step 1 was stopped: a statement took longer than 1s (--statement-timeout allows more)',
      ]);
    } finally {
      vi.useRealTimers();
    }
  });

  test.each([
    [{ statementTimeout: 0 }, 'statementTimeout is 0; it is a whole number from 1 to 86400000'],
    [{ scenarioTimeout: Number.NaN }, 'scenarioTimeout is NaN; it is a whole number from 1 to 86400000'],
    [{ memoryLimit: 1 }, 'memoryLimit is 1; it is a whole number from 256 to 65536'],
    [{ maxRows: 1.5 }, 'maxRows is 1.5; it is a whole number from 1 to 10000000'],
  ])('%j is refused', async (options, message) => {
    await expect(runScenario('duplicate-900', options)).rejects.toThrow(new RangeError(message));
  });
});

test('concurrent runs give the same results as sequential ones', async () => {
  const ids = ['duplicate-900', 'two-events-901', 'commit-lost-in-network', 'duplicate-900'];
  const atOnce = await Promise.all(ids.map((id) => runScenario(id)));
  const oneByOne: ScenarioResult[] = [];
  for (const id of ids) oneByOne.push(await runScenario(id));
  expect(atOnce).toEqual(oneByOne);
  expect(atOnce.map(({ id, verdict }) => [id, verdict])).toEqual(ids.map((id) => [id, 'as-announced']));
});

test('every type of the trace can be imported by name', () => {
  const source = (path: string) => readFileSync(new URL(`../../../../src/${path}`, import.meta.url), 'utf8');
  const words = (text: string) => text.match(/\w+/g) ?? [];
  const document = source('simulator/json-trace/document.ts');
  const declared = [...document.matchAll(/^export (?:interface|type) (\w+)/gm)].flatMap(([, name]) => name ?? []);
  const imported = [...document.matchAll(/^import type \{(.*?)\}/gm)].flatMap(([, names]) => words(names ?? ''));
  const exported = [...source('index.ts').matchAll(/^export type \{([^}]*)\} from '(?!\.\/javascript)/gm)].flatMap(
    ([, names]) => words(names ?? ''),
  );
  expect(exported.sort()).toEqual([...declared, ...imported].sort());
});

describe('the process', { tags: 'slow' }, () => {
  const entry = JSON.stringify(import.meta.resolve('inbox-sim'));

  test('stays alive while a run is running or queued, and exits after the last one', async () => {
    const runs =
      "runScenario('two-events-901'); runScenario('duplicate-900', { maxRows: 9 }).then(({ verdict }) => console.log(verdict));";
    const ended = await script(`const { runScenario } = await import(${entry});\n${runs}`);
    expect(ended).toEqual({ code: 0, signal: null, out: 'as-announced\n', err: '' });
  });
});

import '../../../support/built.ts';
import { getEventListeners } from 'node:events';
import { join } from 'node:path';
import { exploreScenario, runScenario, ScenarioError, validateScenario } from 'inbox-sim';
import { describe, expect, test } from 'vitest';
import { bundledText } from '../../../support/bundled.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { sharedServer } from '../../../support/embedded-server.ts';
import { runWatched } from '../../../support/watched-process.ts';
import { writeFiles } from '../../../support/write-files.ts';

const lesson = 'duplicate-900';

const withStep = (sql: string, schema = 'CREATE TABLE t(id int PRIMARY KEY)') => ({
  yaml: `
    id: own
    title: One statement
    teaches: Nothing.
    databases: { shop: { schema: "${schema}" } }
    actors: { A: { database: shop } }
    end: { tables: { shop.t: [] } }
    steps:
      - A: ${sql}
  `,
});
const endless = withStep('DO $$ BEGIN LOOP END LOOP; END $$');
const noLimits = { statementTimeout: 3_600_000, scenarioTimeout: 3_600_000 };

describe('an inline scenario', () => {
  test('gives the same result as its file', async () => {
    expect(await runScenario({ yaml: bundledText(lesson) })).toStrictEqual(await runScenario(lesson));
  });

  test('may be indented, and has a counterexample that runs', async () => {
    const yaml = bundledText(lesson).replaceAll(/^/gm, '    ');
    const { counterexample, text } = await exploreScenario({ yaml }, { variant: 'no-inbox', faults: [], quick: true });
    expect(text).not.toContain('--replay');
    expect((await runScenario({ yaml: counterexample!.scenario })).problems).toEqual([]);
  });

  test('has a name and a line in errors', async () => {
    const error = await exploreScenario(withStep('SELECT 1', 'CREATE TABLE t(id itn)'), { quick: true }).catch(
      (error) => error,
    );
    expect([error instanceof ScenarioError, error.message]).toEqual([true, expect.stringContaining('<inline>:5')]);
  });
});

describe('exploreScenario', () => {
  test('returns what the command prints', { tags: 'slow' }, async () => {
    const { verdict, violated, text, notes, ...rest } = await exploreScenario(lesson, {
      variant: 'no-inbox',
      quick: true,
    });
    const args = ['explore', lesson, '--quick', '--variant', 'no-inbox'];
    expect(JSON.parse((await cli([...args, '--format', 'json'])).out)).toMatchObject(rest);
    const withoutLauncher = (report: string) => report.replace(/^.*(?=inbox-sim run)/gm, '');
    expect(withoutLauncher(text)).toBe(withoutLauncher((await cli(args)).out));
    expect({ verdict, violated, notes }).toEqual({
      verdict: 'violated',
      violated: ['one-row-per-event', 'marker-with-row'],
      notes: '',
    });
  });

  test('says "held" only after a deep enough search with an invariant', async () => {
    const results = await Promise.all([
      exploreScenario(lesson, { quick: true }),
      exploreScenario(lesson, { budget: { schedules: 1 }, quick: true }),
      exploreScenario(withStep('SELECT 1'), { quick: true }),
    ]);
    expect(results.map(({ verdict, complete }) => [verdict, complete])).toEqual([
      ['held', true],
      ['inconclusive', false],
      ['inconclusive', false],
    ]);
  });
});

test.each([
  ['valid', withStep('SELECT 1').yaml],
  ['invalid', '\uFEFFid: own\r\nstpes: []\r\n'],
  ['missing', null],
])('validateScenario reports a file that is %s as the command does', (kind, yaml) =>
  inFolder(async (folder) => {
    if (yaml !== null) writeFiles(folder, { 'own.yaml': yaml });
    const file = join(folder, 'own.yaml');
    const result = await validateScenario(file);
    expect([result]).toEqual(JSON.parse((await cli(['validate', file, '--format', 'json'])).out));
    expect(result.valid).toBe(kind === 'valid');
    if (yaml !== null) expect(await validateScenario({ yaml })).toEqual({ ...result, file: '<inline>' });
  }),
);

test('an abort stops a queued call and a running statement, but no other call', async () => {
  const first = new AbortController();
  const second = new AbortController();
  const running = runScenario(endless, { ...noLimits, signal: first.signal });
  const queued = runScenario(lesson, { signal: second.signal });
  const other = runScenario(lesson);
  // The result must be the same whenever the abort arrives.
  setTimeout(() => second.abort('second'), 300);
  await expect(queued).rejects.toBe('second');
  first.abort('first');
  await expect(running).rejects.toBe('first');
  expect([(await other).verdict, getEventListeners(first.signal, 'abort')]).toEqual(['as-announced', []]);
});

test('on a real server, results are the same, and an abort leaves nothing behind', { tags: 'slow' }, async () => {
  const { url: postgres, ask } = await sharedServer();
  const listObjects = () => ask('SELECT nspname FROM pg_namespace UNION SELECT rolname FROM pg_roles ORDER BY 1');
  const listLoops = () =>
    ask("SELECT pid FROM pg_stat_activity WHERE query LIKE '%LOOP END LOOP%' AND pid <> pg_backend_pid()");
  expect(await runScenario(lesson, { postgres })).toEqual(await runScenario(lesson));
  const before = await listObjects();
  expect((await exploreScenario(lesson, { postgres, variant: 'no-inbox', faults: [], quick: true })).verdict).toBe(
    'violated',
  );
  const stop = new AbortController();
  const running = runScenario(endless, { ...noLimits, postgres, signal: stop.signal });
  await expect.poll(listLoops, { timeout: 60_000 }).toHaveLength(1);
  stop.abort('stop');
  await expect(running).rejects.toBe('stop');
  expect([await listObjects(), await listLoops()]).toEqual([before, []]);
});

test('the scenario functions leave the calling process alone', { tags: ['slow', 'posix'], timeout: 120_000 }, () =>
  inFolder(async (cwd) => {
    writeFiles(cwd, { 'own.sql': 'CREATE TABLE t(id int PRIMARY KEY)' });
    const body = `
      const own = ${JSON.stringify(withStep('SELECT nope', './own.sql'))};
      const stop = new AbortController();
      const { signal } = stop;
      const results = [(await sim.validateScenario(own)).valid, (await sim.runScenario(own)).verdict];
      results.push((await sim.runScenario(own, { postgres: 'local' })).verdict);
      const huge = { signal, processes: 8, maxFaults: 9, budget: { schedules: 999_999_999 } };
      const calls = Array.from({ length: 12 }, () => sim.exploreScenario('${lesson}', { ...huge, quick: true }));
      calls.push(sim.exploreScenario('${lesson}', { ...huge, postgres: 'local', quick: true }));
      await until(() => fs.readdirSync('tmp').length > 0);
      stop.abort('stop');
      return [...results, ...new Set((await Promise.allSettled(calls)).map(({ reason }) => reason))];`;
    expect(await runWatched(cwd, body)).toEqual([true, 'not-as-announced', 'not-as-announced', 'stop']);
  }),
);

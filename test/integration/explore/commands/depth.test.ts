import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { type Budget, defaultBudget } from '../../../../src/explore/explore-defaults.ts';
import { evaluateExploration } from '../../../../src/explore/report/verdict.ts';
import { type ExploreOptions, exploreScenario, type Handler } from '../../../../src/index.ts';
import { searchSchedules } from '../../../../src/library/explore/search-schedules.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { toBase } from '../../../support/conditions/check.ts';
import {
  consumer,
  exploreJson,
  exploreText,
  idempotentInsert,
  jobQueue,
  withListedConditions,
} from '../../../support/explore-file.ts';
import { openServer } from '../../../support/server.ts';
import { SimulatedTerminal } from '../../../support/terminal.ts';

const correct = (rest = '') => consumer(`${idempotentInsert}\ncommit offset`, { rest });

/** Each letter is one step, and the invariant forbids one order of them. */
const forbidding = (order: string) => `id: order
databases: { d: { schema: "CREATE TABLE t (steps text); INSERT INTO t VALUES ('')" } }
actors: { A: { database: d }, B: { database: d } }
invariants: [{ name: order, sql: "SELECT FROM t WHERE steps = '${order}'", message: Forbidden. }]
steps:
${[...'AABB'].map((name) => `  - ${name}: UPDATE t SET steps = steps || '${name}'`).join('\n')}
`;

async function summarize(yaml: string, options: ExploreOptions) {
  const {
    verdict,
    complete,
    depth,
    conditions = [],
  } = await exploreScenario({ yaml }, withListedConditions(yaml, options));
  const checklist = conditions.map((result) => [result.condition, [result.status, result.depth]]);
  return { verdict, complete, depth, ...Object.fromEntries(checklist) };
}

describe('explore --depth', () => {
  test('finds an order exactly from its depth on', { tags: 'slow' }, async () => {
    const search = (depth: number) => summarize(forbidding('BAAB'), { faults: [], depth });
    expect([await search(1), await search(2), await search(20)]).toEqual([
      { verdict: 'held', complete: false, depth: 1 },
      { verdict: 'violated', complete: false, depth: 2 },
      { verdict: 'violated', complete: true },
    ]);
  });

  test.each(['en', 'ru'])('states the bound of a pass in %s', { tags: 'slow' }, async (lang) => {
    const flags = ['--depth', '1', '--processes', '2', '--faults', 'error', `--lang=${lang}`];
    expect(await exploreText(correct('survives: races'), ...flags)).toMatchSnapshot();
  });

  test('is not complete if it limits only a condition', async () => {
    const { code, complete, depth, conditions } = await exploreJson(correct('survives: races'), '--depth', '1');
    expect([code, complete, depth, conditions]).toMatchObject([0, false, 1, [{ status: 'held', depth: 1 }]]);
  });

  test('tries each single fault at depth 1, also in work that starts later', { tags: 'slow' }, async () => {
    const code = `UPDATE jobs SET state = 'taken' WHERE state = 'new' AND run_at < now()
if row
  UPDATE jobs SET state = 'done'
end`;
    const yaml = jobQueue("('j1', now() + interval '5 minutes')", code);
    expect(await summarize(yaml, { depth: 1, processes: 2 })).toEqual({
      verdict: 'violated',
      complete: false,
      depth: 1,
    });
  });

  test.each([
    ['--program', 'node x.js'],
    ['--postgres', 'local'],
    ['--sample', '5'],
  ])('is refused with %s', async (flag, value) => {
    const { code, err } = await cli(['explore', 'duplicate-900', '--quick', '--depth', '1', flag, value]);
    expect([code, err]).toEqual([2, expect.stringMatching(new RegExp(`--depth.*${flag}`, 's'))]);
  });

  test('is refused by the library where it cannot apply', async () => {
    await expect(exploreScenario('duplicate-900', { depth: 1, postgres: 'local', quick: true })).rejects.toThrow(
      /depth cannot be used/,
    );
    await expect(exploreScenario('duplicate-900', { depth: 0, quick: true })).rejects.toThrow(/depth must be/);
  });
});

describe('a search without --depth', { tags: 'slow' }, () => {
  test('says which depth its budget has finished', async () => {
    const search = (schedules: number) =>
      exploreScenario({ yaml: correct() }, { processes: 2, budget: { schedules }, quick: true });
    const [early, later] = [await search(3), await search(45)];
    expect([early, later]).toMatchObject([
      { verdict: 'inconclusive', text: expect.stringMatching(/Depth 1 is not\s+finished\./) },
      { verdict: 'held', complete: false, depth: 1, text: expect.stringMatching(/Depth 1 is\s+finished\..*ok\?/s) },
    ]);
  });

  test('is inconclusive if a budget ends before depth 1, whoever chose it', async () => {
    const server = openServer();
    const spy = vi.spyOn(defaultBudget, 'schedules', 'get').mockReturnValue(3 as never);
    onTestFinished(() => {
      spy.mockRestore();
      return server.close();
    });
    const evaluate = async (budget?: Budget) => {
      const { signal } = new AbortController();
      return evaluateExploration(
        (await searchSchedules(toBase(correct()), server, { budget, signal, quick: true })).exploration,
      );
    };
    expect([await evaluate(), await evaluate({ schedules: 3 })]).toEqual(['inconclusive', 'inconclusive']);
  });

  test('stops the conditions after depth 1 once something has failed', async () => {
    const yaml = consumer(`commit offset\n${idempotentInsert}`, { rest: 'survives: races' });
    expect(await summarize(yaml, {})).toEqual({ verdict: 'violated', complete: true, races: ['held', 1] });
    expect((await exploreScenario({ yaml })).text).toMatch(/conditions\s+stopped\s+after\s+depth\s+1/);
  });

  test('shows the checklist of depth 1 in a terminal, and then gets the same result as a pipe', () =>
    inFolder(async (cwd) => {
      writeFileSync(join(cwd, 'a.yaml'), correct('survives: races'));
      const args = ['explore', 'a.yaml', '--format', 'json'];
      const terminal = new SimulatedTerminal(args, { cwd });
      expect(await terminal.shown(/races +held to depth 1/)).toContain('The search goes deeper');
      const output = await terminal.shown(/\n\}\n/);
      const document = JSON.parse(output.slice(output.indexOf('{\n')));
      expect(document).toEqual(JSON.parse((await cli(args, { cwd })).out));
      expect([document.complete, document.conditions[0].depth]).toEqual([true, undefined]);
    }));

  const createStarter =
    (beforeInsert: () => unknown): Handler =>
    ({ pool }) =>
    async ({ commitOffset }) => {
      await beforeInsert();
      await pool.query(idempotentInsert.replace(':event_id', "'w1'"));
      await commitOffset();
    };

  test.each<[string, () => unknown, ExploreOptions, number | undefined]>([
    ['stops at depth 1 if only the clients depend on time', () => {}, {}, 1],
    ['goes deeper on request', () => {}, { depth: 99 }, undefined],
    ['goes deeper if the code reads the clock', () => Date.now(), {}, undefined],
    ['goes deeper if the code has a timer', () => new Promise((resolve) => setTimeout(resolve, 10)), {}, undefined],
  ])('pauses %s', async (_, beforeInsert, options, depth) => {
    const programs = { starter: createStarter(beforeInsert) };
    // A member has timers of its own.
    const yaml = correct('survives: pauses').replace('group: starter', '$&\n    subscribe: false');
    const { verdict, conditions } = await exploreScenario({ yaml }, { ...options, programs, faults: ['error'] });
    const [pauses] = conditions ?? [];
    expect([verdict, pauses?.depth, pauses?.notes.join().includes('--depth overrides')]).toEqual([
      'held',
      depth,
      depth === 1,
    ]);
  });
});

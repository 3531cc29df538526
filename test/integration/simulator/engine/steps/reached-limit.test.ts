import { expect, test } from 'vitest';
import { runScenario } from '../../../../../src/index.ts';

const selfSender = `topics: { o: { partitions: 1, records: [{ value: { event_id: e } }] } }
groups: { g: { topic: o, reset: earliest } }
processes: { p: { program: handler, database: d, group: g, code: "send to o\\ncommit offset" } }`;
const poller = (code: string) => `processes: { p: { program: poller, database: d, code: "${code}" } }`;
const oneJobPerPoll = poller(
  'DELETE FROM jobs WHERE n = (SELECT min(n) FROM jobs) RETURNING n\\nif row\\nINSERT INTO done VALUES (:n)\\nend',
);

async function run(setup: string, jobs: number, step: string) {
  const yaml = `id: s
databases: { d: { schema: "CREATE TABLE jobs AS SELECT generate_series(1, ${jobs}) n; CREATE TABLE done (n int)" } }
${setup}
invariants: [{ name: positive, sql: SELECT 1 FROM done WHERE n < 0, message: m }]
steps: [{ run: ${step} }]`;
  return (await runScenario({ yaml })).verdict;
}

const alone = '{ process: p, until: idle }';
const all = '{ until: idle }';

test('a process that a limit stops with work pending is no pass, however it was run', async () => {
  expect([await run(selfSender, 1, alone), await run(selfSender, 1, all), await run(oneJobPerPoll, 30, alone)]).toEqual(
    ['inconclusive', 'inconclusive', 'inconclusive'],
  );
});

test('it passes if it finishes, or only repeats its work', async () => {
  expect([
    await run(oneJobPerPoll, 5, alone),
    await run(oneJobPerPoll, 30, all),
    await run(poller('UPDATE jobs SET n = n'), 1, alone),
  ]).toEqual(['as-announced', 'as-announced', 'as-announced']);
});

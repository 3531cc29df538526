import { afterAll, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { createFault } from '../../../../src/explore/free-run/move.ts';
import { originalSchedule, runManually, withFault } from '../../../../src/explore/stepping/manual-run.ts';
import { isStepOfDeadParticipant, withRestart } from '../../../../src/explore/stepping/restart.ts';
import { findStops } from '../../../../src/explore/stepping/stops.ts';
import { findCodePosition } from '../../../../src/simulator/engine/listings/trace-code.ts';
import type { ScheduledStep } from '../../../../src/simulator/scenario/generate/schedule.ts';
import { eventsOf } from '../../../../src/simulator/trace/steps.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const setup = `id: restart
databases: { d: { schema: CREATE TABLE t (n int PRIMARY KEY); CREATE TABLE u (n int) } }
topics: { in: { partitions: 1, records: [{ value: { n: 1 } }, { value: { n: 2 } }] } }
groups: { g: { topic: in, reset: earliest } }
actors:
  A:
    database: d
    group: g
    listing: |
      BEGIN
      INSERT INTO t VALUES (:n) ON CONFLICT DO NOTHING RETURNING n
      if row
        INSERT INTO u VALUES (:n)
      end
      COMMIT
      commit offset
  B: { database: d, listing: "BEGIN\\nINSERT INTO t VALUES (:n) ON CONFLICT DO NOTHING\\nCOMMIT" }`;

const fetch = '{ A: { fetch: 1 }, as: record }';
const mark = `{ A: "INSERT INTO t VALUES (\${record.value.n}) ON CONFLICT DO NOTHING RETURNING n", as: fresh }`;
const work = `A: "INSERT INTO u VALUES (\${record.value.n})"`;
const finish = ['A: COMMIT', `A: { commit-offset: "\${record.next}" }`];
const handle = [fetch, 'A: BEGIN', mark, `{ ${work}, each: fresh }`, ...finish];
const request = ['B: BEGIN', 'B: INSERT INTO t VALUES (1) ON CONFLICT DO NOTHING', 'B: COMMIT'];

/** Crashes the actor of step `crashed` and restarts it. Returns the later operations, as an actor and a line each. */
async function crashAndRestart(script: readonly string[], crashed: number, kind: 'crash-before' | 'crash-after') {
  const source = `${setup}\nsteps: [${script.join(', ')}]`;
  const scenario = loadValidScenario(source);
  const branch = assertDefined(scenario.branches[0], 'branch');
  const base = { source, scenario, branch: null, variant: null, processes: 1 };
  const execute = async (schedule: readonly ScheduledStep[]) => {
    const outcome = await runManually(base, schedule, server);
    if ('problems' in outcome) throw new Error(JSON.stringify(outcome.problems));
    return outcome.run;
  };
  const original = originalSchedule(branch);
  const stop = assertDefined(findStops((await execute(original)).trace)[crashed], 'stop');
  const steps = withFault(original, branch, stop, createFault(kind, assertDefined(stop.next, 'operation').operation));
  const run = await execute(steps);
  const firstDead = steps.findIndex((_, index) => isStepOfDeadParticipant(run, index));
  const index = firstDead < 0 ? steps.length : firstDead;
  const restart = await withRestart(base, { steps, run }, assertDefined(stop.actor, 'actor'), index, server);
  const { trace, code } = await execute(restart.steps);
  const later = trace.slice(trace.findIndex((event) => event.kind === 'step-began' && event.action === 'restart'));
  const lines = eventsOf(later, 'operation')
    .filter(({ arrived }) => !arrived)
    .map((operation) => operation.actor + (findCodePosition(code, operation)?.line ?? ` ${operation.name}`));
  return { lines: lines.join(', '), isCutShort: restart.isCutShort, skipped: eventsOf(trace, 'step-skipped') };
}

test.each([
  ['in a transaction', handle, 2, 'crash-after', 'A fetch, A1, A2, A4, A6, A7', false],
  ['after COMMIT', handle, 4, 'crash-after', 'A fetch, A1, A2, A6, A7', false],
  ['before its last step', handle, 5, 'crash-before', 'A fetch, A1, A2, A6, A7', false],
  ['after a finished record', [...handle, ...handle], 5, 'crash-after', 'A fetch, A1, A2, A4, A6, A7', false],
  ['in a request', request, 1, 'crash-after', 'B1, B2, B3', false],
  ['after a committed request', [...request, ...request], 2, 'crash-after', 'B1, B2, B3', false],
  [
    'while another actor takes its lock',
    [...handle.slice(0, 3), ...request.slice(0, 2), ...handle.slice(3), 'B: COMMIT'],
    2,
    'crash-after',
    'A fetch, A1, A2, B3, A6, A7',
    false,
  ],
  ['whose script would skip the `if`', handle.with(3, work), 4, 'crash-after', 'A fetch', true],
] as const)('an actor that crashes %s', async (_, script, crashed, kind, lines, isCutShort) => {
  expect(await crashAndRestart(script, crashed, kind)).toEqual({ lines, isCutShort, skipped: [] });
});

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { CachingServerPool } from '../../../../src/explore/reply-cache/caching-server-pool.ts';
import { insertBefore, originalSchedule, runManually } from '../../../../src/explore/stepping/manual-run.ts';
import { findStops } from '../../../../src/explore/stepping/stops.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { type Run, runBranch } from '../../../../src/simulator/engine/run.ts';
import type { ScheduledStep } from '../../../../src/simulator/scenario/generate/schedule.ts';
import { bundledIds, bundledScenario, bundledText } from '../../../support/bundled.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';

let plain: DatabaseServer;
let remembered: CachingServerPool;
beforeAll(() => {
  plain = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
  remembered = new CachingServerPool(plain);
});
afterAll(() => plain.close());

/** Yields one branch at a time, because a branch with its own schema needs another server from the pool. */
function* branchesOf(id: string) {
  const source = bundledText(id);
  const scenario = bundledScenario(id);
  for (const branch of scenario.branches) {
    const server = remembered.serverFor({ ...scenario, databases: branch.databases ?? scenario.databases });
    const world = { source, scenario, branch: branch.name, variant: null, processes: 1 };
    const play = async (steps: readonly ScheduledStep[]): Promise<Run> => {
      const played = await runManually(world, steps, server);
      if ('problems' in played) throw new Error(JSON.stringify(played.problems));
      return played.run;
    };
    yield { scenario, branch, play, server };
  }
}

/** The final state and the verdicts of a run, without its steps. */
function endOf({ world, invariants, trace }: Run): unknown {
  const tables = [...world.databases].flatMap(([database, all]) =>
    [...all].map(([name, table]) => [`${database}.${name}`, [...table.rows()].map(({ values }) => values)]),
  );
  const logs = [...world.partitions].map(([topic, all]) => [
    topic,
    all.map(({ records }) => records.map(({ event }) => event)),
  ]);
  const skipped = trace.filter(({ kind }) => kind === 'step-skipped' || kind === 'fault-unfired').length;
  return { tables, logs, skipped, verdicts: invariants.map(({ name, verdict }) => `${name} ${verdict}`) };
}

describe('an interactive run', () => {
  withSlowRows(test, { except: ['duplicate-900', 'concurrent-duplicate'] }).each(bundledIds())(
    'equals the scenario if nothing is edited: %s',
    async (id) => {
      for (const { scenario, branch, play, server } of branchesOf(id)) {
        const written = endOf(await runBranch(scenario, branch, server));
        expect(endOf(await play(originalSchedule(branch)))).toEqual(written);
      }
    },
  );

  withSlowRows(test, { except: ['two-events-901'] }).each([
    'duplicate-900',
    'two-events-901',
    'relay-crash-after-ack',
    'commit-lost-in-network',
    'processed-events',
  ])(
    'reaches the same final state wherever a turn is split, once or twice: %s',
    async (id) => {
      const [first] = branchesOf(id);
      const { branch, play } = assertDefined(first, 'branch');
      const steps = originalSchedule(branch);
      const whole = await play(steps);
      const nothing: ScheduledStep = { yaml: 'say: {en: nothing, ru: nothing}' };
      for (const stop of findStops(whole.trace)) {
        const divided = insertBefore(steps, branch, stop, nothing);
        if (divided === null) continue;
        const once = await play(divided);
        expect(endOf(once), `before event ${stop.at}`).toEqual(endOf(whole));
        const next = findStops(once.trace).find(({ at, sentOperations }) => at > stop.at && sentOperations.length > 0);
        const again = next && insertBefore(divided, branch, next, nothing);
        if (again) expect(endOf(await play(again)), `and before event ${next.at}`).toEqual(endOf(whole));
      }
    },
    120_000,
  );
});

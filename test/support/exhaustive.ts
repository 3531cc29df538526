import { actorCallSites } from '../../src/explore/explored-actors.ts';
import { prepareSetup } from '../../src/explore/free-run/setup.ts';
import type { StateTracker } from '../../src/explore/reply-cache/server-state.ts';
import type { FaultBound } from '../../src/explore/search/bound.ts';
import { Explorer } from '../../src/explore/search/explorer.ts';
import {
  buildFaultMatrix,
  collectUnavoidable,
  countSchedules,
  postOrder,
} from '../../src/explore/search/state-graph.ts';
import type { DatabaseServer } from '../../src/servers/postgres/database.ts';
import { loadValidScenario } from './play.ts';

export const noFaults: FaultBound = { faults: [], maxFaults: 0, crashes: 0 };

/** A server whose states never merge, so every schedule is run separately to its end. */
export function naively(plain: DatabaseServer): DatabaseServer & StateTracker {
  let states = 0;
  let readsIds = false;
  const told: StateTracker & Pick<DatabaseServer, 'reset'> = {
    get state() {
      return ++states;
    },
    openSessions: [],
    takeQueries: () => null,
    cachedReply: () => null,
    loadReplies: async () => {},
    setSqlTraits: ({ transactionIds }) => {
      readsIds = transactionIds !== undefined;
    },
    // Nothing is restored, so the ids are the real ones, counted from the start of the schedule.
    reset: async () => {
      await plain.reset();
      if (readsIds) plain.relocateTransactionIds?.();
    },
    stopClock: () => {},
    separateDatabases: () => {},
    rowsIdOf: () => ++states,
  };
  return new Proxy(plain, {
    get: (target, name) => {
      const value: unknown = Reflect.get(name in told ? told : target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  }) as DatabaseServer & StateTracker;
}

export async function explored(
  source: string,
  bound: FaultBound,
  on: DatabaseServer & StateTracker,
  processes = 1,
  tracksErrors = false,
) {
  const scenario = loadValidScenario(source);
  const [branch] = scenario.branches;
  const world = { source, scenario, branch: branch?.name ?? null, variant: null, processes };
  const explorer = await Explorer.open({ ...prepareSetup(world), tracksErrors }, on, bound);
  while ((await explorer.explore()) || explorer.continueWithLateWork());
  const { size: states, refused, endlessPaths } = explorer.space;
  const unavoidable = collectUnavoidable(explorer.root, postOrder(explorer.root));
  const graph = postOrder(explorer.root);
  const cells = buildFaultMatrix(
    explorer.root,
    new Map(explorer.setup.scenario.processes.map(({ name }) => [name, name])),
    [],
    graph,
    actorCallSites(explorer.setup),
  );
  const distinct = (values: readonly unknown[]) => [...new Set(values.map((value) => JSON.stringify(value)))].sort();
  return {
    ends: countSchedules(explorer.root),
    /** What a report says besides the end states. */
    findings: {
      cells: distinct(cells.byCallSite.map((cell) => ({ ...cell, violated: cell.violated.toSorted() }))),
      errors: distinct(graph.flatMap(({ errors }) => errors ?? [])),
      work: [...explorer.work.inSchedules].sort(),
    },
    unavoidable,
    played: explorer.executedCounts.schedules,
    states,
    refused,
    endless: endlessPaths,
  };
}

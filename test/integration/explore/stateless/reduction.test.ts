import { afterAll, beforeAll, expect, test } from 'vitest';
import { FAULT_KINDS, type FaultKind } from '../../../../src/common/model/fault.ts';
import { prepareSetup } from '../../../../src/explore/free-run/setup.ts';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import { Explorer } from '../../../../src/explore/search/explorer.ts';
import type { GlobalState } from '../../../../src/explore/search/global-state.ts';
import type { SearchState } from '../../../../src/explore/search/search-state.ts';
import { buildFaultMatrix, countSchedules, postOrder, type State } from '../../../../src/explore/search/state-graph.ts';
import { StatelessSearch } from '../../../../src/explore/stateless/stateless-search.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { historyWorld } from '../../../support/explore.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
});
afterAll(() => server.close());

const cases: [variant: string, processes: number, partitions: number[], faults: readonly FaultKind[], time?: string][] =
  [
    ['check-then-insert', 2, [0], []],
    ['offset-first', 2, [0], ['lost-reply']],
    ['split-inbox-first', 1, [0], FAULT_KINDS],
    ['highest-offset', 1, [0, 1], ['error']],
    ['offset-first', 1, [0], ['crash-after'], '8d'],
    ['inbox', 1, [0, 1], [], '8d'],
  ];

// The cached search covers every order; explorer.test.ts compares it with an exhaustive run.
withSlowRows(test, { except: ['split-inbox-first'] }).each(cases)(
  'the reduction loses no end state: %s, %i processes, %j, %j',
  async (variant, processes, partitions, faults, time) => {
    const source = historyWorld(partitions) + (time ? `  - advance: ${time}\n` : '');
    const setup = prepareSetup({ source, scenario: loadValidScenario(source), branch: null, variant, processes });
    const bound = { faults, maxFaults: 1, crashes: 1 };
    const cached = new CachingServer(server);
    const all = await Explorer.open(setup, cached, bound);
    while (await all.explore());
    const keyOf = ({ serverStateId, shared, locals, invariants }: GlobalState) =>
      [cached.rowsIdOf(serverStateId), ...[shared, ...locals, ...invariants].map(({ id }) => id)].join();
    const reached = new Set<string>();
    const reduced = new StatelessSearch(setup, cached, {
      bound,
      onEnd: (run) => reached.add(keyOf(all.interner.capture(run))),
    });
    while (await reduced.runNext());

    const ends = (postOrder(all.root) as SearchState[]).filter(({ violated }) => violated);
    expect(reached).toEqual(new Set(ends.map(({ globalState }) => keyOf(globalState))));
    const programs = new Map(setup.scenario.processes.map(({ name, program }) => [name, program]));
    const resultsOf = (root: State) => ({
      ends: countSchedules(root)
        .map(({ violated }) => violated.join())
        .sort(),
      cells: buildFaultMatrix(root, programs)
        .byCallSite.map((cell) => [cell.operation, cell.occurrence, cell.fault, cell.violated.toSorted()].join())
        .sort(),
    });
    expect(resultsOf(reduced.tree.root)).toEqual(resultsOf(all.root));
    expect(reduced.executedSchedules).toBeLessThanOrEqual(
      countSchedules(all.root).reduce((sum, { count }) => sum + count, 0n),
    );
  },
);

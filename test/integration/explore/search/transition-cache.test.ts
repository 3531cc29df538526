import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { FAULT_KINDS } from '../../../../src/common/model/fault.ts';
import { type Move, moveText } from '../../../../src/explore/free-run/move.ts';
import { prepareSetup, startRun } from '../../../../src/explore/free-run/setup.ts';
import { CachingServer } from '../../../../src/explore/reply-cache/caching-server.ts';
import { finishAndCheck } from '../../../../src/explore/search/end-check.ts';
import { Explorer } from '../../../../src/explore/search/explorer.ts';
import type { GlobalState } from '../../../../src/explore/search/global-state.ts';
import type { SearchState } from '../../../../src/explore/search/search-state.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { bundledText } from '../../../support/bundled.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer({ limits: { scenarioMilliseconds: 3_600_000 } });
});
afterAll(() => server.close());

/** A fixed sequence of numbers below `count`. */
function numbers(): (count: number) => number {
  let seed = 7;
  return (count) => {
    seed = (seed * 1_103_515_245 + 12_345) % 2_147_483_648;
    return Math.floor((seed / 2_147_483_648) * count);
  };
}

function numbersOf({ serverStateId: state, shared, locals: own, invariants: checks }: GlobalState) {
  return { state, shared: shared.id, own: own.map(({ id }) => id), checks: checks.map(({ id }) => id) };
}

/** An exploration takes most moves from the cache. These tests execute them and compare. */
describe('a cached move has the same result as an executed one', () => {
  withSlowRows(it, { except: ['duplicate-900'] }).each([
    ['duplicate-900', 'inbox', 2],
    ['relay-marks-first', 'claim', 2],
    ['stale-dashboard', null, 1],
    ['retry-is-not-the-cure', 'charge-once', 1],
    ['relay-meets-a-gap', null, 1],
    ['inbox-forgets-first', null, 1],
  ] as const)('%s with %s', async (id, variant, processes) => {
    const source = bundledText(id);
    const scenario = loadValidScenario(source);
    const branch = assertDefined(scenario.branches[0], 'branch').name;
    const stage = prepareSetup({ source, scenario, branch, variant, processes });
    const remembered = new CachingServer(server);
    const explorer = await Explorer.open(stage, remembered, { faults: FAULT_KINDS, maxFaults: 1, crashes: 1 });
    while (explorer.space.size < 800 && (await explorer.explore()));

    const choose = numbers();
    for (let way = 0; way < 25; way++) {
      const run = await startRun(stage, remembered);
      const moves: Move[] = [];
      let state: SearchState = explorer.root;
      for (;;) {
        const edges = (state.edges ?? []).filter(({ to }) => to);
        const edge = edges[choose(edges.length)];
        if (!edge?.to) break;
        await run.take(edge.move);
        moves.push(edge.move);
        state = edge.to;
        const now = numbersOf(explorer.interner.capture(run));
        expect(now, moves.map(moveText).join('; ')).toEqual(numbersOf(state.globalState));
      }
      if (state.edges?.length !== 0 || !state.violated) continue;
      expect((await finishAndCheck(run)).violated, moves.map(moveText).join('; ')).toEqual(state.violated);
    }
  });
});

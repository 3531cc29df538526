// The drain restarts every process, which releases all locks. So no invariant notices a lock that is never released.

import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { CachingServer } from '../reply-cache/caching-server.ts';
import type { Explorer } from '../search/explorer.ts';
import type { SearchState } from '../search/search-state.ts';
import type { State } from '../search/state-graph.ts';
import { type Counterexample, toScenario } from './counterexample.ts';
import { recordSteps } from './schedule-recorder.ts';
import { shortestPaths } from './shortest-paths.ts';

/**
 * Finds the shortest schedule after which a process waits for a lock, and nobody else can move. The scenario has no
 * drain, so it ends with that wait. A poller may wait forever: it is then a standby, and the holder does its work.
 */
export async function findStall(
  { setup, root, space }: Explorer,
  states: readonly State[],
  cachingServer: CachingServer,
  server: DatabaseServer,
): Promise<Counterexample | null> {
  const pollers = setup.scenario.processes.filter(({ program }) => program === 'poller').map(({ name }) => name);
  const isPollerByIndex = space.transitions.participants.map(({ name }) => pollers.includes(name));
  const isStalled = (end: State) =>
    end.edges?.every(({ move }) => move.action === 'late-advance') === true &&
    (end as SearchState).globalState.locals.some(({ state }, index) => state.isWaiting && !isPollerByIndex[index]);
  if (!states.some(isStalled)) return null;
  const [moves = []] = shortestPaths(root, isStalled);
  const steps = await recordSteps(setup, moves, cachingServer);
  cachingServer.release();
  const invariants = ['drained', ...setup.branch.customInvariants.map(({ name }) => name)];
  return toScenario({ ...setup.base, recovery: null }, { steps, without: { invariants } }, server);
}

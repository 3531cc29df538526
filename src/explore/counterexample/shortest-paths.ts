import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import { clockName, type Move } from '../free-run/move.ts';
import { type Edge, postOrder, type State } from '../search/state-graph.ts';

/** A path from the root, as a linked list. */
interface Path {
  readonly state: State;
  /** The preceding path and edge; null at the root. */
  readonly previous: { readonly path: Path; readonly edge: Edge } | null;
}

const faultCost = 1_000_000;
const standbyCost = 200_000;
/** A fault that outlasts the client's retries takes fewer moves, but is rarer. */
const lastingCost = 100_000;
const overlapCost = 50_000;
const switchCost = 1000;

/**
 * Yields the cheapest path to each target state, cheapest first (Dijkstra). Paths are ranked by faults, then by
 * autocommit writes that overlap with other moves, then by switches between participants, then by moves. Time passes
 * right after a fault if it can, as in an outage.
 */
export function* shortestPaths(root: State, isTarget: (state: State) => boolean): Generator<readonly Move[]> {
  const pathsByCost = new Map<number, Path[]>([[0, [{ state: root, previous: null }]]]);
  const expandedKeys = new Set<string>();
  const stateIds = new Map(postOrder(root).map((state, index) => [state, index]));
  const visited = new Set<State>();
  while (pathsByCost.size > 0) {
    const cost = Math.min(...pathsByCost.keys());
    const paths = pathsByCost.get(cost) ?? [];
    pathsByCost.delete(cost);
    for (const path of paths) {
      const { state, previous } = path;
      const lastMover = previous?.edge.move.actor;
      const key = `${stateIds.get(state)} ${lastMover}`;
      if (expandedKeys.has(key)) continue;
      expandedKeys.add(key);
      const hasPendingCommit = state.edges?.some(({ move }) => move.action === IMPLICIT_COMMIT);
      if (!visited.has(state) && !hasPendingCommit && isTarget(state)) yield pathToMoves(path);
      visited.add(state);
      for (const edge of state.edges ?? []) {
        if (!edge.to) continue;
        const extendedCost = cost + moveCost(edge.move, previous?.edge.move);
        const extended = { state: edge.to, previous: { path, edge } };
        const equallyCheap = pathsByCost.get(extendedCost);
        if (equallyCheap) equallyCheap.push(extended);
        else pathsByCost.set(extendedCost, [extended]);
      }
    }
  }
}

function moveCost(move: Move, previous: Move | undefined): number {
  const isOutage = move.actor === clockName && Boolean(previous?.fault);
  const isImplicitCommit = move.action === IMPLICIT_COMMIT;
  const switchesParticipant = move.actor !== previous?.actor;
  let cost = isOutage || isImplicitCommit ? 0 : 1;
  if (switchesParticipant) cost += switchCost;
  if (switchesParticipant && isImplicitCommit) cost += overlapCost;
  if (move.fault !== null || move.isEarly) cost += faultCost;
  if (move.form === 'lasting') cost += lastingCost;
  if (move.action === 'stand-by') cost += standbyCost;
  return cost;
}

function pathToMoves(path: Path): Move[] {
  const moves: Move[] = [];
  for (let { previous } = path; previous; previous = previous.path.previous) moves.push(previous.edge.move);
  return moves.reverse();
}

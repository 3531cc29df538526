import type { Move } from '../free-run/move.ts';
import type { FaultsUsed } from './bound.ts';
import type { GlobalState } from './global-state.ts';
import type { Edge, State } from './state-graph.ts';

/** A node of the graph, identified by its global state and the faults used to reach it. */
export interface SearchState extends State {
  edges: SearchEdge[] | null;
  readonly globalState: GlobalState;
  readonly faultsUsed: FaultsUsed;
  /** Whether everything that is reachable from it without another fault is explored. */
  isDoneWithoutFaults: boolean;
  /** The number of the last search pass that visited this state. */
  lastSearch: number;
}

export interface SearchEdge extends Edge {
  to: SearchState | null;
  /** See `Entrance`. */
  exploredCost: number;
}

export function createEdge(move: Move): SearchEdge {
  return { move, to: null, pruned: false, exploredCost: -1 };
}

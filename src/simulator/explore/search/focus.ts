// The parts of the state graph that a pass of the search can be limited to.

import type { Move } from '../free-run/move.js';
import { countsAsFault } from './bound.js';
import type { SearchEdge, SearchState } from './search-state.js';
import { isExplored } from './state-graph.js';
import { findUsualMove, measureDepth } from './usual-order.js';

/** A part of the graph, as seen from one state of a path. */
export interface Focus {
  /** Whether this part has nothing left to explore behind the edge. */
  skips(state: SearchState, edge: SearchEdge): boolean;
  /** The same part, as seen from the target of the edge. */
  behind(state: SearchState, edge: SearchEdge): Focus;
  /** Call it when it skips every edge of the state. */
  markDone(state: SearchState): void;
}

export const everything: Focus = {
  skips: (_, edge) => isExplored(edge),
  behind: () => everything,
  markDone: () => {},
};

export const withoutFaults: Focus = {
  skips: (_, edge) => isExplored(edge) || countsAsFault(edge.move) || edge.to?.isDoneWithoutFaults === true,
  behind: () => withoutFaults,
  markDone: (state) => {
    state.isDoneWithoutFaults = true;
  },
};

/** An edge, or the start of all schedules. The usual order in a state depends on the move that led there. */
export interface Entrance {
  readonly move: Move | null;
  /** Every continuation that adds at most this depth is explored; -1 if none is. */
  exploredDepth: number;
}

/** The continuations that add at most `depth` to a schedule. */
export class WithinDepth implements Focus {
  /** The edges for which `#usual` was found. The list is replaced if a move turns out to be impossible. */
  #edges: readonly SearchEdge[] | null = null;
  #usual: Move | undefined;

  constructor(
    readonly entrance: Entrance,
    readonly depth: number,
  ) {}

  skips(state: SearchState, edge: SearchEdge): boolean {
    return isExplored(edge) || this.#findDepthBehind(state, edge) <= edge.exploredDepth;
  }

  behind(state: SearchState, edge: SearchEdge): Focus {
    return new WithinDepth(edge, this.#findDepthBehind(state, edge));
  }

  markDone(): void {
    this.entrance.exploredDepth = Math.max(this.entrance.exploredDepth, this.depth);
  }

  #findDepthBehind({ edges }: SearchState, { move }: SearchEdge): number {
    const previous = this.entrance.move;
    if (edges !== this.#edges) this.#usual = findUsualMove(edges?.map((edge) => edge.move) ?? [], previous);
    this.#edges = edges;
    return this.depth - measureDepth(move, this.#usual, previous);
  }
}

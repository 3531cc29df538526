// The parts of the state graph that a pass of the search can be limited to.

import { isEntryConsumer } from '../../common/model/program-module.ts';
import { groupInstances } from '../../simulator/scenario/generate/instances.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { Move } from '../free-run/move.ts';
import { countsAsFault } from './bound.ts';
import type { SearchEdge, SearchState } from './search-state.ts';
import { isExplored } from './state-graph.ts';
import { findUsualMove, measureDepth } from './usual-order.ts';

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

/**
 * A fault costs slightly more than a deviation. Within each depth, the schedules without a fault can then come first: they
 * are far fewer, and their violations mask the others.
 */
const faultSurcharge = 1 / 32;
/** Pays the surcharge for any number of faults that a bound allows. */
export const faultAllowance = 0.5;

/** An edge, or the start of all schedules. The usual order in a state depends on the move that led there. */
export interface Entrance {
  readonly move: Move | null;
  /** Every continuation that costs at most this much is explored; negative if none is. */
  exploredCost: number;
}

/** The moves that a search in order of depth may take, and how far it has got with them. */
export interface Scope {
  excludes(move: Move): boolean;
  /** See `Entrance.exploredCost`. */
  getExploredCost(entrance: Entrance): number;
  setExploredCost(entrance: Entrance, cost: number): void;
}

export const allMoves: Scope = {
  excludes: () => false,
  getExploredCost: (entrance) => entrance.exploredCost,
  setExploredCost: (entrance, cost) => {
    entrance.exploredCost = cost;
  },
};

/** In nearly all schedules, a second instance reads the records again, and so repairs what the first one has lost. */
export function createOneInstanceScope({ processes }: Scenario): Scope | null {
  const spare = groupInstances(processes.filter(isEntryConsumer)).flatMap((instances) => instances.slice(1));
  if (spare.length === 0) return null;
  const costs = new Map<Entrance, number>();
  return {
    excludes: ({ actor, action }) => action !== 'stand-by' && spare.some(({ name }) => name === actor),
    getExploredCost: (entrance) => costs.get(entrance) ?? -1,
    setExploredCost: (entrance, cost) => costs.set(entrance, cost),
  };
}

/** The continuations that add at most `cost` to the depth of a schedule, with the surcharge for faults. */
export class WithinCost implements Focus {
  readonly entrance: Entrance;
  readonly cost: number;
  readonly scope: Scope;
  /** The edges for which `#usual` was found. The list is replaced if a move turns out to be impossible. */
  #edges: readonly SearchEdge[] | null = null;
  #usual: Move | undefined;

  constructor(entrance: Entrance, cost: number, scope: Scope) {
    this.entrance = entrance;
    this.cost = cost;
    this.scope = scope;
  }

  skips(state: SearchState, edge: SearchEdge): boolean {
    if (isExplored(edge) || this.scope.excludes(edge.move)) return true;
    const remainder = this.#findRemainder(state, edge);
    return remainder < 0 || remainder <= this.scope.getExploredCost(edge);
  }

  behind(state: SearchState, edge: SearchEdge): Focus {
    return new WithinCost(edge, this.#findRemainder(state, edge), this.scope);
  }

  markDone(): void {
    const { entrance, cost, scope } = this;
    if (cost > scope.getExploredCost(entrance)) scope.setExploredCost(entrance, cost);
  }

  #findRemainder({ edges }: SearchState, { move }: SearchEdge): number {
    const previous = this.entrance.move;
    if (edges !== this.#edges) this.#usual = findUsualMove(edges?.map((edge) => edge.move) ?? [], previous);
    this.#edges = edges;
    return this.cost - measureDepth(move, this.#usual, previous) - (countsAsFault(move) ? faultSurcharge : 0);
  }
}

import { limits } from '../../common/base/limits.ts';
import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import type { UnsupportedKey } from '../../servers/postgres/database.ts';
import type { Move } from '../free-run/move.ts';
import type { PendingQuery } from '../reply-cache/server-state.ts';
import { countFault, type FaultBound, type FaultsUsed } from './bound.ts';
import { EnabledMoves } from './enabled-moves.ts';
import type { FinalCheckResult } from './end-check.ts';
import type { Focus } from './focus.ts';
import type { GlobalState } from './global-state.ts';
import { IdleStatements } from './idle-statements.ts';
import { createEdge, type SearchEdge, type SearchState } from './search-state.ts';
import { isExplored, postOrder } from './state-graph.ts';
import type { ExecutedMove, MoveFailure, TransitionCache } from './transition-cache.ts';

/** The invariants violated at an end state after the drain, or the reason why PostgreSQL refused to finish the run. */
export type EndVerdict = Omit<FinalCheckResult, 'verdicts'> | UnsupportedKey;

/** The state graph found so far. It runs nothing itself: it grows from cached transitions and reported moves. */
export class StateSpace {
  readonly transitions: TransitionCache;
  readonly #states = new Map<string, SearchState>();
  readonly #endVerdicts = new Map<string, EndVerdict>();
  readonly #enabled: EnabledMoves;
  readonly #idleStatements = new IdleStatements();
  #searchCount = 0;
  /** Queries whose replies are needed to resolve edges, keyed by their JSON. */
  readonly pendingQueries = new Map<string, PendingQuery>();
  foundViolation = false;
  /** The number of paths abandoned because they loop or exceed the limit on moves. */
  endlessPaths = 0;
  /** The number of unsupported statements, by reason. Everything after such a statement stays unexplored. */
  readonly refused = new Map<UnsupportedKey, number>();

  constructor(transitions: TransitionCache, bound: FaultBound) {
    this.transitions = transitions;
    this.#enabled = new EnabledMoves(bound);
  }

  get size(): number {
    return this.#states.size;
  }

  internState(globalState: GlobalState, faultsUsed: FaultsUsed): SearchState {
    const key = `${globalStateKey(globalState)} ${faultsUsed.faults} ${faultsUsed.crashes}`;
    const knownState = this.#states.get(key);
    if (knownState) return knownState;
    const errors = globalState.locals.flatMap((local) => local.state.errors ?? []);
    const state = {
      edges: null,
      violated: null,
      done: false,
      isDoneWithoutFaults: false,
      globalState,
      faultsUsed,
      lastSearch: 0,
      ...(errors.length > 0 && { errors }),
    };
    this.#states.set(key, state);
    return state;
  }

  /**
   * Searches depth-first for a path from `start` to an uncached move or an unchecked end state. `distance` is the number
   * of moves from the root to `start`. Returns null if there is no such path or this pass reaches its limit. On the way it
   * collects pending queries and marks fully explored states as done.
   */
  findPathToUnexplored(start: SearchState, distance: number, startFocus: Focus): SearchEdge[] | null {
    const searchNumber = ++this.#searchCount;
    const states = [start];
    const focuses = [startFocus];
    const path: SearchEdge[] = [];
    for (let visits = 0; visits < limits.explore.statesPerSearch; visits++) {
      const state = states.at(-1);
      const focus = focuses.at(-1);
      if (!state || !focus) return null;
      if (state.lastSearch !== searchNumber) {
        state.lastSearch = searchNumber;
        const uncached = this.#resolveEdges(state, focus);
        if (uncached) return [...path, uncached];
        // An edge back into the current path is a cycle.
        for (const edge of this.expandEdges(state))
          if (edge.to && !edge.pruned && states.includes(edge.to)) this.markEndless(edge);
      }
      // A state also becomes an end if all its moves turn out to be impossible.
      if (state.edges?.length === 0 && !state.done && !this.#reuseVerdict(state)) return path;
      const next = state.edges?.find(
        (edge) => edge.to && edge.to.lastSearch !== searchNumber && !focus.skips(state, edge),
      );
      if (!next?.to) {
        this.#leave(state, focus);
        states.pop();
        focuses.pop();
        path.pop();
      } else if (distance + states.length > limits.explore.moves) this.markEndless(next);
      else {
        path.push(next);
        states.push(next.to);
        focuses.push(focus.behind(state, next));
      }
    }
    return null;
  }

  #leave(state: SearchState, focus: Focus): void {
    const edges = this.expandEdges(state);
    state.done ||= edges.every(isExplored);
    if (!edges.every((edge) => focus.skips(state, edge))) return;
    focus.markDone(state);
    // This pass may reach it again with more depth to spare.
    state.lastSearch = 0;
  }

  expandEdges(state: SearchState): SearchEdge[] {
    const { locals, shared } = state.globalState;
    state.edges ??= this.#enabled
      .list(this.transitions.participants, locals, shared.state, state.faultsUsed)
      .map(createEdge);
    return state.edges;
  }

  /** Gives each of these end states a move, and reopens the states that lead to it. */
  continueEnds(root: SearchState, moves: ReadonlyMap<SearchState, Move>): void {
    for (const [state, move] of moves) state.edges = [createEdge(move)];
    for (const state of postOrder(root) as SearchState[]) {
      state.done &&= state.edges?.every(isExplored) ?? false;
      for (const edge of state.edges ?? []) edge.exploredCost = -1;
    }
  }

  markEndless(edge: SearchEdge): void {
    edge.pruned = true;
    this.endlessPaths++;
  }

  /** Walks back along a path and marks each state as done if all its successors are. */
  markDone(path: readonly SearchState[]): void {
    for (const state of path.toReversed()) {
      state.done ||= this.expandEdges(state).length > 0 && this.expandEdges(state).every(isExplored);
      if (!state.done) return;
    }
  }

  recordMove(state: SearchState, edge: SearchEdge, executed: ExecutedMove): void {
    this.transitions.record(state.globalState, edge.move, executed);
    this.#connect(state, edge, executed.to);
  }

  recordVerdict(state: SearchState, verdict: EndVerdict): void {
    this.#endVerdicts.set(globalStateKey(state.globalState), verdict);
    state.done = true;
    if (typeof verdict === 'string') this.#countUnsupported(verdict);
    else {
      Object.assign(state, verdict);
      this.foundViolation ||= verdict.violated.length > 0;
    }
  }

  /** Applies a cached verdict, if there is one. A verdict does not depend on the number of faults used. */
  #reuseVerdict(state: SearchState): boolean {
    const verdict = this.#endVerdicts.get(globalStateKey(state.globalState));
    if (verdict !== undefined) this.recordVerdict(state, verdict);
    return verdict !== undefined;
  }

  /** Resolves the state's edges from the transition cache. Stops at the first edge that must be run and returns it. */
  #resolveEdges(state: SearchState, focus: Focus): SearchEdge | undefined {
    const edges = this.expandEdges(state);
    const commit =
      this.#idleStatements.prefersCommit(state) && edges.find(({ move }) => move.action === IMPLICIT_COMMIT);
    for (const edge of commit ? [commit, ...edges] : edges) {
      if (edge.to || focus.skips(state, edge)) continue;
      const lookupResult = this.transitions.lookUp(state.globalState, edge.move);
      if (lookupResult === null) return edge;
      if (typeof lookupResult === 'object' && 'query' in lookupResult)
        this.pendingQueries.set(JSON.stringify(lookupResult), lookupResult);
      else this.#connect(state, edge, lookupResult);
    }
    return undefined;
  }

  #connect(state: SearchState, edge: SearchEdge, target: GlobalState | MoveFailure): void {
    if (target === 'impossible') {
      edge.pruned = true;
      state.edges = this.expandEdges(state).filter((otherEdge) => otherEdge !== edge);
    } else if (typeof target === 'string') {
      edge.pruned = true;
      this.#countUnsupported(target);
    } else {
      edge.to = this.internState(target, countFault(state.faultsUsed, edge.move));
      this.#idleStatements.observe(state, edge.move, edge.to);
    }
  }

  #countUnsupported(reason: UnsupportedKey): void {
    this.refused.set(reason, (this.refused.get(reason) ?? 0) + 1);
  }
}

function globalStateKey({ serverStateId, shared, locals, invariants }: GlobalState): string {
  return [serverStateId, shared.id, ...locals.map(({ id }) => id), ...invariants.map(({ id }) => id)].join(' ');
}

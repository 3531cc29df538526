import { limits } from '../base/limits.js';
import type { EngineRefusal } from '../postgres/ports.js';
import { type Bound, type Spent, spend, withFaults } from './bound.js';
import type { KnownMoves, Made, Obstacle } from './known-moves.js';
import type { Deed, Move } from './move.js';
import type { Unasked } from './server-state.js';
import type { Situation } from './situation.js';
import type { Edge, State } from './state-graph.js';

/** A state with all that decides what can come from it. */
export interface KnownState extends State {
  edges: KnownEdge[] | null;
  readonly situation: Situation;
  readonly spent: Spent;
  /** The latest search that has come here. */
  search: number;
}

export interface KnownEdge extends Edge {
  to: KnownState | null;
}

/** What an end comes to once everything has restarted: which invariants are violated, or why nothing is known of it. */
export type EndFound = readonly string[] | EngineRefusal['reason'];

/**
 * The states that have been found within a bound. What follows from moves that were made in other states is added without
 * playing anything.
 */
export class StateSpace {
  readonly #states = new Map<string, KnownState>();
  readonly #ends = new Map<string, EndFound>();
  readonly #known = new Map<string, readonly Move[]>();
  #searches = 0;
  /** Questions to PostgreSQL that decide what comes of moves, by their texts. */
  readonly unasked = new Map<string, Unasked>();
  /** Whether some end violates something. */
  breaks = false;
  /** Schedules that went on and on, so that their ends are unknown. */
  endless = 0;
  /** What PostgreSQL refused, by the reasons: nothing is known of what would have come then. */
  readonly refused = new Map<EngineRefusal['reason'], number>();

  constructor(
    readonly moves: KnownMoves,
    readonly bound: Bound,
  ) {}

  get size(): number {
    return this.#states.size;
  }

  stateOf(situation: Situation, spent: Spent): KnownState {
    const name = `${nameOf(situation)} ${spent.faults} ${spent.crashes}`;
    const known = this.#states.get(name) ?? { edges: null, violated: null, done: false, situation, spent, search: 0 };
    this.#states.set(name, known);
    return known;
  }

  /**
   * The moves from `start`, which is `made` moves from the beginning, up to one that has to be made because nothing is known
   * of it, or to an end that has to be judged. Null where there is none, or after a long search. Takes note of the questions
   * that decide what comes of other moves, and marks the states from which everything is known that can come.
   */
  nextUnknown(start: KnownState, made: number): KnownEdge[] | null {
    const search = ++this.#searches;
    const states = [start];
    const way: KnownEdge[] = [];
    for (let looks = 0; looks < limits.explore.statesPerSearch; looks++) {
      const state = states.at(-1);
      if (!state) return null;
      if (state.search !== search) {
        state.search = search;
        const unknown = this.#unknownEdge(state);
        if (unknown) return [...way, unknown];
        // A way that comes back to one of its states has no end.
        for (const edge of this.edgesOf(state)) if (edge.to && states.includes(edge.to)) this.giveUp(edge);
      }
      // A move may turn out not to exist.
      if (state.edges?.length === 0 && !state.done && !this.#isJudged(state)) return way;
      const next = state.edges?.find(({ to, refused }) => to && !refused && !to.done && to.search !== search);
      if (!next?.to) {
        state.done ||= state.edges?.every(({ to, refused }) => refused || to?.done) ?? false;
        states.pop();
        way.pop();
      } else if (made + states.length > limits.explore.moves) this.giveUp(next);
      else {
        way.push(next);
        states.push(next.to);
      }
    }
    return null;
  }

  edgesOf(state: KnownState): KnownEdge[] {
    state.edges ??= this.#movesFrom(state.situation, state.spent).map((move) => ({ move, to: null, refused: false }));
    return state.edges;
  }

  /** A schedule that goes on and on. */
  giveUp(edge: KnownEdge): void {
    edge.refused = true;
    this.endless++;
  }

  /** Marks the states of a schedule, from its end on, as far as nothing that can come from them is unknown. */
  settle(way: readonly KnownState[]): void {
    for (const state of way.toReversed()) {
      state.done ||=
        this.edgesOf(state).length > 0 && this.edgesOf(state).every(({ to, refused }) => refused || to?.done);
      if (!state.done) return;
    }
  }

  /** Takes note of a move that has been made. */
  learn(state: KnownState, edge: KnownEdge, made: Made): void {
    this.moves.learn(state.situation, edge.move, made);
    this.#lead(state, edge, made.to);
  }

  /** Takes note of what an end has come to. */
  judged(state: KnownState, found: EndFound): void {
    this.#ends.set(nameOf(state.situation), found);
    state.done = true;
    if (typeof found === 'string') this.#refuse(found);
    else {
      state.violated = found;
      this.breaks ||= found.length > 0;
    }
  }

  /** An end is the same whatever has gone wrong on the way to it. */
  #isJudged(state: KnownState): boolean {
    const found = this.#ends.get(nameOf(state.situation));
    if (found !== undefined) this.judged(state, found);
    return found !== undefined;
  }

  /** An edge of which nothing is known, also not from other states. Adds what follows from the others. */
  #unknownEdge(state: KnownState): KnownEdge | undefined {
    for (const edge of [...this.edgesOf(state)]) {
      if (edge.to || edge.refused) continue;
      const found = this.moves.after(state.situation, edge.move);
      if (found === null) return edge;
      if (typeof found === 'object' && 'question' in found) this.unasked.set(JSON.stringify(found), found);
      else this.#lead(state, edge, found);
    }
    return undefined;
  }

  #lead(state: KnownState, edge: KnownEdge, found: Situation | Obstacle): void {
    if (found === 'impossible') {
      edge.refused = true;
      state.edges = this.edgesOf(state).filter((each) => each !== edge);
    } else if (typeof found === 'string') {
      edge.refused = true;
      this.#refuse(found);
    } else edge.to = this.stateOf(found, spend(state.spent, edge.move));
  }

  #refuse(reason: EngineRefusal['reason']): void {
    this.refused.set(reason, (this.refused.get(reason) ?? 0) + 1);
  }

  /** What can happen next, in a fixed order, also with the faults that are left. */
  #movesFrom({ own, shared }: Situation, spent: Spent): Move[] {
    const { ends, senders } = shared.state;
    const moves = own.flatMap(({ state: { next, occurrence, reads, readsAny } }, index) => {
      const ready = reads?.filter(({ log, offset }) => offset !== ends[log]);
      if (next === null || ready?.length === 0) return [];
      const ways = this.#ways(this.moves.acting[index]?.name ?? '', next, spent, occurrence);
      if (!readsAny || !ready || ready.length === 1) return ways;
      // After a fault the consumer sees no record, whichever partition has answered.
      return ways.flatMap((move) =>
        move.fault ? move : ready.map(({ partition }) => ({ ...move, firstPartition: partition })),
      );
    });
    return [...moves, ...[...new Set(senders)].flatMap((actor) => this.#ways(actor, 'arrival', spent))];
  }

  /** A move as it is, and with every fault that is left. There are many states, and each of these moves is one object. */
  #ways(actor: string, deed: Deed, spent: Spent, occurrence = 1): readonly Move[] {
    const key = `${actor} ${deed} ${occurrence} ${spent.faults} ${spent.crashes}`;
    const known =
      this.#known.get(key) ??
      withFaults({ actor, deed, fault: null, ...(occurrence > 1 ? { occurrence } : {}) }, spent, this.bound);
    this.#known.set(key, known);
    return known;
  }
}

function nameOf({ server, shared, own, checks }: Situation): string {
  return [server, shared.id, ...own.map(({ id }) => id), ...checks.map(({ id }) => id)].join(' ');
}

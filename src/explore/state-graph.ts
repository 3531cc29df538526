import { present } from '../base/assert.js';
import type { FaultKind } from '../model/fault.js';
import type { Operation } from '../model/names.js';
import type { Move } from './move.js';

/** A move from one state to another one. */
export interface Edge {
  readonly move: Move;
  /** Null until somebody has made the move, and for ever where the embedded PostgreSQL refuses to go on. */
  to: State | null;
  refused: boolean;
}

/** A state of the world that a free run has come to. Whoever comes to an equal one comes here. */
export interface State {
  /** What can happen next, in a fixed order; null until somebody has looked. */
  edges: Edge[] | null;
  /** Of an end: which invariants are violated once everything has restarted; null elsewhere, and where nobody can tell. */
  violated: readonly string[] | null;
  /** Nothing that can come from here is unknown. */
  done: boolean;
}

/** How many schedules end in what. */
export interface End {
  readonly violated: readonly string[];
  readonly count: bigint;
}

/** Every state that `root` leads to, each behind all that it leads to itself. */
export function backwards(root: State): State[] {
  const ordered: State[] = [];
  const seen = new Set([root]);
  const stack: { readonly state: State; next: number }[] = [{ state: root, next: 0 }];
  for (let top = stack.at(-1); top; top = stack.at(-1)) {
    const edge = top.state.edges?.[top.next++];
    if (!edge) {
      ordered.push(top.state);
      stack.pop();
    } else if (edge.to && !seen.has(edge.to)) {
      seen.add(edge.to);
      stack.push({ state: edge.to, next: 0 });
    }
  }
  return ordered;
}

/**
 * Counts the schedules by what they violate: every way through the graph is one. There may be 250,000 states with many edges
 * each, and an interrupted exploration has a moment for them: `states` are those of {@link backwards}, which takes the longest.
 */
export function endsOf(root: State, states = backwards(root)): End[] {
  const ends = new Map<State, ReadonlyMap<string, End>>();
  for (const state of states) {
    const own = new Map<string, { readonly violated: readonly string[]; count: bigint }>();
    if (state.violated) own.set(state.violated.join(' '), { violated: state.violated, count: 1n });
    for (const { to } of state.edges ?? []) {
      for (const [name, { violated, count }] of (to && ends.get(to)) ?? []) {
        const known = own.get(name);
        if (known) known.count += count;
        else own.set(name, { violated, count });
      }
    }
    ends.set(state, own);
  }
  return [...present(ends.get(root), 'ends').values()].toSorted(
    (one, other) => one.violated.length - other.violated.length,
  );
}

/** What one fault of an operation can do, in any schedule without another one. */
export interface Cell {
  readonly operation: Operation;
  readonly fault: FaultKind;
  /** `masked`: what it could violate is violated without any fault, too. `unknown`: not all has been tried. */
  readonly verdict: 'held' | 'violated' | 'masked' | 'unknown';
  readonly violated: readonly string[];
}

/** What can be violated from each state on if all goes well from there. */
export function violatedWithoutFaults(states: readonly State[]): Map<State, ReadonlySet<string>> {
  const found = new Map<State, ReadonlySet<string>>();
  const nothing: ReadonlySet<string> = new Set();
  for (const state of states) {
    let own = state.violated && state.violated.length > 0 ? new Set(state.violated) : null;
    for (const { move, to } of state.edges ?? []) {
      if (!to || move.fault !== null) continue;
      for (const invariant of found.get(to) ?? nothing) {
        own ??= new Set();
        own.add(invariant);
      }
    }
    found.set(state, own ?? nothing);
  }
  return found;
}

/** One place in a program: its `occurrence`-th operation of that name in a unit of work, from 1. */
export interface CallSite {
  readonly program: string;
  readonly operation: Operation;
  readonly occurrence: number;
}

export type CallSiteCell = Cell & CallSite;

/**
 * Every call site with every fault that has hit it, in the order in which they first came up. `known` is violated without any
 * fault, even if the schedules that show it have not been played. `programs` gives the program of each process.
 */
export function cellsOf(
  root: State,
  programs: ReadonlyMap<string, string>,
  known: readonly string[] = [],
  states = backwards(root),
): { readonly byOperation: Cell[]; readonly byCallSite: CallSiteCell[] } {
  const violated = violatedWithoutFaults(states);
  const anyway = new Set([...present(violated.get(root), 'root'), ...known]);
  const [byOperation, byCallSite] = [new Map<string, FaultResults>(), new Map<string, FaultResults>()];
  const add = (all: Map<string, FaultResults>, key: string, move: Move, to: State) => {
    const results = all.get(key) ?? { move, violated: new Set(), isOpen: false };
    for (const invariant of violated.get(to) ?? []) results.violated.add(invariant);
    results.isOpen ||= !to.done;
    all.set(key, results);
  };
  const reached = new Set([root]);
  for (const state of states.toReversed()) {
    if (!reached.has(state)) continue;
    for (const { move, to } of state.edges ?? []) {
      if (!to) continue;
      if (move.fault === null) reached.add(to);
      else {
        const key = `${move.deed} ${move.fault}`;
        add(byOperation, key, move, to);
        add(byCallSite, `${key} ${programs.get(move.actor)} ${move.occurrence}`, move, to);
      }
    }
  }
  return {
    byOperation: [...byOperation.values()].map((results) => cellOf(results, anyway)),
    byCallSite: [...byCallSite.values()].map((results) => {
      const { actor, occurrence = 1 } = results.move;
      const { operation, ...cell } = cellOf(results, anyway);
      return { program: present(programs.get(actor), 'program'), operation, occurrence, ...cell };
    }),
  };
}

/** What the moves of one cell lead to; `move` is the first of them. */
interface FaultResults {
  readonly move: Move;
  readonly violated: Set<string>;
  isOpen: boolean;
}

function cellOf({ move, violated, isOpen }: FaultResults, anyway: ReadonlySet<string>): Cell {
  const own = [...violated].filter((invariant) => !anyway.has(invariant));
  return {
    operation: move.deed as Operation,
    fault: present(move.fault, 'fault'),
    verdict: own.length > 0 ? 'violated' : violated.size > 0 ? 'masked' : isOpen ? 'unknown' : 'held',
    violated: own.length > 0 ? own : [...violated],
  };
}

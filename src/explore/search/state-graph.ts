// The state graph, and the results computed from it: schedule counts and the fault matrix.

import { assertDefined } from '../../common/base/assert.ts';
import type { SearchFault } from '../../common/model/fault.ts';
import type { Operation } from '../../common/model/names.ts';
import type { UninjectedError } from '../free-run/error-tracker.ts';
import type { Move } from '../free-run/move.ts';
import type { RecoveryRound } from '../free-run/work-log.ts';
import { countsAsFault } from './bound.ts';

export interface Edge {
  readonly move: Move;
  /** The target state; null until the edge is resolved, or if the embedded PostgreSQL rejects the move. */
  to: State | null;
  /** The search does not follow this edge: its move is rejected or impossible, or its path loops or is too long. */
  pruned: boolean;
}

/**
 * A node of the graph. Schedules that reach equal states share one node. An end state has no edge, or only a
 * `late-advance`.
 */
export interface State {
  /** The outgoing edges, in a fixed order; null until the state is expanded. */
  edges: Edge[] | null;
  /** The invariants violated after the drain. Null unless this is a checked end state. */
  violated: readonly string[] | null;
  /** The violations at an end state that no program can prevent. They are not in `violated`. */
  unavoidable?: readonly string[];
  /** The invariants that had something to check at an end state. */
  exercised?: readonly string[];
  /** The rounds of an end state's recovery that a `late-advance` must not jump over. */
  recovery?: readonly RecoveryRound[];
  /** The errors so far that no fault caused; absent if there are none. */
  errors?: readonly UninjectedError[];
  /** Whether everything reachable from this state is explored. */
  done: boolean;
}

export function isExplored({ to, pruned }: Edge): boolean {
  return pruned || to?.done === true;
}

/** The number of schedules that violate exactly these invariants. */
export interface ScheduleCount {
  readonly violated: readonly string[];
  readonly count: bigint;
}

/** All states reachable from `root`, each after its successors. */
export function postOrder(root: State): State[] {
  const ordered: State[] = [];
  const seen = new Set([root]);
  const stack: { readonly state: State; nextEdge: number }[] = [{ state: root, nextEdge: 0 }];
  while (stack.length > 0) {
    const top = assertDefined(stack.at(-1), 'stack frame');
    const edge = top.state.edges?.[top.nextEdge];
    top.nextEdge++;
    if (!edge) {
      ordered.push(top.state);
      stack.pop();
    } else if (edge.to && !seen.has(edge.to)) {
      seen.add(edge.to);
      stack.push({ state: edge.to, nextEdge: 0 });
    }
  }
  return ordered;
}

export function listFaultFreeStates(root: State): ReadonlySet<State> {
  const states = new Set([root]);
  for (const state of states)
    for (const { move, to } of state.edges ?? []) if (to && move.fault === null) states.add(to);
  return states;
}

/**
 * Counts the schedules (paths to an end state) by the invariants they violate. Pass `states` if you have them:
 * {@link postOrder} is the slowest part on 250,000 states, and an interrupted exploration must report quickly.
 */
export function countSchedules(root: State, states = postOrder(root)): ScheduleCount[] {
  const countsByState = new Map<State, ReadonlyMap<string, ScheduleCount>>();
  for (const state of states) {
    const counts = new Map<string, { readonly violated: readonly string[]; count: bigint }>();
    if (state.violated) counts.set(state.violated.join(' '), { violated: state.violated, count: 1n });
    for (const { to } of state.edges ?? []) {
      for (const [name, { violated, count }] of (to && countsByState.get(to)) ?? []) {
        const existingCount = counts.get(name);
        if (existingCount) existingCount.count += count;
        else counts.set(name, { violated, count });
      }
    }
    countsByState.set(state, counts);
  }
  return [...assertDefined(countsByState.get(root), 'ends').values()].toSorted(
    (one, other) => one.violated.length - other.violated.length,
  );
}

/** Violations that are excluded from the results, and the number of schedules that have any. */
export interface UnavoidableViolations {
  readonly schedules: bigint;
  readonly violated: readonly string[];
}

/** Collects the unavoidable violations. `states` must be in post-order. */
export function collectUnavoidable(root: State, states: readonly State[]): UnavoidableViolations {
  const violated = [...new Set(states.flatMap(({ unavoidable }) => unavoidable ?? []))].sort();
  if (violated.length === 0) return { schedules: 0n, violated };
  const counts = new Map<State | null, bigint>();
  for (const state of states) {
    let count = state.unavoidable?.length ? 1n : 0n;
    for (const { to } of state.edges ?? []) count += counts.get(to) ?? 0n;
    counts.set(state, count);
  }
  return { schedules: counts.get(root) ?? 0n, violated };
}

/** A cell of the fault matrix: the verdict over all schedules in which this is the only fault. */
export interface Cell {
  readonly operation: Operation;
  readonly fault: SearchFault;
  /** `masked`: the same invariants are also violated without a fault. `unknown`: not fully explored. */
  readonly verdict: 'held' | 'violated' | 'masked' | 'unknown';
  /** Set for `unknown` if some schedules with this fault ran and none had a violation. */
  readonly heldSoFar?: true;
  readonly violated: readonly string[];
}

/** For each state, the invariants that can be violated without a further fault. `states` must be in post-order. */
export function violatedWithoutFaults(states: readonly State[]): Map<State, ReadonlySet<string>> {
  const violationsByState = new Map<State, ReadonlySet<string>>();
  const empty: ReadonlySet<string> = new Set();
  for (const state of states) {
    let reachable = state.violated && state.violated.length > 0 ? new Set(state.violated) : null;
    for (const { move, to } of state.edges ?? []) {
      if (!to || countsAsFault(move)) continue;
      for (const invariant of violationsByState.get(to) ?? empty) {
        reachable ??= new Set();
        reachable.add(invariant);
      }
    }
    violationsByState.set(state, reachable ?? empty);
  }
  return violationsByState;
}

/** A call site in a program: the nth operation of that name in a unit of work. `occurrence` is 1-based. */
export interface CallSite {
  readonly program: string;
  readonly operation: Operation;
  readonly occurrence: number;
  /** Present for an actor. `program` is then its name, and `occurrence` counts its steps with this label. */
  readonly step?: { readonly number: number; readonly line: number; readonly label: string };
  /** Present for inline code. `line` is in the scenario file; null for what the program sends on its own, such as a fetch. */
  readonly code?: { readonly process: string; readonly line: number | null; readonly label: string };
}

export type CallSiteCell = Cell & CallSite;

/**
 * Builds the fault matrix, in order of first appearance. `programs` maps each process to its program. `knownViolations` lists
 * invariants that are violated without a fault, even if the graph does not show it yet.
 */
export function buildFaultMatrix(
  root: State,
  programs: ReadonlyMap<string, string>,
  knownViolations: readonly string[] = [],
  states = postOrder(root),
  actorSites: ReadonlyMap<number, CallSite> = new Map(),
  findCode: (move: Move) => CallSite['code'] = () => undefined,
): { readonly byOperation: Cell[]; readonly byCallSite: CallSiteCell[] } {
  const violated = violatedWithoutFaults(states);
  const faultFreeViolations = new Set([...assertDefined(violated.get(root), 'root'), ...knownViolations]);
  const byOperation = new Map<string, FaultResults>();
  const byCallSite = new Map<string, FaultResults>();
  const add = (cells: Map<string, FaultResults>, key: string, move: Move, to: State | null) => {
    const results = cells.get(key) ?? { move, violated: new Set(), isIncomplete: false, wasTried: false };
    for (const invariant of (to && violated.get(to)) ?? []) results.violated.add(invariant);
    results.isIncomplete ||= !to?.done;
    results.wasTried ||= to !== null;
    cells.set(key, results);
  };
  const reachedWithoutFaults = new Set([root]);
  /** Whether some schedule without faults is unexplored. Any operation may occur there. */
  let isPartial = false;
  for (const state of states.toReversed()) {
    if (!reachedWithoutFaults.has(state)) continue;
    isPartial ||= state.edges === null && !state.done;
    for (const { move, to, pruned } of state.edges ?? []) {
      if (move.isEarly || (!to && pruned)) continue;
      if (move.fault === null) {
        if (to) reachedWithoutFaults.add(to);
        else isPartial = true;
      } else {
        const key = `${move.site?.operation ?? move.action} ${move.fault}`;
        add(byOperation, key, move, to);
        const code = findCode(move);
        const programSite = code
          ? `${code.process} ${code.line} ${code.label}`
          : `${programs.get(move.actor)} ${move.occurrence}`;
        const callSite = move.site?.step ?? programSite;
        add(byCallSite, `${key} ${callSite}`, move, to);
      }
    }
  }
  for (const cells of [byOperation, byCallSite])
    for (const [key, results] of cells) {
      results.isIncomplete ||= isPartial;
      if (!results.wasTried) cells.delete(key);
    }
  return {
    byOperation: [...byOperation.values()].map((results) => toCell(results, faultFreeViolations)),
    byCallSite: [...byCallSite.values()].map((results) => {
      const { actor, site, occurrence = 1 } = results.move;
      const { operation, ...cell } = toCell(results, faultFreeViolations);
      if (site) return { ...assertDefined(actorSites.get(site.step), 'call site'), ...cell };
      const code = findCode(results.move);
      return {
        program: assertDefined(programs.get(actor), 'program'),
        operation,
        occurrence,
        ...(code && { code }),
        ...cell,
      };
    }),
  };
}

/** Accumulates the results of one cell's moves; `move` is the first of them. */
interface FaultResults {
  readonly move: Move;
  readonly violated: Set<string>;
  isIncomplete: boolean;
  wasTried: boolean;
}

function toCell({ move, violated, isIncomplete }: FaultResults, faultFreeViolations: ReadonlySet<string>): Cell {
  const causedByFault = [...violated].filter((invariant) => !faultFreeViolations.has(invariant));
  let verdict: Cell['verdict'] = 'held';
  if (causedByFault.length > 0) verdict = 'violated';
  else if (violated.size > 0) verdict = 'masked';
  else if (isIncomplete) verdict = 'unknown';
  return {
    operation: move.site?.operation ?? (move.action as Operation),
    fault: assertDefined(move.fault, 'fault'),
    verdict,
    violated: causedByFault.length > 0 ? causedByFault : [...violated],
  };
}

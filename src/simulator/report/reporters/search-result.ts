/**
 * How a search of a fix challenge ended:
 * - `passed`: every schedule ran, and none violated an invariant;
 * - `failed`: a schedule violated an invariant, or the handler exited or did not respond;
 * - `out-of-budget`: schedules remain;
 * - `diverged`: two runs of one schedule differed, because the handler is not deterministic;
 * - `refused`: the embedded PostgreSQL cannot run some schedules;
 * - `endless`: some schedules did not end.
 */
export type SearchStatus = 'passed' | 'failed' | 'out-of-budget' | 'diverged' | 'refused' | 'endless' | 'not-run';

/** A search that a fix challenge asks for. It is part of the JSON report. */
export interface SearchResult {
  /** A `race` search injects no faults. `inputs` are the generated ones, and the kinds after it are conditions. */
  readonly kind: 'race' | 'faults' | 'inputs' | 'outage' | 'backlog' | 'replay' | 'duplicates' | 'races' | 'pauses';
  readonly branch: string | null;
  /** The number of instances of each process that has more than one. */
  readonly instances: Readonly<Record<string, number>>;
  readonly maxFaults: number;
  readonly status: SearchStatus;
  /** The number of schedules that ran. */
  readonly schedules: number;
}

/**
 * The searches that prevent a pass: every unfinished race, and any search whose runs diverged, because that can hide a
 * violation. A search with faults is often too large to finish.
 */
export function listUndecided(searches: readonly SearchResult[]): SearchResult[] {
  return searches.filter(({ kind, status }) => status === 'diverged' || (kind === 'race' && status !== 'passed'));
}

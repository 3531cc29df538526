import type { SearchFault } from '../../common/model/fault.ts';
import type { Condition } from '../../common/model/survives.ts';
import type { ScenarioOptions } from '../scenario/scenario-types.ts';

/** The options and their defaults match the flags of `inbox-sim explore`. */
export interface ExploreOptions
  extends Pick<
    ScenarioOptions,
    'variant' | 'programs' | 'entries' | 'statementTimeout' | 'memoryLimit' | 'postgres' | 'signal'
  > {
  /** Tests no condition, as `survives: []` does. Not available with `thorough`. */
  readonly quick?: boolean | undefined;
  /** Tests every condition, as `survives: all` does. Default: those in `survives`, or without that key, all that apply. */
  readonly thorough?: boolean | undefined;
  /**
   * Tries only the schedules with at most this many faults and deviations from the usual order. 1 gives a quick first
   * answer. Default: no limit. Not available with `postgres`.
   */
  readonly depth?: number | undefined;
  /** Default: the first branch. */
  readonly branch?: string | undefined;
  /** The kinds of fault to inject; `[]` for none. Default: all except delays. */
  readonly faults?: readonly SearchFault[] | undefined;
  /** The maximum number of faults in one schedule. Default: 1, or `crashes` if that is higher. */
  readonly maxFaults?: number | undefined;
  /** How many of those faults may be crashes. Default: all. */
  readonly crashes?: number | undefined;
  /** The minimum number of concurrent instances of a process. Default: 1. */
  readonly processes?: number | undefined;
  /**
   * When to stop an unfinished search. Default: 10,000 schedules, or one minute with `postgres`. With conditions, a
   * number of schedules applies to each search, and a duration to all of them together.
   */
  readonly budget?: { readonly schedules: number } | { readonly milliseconds: number } | undefined;
  /**
   * How many processes may test the conditions of `entries`, including the caller's. A finished search gives the same
   * result with any number. Default: 1, because test runners are parallel already. Not available with `programs`.
   */
  readonly workers?: number | undefined;
}

/** Except for `verdict`, `violated`, `text` and `notes`, the properties come from `inbox-sim explore --format json`. */
export interface ExplorationResult {
  /**
   * It follows the exit code of the command: `held` is 0, `violated` is 1 and `inconclusive` is 3. But a violation that the
   * exit code excuses is `violated` too, if it is in a buggy variant or an actor, or if it makes `run` fail.
   */
  readonly verdict: 'held' | 'violated' | 'inconclusive';
  /**
   * The invariants that a schedule, a condition or the written steps violate. One that a correct built-in variant does
   * not guarantee is listed only if it makes `run` fail.
   */
  readonly violated: readonly string[];
  readonly scenario: { readonly id: string; readonly hash: string; readonly branch: string | null };
  /** The `variant` option; null if it was not given. */
  readonly variant: string | null;
  readonly bound: {
    readonly faults: readonly SearchFault[];
    readonly maxFaults: number;
    readonly crashes: number;
    readonly processes: number;
  };
  /** Whether the search covered every schedule within the bound. */
  readonly complete: boolean;
  /** The greatest depth that an incomplete search has finished; absent if there is none. */
  readonly depth?: number;
  /** The number of schedules covered. Counts above `Number.MAX_SAFE_INTEGER` are rounded. */
  readonly schedules: number;
  /** The number of schedules for each set of violated invariants. */
  readonly ends: readonly { readonly violated: readonly string[]; readonly count: number }[];
  /** Violations that no setting of the consumer prevents, as when retention deletes an unread record. They do not affect the verdict. */
  readonly unavoidable: { readonly schedules: number; readonly violated: readonly string[] };
  /** The scenario steps that no schedule runs. */
  readonly skippedSteps: readonly string[];
  /**
   * The shortest violating schedule that was found, or else the written steps if they violate an invariant, or else the
   * counterexample of the first failed condition.
   */
  readonly counterexample: {
    readonly violated: readonly string[];
    readonly faults: number;
    /** The steps, in scenario syntax. */
    readonly steps: readonly string[];
    /** The token for `inbox-sim run --replay`. */
    readonly token: string;
    /** A scenario that reproduces the violation. Pass it to `runScenario()` as `{ yaml }`. */
    readonly scenario: string;
    /** Present if the violation needs two statements with the same `now()`. */
    readonly needsClockTie?: true;
    /** The errors that modules and entries logged in this schedule; absent if there are none. */
    readonly loggedErrors?: readonly {
      readonly process: string;
      readonly location: string | null;
      readonly text: string;
      readonly count: number;
    }[];
  } | null;
  /** Absent if no condition was tested. The counts above describe only the ordinary search. So does `complete`, unless the `depth` option or the budget has limited a condition. */
  readonly conditions?: readonly {
    readonly condition: Condition;
    readonly status: 'held' | 'failed' | 'not-applicable' | 'untested' | 'incomplete';
    /** The greatest depth that its searches have finished; absent if they are complete, or have finished none. */
    readonly depth?: number;
    /** What held. The wording of this, `notes` and `cause` may change between releases. */
    readonly tested: readonly string[];
    /** What happened in a failure, or else what was not tested and why. */
    readonly notes: readonly string[];
    readonly violated: readonly string[];
    /** The explanation of a failure, if its cause is known. */
    readonly cause: string | null;
    readonly counterexample: ExplorationResult['counterexample'];
  }[];
  /** The English report, which also says what was not tested. Its wording may change between releases. */
  readonly text: string;
  /** The warnings about the scenario; empty if there are none. */
  readonly notes: string;
}

// The options and the result of a search.

import type { SearchFault } from '../common/model/fault.ts';
import type { InvariantName } from '../common/model/names.ts';
import type { UnsupportedKey } from '../servers/postgres/database.ts';
import type { NamedVerdict } from '../simulator/invariants/registry.ts';
import type { BaseScenario } from '../simulator/scenario/generate/scenario-yaml.ts';
import type { BranchSpec, Scenario, Step } from '../simulator/scenario/scenario.ts';
import type { CodeSite } from './code-sites.ts';
import type { Counterexample } from './counterexample/counterexample.ts';
import type { ErrorExample } from './counterexample/find-errors.ts';
import type { SearchCoverage } from './coverage.ts';
import type { ExploredActor } from './explored-actors.ts';
import type { SetupOptions } from './free-run/setup.ts';
import type { WorkLog } from './free-run/work-log.ts';
import type { SharedReplies } from './reply-cache/shared-replies.ts';
import type { FaultBound } from './search/bound.ts';
import type { Chooser } from './search/chooser.ts';
import type { LimitOptions, SearchLimiter } from './search/search-limits.ts';
import type { CallSiteCell, Cell, ScheduleCount, State, UnavoidableViolations } from './search/state-graph.ts';
import type { Divergence } from './stateless/divergence.ts';
import type { WrittenResult } from './written-steps.ts';

export interface Progress {
  /** The number of schedules actually run. */
  readonly executedSchedules: number;
  readonly states: number;
  readonly foundViolation: boolean;
  /** The depth that is being searched; absent if the search has no such order. */
  readonly depth?: number;
  /** The schedules that a stateless search still plans to run; null if it samples. */
  readonly queued?: number | null;
}

export interface ExploreOptions extends LimitOptions, SetupOptions {
  readonly bound: FaultBound;
  /** Leaves out the deeper schedules; see `search/usual-order.ts`. */
  readonly maxDepth?: number | undefined;
  /** Polled during the search. True ends the search with a partial result. */
  readonly shouldStop: (progress: Progress) => boolean | Promise<boolean>;
  /** If given, it picks every move, and replaces the systematic search. */
  readonly chooser?: Chooser | undefined;
  /** Aborting stops shrinking, and the current counterexample is reported. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Called at the first violation, if PostgreSQL confirms it, with the result so far. Its counterexample is not shortened.
   * The search then goes on, and its result does not depend on this option.
   */
  readonly onFirstCounterexample?: ((soFar: Exploration) => void | Promise<void>) | undefined;
  /** Called before the first schedule, with what will be {@link Exploration.base}. */
  readonly onStart?: ((base: BaseScenario) => void) | undefined;
  /** Called when the search has ended and a violating schedule is about to be shortened. */
  readonly onShorten?: () => void;
  /** Called with the state graph when the search has ended. */
  readonly onGraph?: (states: readonly State[]) => void;
  /** Prefers a counterexample that does not need two statements with the same time. */
  readonly avoidsTies?: boolean;
  /** Whether to look for {@link Exploration.stall} if no invariant is violated. */
  readonly findsStall?: boolean;
  /** Spares PostgreSQL the queries of earlier searches. The result does not depend on it. */
  readonly sharedReplies?: SharedReplies | undefined;
}

/** The result of a complete or partial search. */
export interface Exploration {
  readonly base: BaseScenario;
  readonly branch: BranchSpec;
  /** The scenario that was run, with all its processes. */
  readonly scenario: Scenario;
  readonly bound: FaultBound;
  /** Whether every schedule within the bound is covered. */
  readonly complete: boolean;
  /** The greatest depth that an incomplete search has finished, or 0. Absent if it has no order, or gave up on a schedule. */
  readonly depth?: number;
  /** Set if a chooser picked the schedules, so the search has no depth. */
  readonly isSampled?: true;
  /** Present if the search stopped at `maxDepth`. Continues it, with the same bound. */
  readonly deepen?: (options: ExploreOptions) => Promise<Exploration>;
  /** Whether the search stopped at the limit on states. */
  readonly hitStateLimit: boolean;
  /** The memory or SQL limit that ended the search. */
  readonly exceededLimit?: SearchLimiter['exceededLimit'];
  /** The number of schedules covered: all paths from the root to an end state, whether or not they were executed. */
  readonly schedules: bigint;
  readonly states: number;
  /** The number of schedules actually run. */
  readonly executedSchedules: number;
  /** The number of queries that missed the reply cache. */
  readonly queries: number;
  readonly ends: readonly ScheduleCount[];
  /** The fault matrix. `cells` groups operations by name; `callSites` also by program and occurrence. */
  readonly cells: readonly Cell[];
  readonly callSites: readonly CallSiteCell[];
  readonly codeSites: readonly CodeSite[];
  /** The kinds of fault that hit at least one operation. */
  readonly fired: readonly SearchFault[];
  /** The number of statements that the embedded PostgreSQL does not support, by reason. */
  readonly refused: ReadonlyMap<UnsupportedKey, number>;
  /** Whether another session could affect a statement between its inner steps, where the search cannot pause it. */
  readonly skipsInnerRaces: boolean;
  /** The number of paths abandoned because they loop or exceed the limit on moves. */
  readonly endless: number;
  readonly actors: readonly ExploredActor[];
  /** The scenario's steps that no schedule runs. */
  readonly omittedSteps: readonly Step[];
  /**
   * How the `advance` steps were treated: `explored` as moves, `unread` if nothing reads the clock, or null if there
   * are none.
   */
  readonly time: 'explored' | 'unread' | null;
  /** Whether some schedules continued at a later time, to reach work that starts later. */
  readonly hasLateAdvances: boolean;
  /** Violations that no setting of the consumer prevents; see `KafkaLosses`. They are excluded from all other results. */
  readonly unavoidable: UnavoidableViolations;
  /** The expected result: `breaks` if a variant is deliberately buggy. Null if there are no processes. */
  readonly expected: 'breaks' | 'holds' | null;
  /** Invariants that the running variants do not guarantee, even if they are correct. */
  readonly notGuaranteed: readonly InvariantName[];
  readonly counterexample: Counterexample | null;
  /** Schedules with an error that no fault caused. They do not affect the verdict. */
  readonly errors: readonly ErrorExample[];
  readonly coverage: SearchCoverage;
  /** What the schedules have reached. A deeper search adds to it. */
  readonly work: WorkLog;
  readonly crashPaths: WorkLog['crashPaths'];
  /** A schedule that leaves a process waiting for a lock until the holder restarts. */
  readonly stall?: Counterexample;
  /** The result of the scenario's own steps, if they were run. */
  readonly written?: WrittenResult;
  /** Present if every schedule was run from the start, without the caches. */
  readonly stateless?: StatelessFacts;
}

export interface StatelessFacts {
  /** The schedules that were planned and not run. Each may lead to more. Null if the search made no plan. */
  readonly queued: { readonly withoutFaults: number; readonly withFaults: number } | null;
  /**
   * Whether the correct built-in variants also show each kind of violation, in the shortest schedule that causes it.
   */
  readonly builtInBreaksToo: boolean;
  /**
   * Violations that occur with both the external handlers and the built-in variant in the same schedule. They are
   * excluded from all other results.
   */
  readonly unavoidable: { readonly schedules: number; readonly violated: readonly string[] };
  /** The number of schedules abandoned because a program was nondeterministic, and the first such case. */
  readonly diverged: number;
  readonly divergence: Divergence | null;
  /** Statements whose values differ between runs of the same moves. */
  readonly varyingStatements: readonly string[];
  /** True if no external handler received two different records from one partition. Many bugs need two to appear. */
  readonly onlyOneEvent: boolean;
  /** Why some rows of an external handler were not compared with those of the built-in variant. */
  readonly notCompared?: NamedVerdict['reason'];
}

/** Whether the search covered all that it was asked to. */
export function isFinished({ complete, depth, deepen }: Exploration): boolean {
  return complete || (deepen !== undefined && depth !== undefined);
}

import type { OutsideCalls } from '../../common/model/outside-calls.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Diagnosis, Difference, IgnoredItem, Question, Sink } from '../compare/difference.ts';
import type { Clock } from './clock.ts';
import type { Bound, UntestedOutcome } from './evidence.ts';
import type { DeadLetteredInput, Failure } from './failure.ts';
import type { Hint } from './hint.ts';
import type { InputEffects } from './input-effects.ts';
import type { PolicyWarning } from './policy.ts';
import type { OffsetJump } from './resumption.ts';
import type { FaultPoint, Schedule } from './schedule.ts';
import type { RejectedRequest } from './setup-error.ts';
import type { State } from './state.ts';
import type { TimelineEvent } from './timeline.ts';

/** Why a service makes no progress. */
export type StuckDiagnosis =
  | { readonly name: 'stuck'; readonly how: 'crash-loop'; readonly process: string }
  /** The service is running, but did not become ready again. */
  | { readonly name: 'stuck'; readonly how: 'no-start' }
  /** A poison record also holds up the valid records before it. */
  | { readonly name: 'stuck'; readonly how: 'before-poison' }
  /** The service is running, but stopped reading the topic after a failed fetch or retention. */
  | { readonly name: 'stuck'; readonly how: 'not-resumed'; readonly topic: string }
  /** The service still updates one row of the table, although the fault ended a recovery timeout ago. */
  | { readonly name: 'stuck'; readonly how: 'rewrites'; readonly table: string; readonly count: number }
  | { readonly name: 'stuck'; readonly how: 'slot'; readonly source: string; readonly transactions: number }
  | {
      readonly name: 'stuck';
      readonly how: 'lag';
      readonly group: string;
      readonly topic: string;
      readonly records: number;
    };

export interface Finding {
  readonly diagnosis: Diagnosis | StuckDiagnosis;
  /** The index of the input after which the state differs from the baseline. */
  readonly input: number;
  readonly differences: readonly Difference[];
  /** The inbox, outbox or queue tables that still hold the missing work. */
  readonly pending?: readonly string[];
  /** For parked work, the length of an outage that is enough to use up its retries. */
  readonly outageMilliseconds?: number;
  /** Set if the work was parked, and the state differs after `input` replayed it. */
  readonly replay?: { readonly isReordered: boolean };
  /** The `table.column` timestamps of the pending work that were aged without any effect. */
  readonly unreclaimed?: readonly string[];
  /** Whether the consumer had no committed offset, and started at the end of the log after its restart. */
  readonly startsAtLatest: boolean;
  /** Set if a consumer resumed past a record that it never processed. */
  readonly skipped?: OffsetJump;
  /** Whether a consumer received a record from an aborted Kafka transaction. */
  readonly hasReadAborted: boolean;
  /** The `ignore` entries that would hide the differences, if they affect only fields that no input sets. */
  readonly mayIgnore: readonly string[];
  /** Set if only tables differ, and none of them holds a value from an input. */
  readonly lacksInputData?: true;
  /** The latest error that was not injected, if the service got it several times, and never in the baseline. */
  readonly repeatedFailure?: Failure;
  /** The last lines of the service's output. */
  readonly log: readonly string[];
  /** The first log lines after the fault that never appear in the baseline. */
  readonly newLogLines: readonly string[];
  /** The first such lines of each process, if there are several. */
  readonly newProcessLines?: readonly string[];
}

/**
 * What the service did with a poison record, provided that no other record was lost or duplicated.
 * `parks` means that it stored the record as a dead letter, and `contains` only that the other inputs are right.
 */
export type PoisonHandling =
  { readonly name: 'blocks' | 'drops' | 'contains' } | { readonly name: 'parks'; readonly sink: Sink };

export type Outcome =
  | { readonly kind: 'same'; readonly bound?: Bound }
  /** `isAccepted` is true if the service kept the record, or behaved as the service file declares. */
  | { readonly kind: 'poison'; readonly poisonHandling: PoisonHandling; readonly isAccepted: boolean }
  | { readonly kind: 'policy'; readonly warning: PolicyWarning; readonly isAccepted: boolean }
  /**
   * The difference was reproduced, in this schedule or a similar one. `parked` and `interleaved` are warnings, as is
   * `reordered` unless order is required. The others are failures.
   */
  | { readonly kind: 'finding'; readonly finding: Finding }
  /** The difference outlasted the recovery timeout, and disappeared only after we restarted the service. */
  | { readonly kind: 'needs-restart'; readonly finding: Finding }
  /** The state differed once, but the confirmation run did not reproduce it. */
  | { readonly kind: 'not-confirmed'; readonly finding: Finding }
  | UntestedOutcome
  /**
   * The verification ended first. `unconfirmed` is a difference that occurred once and could not be confirmed in time.
   */
  | { readonly kind: 'out-of-time'; readonly unconfirmed?: Finding };

export interface ScheduleResult {
  readonly schedule: Schedule;
  readonly outcome: Outcome;
  /** Open questions, which turn a pass into a warning. */
  readonly questions: readonly Question[];
  /** The state before the first input; null if the schedule did not run. */
  readonly start: State | null;
  readonly timeline: readonly TimelineEvent[];
  readonly milliseconds: number;
  /** Set if the schedule ran only once, to the id of a schedule that showed the same bug in two runs. */
  readonly confirmedBy?: string;
}

/** A statement that the inputs cause in the baseline. */
export interface BaselineStatement {
  /** The normalized text. */
  readonly shape: string;
  /** The text with the constants that are the same in every execution. */
  readonly text: string;
  /** For each input, the commit that its first execution belongs to. */
  readonly commits: readonly Pick<FaultPoint, 'input' | 'change' | 'occurrence'>[];
}

/** What the baseline revealed about the service. */
export interface BaselineSummary {
  /** All fault points in order, including those skipped because an equivalent one is tested. */
  readonly faultPoints: readonly FaultPoint[];
  readonly groups: readonly { readonly group: string; readonly topics: readonly string[] }[];
  /** The fault points that get schedules. Schedule ids number them from 1. */
  readonly numbered: readonly FaultPoint[];
  /** For each input, its response status and the normalized write statements that it caused. */
  readonly inputs: readonly { readonly status: number | null; readonly writes: readonly string[] }[];
  readonly statements?: readonly BaselineStatement[];
  /** What each input did. */
  readonly effects?: readonly InputEffects[];
  /** The tables detected as inboxes. */
  readonly inboxes: readonly string[];
  readonly outboxes: readonly string[];
  /** The tables without business data, which reports list last. */
  readonly bookkeeping?: readonly string[];
  /** The topics and stubs that are known to be written without an outbox. */
  readonly directTargets?: readonly string[];
  /** The outbox that feeds each topic or stub. */
  readonly senders?: readonly { readonly outbox: string; readonly to: string }[];
  /** Set if the service may keep state in a helper process, where its writes are not observed. */
  readonly hasHelpers?: true;
  readonly deadLetteredInputs?: readonly DeadLetteredInput[];
  readonly hints: readonly Hint[];
  readonly warnings: readonly BaselineWarning[];
}

/** Two events of one entity can land in different partitions. */
export interface KeyWarning {
  readonly kind: 'partition-key';
  readonly topic: string;
  /** The keys of the two events. */
  readonly keys: readonly [string | null, string | null];
  /** The row that both events are about. Null if they have the same key, but went to different partitions. */
  readonly entity: { readonly table: string; readonly id: string; readonly inputs: readonly [number, number] } | null;
}

/** Baseline behavior that is a bug, unless a component outside the service file takes care of it. */
export type BaselineWarning =
  | KeyWarning
  /** `isRead` is false if no statement other than an INSERT named the table. */
  | { readonly kind: 'unsent-outbox'; readonly table: string; readonly isRead: boolean }
  /** The same event was published more times than there are inputs. */
  | { readonly kind: 'sent-again'; readonly topic: string; readonly copies: number }
  /** The relay leaves more than the last input unconfirmed in its replication slot. */
  | { readonly kind: 'slot-lag'; readonly source: string }
  /** The group handled records from the topic, but did not commit their offsets. `log` has a commit error. */
  | {
      readonly kind: 'uncommitted';
      readonly group: string;
      readonly topic: string;
      readonly hasCommitted: boolean;
      readonly log?: readonly string[];
    };

export type Progress =
  | { readonly phase: 'setup' | 'starting' }
  /** The baseline is running. */
  | { readonly phase: 'clean-run'; readonly input: number; readonly inputs: number }
  /**
   * `waiting` counts the schedules that are waiting for recovery, and `longestWait` is the longest remaining wait.
   * `left` is the estimated total time remaining, or null if there is no reliable estimate. Times are in milliseconds.
   */
  | {
      readonly phase: 'schedules';
      readonly done: number;
      readonly total: number;
      /** The number of schedules that differed once and await confirmation. */
      readonly differing: number;
      readonly waiting: number;
      /** The ids of the unfinished schedules. */
      readonly unfinished: readonly string[];
      readonly longestWait: number;
      /** The schedule with that wait. */
      readonly longestWaiting?: Schedule | undefined;
    };

export interface PipelineOptions {
  /** The ids or kinds of the schedules to run; null for all. */
  readonly replay: readonly string[] | null;
  /** Whether to stop after the baseline and the plan. */
  readonly isListOnly?: boolean;
  /** Whether to run only one schedule of each kind, and the essential kills and SQL errors. */
  readonly isQuick?: boolean;
  /** Selects the schedules to run. By default, all of them run. */
  readonly scheduleFilter?: (schedule: Schedule) => boolean;
  /**
   * Whether a running instance may be reused for the next schedule. By default, only slow-starting services are reused.
   */
  readonly reuse?: boolean;
  /** How long to try new stress seeds, in milliseconds; 0 for none. By default, a full run has one seed. */
  readonly stress?: number | undefined;
  /** The shard to run. `index` starts at 1. */
  readonly shard: { readonly index: number; readonly count: number } | null;
  /** The total time limit, in milliseconds. */
  readonly budget: number;
  /** The maximum number of concurrent schedules; null to derive it from the available resources. */
  readonly workers: number | null;
  /** A real Kafka cluster to forward requests to, or null to use the simulated one. */
  readonly kafka: { readonly host: string; readonly port: number } | null;
  /** Aborting stops everything that was started. `verify` then rejects with the signal's reason. */
  readonly signal: AbortSignal;
  /** Defaults to the real clock. */
  readonly clock?: Clock;
  onProgress(progress: Progress): void;
  /** Called after the baseline, with the selected schedules and the full plan. */
  onBaseline(baselineSummary: BaselineSummary, schedules: readonly Schedule[], plan: readonly Schedule[]): void;
  /** Called with the schedules that are added during the run: recovery schedules, and further stress seeds. */
  onFollowUps(schedules: readonly Schedule[]): void;
  /** Called just before the verification ends, even if it fails. */
  onCompared(compared: ComparisonSummary): void;
  /**
   * Called when a schedule first shows a difference, with the result to report if the verification ends before
   * confirming it.
   */
  onSuspected(result: ScheduleResult): void;
  /** Called once per schedule, when its outcome is final. */
  onResult(result: ScheduleResult): void;
}

export class UnknownSchedule extends Error {
  readonly id: string;
  readonly schedules: readonly Schedule[];

  constructor(id: string, schedules: readonly Schedule[]) {
    super('unknown schedule');
    this.id = id;
    this.schedules = schedules;
  }
}

/** Records that name a registered schema, but cannot be decoded with it. A bug in their fields may go unnoticed. */
export interface UndecodedRecords {
  readonly topic: string;
  readonly part: 'key' | 'value';
  readonly why: LocalText;
}

export interface ComparisonSummary {
  readonly ignoredItems: readonly IgnoredItem[];
  /** The `ignore` and `compare` entries that matched nothing. */
  readonly unusedEntries: readonly { readonly list: 'ignore' | 'compare'; readonly entry: string }[];
  /** The requests that our servers rejected, one per reason. */
  readonly refused: readonly RejectedRequest[];
  /** Present if the user has not ignored all such records. It has the first reason for each topic and part. */
  readonly undecoded?: readonly UndecodedRecords[];
  /** Present if isolation blocked something in a baseline run. */
  readonly outsideCalls?: OutsideCalls;
  /** How many schedules passed on a reused instance. */
  readonly reuses: number;
}

export const emptyComparisonSummary: ComparisonSummary = {
  ignoredItems: [],
  unusedEntries: [],
  refused: [],
  reuses: 0,
};

export interface Verification {
  /** Null if the time budget ran out before the baseline finished. */
  readonly baselineSummary: BaselineSummary | null;
  /** The schedule results, in plan order. */
  readonly results: readonly ScheduleResult[];
}

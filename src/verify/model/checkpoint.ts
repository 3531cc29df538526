import type { RowChange } from '../../common/model/sql.ts';
import type { JournalStatement, RecordedSideEffect } from '../harness/journal.ts';
import type { GroupSubscription, Lag } from '../harness/kafka-view.ts';
import type { Subscriptions } from '../harness/subscriptions.ts';
import type { Transaction } from '../harness/transaction-log.ts';
import type { UnmetExpectation } from './expectations.ts';
import type { RecordedFailure } from './failure.ts';
import type { InputStep } from './input-steps.ts';
import type { Shift, State } from './state.ts';

/** Stands in for an input index to mean the checkpoint before the first input. */
export const beforeFirstInput = -1;

/** A snapshot of the idle service, taken before the first input and after each input. */
export interface Checkpoint {
  readonly state: State;
  readonly sideEffects: readonly RecordedSideEffect[];
  readonly statements: readonly JournalStatement[];
  readonly transactions?: readonly Transaction[];
  readonly failures: readonly RecordedFailure[];
  readonly hasLoggedIn: boolean;
  /** The HTTP status of the response, if the input is a request. */
  readonly status: number | null;
  /** How many of the `sideEffects` preceded the reply, if the input is a request or a command. */
  readonly sideEffectsBeforeReply?: number;
  /** For a command input, the steps that occurred before the command exited. */
  readonly stepsBeforeReply?: readonly InputStep[];
  /** Set if the response body reports an error even without a fault, so only the status can indicate a failure. */
  readonly hasError?: true;
  /** The time from the input to the last progress that it caused. */
  readonly milliseconds: number;
  /** The longest idle period that was followed by more progress, excluding waits for an offset commit. */
  readonly longestPause: number;
  /** The records that are left uncommitted even without a fault. */
  readonly lagging: readonly Lag[];
}

export interface BaselineRun {
  readonly checkpoints: readonly Checkpoint[];
  /** The state at the end of the observation period. `lags` has the records that were still uncommitted then. */
  readonly end: State;
  readonly lags: readonly Lag[];
  /** The failures after the last checkpoint, and when that period began and ended on the `Clock`. */
  readonly tail: { readonly failures: readonly RecordedFailure[]; readonly from: number; readonly to: number };
  /** Every commit from the first input on. */
  readonly commits: readonly (readonly RowChange[])[];
  /** Empty for the second run, whose sequences may be shifted. */
  readonly unmetExpectations: readonly UnmetExpectation[];
  readonly subscriptions: Subscriptions;
  readonly startMilliseconds: number;
  /** The idle time after which this run considered an input handled. */
  readonly quietTime: number;
  /** How far the sequences and offsets were advanced before this run, or null if they were not. */
  readonly shift: Shift | null;
  /** Whether a consumer subscribed only after the first input, and so may have missed it. */
  readonly hasLateReader: boolean;
  /** The longest idle period after the last input that was followed by a state change or a poll. */
  readonly longestPause: number;
  /** The tables that the service keeps writing while idle. `idleCommits` has those commits. */
  readonly idleWrites: readonly string[];
  readonly idleCommits: readonly (readonly RowChange[])[];
  /** The tables that the service polls while idle, or reads through a publication. */
  readonly polled: readonly string[];
  /** The tables that the service writes at every startup, but never in response to an input. */
  readonly startWrites: readonly string[];
  /** Whether the service waits for the oldest open transaction on the whole server, as some relays do. */
  readonly readsSnapshots: boolean;
  /** Whether the service keeps a replication connection open, rather than only calling the slot's SQL functions. */
  readonly streamsSlot: boolean;
  /** Candidate topic names. Empty unless a client requested the list of all topics. */
  readonly topicGuesses: readonly string[];
  /** The topics whose offsets or records the service requested, if only at startup. */
  readonly inspectedTopics: readonly string[];
  /** The topics that the service creates itself. */
  readonly ownTopics?: readonly string[];
  /** The number of records in each partition, by topic. */
  readonly recordCounts: ReadonlyMap<string, readonly number[]>;
  /** The topics that the service produces to with acks=0. */
  readonly topicsWithoutAcks: readonly string[];
  /** The protected files that the setup or the service changed. Absent without isolation. */
  readonly changedFiles?: readonly string[] | undefined;
  /** The number of PostgreSQL sessions that the service had at the end. */
  readonly sessions: number;
  /** The memory that the processes and helpers used at the end, or 0 if the OS does not report it. */
  readonly residentBytes: number;
  /** The last lines of the service's output. `fullLog` has all retained lines. */
  readonly log: readonly string[];
  readonly fullLog: readonly string[];
}

export function isSameSubscription(one: GroupSubscription, other: GroupSubscription): boolean {
  return one.group === other.group && one.topic === other.topic;
}

/**
 * Whether this lag also occurs in the baseline. For example, a relay may confirm a transaction only when the next one
 * arrives.
 */
export function isBaselineLag(lag: Lag, baselineLags: readonly Lag[]): boolean {
  const isAtLeastAsLarge = (other: Lag) =>
    isSameSubscription(lag, other) && (!lag.isSlot || lag.records <= other.records);
  return lag.isFetched && baselineLags.some(isAtLeastAsLarge);
}

/** Returns the topics in which a record waits unread after some input, and is read after a later one, in every run. */
export function findPausedTopics(runs: readonly Pick<BaselineRun, 'checkpoints'>[]): string[] {
  const [first = [], ...others] = runs.map(({ checkpoints }) =>
    checkpoints.flatMap(unreadTopics).filter((topic) => !checkpoints.slice(-1).flatMap(unreadTopics).includes(topic)),
  );
  return [...new Set(first)].filter((topic) => others.every((topics) => topics.includes(topic)));
}

/** Returns the topics that stay unread after the input, because their consumer is paused. */
export function pausedAfter(
  { runs, subscriptions }: { readonly runs: readonly BaselineRun[]; readonly subscriptions: Subscriptions },
  input: number,
): string[] {
  const checkpoint = runs[0]?.checkpoints[input + 1];
  return subscriptions.pausedTopics?.filter((topic) => checkpoint && unreadTopics(checkpoint).includes(topic)) ?? [];
}

const unreadTopics = ({ lagging }: Checkpoint): string[] =>
  lagging.flatMap(({ topic, isFetched, isSlot }) => (isFetched || isSlot ? [] : topic));

export const extractCommits = (sideEffects: readonly RecordedSideEffect[]): (readonly RowChange[])[] =>
  sideEffects.flatMap(({ rows }) => (rows.length > 0 ? [rows] : []));

/** Returns, for each commit that {@link extractCommits} returns, the number of produce requests before it. */
export function countProducesBeforeCommits(sideEffects: readonly RecordedSideEffect[]): number[] {
  let count = 0;
  return sideEffects.flatMap(({ effect, rows }) => {
    if (effect.kind === 'produce') count++;
    return rows.length > 0 ? count : [];
  });
}

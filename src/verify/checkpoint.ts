import type { RowChange } from '../common/model/sql.js';
import type { JournalChange, JournalStatement } from './harness/journal.js';
import type { Lag, Reader } from './harness/kafka-view.js';
import type { Subscriptions } from './harness/subscriptions.js';
import type { InputStep } from './input-steps.js';
import type { Shift, State } from './state.js';

/** The service at rest: before the first input, or after one. */
export interface Checkpoint {
  readonly state: State;
  readonly changes: readonly JournalChange[];
  readonly statements: readonly JournalStatement[];
  readonly hasLoggedIn: boolean;
  /** Of the response, if the input is a request. */
  readonly status: number | null;
  /** For a command: what had happened when it ended. */
  readonly beforeReply?: readonly InputStep[];
  /** Its body reports an error even without a fault, so only the status tells a failure. */
  readonly hasError?: true;
  /** From the input to its last progress. */
  readonly milliseconds: number;
  /** The longest silence that further progress has followed, apart from a wait for an offset commit. */
  readonly longestPause: number;
  /** The records that are left uncommitted even without a fault. */
  readonly lagging: readonly Lag[];
}

export interface CleanPlay {
  readonly checkpoints: readonly Checkpoint[];
  /** The state and the uncommitted records when the watching has ended. */
  readonly end: State;
  readonly lags: readonly Lag[];
  readonly subscriptions: Subscriptions;
  readonly startMilliseconds: number;
  /** The silence after which it has taken an input for handled. */
  readonly quietTime: number;
  /** Null if it has begun like any other run. */
  readonly shift: Shift | null;
  /** Whether a consumer has come only after the first input, which it may have missed. */
  readonly hasLateReader: boolean;
  /** The longest silence that a change or a poll has followed, as far as the tail has shown. */
  readonly longestPause: number;
  /** The tables that the idle service keeps writing, and its commits. */
  readonly idleWrites: readonly string[];
  readonly idleCommits: readonly (readonly RowChange[])[];
  /** The tables that the idle service keeps asking, or reads through a publication. */
  readonly polled: readonly string[];
  /** The tables that each start of the service writes, and no input does. */
  readonly startWrites: readonly string[];
  /** Whether it waits for the oldest transaction of the whole server, as some relays do. */
  readonly readsSnapshots: boolean;
  /** Whether it keeps a replication connection, and does not only call the functions of a slot. */
  readonly streamsSlot: boolean;
  /** Names that may be those of topics. Empty unless a client has asked for the list of all topics. */
  readonly topicGuesses: readonly string[];
  /** By topic and partition. */
  readonly recordCounts: ReadonlyMap<string, readonly number[]>;
  /** The topics to which it produces with acks=0. */
  readonly withoutAcks: readonly string[];
  readonly sessions: number;
  /** The last lines of the service's output, and all that are kept. */
  readonly log: readonly string[];
  readonly wholeLog: readonly string[];
}

export function isSameReader(one: Reader, other: Reader): boolean {
  return one.group === other.group && one.topic === other.topic;
}

/** Whether the service leaves such a lag without any fault. A relay may confirm each transaction only with the next. */
export function isUsualLag(lag: Lag, usual: readonly Lag[]): boolean {
  const covers = (other: Lag) => isSameReader(lag, other) && (!lag.isOfSlot || lag.records <= other.records);
  return lag.isFetched && usual.some(covers);
}

export const commitsOf = (changes: readonly JournalChange[]): (readonly RowChange[])[] =>
  changes.flatMap(({ rows }) => (rows.length > 0 ? [rows] : []));

import type { Instant } from '../../common/base/time.ts';
import type { Fault } from '../../common/model/fault.ts';
import type { ItemRead, ItemWrite } from '../../common/model/item.ts';
import type { ActorStep, Operation, Outcome, WorldStep } from '../../common/model/names.ts';
import type { PartitionOffset } from '../../common/model/record.ts';
import type { Response } from '../../common/model/response.ts';
import type { RowChange, SentSql, SqlValue } from '../../common/model/sql.ts';
import type { LocalText, Quiz } from '../../common/model/text.ts';
import type { CodeEvent } from './code-event.ts';
import type { DrainBegan, FaultUnfired, RunEnded, RunStopped } from './end-event.ts';
import type {
  AssignmentChanged,
  CommitRefused,
  EmptyFetchReason,
  GroupChanged,
  MemberRemoved,
  MembershipLost,
  PauseChanged,
  PositionMoved,
} from './group-event.ts';
import type { LogCompacted, ReplicasChanged } from './log-event.ts';
import type { ModuleWork } from './module-work.ts';
import type { ProgramEvent, ProgramStatement } from './program-event.ts';
import type { StepSkipped } from './skip-event.ts';
import type {
  BrokerChanged,
  EffectDone,
  LogStartMoved,
  LogTruncated,
  OffsetCommitted,
  OffsetExpired,
  PartitionsAdded,
  QueryAnswered,
  RecordAppended,
  RecordQueued,
  RowsCommitted,
} from './store-event.ts';
import type {
  MarkerAppended,
  OffsetPending,
  ProducerState,
  TransactionBegan,
  TransactionChanged,
} from './transaction-event.ts';
import type { RebalanceTime, WaitEvent } from './wait-event.ts';
import type { WorldBegan } from './world-event.ts';

export type * from './world-event.ts';

/** A trace is the ordered list of these events. Invariants and reports see a run only through its trace. */
export type TraceEvent =
  | WorldBegan
  | StepBegan
  | OperationDone
  | ProcessChanged
  | RecordConcluded
  | RowsCommitted
  | RecordQueued
  | RecordAppended
  | LogStartMoved
  | LogTruncated
  | LogCompacted
  | ReplicasChanged
  | PartitionsAdded
  | TransactionBegan
  | TransactionChanged
  | MarkerAppended
  | OffsetPending
  | OffsetCommitted
  | OffsetExpired
  | PositionMoved
  | AssignmentChanged
  | PauseChanged
  | GroupChanged
  | MemberRemoved
  | MembershipLost
  | CommitRefused
  | BrokerChanged
  | EffectDone
  | SessionEnded
  | ClockAdvanced
  | RunNote;

/**
 * An informational event that changes nothing in the servers or participants. Code that tracks their state ends its
 * `switch` with `event satisfies RunNote`, so that any other new event kind fails the type check.
 */
export type RunNote =
  | StepSkipped
  | StepEnded
  | ProgramEvent
  | CodeEvent
  | WaitEvent
  | QueryAnswered
  | Expectation
  | FaultUnfired
  | DrainBegan
  | RunStopped
  | RunEnded;

export interface StepBegan {
  readonly kind: 'step-began';
  /** The 1-based step number. Late arrivals and the drain follow the scenario's steps as one extra step. */
  readonly step: number;
  /** The line in the scenario file; null for late arrivals and the drain. */
  readonly line: number | null;
  readonly actor: string | null;
  readonly action: WorldStep | ActorStep | 'arrivals' | 'drain';
  readonly subject: StepSubject;
  /** The question shown to the user before the step. */
  readonly ask: LocalText | null;
  /** The multiple-choice answers; absent if the scenario provides none. */
  readonly quiz?: Quiz;
  readonly say: LocalText | null;
}

/** The details shown in a step's heading. */
export interface StepSubject {
  /** The key because of which the step sends nothing. */
  readonly skippedBy?: 'each' | 'unless';
  /** The value of each `${…}` in `text` and `event` that has one when the step begins. */
  readonly values?: Readonly<Record<string, string>>;
  /** The processes that the drain leaves stopped. */
  readonly stopped?: readonly string[];
  readonly event?: string;
  readonly count?: number;
  readonly topic?: string;
  readonly partition?: number;
  readonly offset?: number;
  readonly milliseconds?: number;
  /** `idle`, or the operation before which a run pauses. */
  readonly until?: string;
  /** The line of inline code that sends that operation, if the step names one. */
  readonly codeLine?: number;
  readonly session?: string;
  readonly replica?: string;
  readonly group?: string;
  /** The statement as written in the scenario, the name of a queued record, or the change to the broker. */
  readonly text?: string;
}

export interface StepEnded {
  readonly kind: 'step-ended';
  readonly step: number;
  /** After `check` or `say`, the groups that are rebalancing. */
  readonly rebalances?: ReadonlyMap<string, RebalanceTime>;
  /** Rows that a session has written and not committed. */
  readonly uncommitted: readonly {
    readonly database: string;
    readonly session: string;
    readonly changes: readonly RowChange[];
  }[];
}

/**
 * An operation as the client sees it:
 * - `ok`, `error`: it got this reply;
 * - `no-reply`: it got no reply;
 * - `crashed`: it crashed before sending, or before the reply came;
 * - `not-sent`: the request failed on the client side;
 * - `waiting`: it is still waiting for the reply.
 */
export type ClientView = 'ok' | 'error' | 'no-reply' | 'crashed' | 'not-sent' | 'waiting';

/**
 * An operation as the server sees it:
 * - `done`: it applied the request;
 * - `nothing`: the request never arrived, or the client needed none;
 * - `refused`: it rejected the request;
 * - `pending`: the request is in flight;
 * - `blocked`: the request waits for another session.
 */
export type ServerView = 'done' | 'nothing' | 'refused' | 'pending' | 'blocked';

/** The server's reply, whether or not the client received it. `obstacle` says why a fetch was empty. */
export type OperationResult =
  | {
      readonly kind: 'sql';
      readonly tag: string;
      readonly columns: readonly string[];
      readonly rows: readonly (readonly SqlValue[])[];
    }
  | {
      readonly kind: 'record';
      readonly record: RecordRef | null;
      readonly obstacle?: EmptyFetchReason;
      /** All that a program's poll returned, if that is more than `record`. With `isFromBatch`, the rest of a batch that no earlier event shows. */
      readonly batch?: readonly RecordRef[];
      /** Set if the program took the record from an earlier poll's batch, without a request. */
      readonly isFromBatch?: true;
    }
  | { readonly kind: 'records'; readonly records: readonly RecordRef[]; readonly obstacle?: EmptyFetchReason }
  | { readonly kind: 'offset'; readonly topic: string; readonly partition: number; readonly offset: number }
  | { readonly kind: 'transaction'; readonly transactionalId: string }
  /** The offsets that `send-offsets` has added to a transaction. */
  | { readonly kind: 'offsets'; readonly group: string; readonly offsets: readonly PartitionOffset[] }
  /** `isRepeat` is set if the service had already applied a call with this key. */
  | { readonly kind: 'effect'; readonly key?: string; readonly isRepeat?: boolean }
  /** `endedBy` is null if the poller goes to sleep. */
  | {
      readonly kind: 'wait';
      readonly milliseconds: number | null;
      readonly endedBy: 'notification' | 'disconnect' | null;
    }
  /** The client received it only if the operation's `client` is `ok`. */
  | ({ readonly kind: 'response' } & Response)
  /** A read from a replication slot. `position` is the last transaction's log position; null if none was read. */
  | { readonly kind: 'changes'; readonly transactions: number; readonly position: number | null }
  | { readonly kind: 'position'; readonly position: number }
  | { readonly kind: 'membership'; readonly group: string };

export interface RecordRef {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly event: string | null;
}

export interface OperationDone extends ProgramStatement {
  readonly kind: 'operation';
  /**
   * The operation's 1-based number within the run; events of the same operation share an id. A delayed operation is
   * reported when it is sent and when it arrives, and a third time when a frozen sender resumes and sees the reply. A
   * blocked operation is reported when it blocks and when it resumes.
   */
  readonly id: number;
  /** True for the later events of a delayed, blocked or retried operation. */
  readonly arrived: boolean;
  /**
   * Marks the events of a Kafka call that the client library retried: an attempt whose reply it never gets, a later
   * attempt, and the end of a call that has waited in vain.
   */
  readonly attempt?: 'lost' | 'retry' | 'timed-out';
  /** The sessions that directly block the operation; absent if it is not blocked. */
  readonly blockedBy?: readonly string[];
  /** The session in which the operation resumed after being blocked; otherwise absent. */
  readonly resumed?: string;
  readonly actor: string;
  /** The process's unit of work, counted from 1; 0 for an actor. */
  readonly unit: number;
  readonly name: Operation;
  /** The place in a module that sent it, such as `billing.ts:14`. */
  readonly source?: string;
  /** Present only for a handler module. */
  readonly moduleWork?: ModuleWork;
  /** For a fetch that a rebalance left empty: how long that still takes. It is no part of `result`, which a search compares. */
  readonly rebalanceTime?: RebalanceTime;
  /** The line of inline code that sent it. */
  readonly codeLine?: number;
  /** The statement as written in the scenario, the event sent, or the effect; null if `name` is enough. */
  readonly subject: string | null;
  /** The values of a statement's expressions, or the event of a sent record or an effect. Absent if empty. */
  readonly values?: readonly SqlValue[];
  /** Present only for PostgreSQL operations. */
  readonly sql?: SentSql;
  /** The item that the operation wrote on the server, if any. */
  readonly writes?: ItemWrite;
  /** The result of reading an item. Absent if the step names no item or the client got no reply. */
  readonly reads?: ItemRead;
  readonly fault: Fault | null;
  readonly client: ClientView;
  readonly server: ServerView;
  readonly result: OperationResult | null;
  /** The error that the client saw or the server returned. */
  readonly error: OperationError | null;
}

export interface OperationError {
  /** An SQLSTATE or a Kafka error name. */
  readonly code: string;
  readonly constraint: string | null;
  /** PostgreSQL's error position in the statement, in characters from 1. */
  readonly position: number | null;
  /** The exception that Kafka's Java client throws; null if the application sees no error. */
  readonly exception?: string | null;
  /** The transactional producer's state after the error, which explains why the client rejected a call. */
  readonly producerState?: ProducerState;
}

export interface ProcessChanged {
  readonly kind: 'process';
  readonly name: string;
  readonly state: 'started' | 'crashed' | 'stopped';
  /** For a member that runs before the first step: what `latest` means for its first assignment. */
  readonly startOffsets?: readonly PartitionOffset[];
  /** The line before which inline code was paused. */
  readonly codeLine?: number | null;
}

/** A consumer finished handling a record. */
export interface RecordConcluded {
  readonly kind: 'concluded';
  readonly process: string;
  readonly unit: number;
  readonly record: RecordRef;
  readonly outcome: Outcome;
  /** The source of the error that the program passed on: an operation's id or `other`. Null without an error. */
  readonly errorFrom: number | 'other' | null;
  /** The message of an `other` error. It appears in stored snapshots and traces, so programs must never reword it. */
  readonly reason: string | null;
}

/** A step or a timeout ended a session. A lost connection emits no such event. */
interface SessionEnded {
  readonly kind: 'session-ended';
  readonly actor: string;
  readonly session: string;
  /** The name of the PostgreSQL timeout setting that ended the session; absent if a step ended it. */
  readonly timeout?: string;
}

export interface ClockAdvanced {
  readonly kind: 'clock-advanced';
  readonly clock: Instant;
}

/** The result of checking one of the scenario's expectations. Values are formatted as in the scenario. */
export interface Expectation {
  readonly kind: 'expectation';
  readonly line: number;
  /** What was compared, such as `outcome`, `history.inbox`, `offset of history in tickets.status.v1-1`, `violates`. */
  readonly subject: string;
  /** The expected value: a single line, or one line per row or record. */
  readonly expected: readonly string[];
  readonly found: readonly string[];
  readonly met: boolean;
  /** The group of an `assignment` expectation, if it was rebalancing. */
  readonly rebalancing?: string;
  /** How long that rebalance still takes. */
  readonly remaining?: RebalanceTime;
  /** Set for invalid SQL that the scenario does not declare. `test` only warns about it if the snapshot matches. */
  readonly isInvalidSql?: true;
}

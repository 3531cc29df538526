// The `picture` key of a branch in the JSON trace: the run moment by moment, with its texts in both languages.

import type { InvariantVerdict, Outcome } from '../../common/model/names.ts';
import type { Row, RowChange, SqlValue, TableRole } from '../../common/model/sql.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import type { CodePosition } from '../trace/code-position.ts';
import type { ClientView, ServerView } from '../trace/event.ts';
import type { ReplicasChanged } from '../trace/log-event.ts';
import type { TransactionOutcome } from '../trace/transaction-event.ts';

export interface Picture {
  readonly title: LocalText;
  /** The situation, shown before the first step. */
  readonly intro?: LocalText;
  readonly branchTitle: LocalText | null;
  /** In a course, Next leads into this branch before it leaves the lesson. */
  readonly alwaysShown?: boolean;
  /** A description of the variant that ran; null if there are no variants. */
  readonly variantSummary: LocalText | null;
  /** The participants and servers in data flow order: producers, then the broker, then consumers. */
  readonly cast: readonly PictureNode[];
  /** The changes that turn an empty world into the state before the first step. */
  readonly initial: readonly PictureChange[];
  readonly steps: readonly { readonly index: number; readonly heading: LocalText }[];
  /** Every step has at least one moment. */
  readonly moments: readonly Moment[];
  readonly end: PictureEnd;
  /**
   * The glossary terms that the run uses. This field and `variants` are absent from pictures written by earlier
   * releases.
   */
  readonly terms?: readonly PictureTerm[];
  /** Every variant that the scenario accepts. */
  readonly variants?: readonly { readonly name: string; readonly correct: boolean; readonly summary: LocalText }[];
  /** Absent if the run has none. */
  readonly routines?: readonly PictureRoutine[];
}

/** Familiar steps that the player shows on one screen. `first` and `last` count moments from 1. */
export interface PictureRoutine {
  readonly first: number;
  readonly last: number;
  readonly text: LocalText;
  /** A few words for each step. */
  readonly steps: readonly LocalText[];
}

export interface PictureTerm {
  /** The name that `explain` takes. */
  readonly term: string;
  readonly name: LocalText;
  readonly text: LocalText;
  /** The word forms of the term. `*` matches an inflectional ending. */
  readonly forms: Readonly<Record<Language, readonly string[]>>;
}

/**
 * A participant or server in a picture. A participant's id is its name. Server ids are `:kafka`, `:outside`,
 * `:client` and `db:<name>`.
 */
export type PictureNode = { readonly id: string; readonly name: string } & (
  | {
      readonly kind: 'participant';
      readonly role: 'producer' | 'relay' | 'consumer' | 'client' | 'service';
      readonly group: string | null;
      readonly variant: string | null;
      readonly readsCommitted?: boolean;
      /** The lines of its code, if it has inline code or a listing. */
      readonly listing?: readonly string[];
    }
  | {
      readonly kind: 'broker';
      /** A group has an entry for each of its topics. */
      readonly groups: readonly { readonly name: string; readonly topic: string }[];
      /** Only the topics that are compacted or declare their replicas. */
      readonly topics?: readonly {
        readonly name: string;
        readonly compacted: boolean;
        readonly minInSync: number | null;
      }[];
      /** The topics that this branch does not use, provided that it uses some other topic. */
      readonly unusedTopics?: readonly string[];
    }
  | { readonly kind: 'database'; readonly replicaOf: string | null; readonly tables: readonly PictureTable[] }
  | { readonly kind: 'outside' }
);

interface PictureTable {
  readonly name: string;
  readonly columns: readonly string[];
  readonly role: TableRole | null;
}

/** One frame of a picture: an operation, or another event such as a restart, an outcome or a rebalance. */
export interface Moment {
  readonly step: number;
  /** The id of the acting participant or server; null if there is none, as when time passes. */
  readonly actor: string | null;
  /** A word or two for the timeline, such as `commit` or `+45s`. */
  readonly label: LocalText;
  /** What happens, in one sentence. */
  readonly text: LocalText;
  /** Additional notes, such as an explanation of a fault or a failed expectation. */
  readonly notes?: readonly LocalText[];
  /** The author's remark. */
  readonly say?: LocalText;
  /** A question that is asked before this moment and answered by it. */
  readonly question?: PictureQuestion;
  readonly message?: Message;
  /** Present for a participant's operations and crashes. Absent from pictures written by earlier releases. */
  readonly code?: MomentCode;
  readonly outcome?: Outcome;
  /** Whether the run stopped here. A request that was in flight gets no moment. */
  readonly stopped?: boolean;
  /** The invariants that this moment permanently violates. */
  readonly breaches?: readonly PictureViolation[];
  readonly changes: readonly PictureChange[];
}

interface MomentCode extends CodePosition {
  /** The operation's result in a word or two, such as `no row`. Absent for a plain success. */
  readonly result?: LocalText;
}

export interface PictureViolation {
  readonly invariant: string;
  /**
   * The step that violated the invariant. A lost event is reported later if it would reveal the answer to an upcoming
   * question.
   */
  readonly step: number;
  /** A short description of the violation. */
  readonly text: LocalText;
  readonly evidence: readonly LocalText[];
  readonly subjects: readonly ViolationSubject[];
  /**
   * Present if reporting was deferred until a question: the 1-based moment that caused the violation, and the evidence
   * to show there.
   */
  readonly earlier?: { readonly at: number; readonly evidence: readonly LocalText[] };
}

export type ViolationSubject =
  | { readonly kind: 'row'; readonly database: string; readonly table: string; readonly row: Row }
  | ({ readonly kind: 'record'; readonly offset: number } & AtPartition)
  /** `index` is the 0-based position among the run's external calls. */
  | { readonly kind: 'call'; readonly index: number };

export interface PictureQuestion {
  readonly text: LocalText;
  /** `right` is an index into `answers`. Absent if the author gives no answers. */
  readonly quiz?: {
    readonly answers: readonly LocalText[];
    readonly right: number;
    readonly because: LocalText | null;
  };
}

/** A request from the moment's actor to a server, and its reply. */
export interface Message {
  /** A delayed, blocked or retried operation has several moments with the same id. All but the first are `late`. */
  readonly id: number;
  readonly late: boolean;
  readonly operation: string;
  /** The id of the server. */
  readonly to: string;
  /** The statement with its values, or a short description of another request. */
  readonly request: string;
  readonly fault: string | null;
  readonly client: ClientView;
  readonly server: ServerView;
  /** The client's view in a few words. The next field is the server's view. */
  readonly clientKnows: LocalText;
  readonly serverHas: LocalText;
  /** Whether the client's view is incomplete or differs from what happened on the server. */
  readonly differs: boolean;
  readonly blockedBy?: readonly string[];
  /** Whether the server sends no reply, as with `acks=0`. */
  readonly oneWay?: boolean;
  /** Whether the Kafka client sends the request again by itself. */
  readonly isRetry?: boolean;
  /** Whether the client answers the call without a request, from the batch of an earlier poll. */
  readonly isLocal?: boolean;
  /** The record that the request stored or fetched, if there is exactly one. */
  readonly record?: { readonly key: string | null; readonly value: string | null };
  /** The stored rows that `SELECT ... FOR UPDATE` has locked until the session's transaction ends. */
  readonly locks?: { readonly session: string; readonly table: string; readonly rows: readonly Row[] };
  /** The item whose write this reply confirms, if the step names one with `writes`. */
  readonly wrote?: { readonly item: string; readonly value: SqlValue };
  /** What the client got, if the step names an item with `reads`. `rows` holds the first few of `count` rows. */
  readonly saw?: {
    readonly item: string;
    readonly found: boolean;
    readonly rows: readonly Row[];
    readonly count: number;
  };
}

interface AtPartition {
  readonly topic: string;
  readonly partition: number;
}

export type ParticipantState = 'running' | 'crashed' | 'stopped' | 'frozen';

export type PictureChange =
  | ({ readonly kind: 'row'; readonly database: string } & PictureRowChange)
  /** A session's open transaction with its first 50 changes. `rows` is null once the transaction has ended. */
  | {
      readonly kind: 'transaction';
      readonly database: string;
      readonly session: string;
      readonly rows: readonly PictureRowChange[] | null;
    }
  | { readonly kind: 'partitions'; readonly topic: string; readonly count: number }
  | ({ readonly kind: 'record' } & AtPartition & PictureRecord)
  /** The records below `offset` were deleted (`log-start`), or those from `offset` on were lost (`log-end`). */
  | ({ readonly kind: 'log-start' | 'log-end'; readonly offset: number } & AtPartition)
  | ({ readonly kind: 'committed'; readonly group: string; readonly offset: number | null } & AtPartition)
  /** The offset that a consumer reads next; null once it has lost its position. */
  | ({ readonly kind: 'position'; readonly consumer: string; readonly offset: number | null } & AtPartition)
  /** Ends the `transaction` in this partition. */
  | ({ readonly kind: 'transaction-marker' } & AtPartition & PictureMarker)
  /** The last stable offset; null if the log has no transaction. */
  | ({ readonly kind: 'last-stable'; readonly offset: number | null } & AtPartition)
  /** An offset that becomes the group's committed offset if `transaction` commits. */
  | ({
      readonly kind: 'pending';
      readonly group: string;
      readonly offset: number;
      readonly transaction: string;
    } & AtPartition)
  | ({ readonly kind: 'compacted'; readonly offsets: readonly number[] } & AtPartition)
  | ({ readonly kind: 'replicas' } & AtPartition & PictureReplicas)
  /** The coordinator's state of a `transactional.id`. `fenced` names the participant that has just lost the id. */
  | {
      readonly kind: 'kafka-transaction';
      readonly transaction: string;
      readonly producer: string | null;
      readonly state: 'ready' | 'open' | TransactionOutcome;
      readonly fenced?: string;
    }
  /** The partitions that a consumer believes it has. `topic` is present if its group reads several. */
  | {
      readonly kind: 'assignment';
      readonly consumer: string;
      readonly partitions: readonly number[];
      readonly topic?: string;
    }
  | {
      readonly kind: 'paused';
      readonly consumer: string;
      readonly partitions: readonly number[];
      readonly topic: string;
    }
  /**
   * The group evicted a live consumer that did not ask to leave. `isEvicted` becomes false when it rejoins or exits.
   */
  | { readonly kind: 'eviction'; readonly consumer: string; readonly isEvicted: boolean }
  | { readonly kind: 'participant'; readonly name: string; readonly state: ParticipantState }
  | { readonly kind: 'broker'; readonly isUp: boolean }
  | { readonly kind: 'effect'; readonly effect: string; readonly event: string | null; readonly actor: string }
  /** Milliseconds since the start of the run. */
  | { readonly kind: 'clock'; readonly elapsed: number };

export interface PictureRowChange {
  readonly table: string;
  readonly change: RowChange['kind'];
  readonly before: Row | null;
  readonly after: Row | null;
}

export interface PictureRecord {
  readonly offset: number;
  readonly key: string | null;
  readonly event: string | null;
  /** Null for a tombstone, and absent from pictures written by earlier releases. Long values are truncated. */
  readonly value?: string | null;
  /** The `transactional.id`, if the record belongs to a transaction. */
  readonly transaction?: string;
}

export interface PictureMarker {
  readonly offset: number;
  readonly transaction: string;
  readonly outcome: TransactionOutcome;
}

export type PictureReplicas = Pick<ReplicasChanged, 'leader' | 'highWatermark' | 'replicas'>;

export interface PictureEnd {
  /** Whether the run went as expected, as a sentence. */
  readonly summary: LocalText;
  readonly invariants: readonly {
    readonly name: string;
    readonly verdict: InvariantVerdict;
    /** Whether the verdict agrees with the scenario's `violates`. */
    readonly expected: boolean;
    /** The verdict as a sentence. */
    readonly text: LocalText;
    readonly evidence: readonly LocalText[];
  }[];
  readonly problems: readonly LocalText[];
  /** For a variant that the scenario does not declare, how the run differs from the scenario as written. */
  readonly differences?: readonly LocalText[];
  readonly teaches: LocalText | null;
  /** Suggested next commands. If a command runs a lesson, `lesson` and `variant` identify it. */
  readonly next: readonly {
    readonly text: LocalText;
    readonly command: string;
    readonly lesson?: string;
    readonly variant?: string;
  }[];
}

import type { InvariantVerdict, Outcome } from '../../common/model/names.ts';
import type { Picture } from '../picture/picture.ts';
import type { ClientView, ServerView } from '../trace/event.ts';
import type { KafkaChangesDocument, KafkaFinalDocument } from './kafka-document.ts';

/**
 * The JSON output of a run. `version` increases when an existing property changes or is removed; new properties may
 * appear in any release. Keep the JSON Schema in `document-schema.ts` in sync.
 */
export interface TraceDocument extends BranchDocument {
  readonly format: 'inbox-sim/trace';
  readonly version: 1;
  readonly scenario: { readonly id: string; readonly hash: string };
  readonly options: {
    /** The variant that ran; null if no process has variants. */
    readonly variant: string | null;
    readonly lang: string;
    /** The server's version, such as `PostgreSQL 18.4`; null for the embedded PostgreSQL. */
    readonly server: string | null;
  };
  /** The overall verdict across all branches. */
  readonly verdict: DocumentVerdict;
  /** The second and later branches. The first branch is at the top level of the document. */
  readonly branches: readonly (BranchDocument & { readonly verdict: DocumentVerdict })[];
}

/** `as-announced` means that the run went as the scenario expects. */
export type DocumentVerdict = 'as-announced' | 'not-as-announced' | 'inconclusive';

export interface BranchDocument {
  /** The branch name; null in a scenario without branches. */
  readonly branch: string | null;
  readonly steps: readonly StepDocument[];
  readonly final: FinalDocument;
  readonly invariants: readonly InvariantDocument[];
  /** Reasons other than invariants why the run did not go as expected, including skipped steps. */
  readonly problems: readonly ProblemDocument[];
  /**
   * The data that the browser visualizes. Absent from the result of `runScenario()`. Its text may change in any
   * release.
   */
  readonly picture?: Picture;
  /** Present only with `--program`. `mistakes` lists the bugs detected. It and `log` are empty if the run passed. */
  readonly programs?: readonly {
    readonly process: string;
    readonly mistakes: readonly string[];
    readonly log: readonly string[];
  }[];
}

export interface StepDocument {
  readonly index: number;
  readonly actor: string | null;
  readonly action: string;
  /** The question shown to the user before the step, in the run's language; null if there is none. */
  readonly question: string | null;
  readonly operations: readonly OperationDocument[];
  /** The outcome of the last record that a consumer handled in this step; null if there is none. */
  readonly outcome: Outcome | null;
  /**
   * The records that consumers handled in this step, in order. `reason` is the text that an external handler printed
   * after `unknown:`.
   */
  readonly records: readonly (RecordRefDocument & {
    readonly process: string;
    readonly outcome: Outcome;
    readonly reason?: string;
  })[];
  readonly changes: ChangesDocument;
}

export interface OperationDocument {
  /**
   * Entries of the same operation share an id. A delayed operation appears when it is sent and again, with `late`, when
   * it arrives. A blocked one appears when it blocks and again when it resumes.
   */
  readonly id: number;
  readonly late: boolean;
  readonly actor: string;
  readonly name: string;
  /** The statement as written in the scenario, the event sent, or the effect; null if `name` is enough. */
  readonly subject: string | null;
  /** The injected fault, such as `lost-reply`, `error: 53300` or `delay: 5s`. */
  readonly fault: string | null;
  readonly client: ClientView;
  readonly server: ServerView;
  /** The sessions that directly block the operation; null if it is not blocked. */
  readonly blockedBy: readonly string[] | null;
  /** The session in which the operation resumed after being blocked; otherwise null. */
  readonly resumed: string | null;
  readonly result: ResultDocument | null;
  /** Marks the two entries of a send that the Kafka client retried. The second one is `late`. */
  readonly attempt?: 'lost' | 'retry' | 'timed-out';
  /** The statement with its parameters. Present only for an external handler. */
  readonly sql?: { readonly text: string; readonly values: readonly (string | null)[] };
  /** The item written. Present only if the scenario names one. */
  readonly writes?: { readonly item: string; readonly value?: string | null };
  /** The result of reading an item. Present only if the scenario names one. */
  readonly reads?: {
    readonly item: string;
    readonly found: boolean;
    readonly values: readonly (string | null)[] | null;
  };
}

/** The server's reply, or the error that the client saw. */
export type ResultDocument =
  | {
      readonly tag: string;
      readonly columns: readonly string[];
      readonly rows: readonly (readonly (string | null)[])[];
    }
  | {
      readonly record: RecordRefDocument | null;
      /** All records of a process's poll, if it returned more than `record`. */
      readonly batch?: readonly RecordRefDocument[];
      /** Set if the process took the record from the batch of an earlier poll, without a request. */
      readonly isFromBatch?: true;
    }
  | { readonly records: readonly RecordRefDocument[] }
  | { readonly group: string }
  | { readonly transactionalId: string }
  | { readonly group: string; readonly offsets: readonly Omit<RecordRefDocument, 'event'>[] }
  | { readonly transactions: number; readonly position: number | null }
  | { readonly position: number }
  /** An endpoint's response. It reached the client only if the operation's `client` is `ok`. */
  | { readonly status: number; readonly body: Readonly<Record<string, string | null>> | null }
  | { readonly topic: string; readonly partition: number; readonly offset: number }
  | {
      readonly error: string;
      readonly constraint: string | null;
      /** The exception that Kafka's Java client throws; null if the application sees no error. */
      readonly exception?: string | null;
    };

export interface RecordRefDocument {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly event: string | null;
}

export type RowDocument = Readonly<Record<string, string | null>>;

export interface ChangesDocument extends KafkaChangesDocument {
  readonly rows: readonly {
    readonly database: string;
    readonly table: string;
    readonly change: 'insert' | 'update' | 'delete' | 'truncate';
    readonly before: RowDocument | null;
    readonly after: RowDocument | null;
  }[];
  readonly records: readonly RecordRefDocument[];
  readonly offsets: readonly {
    readonly group: string;
    readonly topic: string;
    readonly partition: number;
    readonly from: number | null;
    /** Null if the committed offset expired. */
    readonly to: number | null;
  }[];
  /** Partitions whose records below `logStart` were deleted. */
  readonly log: readonly { readonly topic: string; readonly partition: number; readonly logStart: number }[];
  readonly effects: readonly EffectDocument[];
}

/** A call to an external system. `event` is null if the call belongs to no event. */
export interface EffectDocument {
  readonly effect: string;
  readonly event: string | null;
  readonly actor: string;
}

/** The coordinator's view of a consumer group. */
export interface MembershipDocument {
  readonly state: string;
  readonly generation: number;
  /** `consumer` for the protocol of KIP-848, in which `generation` is the group epoch; absent for the classic one. */
  readonly protocol?: string;
  /** The partition assignment strategy; absent for `range`. */
  readonly assignor?: string;
  readonly members: readonly {
    readonly memberId: string;
    readonly process: string | null;
    readonly partitions: readonly number[];
    /** During a rebalance, the previous assignment. Absent if empty. */
    readonly formerPartitions?: readonly number[];
    /**
     * This field and the next are present only if the group reads several topics. The two fields above then describe
     * the first topic.
     */
    readonly byTopic?: Readonly<Record<string, readonly number[]>>;
    readonly formerByTopic?: Readonly<Record<string, readonly number[]>>;
  }[];
}

export interface FinalDocument extends KafkaFinalDocument {
  readonly tables: Readonly<Record<string, Readonly<Record<string, readonly RowDocument[]>>>>;
  readonly groups: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, PartitionDocument>>>>>>;
  readonly log: Readonly<Record<string, Readonly<Record<string, readonly LogRecordDocument[]>>>>;
  /** Groups that have or had members. */
  readonly memberships: Readonly<Record<string, MembershipDocument>>;
  /** The replay progress of each replica. Absent if the scenario has no replicas. */
  readonly replicas?: Readonly<Record<string, ReplicaDocument>>;
  /** The records that were copied to a dead-letter topic. Absent if no group has such a topic. */
  readonly parked?: readonly (RecordRefDocument & {
    readonly group: string;
    readonly copy: Omit<RecordRefDocument, 'event'>;
  })[];
  /** The calls to external systems, in order. */
  readonly ledger: readonly EffectDocument[];
  /** Sessions that are still blocked by another session. */
  readonly blocked: readonly string[];
}

/** The LSNs have PostgreSQL's format, such as `0/3`, but count commits. */
export interface ReplicaDocument {
  readonly of: string;
  readonly replayLsn: string;
  readonly currentLsn: string;
}

export interface PartitionDocument {
  readonly committed: number | null;
  readonly logStart: number;
  readonly logEnd: number;
  readonly lag: number | null;
}

export interface LogRecordDocument {
  readonly offset: number;
  readonly key: string | null;
  readonly headers: readonly (readonly [string, string | null])[];
  /** The value as text; null is a tombstone. */
  readonly value: string | null;
  /** Present for a record of a Kafka transaction. `id` is the producer's `transactional.id`. */
  readonly transaction?: { readonly id: string; readonly state: 'open' | 'committed' | 'aborted' };
}

export interface InvariantDocument {
  /** The name of a built-in invariant, or of one that the scenario defines. */
  readonly name: string;
  readonly verdict: InvariantVerdict;
  /** Whether the scenario expects a violation, by listing the invariant under `violates`. */
  readonly announced: boolean;
  readonly evidence: readonly {
    readonly code: string;
    readonly step: number;
    /** The names and numbers used in `text`. */
    readonly args: Readonly<Record<string, string>>;
    /** The evidence as a sentence, in the run's language. */
    readonly text: string;
  }[];
}

export interface ProblemDocument {
  /** `nothing-judged` means that the run checked nothing. */
  readonly code: 'expectation' | 'fault-unfired' | 'step-skipped' | 'nothing-judged' | 'stopped';
  readonly line: number | null;
  readonly text: string;
}

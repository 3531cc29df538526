import type { Instant } from '../../../common/base/time.js';
import type { RecordBatch } from '../protocol/record-batch.js';
import type { TransactionOutcome } from '../protocol/transactions.js';
import type { RetentionCause } from './segments.js';

/** Mirrors Kafka's `ClassicGroupState`. */
export type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead';

interface MemberName {
  readonly memberId: string;
  readonly clientId: string;
  readonly instanceId: string | null;
}

/** A snapshot of a group. The leader is the member that computes the assignment. */
export interface GroupView {
  readonly group: string;
  readonly state: GroupState;
  readonly generation: number;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  readonly leader: string | null;
  /** During a rebalance, `assignment` is the previous one. */
  readonly members: readonly (MemberName & { readonly assignment: Uint8Array })[];
}

/** `fenced` means that a new member with the same `group.instance.id` replaced this one. */
export type RemovalCause = 'left' | 'session-timeout' | 'rebalance-timeout' | 'sync-timeout' | 'fenced';

interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

export interface TransactionName {
  readonly transactionalId: string;
  /** Counts the broker's transactions from 1. Kafka has no such number. */
  readonly transaction: number;
}

/** A transaction's own producer, with the epoch in which it has written. */
interface ProducerName {
  readonly clientId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** The coordinator aborts a transaction after `transaction.timeout.ms`, or when a new producer takes its id. */
export type TransactionEndCause = 'producer' | 'timeout' | 'fenced';

/** Why compaction has removed what was at an offset. `superseded` means that the key has a later record. */
export type CompactionCause = 'superseded' | 'tombstone' | 'aborted' | 'marker';

export interface ReplicaView {
  readonly node: number;
  /** Its log end; null while it copies every record at once, as the leader's own replica does. */
  readonly end: number | null;
  readonly isInSync: boolean;
  /** Out of the in-sync set, but known to have all below the high watermark, so it may become leader (KIP-966). */
  readonly isEligible: boolean;
  readonly state: 'running' | 'stalled' | 'stopped';
}

export interface ReplicationView {
  /** Null while the partition is offline. */
  readonly leader: number | null;
  readonly leaderEpoch: number;
  /** Where the high watermark is held; null while it follows the log end. */
  readonly heldAt: number | null;
  readonly replicas: readonly ReplicaView[];
}

type TransactionChange =
  /** InitProducerId with a transactional id. `previousClientId` had the id before and is now fenced. */
  | {
      readonly kind: 'producer-initialized';
      readonly transactionalId: string;
      readonly clientId: string;
      readonly previousClientId: string | null;
      readonly producerId: number;
      readonly producerEpoch: number;
    }
  /** The coordinator has learnt of the transaction's first partition or group. */
  | ({ readonly kind: 'transaction-began' } & TransactionName & ProducerName)
  /** The decision. Its markers and committed offsets follow. */
  | ({
      readonly kind: 'transaction-ended';
      readonly outcome: TransactionOutcome;
      readonly cause: TransactionEndCause;
    } & TransactionName &
      ProducerName)
  | ({
      readonly kind: 'marker-appended';
      readonly offset: number;
      readonly outcome: TransactionOutcome;
    } & TransactionName &
      PartitionName)
  /** An offset in an open transaction. If that commits, `offset-committed` follows. */
  | ({
      readonly kind: 'offset-sent';
      readonly clientId: string;
      readonly group: string;
      readonly offset: number;
    } & TransactionName &
      PartitionName)
  | { readonly kind: 'transactional-id-expired'; readonly transactionalId: string };

type ReplicaChange =
  | { readonly kind: 'node-changed'; readonly node: number; readonly state: ReplicaView['state'] }
  /** `election` is set if the partition has got a new leader. An unclean one may lack acknowledged records. */
  | ({
      readonly kind: 'replicas-changed';
      readonly previous: ReplicationView;
      readonly election: 'clean' | 'unclean' | null;
    } & ReplicationView &
      PartitionName);

type UntimedEvent =
  | TransactionChange
  | ReplicaChange
  /** The batch of a transaction has the fields of `TransactionName`. */
  | ({
      readonly kind: 'batch-appended';
      readonly clientId: string;
      readonly batch: RecordBatch;
    } & Partial<TransactionName> &
      PartitionName)
  | ({
      readonly kind: 'log-compacted';
      readonly removed: readonly { readonly offset: number; readonly cause: CompactionCause }[];
    } & PartitionName)
  /** An idempotent producer has sent a batch again, and the broker has kept only the first copy. */
  | ({ readonly kind: 'batch-repeated'; readonly clientId: string; readonly baseOffset: number } & PartitionName)
  | { readonly kind: 'topic-created'; readonly clientId: string; readonly topic: string; readonly partitions: number }
  | { readonly kind: 'topic-deleted'; readonly clientId: string; readonly topic: string }
  | ({
      readonly kind: 'log-start-moved';
      readonly from: number;
      readonly to: number;
      readonly cause: RetentionCause | 'delete-records';
    } & PartitionName)
  /** A failover moved the log end back (rule P3). */
  | ({ readonly kind: 'log-truncated'; readonly from: number; readonly to: number } & PartitionName)
  | { readonly kind: 'partitions-added'; readonly topic: string; readonly from: number; readonly to: number }
  | ({ readonly kind: 'group-changed' } & GroupView)
  | ({ readonly kind: 'member-joined'; readonly group: string } & MemberName)
  | ({ readonly kind: 'member-removed'; readonly group: string; readonly cause: RemovalCause } & MemberName)
  /** Every accepted commit, even one that repeats the offset. A transaction's has the fields of `TransactionName`. */
  | ({
      readonly kind: 'offset-committed';
      readonly clientId: string;
      readonly group: string;
      readonly previous: number | null;
      readonly offset: number;
    } & Partial<TransactionName> &
      PartitionName)
  | ({ readonly kind: 'offset-expired'; readonly group: string; readonly offset: number } & PartitionName);

/** A fact that the broker reports, whichever client has caused it. The engine turns these into trace events. */
export type BrokerEvent = UntimedEvent & { readonly at: Instant };

export type Emit = (change: UntimedEvent, at: Instant) => void;

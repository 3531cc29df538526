import type { Instant } from '../../../common/base/time.ts';
import type { RecordBatch } from '../protocol/record-batch.ts';
import type { TransactionOutcome } from '../protocol/transactions.ts';
import type { RetentionCause } from './segments.ts';

/** Mirrors Kafka's `ClassicGroupState` and `ConsumerGroupState`. */
export type GroupState =
  'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Assigning' | 'Reconciling' | 'Stable' | 'Dead';

interface MemberName {
  readonly memberId: string;
  readonly clientId: string;
  readonly instanceId: string | null;
}

/** A snapshot of a group. The leader is the member that computes the assignment. */
export interface GroupView {
  readonly group: string;
  /** Set for the consumer group protocol. `generation` is then the group epoch, and `protocolName` the assignor. */
  readonly groupType?: 'consumer';
  readonly state: GroupState;
  readonly generation: number;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  readonly leader: string | null;
  /** During a classic rebalance, `assignment` is the previous one. */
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
  /** The broker-wide transaction number, starting at 1. Kafka has no such number. */
  readonly transaction: number;
}

/** The producer that owns a transaction, with the epoch in which it wrote. */
interface ProducerName {
  readonly clientId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** The coordinator aborts a transaction after `transaction.timeout.ms`, or when a new producer takes its id. */
export type TransactionEndCause = 'producer' | 'timeout' | 'fenced';

/** Why compaction removed an entry. `superseded` means that the key has a later record. */
export type CompactionCause = 'superseded' | 'tombstone' | 'aborted' | 'marker';

export interface ReplicaView {
  readonly node: number;
  /** The replica's log end offset. Null for the leader, and for a follower that replicates every record immediately. */
  readonly end: number | null;
  readonly isInSync: boolean;
  /**
   * Whether this is an eligible leader replica (KIP-966): out of the in-sync set, but known to have every record below
   * the high watermark.
   */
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
  /** The transaction's first partition or group was registered with the coordinator. */
  | ({ readonly kind: 'transaction-began' } & TransactionName & ProducerName)
  /** The commit or abort decision. Events for the markers and committed offsets follow. */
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
  /** An offset was added to an open transaction. If the transaction commits, `offset-committed` follows. */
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
  /** `election` is set if the partition has a new leader. An unclean election may lose acknowledged records. */
  | ({
      readonly kind: 'replicas-changed';
      readonly previous: ReplicationView;
      readonly election: 'clean' | 'unclean' | null;
    } & ReplicationView &
      PartitionName);

type UntimedEvent =
  | TransactionChange
  | ReplicaChange
  /** For a transactional batch, the event also has the `TransactionName` fields. */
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
  /** An idempotent producer resent a batch, and the broker deduplicated it. */
  | ({ readonly kind: 'batch-repeated'; readonly clientId: string; readonly baseOffset: number } & PartitionName)
  | { readonly kind: 'topic-created'; readonly clientId: string; readonly topic: string; readonly partitions: number }
  | {
      readonly kind: 'topic-altered';
      readonly clientId: string;
      readonly topic: string;
      /** All settings that the topic now overrides. Null for a real cluster. */
      readonly settings: Readonly<Record<string, string>> | null;
    }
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
  | ({ readonly kind: 'member-removed'; readonly group: string; readonly cause: RemovalCause } & MemberName &
      Pick<GroupView, 'groupType'>)
  /**
   * Emitted for every accepted commit, even if the offset is unchanged. A transactional commit also has the
   * `TransactionName` fields.
   */
  | ({
      readonly kind: 'offset-committed';
      readonly clientId: string;
      readonly group: string;
      readonly previous: number | null;
      readonly offset: number;
    } & Partial<TransactionName> &
      PartitionName)
  | ({ readonly kind: 'offset-expired'; readonly group: string; readonly offset: number } & PartitionName);

/** An event that the broker emits, regardless of which client caused it. The engine converts these to trace events. */
export type BrokerEvent = UntimedEvent & { readonly at: Instant };

export type EmitEvent = (change: UntimedEvent, at: Instant) => void;

import type { Instant } from '../../base/time.js';
import type { RecordBatch } from '../protocol/record-batch.js';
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

type Change =
  | ({ readonly kind: 'batch-appended'; readonly clientId: string; readonly batch: RecordBatch } & PartitionName)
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
  /** Every accepted commit, even one that repeats the offset. */
  | ({
      readonly kind: 'offset-committed';
      readonly clientId: string;
      readonly group: string;
      readonly previous: number | null;
      readonly offset: number;
    } & PartitionName)
  | ({ readonly kind: 'offset-expired'; readonly group: string; readonly offset: number } & PartitionName);

/** A fact that the broker reports, whichever client has caused it. The engine turns these into trace events. */
export type BrokerEvent = Change & { readonly at: Instant };

export type Emit = (change: Change, at: Instant) => void;

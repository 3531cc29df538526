import type { Instant } from '../../base/time.js';
import type { RetentionCause } from './segments.js';

/** Mirrors Kafka's `ClassicGroupState`. */
export type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead';

/** A member as Kafka's tools describe it (`ClassicGroupMember.describe`). */
export interface MemberView {
  readonly memberId: string;
  readonly clientId: string;
  readonly instanceId: string | null;
  /** Empty unless the group is Stable. */
  readonly partitions: readonly number[];
  /** During a rebalance, the previous assignment, which the coordinator still lists. Absent if empty. */
  readonly formerPartitions?: readonly number[];
}

/** A snapshot of a group. The leader is the member that computes the assignment. */
export interface GroupView {
  readonly group: string;
  readonly state: GroupState;
  readonly generation: number;
  readonly leader: string | null;
  readonly members: readonly MemberView[];
}

/** `fenced` means that a new member with the same `group.instance.id` replaced this one. */
export type RemovalCause = 'left' | 'session-timeout' | 'rebalance-timeout' | 'sync-timeout' | 'fenced';

interface MemberName {
  readonly group: string;
  readonly memberId: string;
  readonly clientId: string;
  readonly instanceId: string | null;
}

interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

/** A change on the broker. The engine turns these into trace events. */
export type ClusterEvent = { readonly at: Instant } & (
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
  | ({ readonly kind: 'member-joined' } & MemberName)
  | ({ readonly kind: 'member-removed'; readonly cause: RemovalCause } & MemberName)
  | ({ readonly kind: 'offset-expired'; readonly group: string; readonly offset: number } & PartitionName)
);

type WithoutInstant<T> = T extends unknown ? Omit<T, 'at'> : never;

export type Emit = (event: WithoutInstant<ClusterEvent>, at: Instant) => void;

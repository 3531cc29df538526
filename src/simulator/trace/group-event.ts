import type { PartitionOffset } from '../../common/model/record.ts';
import type { PartitionsByTopic } from './world-event.ts';

/** Trace events about consumers and their groups. */

export interface PositionMoved {
  readonly kind: 'position-moved';
  readonly process: string;
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /**
   * Why the position moved. `skipped`: the client passed transaction markers, aborted records or a gap. `truncated`: it
   * rewound to where the new leader's log diverges from what it had read.
   */
  readonly cause: 'committed' | 'reset' | 'seek' | 'skipped' | 'truncated';
}

/** A consumer received an assignment, possibly an empty one, discovered partitions, or gave up its partitions. */
export interface AssignmentChanged {
  readonly kind: 'assignment-changed';
  readonly process: string;
  readonly group: string;
  readonly topic: string;
  /** The complete assignment in this topic after the change. A group with several topics has an event for each. */
  readonly partitions: readonly number[];
  /** Present only in a cooperative rebalance, in which a member keeps the partitions that do not move. */
  readonly added?: readonly number[];
  readonly removed?: readonly number[];
  /** `lost` means that the member was already out of the group and could no longer commit. */
  readonly cause: 'assigned' | 'discovered' | 'revoked' | 'lost';
}

/** A consumer's set of paused partitions in a topic changed. */
export interface PauseChanged {
  readonly kind: 'pause-changed';
  readonly process: string;
  readonly group: string;
  readonly topic: string;
  /** All paused partitions of the topic after the change. */
  readonly partitions: readonly number[];
  /** What caused the change. A `rebalance` clears the pause on every partition that it revokes. */
  readonly cause: 'pause' | 'resume' | 'rebalance';
}

/** Why a fetch returned nothing. The client cannot see this; only the human-readable report shows it. */
export type EmptyFetchReason =
  | { readonly kind: 'rebalance'; readonly group: string }
  /** `offset` is the consumer's position. For `transaction`, an open transaction holds the last stable offset there. */
  | ({ readonly kind: 'replication' | 'transaction' } & PartitionOffset)
  /** For `pending-offset`, the consumer has no position until an open transaction with the group's offset ends. */
  | { readonly kind: 'paused' | 'pending-offset' | 'no-leader'; readonly topic: string; readonly partition: number };

export interface GroupMember {
  readonly memberId: string;
  /** The participant behind the member; null if the client id matches no participant. */
  readonly process: string | null;
  readonly instanceId: string | null;
  readonly partitions: readonly number[];
  /** During a rebalance, the previous assignment. Absent if empty. */
  readonly formerPartitions?: readonly number[];
  /**
   * `byTopic` and `formerByTopic` are present only if the group reads several topics. `partitions` and
   * `formerPartitions` then describe the first topic.
   */
  readonly byTopic?: PartitionsByTopic;
  readonly formerByTopic?: PartitionsByTopic;
}

/** The partitions of one of the group's topics that the coordinator has assigned to the member. */
export function memberPartitions(
  holder: Pick<GroupMember, 'partitions' | 'byTopic'>,
  topic: string,
): readonly number[] {
  if (!holder.byTopic) return holder.partitions;
  return Object.hasOwn(holder.byTopic, topic) ? (holder.byTopic[topic] ?? []) : [];
}

/** Like `memberPartitions`, for the previous assignment during a rebalance. */
export function formerPartitionsOf({ formerPartitions, formerByTopic }: GroupMember, topic: string): readonly number[] {
  return memberPartitions(
    { partitions: formerPartitions ?? [], ...(formerByTopic && { byTopic: formerByTopic }) },
    topic,
  );
}

export interface GroupChanged {
  readonly kind: 'group-changed';
  readonly group: string;
  /** Absent for the classic protocol. Otherwise `generation` is the group epoch. */
  readonly protocol?: 'consumer';
  /** Kafka's `ClassicGroupState` or `ConsumerGroupState`. */
  readonly state: string;
  readonly generation: number;
  /** The assignor that the members have agreed on; absent for `range`. */
  readonly assignor?: string;
  readonly members: readonly GroupMember[];
}

/**
 * Returns a member's display name. After a restart, the old member remains until its session times out, so only the
 * member id distinguishes the two.
 */
export function memberName({ memberId, process }: GroupMember, { members }: GroupChanged): string {
  if (process === null) return memberId;
  const isAmbiguous = members.filter((other) => other.process === process).length > 1;
  return isAmbiguous ? memberId : process;
}

export function isRebalancing(group: GroupChanged | undefined): boolean {
  return ['PreparingRebalance', 'CompletingRebalance', 'Assigning', 'Reconciling'].includes(group?.state ?? '');
}

export interface MemberRemoved {
  readonly kind: 'member-removed';
  readonly group: string;
  readonly memberId: string;
  readonly process: string | null;
  readonly why: 'left' | 'session-timeout' | 'rebalance-timeout' | 'sync-timeout' | 'fenced';
  readonly protocol?: 'consumer';
}

/** A consumer found that it is out of its group or must rejoin it, or left because it polled too late. */
export interface MembershipLost {
  readonly kind: 'membership-lost';
  readonly process: string;
  readonly group: string;
  readonly topic: string;
  /** A Kafka error name, or `max.poll.interval.ms`. */
  readonly cause: string;
}

/** An auto-commit or an asynchronous commit failed in the background. */
export interface CommitRefused {
  readonly kind: 'commit-refused';
  readonly process: string;
  readonly group: string;
  readonly topic: string;
  readonly code: string;
  /** The Java client's exception for `code`. */
  readonly exception: string;
}

import { compareStrings } from '../../../../common/base/compare.ts';
import type { TopicPartition } from '../../client/topic-partition.ts';

/** A member's subscription, as seen by the group leader. */
export interface Subscriber {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly topics: readonly string[];
  /** The generation that the member is in; -1 if it is new or has dropped out. */
  readonly generation: number;
  /** The partitions that the member wants to keep, and the generation in which they were assigned. */
  readonly claim: Claim;
}

export interface Claim {
  readonly partitions: readonly TopicPartition[];
  readonly generation: number;
}

/**
 * Returns each member's partitions, keyed by member id. `partitionCounts` holds the partition count of every subscribed
 * topic.
 */
export type Assignor = (
  members: readonly Subscriber[],
  partitionCounts: ReadonlyMap<string, number>,
) => Map<string, TopicPartition[]>;

export type MemberName = Pick<Subscriber, 'memberId' | 'groupInstanceId'>;

/**
 * Sorts static members by instance id, followed by dynamic members by member id
 * (`AbstractPartitionAssignor.MemberInfo`).
 */
export function compareMembers(one: MemberName, other: MemberName): number {
  if (one.groupInstanceId !== null && other.groupInstanceId !== null)
    return compareStrings(one.groupInstanceId, other.groupInstanceId);
  if (one.groupInstanceId !== null) return -1;
  if (other.groupInstanceId !== null) return 1;
  return compareStrings(one.memberId, other.memberId);
}

/** Lists all partitions, sorted by topic and number. */
export function allPartitions(partitionCounts: ReadonlyMap<string, number>): TopicPartition[] {
  return [...partitionCounts]
    .sort(([one], [other]) => compareStrings(one, other))
    .flatMap(([topic, length]) => Array.from({ length }, (_, partition) => ({ topic, partition })));
}

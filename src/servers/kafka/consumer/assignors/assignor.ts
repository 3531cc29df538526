import { compareStrings } from '../../../../common/base/compare.js';
import type { TopicPartition } from '../../client/topic-partition.js';

/** What the leader knows of a member. */
export interface Subscriber {
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  readonly topics: readonly string[];
  /** The generation that the member is in; -1 if it is new or has dropped out. */
  readonly generation: number;
  /** The partitions that it would like to keep, and the generation in which it got them. */
  readonly claim: Claim;
}

export interface Claim {
  readonly partitions: readonly TopicPartition[];
  readonly generation: number;
}

/** Gives the partitions of each member, by its id. `counts` has the partition count of every subscribed topic. */
export type Assignor = (
  members: readonly Subscriber[],
  counts: ReadonlyMap<string, number>,
) => Map<string, TopicPartition[]>;

export type MemberName = Pick<Subscriber, 'memberId' | 'groupInstanceId'>;

/** Static members by instance id, then dynamic members by member id (`AbstractPartitionAssignor.MemberInfo`). */
export function compareMembers(one: MemberName, other: MemberName): number {
  if (one.groupInstanceId !== null && other.groupInstanceId !== null)
    return compareStrings(one.groupInstanceId, other.groupInstanceId);
  if (one.groupInstanceId !== null) return -1;
  if (other.groupInstanceId !== null) return 1;
  return compareStrings(one.memberId, other.memberId);
}

/** Sorted by topic and number. */
export function allPartitions(counts: ReadonlyMap<string, number>): TopicPartition[] {
  return [...counts]
    .sort(([one], [other]) => compareStrings(one, other))
    .flatMap(([topic, length]) => Array.from({ length }, (_, partition) => ({ topic, partition })));
}

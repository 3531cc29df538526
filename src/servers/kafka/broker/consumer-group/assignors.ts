// The assignors that run in the broker (rule G8).

import { partitionName, type TopicPartition } from '../../client/topic-partition.ts';
import { allPartitions } from '../../consumer/assignors/assignor.ts';
import { range } from '../../consumer/assignors/range.ts';
import type { ServerAssignorName } from '../../protocol/consumer-group.ts';
import type { ConsumerMember } from './consumer-group.ts';

type Subscriber = Pick<ConsumerMember, 'memberId' | 'instanceId' | 'topics' | 'target'>;

/** Returns each member's partitions, keyed by member id. */
type ServerAssignor = (
  members: readonly Subscriber[],
  partitionCounts: ReadonlyMap<string, number>,
) => Map<string, TopicPartition[]>;

interface Share {
  readonly memberId: string;
  readonly topics: ReadonlySet<string>;
  readonly partitions: TopicPartition[];
}

/**
 * Evens out the members' partitions, and moves as few as it can. Where Kafka's choice depends on the hashes of random
 * member ids, the oldest member is preferred.
 */
const uniform: ServerAssignor = (members, partitionCounts) => {
  const shares = members.map(({ memberId, topics: names, target }): Share => {
    const topics = new Set(names);
    const isValid = ({ topic, partition }: TopicPartition) =>
      topics.has(topic) && partition < (partitionCounts.get(topic) ?? 0);
    return { memberId, topics, partitions: target.filter(isValid) };
  });
  const kept = new Set(shares.flatMap(({ partitions }) => partitions.map(partitionName)));
  for (const partition of allPartitions(partitionCounts))
    if (!kept.has(partitionName(partition))) findSmallest(shares, partition)?.partitions.push(partition);
  let hasMoved = true;
  while (hasMoved) hasMoved = moveOnePartition(shares);
  return new Map(shares.map(({ memberId, partitions }) => [memberId, partitions]));
};

function findSmallest(shares: readonly Share[], { topic }: TopicPartition): Share | undefined {
  let smallest: Share | undefined;
  for (const share of shares)
    if (share.topics.has(topic) && share.partitions.length < (smallest?.partitions.length ?? Number.POSITIVE_INFINITY))
      smallest = share;
  return smallest;
}

/** Takes the last partition that the largest share can spare. Returns false if no move makes the shares more even. */
function moveOnePartition(shares: readonly Share[]): boolean {
  const bySize = shares.toSorted((one, other) => one.partitions.length - other.partitions.length);
  for (const { partitions } of bySize.toReversed()) {
    const receivers = bySize.filter((share) => share.partitions.length < partitions.length - 1);
    for (const receiver of receivers) {
      const index = partitions.findLastIndex(({ topic }) => receiver.topics.has(topic));
      if (index < 0) continue;
      receiver.partitions.push(...partitions.splice(index, 1));
      return true;
    }
  }
  return false;
}

export const serverAssignors: Readonly<Record<ServerAssignorName, ServerAssignor>> = {
  uniform,
  range: (members, partitionCounts) =>
    range(
      members.map(({ memberId, instanceId, topics }) => ({ memberId, groupInstanceId: instanceId, topics })),
      partitionCounts,
    ),
};

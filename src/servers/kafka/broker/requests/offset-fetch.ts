import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import type { CommittedOffset } from '../committed-offset.ts';
import { distinct } from './distinct.ts';

/** Reads committed offsets. An unknown group, topic or partition has none, which is not an error. */
export function offsetFetch({ offsets }: BrokerState, { body }: Request<'OffsetFetch'>): Reply<'OffsetFetch'> {
  const groups = distinct(body.groups, ({ groupId }) => groupId).map(({ entry: { groupId, topics } }) => ({
    groupId,
    topics: (topics ?? groupByTopic(offsets.forGroup(groupId))).map(({ name, partitionIndexes }) => ({
      name,
      partitions: [...new Set(partitionIndexes)].map((partitionIndex) => {
        const isUnstable =
          body.requireStable && offsets.pending.has(groupId, { topic: name, partition: partitionIndex });
        const committed = isUnstable ? null : offsets.get(groupId, name, partitionIndex);
        const { offset = -1, leaderEpoch = -1, metadata = '' } = committed ?? {};
        return {
          partitionIndex,
          committedOffset: offset,
          committedLeaderEpoch: leaderEpoch,
          metadata,
          errorCode: isUnstable ? ('UNSTABLE_OFFSET_COMMIT' as const) : null,
        };
      }),
    })),
    errorCode: null,
  }));
  return { groups };
}

function groupByTopic(offsets: readonly CommittedOffset[]): { name: string; partitionIndexes: readonly number[] }[] {
  const topics = new Map<string, number[]>();
  for (const { topic, partition } of offsets) {
    if (!topics.has(topic)) topics.set(topic, []);
    topics.get(topic)?.push(partition);
  }
  return [...topics].map(([name, partitionIndexes]) => ({ name, partitionIndexes }));
}

import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import type { CommittedOffset } from '../committed-offset.ts';
import { findFetchError } from '../consumer-group/commit-check.ts';
import { distinct } from './distinct.ts';

/** Reads committed offsets. An unknown group, topic or partition has none, which is not an error. */
export function offsetFetch(state: BrokerState, { body }: Request<'OffsetFetch'>): Reply<'OffsetFetch'> {
  const { offsets, coordinator } = state;
  const groups = distinct(body.groups, ({ groupId }) => groupId).map(({ entry }) => {
    const { groupId, topics, memberId = null, memberEpoch = -1 } = entry;
    const group = coordinator.group(groupId);
    const errorCode = group?.type === 'consumer' ? findFetchError(group, memberId, memberEpoch) : null;
    const requested = errorCode ? [] : (topics ?? groupByTopic(offsets.forGroup(groupId)));
    const toPartition = (topic: string, partition: number) => {
      const isUnstable = body.requireStable && offsets.pending.has(groupId, { topic, partition });
      const committed = isUnstable ? null : offsets.get(groupId, topic, partition);
      const { offset = -1, leaderEpoch = -1, metadata = '' } = committed ?? {};
      return {
        partitionIndex: partition,
        committedOffset: offset,
        committedLeaderEpoch: leaderEpoch,
        metadata,
        errorCode: isUnstable ? ('UNSTABLE_OFFSET_COMMIT' as const) : null,
      };
    };
    const fetched = requested.map(({ name, partitionIndexes }) => ({
      name,
      partitions: [...new Set(partitionIndexes)].map((partition) => toPartition(name, partition)),
    }));
    return { groupId, topics: fetched, errorCode };
  });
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

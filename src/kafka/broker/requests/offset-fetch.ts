import type { Reply, Request } from '../../protocol/api.js';
import type { BrokerState } from '../broker-state.js';
import type { CommittedOffset } from '../offset-store.js';

/** Reads committed offsets. An unknown group, topic or partition has none, which is not an error. */
export function offsetFetch({ offsets }: BrokerState, { body }: Request<'OffsetFetch'>): Reply<'OffsetFetch'> {
  const groups = body.groups.map(({ groupId, topics }) => ({
    groupId,
    topics: (topics ?? partitionsOf(offsets.of(groupId))).map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => {
        const { offset = -1, metadata = '' } = offsets.get(groupId, name, partitionIndex) ?? {};
        return { partitionIndex, committedOffset: offset, metadata, errorCode: null };
      }),
    })),
    errorCode: null,
  }));
  return { groups };
}

function partitionsOf(offsets: readonly CommittedOffset[]): { name: string; partitionIndexes: readonly number[] }[] {
  return [...new Set(offsets.map(({ topic }) => topic))].map((name) => ({
    name,
    partitionIndexes: offsets.filter(({ topic }) => topic === name).map(({ partition }) => partition),
  }));
}

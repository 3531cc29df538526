// The requests that only read the broker's state. Call these functions outside the sandbox.

import { BrokerLink } from '../../servers/kafka/client/broker-link.ts';
import { partitionName } from '../../servers/kafka/client/topic-partition.ts';
import type { Draft, ReplyBody, RequestBody } from '../../servers/wire/kafka/codec/messages.ts';
import { withErrorNumbersByTopic } from '../../servers/wire/kafka/simulated/exchange.ts';
import type { ProgramProcess } from '../instance/operation-source.ts';
import { simulatedHost } from '../postgres/socket.ts';

export const brokerNode = { nodeId: 1, host: simulatedHost, port: 9092 };

const noOffset = -1;

/** A topic that the scenario lacks seems to exist, and is reported only if the service reads it or sends to it. */
export function describeTopics(
  { world }: ProgramProcess,
  { topics }: RequestBody<'Metadata'>,
): Draft<ReplyBody<'Metadata'>> {
  const { partitions } = world.recorder.monitor.world;
  const { nodeId } = brokerNode;
  const names = topics?.map(({ name }) => name ?? '') ?? [...partitions.keys()];
  return {
    brokers: [brokerNode],
    clusterId: 'inbox-sim',
    controllerId: nodeId,
    topics: names.map((name) => ({
      name,
      partitions: Array.from({ length: partitions.get(name)?.length ?? 1 }, (_, partitionIndex) => ({
        partitionIndex,
        leaderId: nodeId,
        replicaNodes: [nodeId],
        isrNodes: [nodeId],
      })),
    })),
  };
}

export function listOffsets(
  { world, name }: ProgramProcess,
  body: RequestBody<'ListOffsets'>,
): Draft<ReplyBody<'ListOffsets'>> {
  const { topics } = new BrokerLink(world.network, name).request('ListOffsets', body, world.now());
  return { topics: withErrorNumbersByTopic(topics) };
}

/**
 * A group with `reset: earliest` stands for one that was there before the scenario's records, so it gets them even
 * without `fromBeginning`. Otherwise the client decides where to start.
 */
export function fetchOffsets(
  { world }: ProgramProcess,
  { groupId, topics }: RequestBody<'OffsetFetch'>,
  resetPartitions: ReadonlySet<string>,
): Draft<ReplyBody<'OffsetFetch'>> {
  const { groups, partitions } = world.recorder.monitor.world;
  const describe = (topic: string, partitionIndex: number) => {
    if (resetPartitions.has(partitionName({ topic, partition: partitionIndex })))
      return { partitionIndex, committedOffset: noOffset };
    const committed = world.broker.committed(groupId, topic, partitionIndex);
    const start = groups.get(groupId)?.reset === 'earliest' ? partitions.get(topic)?.[partitionIndex]?.start : null;
    return { partitionIndex, committedOffset: committed?.offset ?? start ?? noOffset, metadata: committed?.metadata };
  };
  const listCommitted = () =>
    [...partitions].flatMap(([name, logs]) => {
      const partitionIndexes = [...logs.keys()].filter((index) => world.broker.committed(groupId, name, index));
      return partitionIndexes.length > 0 ? { name, partitionIndexes } : [];
    });
  return {
    topics: (topics ?? listCommitted()).map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((index) => describe(name, index)),
    })),
  };
}

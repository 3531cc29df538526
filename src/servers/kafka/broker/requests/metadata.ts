import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import type { ReplicaNodes, TopicMetadata } from '../../protocol/metadata.ts';
import { topicNamePattern } from '../../protocol/topic-name.ts';
import type { ReplicationView } from '../broker-event.ts';
import type { BrokerState } from '../broker-state.ts';
import type { Topic } from '../topics.ts';
import { createTopics } from './create-topics.ts';

/** Lists topic partitions. An auto-created topic appears only in subsequent requests (rule T4). */
export function metadata(state: BrokerState, request: Request<'Metadata'>): Reply<'Metadata'> {
  const { topics: requestedTopics, allowAutoTopicCreation = false } = request.body;
  if (requestedTopics === null) return { topics: state.topics.all().map(describe) };
  const names = [...new Set(requestedTopics.map(({ name }) => name))];
  const topics = names.map((name) => {
    const topic = state.topics.findByName(name);
    if (topic) return describe(topic);
    const errorCode: ErrorCode = topicNamePattern.test(name) ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION';
    return { errorCode, name, topicId: null, partitions: [] };
  });
  if (allowAutoTopicCreation && state.config['auto.create.topics.enable']) {
    const missing = topics
      .filter(({ errorCode }) => errorCode === 'UNKNOWN_TOPIC_OR_PARTITION')
      .map(({ name }) => ({ name, numPartitions: -1, replicationFactor: -1, assignments: [], configs: [] }));
    createTopics(state, { ...request, api: 'CreateTopics', body: { topics: missing, validateOnly: false } });
  }
  return { topics };
}

function describe({ name, id, logs }: Topic): TopicMetadata {
  const partitions = logs.map(({ partition, epochs, replicas }) => ({
    partitionIndex: partition,
    leaderEpoch: epochs.current,
    ...(replicas && toReplicaNodes(replicas.view())),
  }));
  return { errorCode: null, name, topicId: id, partitions };
}

function toReplicaNodes({ leader, replicas }: ReplicationView): ReplicaNodes {
  return {
    errorCode: leader === null ? 'LEADER_NOT_AVAILABLE' : null,
    leaderId: leader ?? -1,
    replicaNodes: replicas.map(({ node }) => node),
    isrNodes: replicas.filter(({ isInSync }) => isInSync).map(({ node }) => node),
    offlineReplicas: replicas.filter(({ state }) => state === 'stopped').map(({ node }) => node),
  };
}

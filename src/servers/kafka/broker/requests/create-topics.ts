import { limits } from '../../../../common/base/limits.ts';
import { describeSetup, findUnsimulatedSetting, requestedSetup } from '../../config/topic-setup.ts';
import { type ErrorCode, KafkaRejection } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import type { CreatedTopic, NewTopic } from '../../protocol/create-topics.ts';
import { topicNamePattern } from '../../protocol/topic-name.ts';
import type { BrokerState } from '../broker-state.ts';
import { memoryMessage, memoryOfTopic } from '../memory.ts';
import { distinct } from './distinct.ts';

/** `ReplicationControlManager.MAX_PARTITIONS_PER_BATCH`. */
export const maxPartitionsPerRequest = 10_000;
export const tooManyPartitionsMessage = `one request can create at most ${maxPartitionsPerRequest} partitions`;
/** The value of `numPartitions` or `replicationFactor` that leaves the choice to the broker or to `assignments`. */
const unspecified = -1;

/** Creates topics (rules T1, T2, `ReplicationControlManager.createTopics`). */
export function createTopics(state: BrokerState, request: Request<'CreateTopics'>): Reply<'CreateTopics'> {
  const { topics } = request.body;
  const totalPartitions = topics.reduce((sum, topic) => sum + Math.max(0, resolvePartitionCount(state, topic)), 0);
  const results = distinct(topics, ({ name }) => name).map(({ entry, isRepeated }) => {
    if (totalPartitions > maxPartitionsPerRequest) return failure(entry, 'POLICY_VIOLATION', tooManyPartitionsMessage);
    if (isRepeated) return failure(entry, 'INVALID_REQUEST', 'the request names the topic twice');
    try {
      return create(state, request, entry);
    } catch (error) {
      if (error instanceof KafkaRejection) return failure(entry, error.code as ErrorCode, error.message);
      throw error;
    }
  });
  return { topics: results };
}

function create(state: BrokerState, { body, clientId, now }: Request<'CreateTopics'>, topic: NewTopic): CreatedTopic {
  const { name } = topic;
  checkName(state, name);
  const setup = requestedSetup(topic.configs, state.topics.inherited);
  checkPartitions(topic);
  const notSimulated = findUnsimulatedSetting(setup);
  if (notSimulated !== null) {
    const message = `the simulated broker does not support ${notSimulated}=${setup.explicitSettings.get(notSimulated)}`;
    return { ...failure(topic, 'INVALID_CONFIG', message), notSimulated };
  }
  const numPartitions = resolvePartitionCount(state, topic);
  const replicationFactor = resolveReplicaCount(state, topic);
  const replicas = replicationFactor > 1 ? replicationFactor : null;
  const result = {
    name,
    topicId: null,
    errorCode: null,
    errorMessage: null,
    notSimulated: null,
    numPartitions,
    replicationFactor,
    configs: describeSetup(setup),
  };
  if (body.validateOnly) return result;
  if (!state.memory.reserve(memoryOfTopic(name, setup, numPartitions, replicas), 'logs'))
    throw new KafkaRejection('POLICY_VIOLATION', memoryMessage);
  const { id } = state.topics.create(name, numPartitions, setup, now, replicas);
  state.emit({ kind: 'topic-created', clientId, topic: name, partitions: numPartitions }, now);
  return { ...result, topicId: id };
}

function checkName({ topics }: BrokerState, name: string): void {
  if (topics.findByName(name)) throw new KafkaRejection('TOPIC_ALREADY_EXISTS', `Topic '${name}' already exists.`);
  if (!topicNamePattern.test(name)) {
    const message = 'a topic name has 1 to 249 Latin letters, digits, ".", "_" or "-", and is not "." or ".."';
    throw new KafkaRejection('INVALID_TOPIC_EXCEPTION', message);
  }
  const collidingTopic = topics.findCollision(name);
  if (collidingTopic)
    throw new KafkaRejection('INVALID_TOPIC_EXCEPTION', `${name} collides with the topic ${collidingTopic.name}`);
}

/** Accepts any replica count and broker ids, so that a service can create its topics as it does in production. */
function checkPartitions({ numPartitions, replicationFactor, assignments }: NewTopic): void {
  if (assignments.length > 0) {
    if (numPartitions !== unspecified || replicationFactor !== unspecified)
      throw new KafkaRejection(
        'INVALID_REQUEST',
        'with assignments, the numbers of partitions and replicas must be -1',
      );
    const indexes = new Set(assignments.map(({ partitionIndex }) => partitionIndex));
    if (!assignments.every((_, index) => indexes.has(index)))
      throw new KafkaRejection('INVALID_REPLICA_ASSIGNMENT', 'the partitions must be numbered from 0, without gaps');
  }
  if (replicationFactor < unspecified || replicationFactor === 0)
    throw new KafkaRejection('INVALID_REPLICATION_FACTOR', 'a topic needs at least one replica');
  if (numPartitions < unspecified || numPartitions === 0)
    throw new KafkaRejection('INVALID_PARTITIONS', 'a topic needs at least one partition');
}

function resolvePartitionCount({ config }: BrokerState, { numPartitions, assignments }: NewTopic): number {
  if (assignments.length > 0) return assignments.length;
  return numPartitions === unspecified ? config['num.partitions'] : numPartitions;
}

/** Returns the requested replica count, capped at the limit. */
function resolveReplicaCount({ config }: BrokerState, { replicationFactor, assignments }: NewTopic): number {
  const requestedCount = assignments[0]?.brokerIds?.length ?? replicationFactor;
  if (requestedCount === unspecified) return config['default.replication.factor'];
  return Math.min(Math.max(requestedCount, 1), limits.replicas);
}

function failure({ name }: NewTopic, errorCode: ErrorCode, errorMessage: string | null): CreatedTopic {
  return {
    name,
    topicId: null,
    errorCode,
    errorMessage,
    notSimulated: null,
    numPartitions: -1,
    replicationFactor: -1,
    configs: [],
  };
}

import type { BrokerErrorName } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import { memoryMessage, memoryOfTopic } from '../memory.ts';
import { maxPartitionsPerRequest, tooManyPartitionsMessage } from './create-topics.ts';
import { distinct } from './distinct.ts';

const maxTopicNameLength = 249;

/** Adds partitions to topics. Existing records do not move (rule L11). */
export function createPartitions(
  { topics, memory, emit }: BrokerState,
  { body, now }: Request<'CreatePartitions'>,
): Reply<'CreatePartitions'> {
  let totalAdded = 0;
  const results = distinct(body.topics, ({ name }) => name).map(({ entry, isRepeated }) => {
    const { name, count, assignments } = entry;
    const failure = (errorCode: BrokerErrorName, errorMessage: string) => ({ name, errorCode, errorMessage });
    if (isRepeated) return failure('INVALID_REQUEST', 'the request names the topic twice');
    const topic = topics.findByName(name);
    if (!topic) return failure('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic ${name.slice(0, maxTopicNameLength)}`);
    const currentCount = topic.logs.length;
    const addedCount = count - currentCount;
    if (addedCount <= 0)
      return failure(
        'INVALID_PARTITIONS',
        `topic ${name} has ${currentCount} partitions; ${count} would not be an increase`,
      );
    if (assignments && assignments.length !== addedCount)
      return failure('INVALID_REPLICA_ASSIGNMENT', `${addedCount} new partitions need as many assignments`);
    const problem = assignments
      ?.map(({ brokerIds }) => validateReplicas(brokerIds, topic.replicas ?? 1, topics.nodeIds))
      .find((text) => text !== null);
    if (problem) return failure('INVALID_REPLICA_ASSIGNMENT', problem);
    if (totalAdded + addedCount > maxPartitionsPerRequest) return failure('POLICY_VIOLATION', tooManyPartitionsMessage);
    totalAdded += addedCount;
    if (!body.validateOnly) {
      if (!memory.reserve(memoryOfTopic(name, topic.setup, addedCount, topic.replicas), 'logs'))
        return failure('POLICY_VIOLATION', memoryMessage);
      topics.grow(topic, count, now);
      emit({ kind: 'partitions-added', topic: name, from: currentCount, to: count }, now);
    }
    return { name, errorCode: null, errorMessage: null };
  });
  return { results };
}

/** Returns why a new partition cannot be placed on these brokers, or null. */
function validateReplicas(brokerIds: readonly number[], replicas: number, nodeIds: readonly number[]): string | null {
  const unknownId = brokerIds.find((id) => !nodeIds.includes(id));
  if (unknownId !== undefined) return `there is no broker ${unknownId}`;
  if (new Set(brokerIds).size < brokerIds.length) return 'an assignment names a broker twice';
  return brokerIds.length === replicas ? null : `the topic's replication factor is ${replicas}`;
}

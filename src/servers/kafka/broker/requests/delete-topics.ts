import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import { distinct } from './distinct.ts';

/** Deletes topics with their records and committed offsets (rule T3, `ControllerApis.deleteTopics`). */
export function deleteTopics(
  { topics, offsets, transactions, emit }: BrokerState,
  { body, clientId, now }: Request<'DeleteTopics'>,
): Reply<'DeleteTopics'> {
  const deleted = new Set<string>();
  const responses = distinct(body.topics, (reference) => JSON.stringify(reference)).map(({ entry, isRepeated }) => {
    const { name, topicId } = entry;
    const failure = (errorCode: ErrorCode, errorMessage: string) => ({ name, topicId, errorCode, errorMessage });
    const hasExactlyOneReference = (name === null) !== (topicId === null);
    if (!hasExactlyOneReference) return failure('INVALID_REQUEST', 'give either a name or an id');
    if (isRepeated) return failure('INVALID_REQUEST', 'the request names the topic twice');
    const topic = name === null ? topics.findById(topicId ?? '') : topics.findByName(name);
    if (!topic)
      return failure(name === null ? 'UNKNOWN_TOPIC_ID' : 'UNKNOWN_TOPIC_OR_PARTITION', 'there is no such topic');
    topics.delete(topic);
    deleted.add(topic.name);
    emit({ kind: 'topic-deleted', clientId, topic: topic.name }, now);
    return { name: topic.name, topicId: topic.id, errorCode: null, errorMessage: null };
  });
  offsets.deleteTopics(deleted);
  transactions.writeWaitingMarkers(now);
  return { responses };
}

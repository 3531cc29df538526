// Converters for the requests that commit and fetch offsets.

import { assertDefined } from '../../../../common/base/assert.ts';
import { errorNumber } from '../codec/error-codes.ts';
import { noUuid, type RequestBody } from '../codec/messages.ts';
import {
  type Converter,
  type RequestContext,
  resolveTopicName,
  toPartitionErrorCode,
  withErrorNumber,
  withErrorNumbersByTopic,
} from './exchange.ts';

/**
 * Before this version, clients do not expect GROUP_ID_NOT_FOUND in a commit reply, and get ILLEGAL_GENERATION instead.
 */
const groupNotFoundVersion = 9;
/** Before this version, a request asks about one group. */
const batchedFetchVersion = 8;

export const offsetCommit: Converter<'OffsetCommit'> = async (body, context) => {
  const { topics } = await context.callBroker('OffsetCommit', {
    ...body,
    topics: body.topics.map(({ name, topicId, partitions }) => ({
      name: resolveTopicName(context, name, topicId),
      partitions,
    })),
  });
  return {
    topics: body.topics.map(({ name, topicId }, position) => ({
      name,
      topicId,
      partitions: assertDefined(topics[position], 'topic of a reply').partitions.map(
        ({ partitionIndex, errorCode }) => {
          const isUnknownToClient = errorCode === 'GROUP_ID_NOT_FOUND' && context.version < groupNotFoundVersion;
          return {
            partitionIndex,
            errorCode: toPartitionErrorCode(context, topicId, isUnknownToClient ? 'ILLEGAL_GENERATION' : errorCode),
          };
        },
      ),
    })),
  };
};

export const offsetFetch: Converter<'OffsetFetch'> = async (body, context) => {
  const { requireStable } = body;
  if (context.version < batchedFetchVersion) {
    const { groups } = await context.callBroker('OffsetFetch', {
      requireStable,
      groups: [{ groupId: body.groupId, topics: body.topics }],
    });
    const group = assertDefined(groups[0], 'group of a reply');
    return { ...withErrorNumber(group), topics: withErrorNumbersByTopic(group.topics) };
  }
  const requested = body.groups.map((group) => ({ ...group, ...splitUnknownTopics(group.topics, context) }));
  const unknownTopicsByGroup = new Map(requested.map(({ groupId, unknownTopics }) => [groupId, unknownTopics]));
  const { groups } = await context.callBroker('OffsetFetch', { requireStable, groups: requested });
  return {
    groups: groups.map((group) => {
      const knownTopics = withErrorNumbersByTopic(group.topics).map((topic) => ({
        ...topic,
        topicId: context.topics.topicId(topic.name) ?? noUuid,
      }));
      return {
        ...withErrorNumber(group),
        topics: [...knownTopics, ...(unknownTopicsByGroup.get(group.groupId) ?? [])],
      };
    }),
  };
};

/** Splits the requested topics into those to pass to the broker, and error replies for unknown topic ids. */
function splitUnknownTopics(
  requested: RequestBody<'OffsetFetch'>['groups'][number]['topics'],
  context: RequestContext,
) {
  const namedTopics = requested?.map((topic) => ({
    ...topic,
    name: resolveTopicName(context, topic.name, topic.topicId),
  }));
  const isUnknown = ({ name, topicId }: { name: string; topicId: string }) => name === '' && topicId !== noUuid;
  const failure = { committedOffset: -1, metadata: '', errorCode: errorNumber('UNKNOWN_TOPIC_ID') };
  return {
    topics: namedTopics?.filter((topic) => !isUnknown(topic)) ?? null,
    unknownTopics: (namedTopics ?? []).filter(isUnknown).map(({ topicId, partitionIndexes }) => ({
      topicId,
      partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, ...failure })),
    })),
  };
}

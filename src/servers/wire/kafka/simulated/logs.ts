// Converters for the requests that read and trim logs.

import { assertDefined } from '../../../../common/base/assert.ts';
import { isolationLevels } from '../../../kafka/protocol/fetch.ts';
import { errorNumber } from '../codec/error-codes.ts';
import { encodeStoredBatches } from '../codec/raw-batches.ts';
import {
  type Converter,
  resolveTopicName,
  toPartitionErrorCode,
  withErrorNumber,
  withErrorNumbersByTopic,
} from './exchange.ts';

/** The session id 0 in the reply declines a fetch session, so each request names all its partitions (KIP-227). */
export const fetch: Converter<'Fetch'> = async (body, context) => {
  if (body.sessionEpoch > 0) return { errorCode: errorNumber('FETCH_SESSION_ID_NOT_FOUND') };
  const { maxWaitMs, minBytes, maxBytes, isolationLevel } = body;
  const { responses } = await context.callBroker('Fetch', {
    maxWaitMs,
    minBytes,
    maxBytes,
    isolationLevel,
    topics: body.topics.map(({ topic, topicId, partitions }) => ({
      topic: resolveTopicName(context, topic, topicId),
      partitions,
    })),
  });
  return {
    responses: body.topics.map(({ topic, topicId }, position) => ({
      topic,
      topicId,
      partitions: assertDefined(responses[position], 'topic of a reply').partitions.map((partition) => ({
        ...partition,
        errorCode: toPartitionErrorCode(context, topicId, partition.errorCode),
        abortedTransactions:
          isolationLevel === isolationLevels.read_committed || partition.errorCode === 'UNKNOWN_TOPIC_OR_PARTITION'
            ? (partition.abortedTransactions ?? [])
            : null,
        records: encodeStoredBatches(partition.records),
      })),
    })),
  };
};

export const listOffsets: Converter<'ListOffsets'> = async (body, { callBroker }) => ({
  topics: withErrorNumbersByTopic((await callBroker('ListOffsets', body)).topics),
});

export const offsetForLeaderEpoch: Converter<'OffsetForLeaderEpoch'> = async (body, { callBroker }) => {
  const { topics } = await callBroker('OffsetForLeaderEpoch', body);
  return { topics: topics.map(({ topic, partitions }) => ({ topic, partitions: partitions.map(withErrorNumber) })) };
};

export const deleteRecords: Converter<'DeleteRecords'> = async (body, { callBroker }) => ({
  topics: withErrorNumbersByTopic((await callBroker('DeleteRecords', body)).topics),
});

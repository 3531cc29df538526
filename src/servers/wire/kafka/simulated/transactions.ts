// Converters for the transactional requests whose wire format differs from the simulated broker's.

import { assertDefined } from '../../../../common/base/assert.ts';
import type { ErrorCode } from '../../../kafka/errors.ts';
import { errorNumber } from '../codec/error-codes.ts';
import { type Converter, resolveTopicName, toPartitionErrorCode } from './exchange.ts';

/** Before this version, clients do not expect `newErrors` in this reply, and get ILLEGAL_GENERATION instead. */
const newErrorsVersion = 6;
const newErrors: readonly ErrorCode[] = ['GROUP_ID_NOT_FOUND', 'STALE_MEMBER_EPOCH'];

export const addPartitionsToTxn: Converter<'AddPartitionsToTxn'> = async (body, { callBroker }) => {
  const { topics } = await callBroker('AddPartitionsToTxn', {
    transactionalId: body.v3AndBelowTransactionalId,
    producerId: body.v3AndBelowProducerId,
    producerEpoch: body.v3AndBelowProducerEpoch,
    topics: body.v3AndBelowTopics,
  });
  return {
    resultsByTopicV3AndBelow: topics.map(({ name, partitions }) => ({
      name,
      resultsByPartition: partitions.map(({ partitionIndex, errorCode }) => ({
        partitionIndex,
        partitionErrorCode: errorNumber(errorCode),
      })),
    })),
  };
};

export const txnOffsetCommit: Converter<'TxnOffsetCommit'> = async (body, context) => {
  const { topics } = await context.callBroker('TxnOffsetCommit', {
    ...body,
    generationId: body.generationIdOrMemberEpoch,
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
          const isUnknownToClient = newErrors.includes(errorCode) && context.version < newErrorsVersion;
          return {
            partitionIndex,
            errorCode: toPartitionErrorCode(context, topicId, isUnknownToClient ? 'ILLEGAL_GENERATION' : errorCode),
          };
        },
      ),
    })),
  };
};

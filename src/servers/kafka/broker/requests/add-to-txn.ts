// The requests with which a producer adds partitions and groups to a transaction before transaction version 2 (rule
// X3).

import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import { downgradeFencedError } from '../transactions/transaction-metadata.ts';

/** If any partition is unknown, none is added. */
export function addPartitionsToTxn(
  { topics, transactions }: BrokerState,
  { body, apiVersion, now }: Request<'AddPartitionsToTxn'>,
): Reply<'AddPartitionsToTxn'> {
  const requestedLogs = body.topics.flatMap(({ name, partitions }) =>
    partitions.map((index) => topics.partition(name, index)),
  );
  const logs = requestedLogs.filter((log) => log !== undefined);
  const hasUnknownPartition = logs.length < requestedLogs.length;
  const error = hasUnknownPartition
    ? 'OPERATION_NOT_ATTEMPTED'
    : downgradeFencedError(transactions.add(body, { logs: [...new Set(logs)] }, now), 'AddPartitionsToTxn', apiVersion);
  return {
    topics: body.topics.map(({ name, partitions }) => ({
      name,
      partitions: [...new Set(partitions)].map((partitionIndex) => ({
        partitionIndex,
        errorCode: topics.partition(name, partitionIndex) ? error : 'UNKNOWN_TOPIC_OR_PARTITION',
      })),
    })),
  };
}

export function addOffsetsToTxn(
  { transactions }: BrokerState,
  { body, apiVersion, now }: Request<'AddOffsetsToTxn'>,
): Reply<'AddOffsetsToTxn'> {
  return {
    errorCode: downgradeFencedError(
      transactions.add(body, { group: body.groupId }, now),
      'AddOffsetsToTxn',
      apiVersion,
    ),
  };
}

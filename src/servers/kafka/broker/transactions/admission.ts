// Before a transactional write, the broker verifies it with the coordinator (rule X3, `AddPartitionsToTxnManager`).

import { type BrokerErrorName, KafkaRejection } from '../../errors.ts';
import type { Request } from '../../protocol/api.ts';
import type { RecordBatch } from '../../protocol/record-batch.ts';
import { type TransactionalProducer, usesTransactionV2 } from '../../protocol/transactions.ts';
import type { TransactionName } from '../broker-event.ts';
import type { BrokerState } from '../broker-state.ts';
import { overhead } from '../memory.ts';
import type { PartitionLog } from '../partition-log.ts';
import type { TxnTargets } from './transaction-coordinator.ts';

/** The first API versions that support TRANSACTION_ABORTABLE. */
const abortableErrorVersions = { Produce: 11, TxnOffsetCommit: 4 };

/** Adds the targets to the transaction in version 2, and otherwise checks that the producer has done so. */
export function verifyWithCoordinator(
  { transactions }: BrokerState,
  request: Request<'Produce'> | Request<'TxnOffsetCommit'>,
  sender: TransactionalProducer,
  targets: TxnTargets,
): BrokerErrorName | null {
  const { api, apiVersion = Number.MAX_SAFE_INTEGER, now } = request;
  const error = usesTransactionV2(request)
    ? transactions.add(sender, targets, now)
    : transactions.verify(sender, targets);
  if (error === 'PRODUCER_FENCED') return 'INVALID_PRODUCER_EPOCH';
  const isUnknownToClient = error === 'TRANSACTION_ABORTABLE' && apiVersion < abortableErrorVersions[api];
  return isUnknownToClient ? 'INVALID_TXN_STATE' : error;
}

/** Checks whether a batch may be added to its transaction. Non-transactional batches are always allowed. */
export function verifyBatch(
  state: BrokerState,
  request: Request<'Produce'>,
  log: PartitionLog,
  { isTransactional, producerId, producerEpoch, baseSequence }: RecordBatch,
): { readonly errorCode: BrokerErrorName | null; readonly transaction?: TransactionName | undefined } {
  if (!isTransactional) return { errorCode: null };
  const { transactionalId = null } = request.body;
  if (transactionalId === null) return { errorCode: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED' };
  const knownEpoch = log.producers.epochOf(producerId);
  if (producerEpoch < (knownEpoch ?? 0)) return { errorCode: 'INVALID_PRODUCER_EPOCH' };
  // A partition verifies each transaction only once.
  const isOngoing = knownEpoch === producerEpoch && log.transactions.isOpen(producerId);
  const sender = { transactionalId, producerId, producerEpoch };
  const producer = state.transactions.get(transactionalId);
  const isCurrentProducer = producer?.producerId === producerId && producer.epoch === producerEpoch;
  if (!isOngoing && isCurrentProducer) {
    const earlierAttempt = producer.firstAttempts.get(log);
    if (!earlierAttempt && !state.memory.reserve(overhead.setting, 'groups')) return { errorCode: 'POLICY_VIOLATION' };
    const sequence =
      earlierAttempt?.epoch === producerEpoch ? Math.min(earlierAttempt.sequence, baseSequence) : baseSequence;
    producer.firstAttempts.set(log, { epoch: producerEpoch, sequence });
  }
  const error = isOngoing ? null : verifyWithCoordinator(state, request, sender, { logs: [log] });
  // Older clients do not retry this error on Produce, so map it to one that they do retry.
  if (error === 'CONCURRENT_TRANSACTIONS' && !usesTransactionV2(request)) return { errorCode: 'NOT_ENOUGH_REPLICAS' };
  return { errorCode: error, transaction: producer?.transactionRef };
}

/**
 * A partition normally accepts any sequence number from an unknown producer. However, a batch must not overtake a
 * rejected one, and in version 2 every transaction starts at 0 (`ProducerAppendInfo.checkSequence`).
 * @throws KafkaRejection OUT_OF_ORDER_SEQUENCE_NUMBER
 */
export function checkFirstSequence(
  state: BrokerState,
  request: Request<'Produce'>,
  log: PartitionLog,
  batch: RecordBatch,
): void {
  const { isTransactional, producerId, baseSequence } = batch;
  if (!isTransactional || log.transactions.isOpen(producerId)) return;
  const producer = state.transactions.get(request.body.transactionalId ?? '');
  const lowestTriedSequence = producer?.firstAttempts.get(log)?.sequence ?? baseSequence;
  const mustStartAtZero = usesTransactionV2(request) && !log.producers.hasBatches(producerId);
  const expected = mustStartAtZero ? 0 : lowestTriedSequence;
  if (baseSequence > expected)
    throw new KafkaRejection(
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
      `sequence number ${baseSequence} came where ${expected} was the next`,
    );
}

// Before a transactional write, the broker asks the coordinator (rule X3, `AddPartitionsToTxnManager`).

import { type BrokerErrorName, KafkaRefusal } from '../../errors.js';
import type { Request } from '../../protocol/api.js';
import type { RecordBatch } from '../../protocol/record-batch.js';
import { type TransactionalProducer, usesTransactionV2 } from '../../protocol/transactions.js';
import type { TransactionName } from '../broker-event.js';
import type { BrokerState } from '../broker-state.js';
import type { PartitionLog } from '../partition-log.js';
import type { Targets } from './transaction-coordinator.js';

/** The versions from which a client knows TRANSACTION_ABORTABLE. */
const knowsAbortable = { Produce: 11, TxnOffsetCommit: 4 };

/** Adds the targets to the transaction in version 2, and otherwise checks that the producer has done so. */
export function askCoordinator(
  { transactions }: BrokerState,
  request: Request<'Produce'> | Request<'TxnOffsetCommit'>,
  sender: TransactionalProducer,
  targets: Targets,
): BrokerErrorName | null {
  const { api, apiVersion = Number.MAX_SAFE_INTEGER, now } = request;
  const error = usesTransactionV2(request)
    ? transactions.add(sender, targets, now)
    : transactions.verify(sender, targets);
  if (error === 'PRODUCER_FENCED') return 'INVALID_PRODUCER_EPOCH';
  return error === 'TRANSACTION_ABORTABLE' && apiVersion < knowsAbortable[api] ? 'INVALID_TXN_STATE' : error;
}

/** Decides whether a batch may join its transaction. Any batch outside a transaction passes. */
export function admit(
  state: BrokerState,
  request: Request<'Produce'>,
  log: PartitionLog,
  { isTransactional, producerId, producerEpoch }: RecordBatch,
): { readonly errorCode: BrokerErrorName | null; readonly transaction?: TransactionName | undefined } {
  if (!isTransactional) return { errorCode: null };
  const { transactionalId = null } = request.body;
  if (transactionalId === null) return { errorCode: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED' };
  const knownEpoch = log.producers.epochOf(producerId);
  if (producerEpoch < (knownEpoch ?? 0)) return { errorCode: 'INVALID_PRODUCER_EPOCH' };
  // The partition does not ask again during a transaction.
  const isOngoing = knownEpoch === producerEpoch && log.transactions.isOpen(producerId);
  const sender = { transactionalId, producerId, producerEpoch };
  const error = isOngoing ? null : askCoordinator(state, request, sender, { logs: [log] });
  // An older client retries only the errors that Produce has always had.
  if (error === 'CONCURRENT_TRANSACTIONS' && !usesTransactionV2(request)) return { errorCode: 'NOT_ENOUGH_REPLICAS' };
  return { errorCode: error, transaction: state.transactions.get(transactionalId)?.name };
}

/**
 * In version 2 every transaction has a new epoch, so it starts at 0 even in a partition that does not know its producer.
 * @throws KafkaRefusal OUT_OF_ORDER_SEQUENCE_NUMBER
 */
export function checkFirstSequence(request: Request<'Produce'>, log: PartitionLog, batch: RecordBatch): void {
  const { isTransactional, producerId, baseSequence } = batch;
  if (isTransactional && usesTransactionV2(request) && baseSequence !== 0 && !log.producers.hasBatches(producerId))
    throw new KafkaRefusal('OUT_OF_ORDER_SEQUENCE_NUMBER', `sequence number ${baseSequence} came where 0 was the next`);
}

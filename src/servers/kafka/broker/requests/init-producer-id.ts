import type { BrokerErrorName } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import {
  downgradeFencedError,
  lastUsableEpoch,
  type TransactionMetadata,
} from '../transactions/transaction-metadata.ts';

/**
 * Each session of an idempotent producer gets a new id (rule P7), even if it requests an epoch bump for its old id. A
 * transactional id keeps its producer id, and the epoch bump fences the previous session (rule X1).
 */
export function initProducerId(state: BrokerState, request: Request<'InitProducerId'>): Reply<'InitProducerId'> {
  const { transactions, config } = state;
  const { body, clientId, apiVersion, now } = request;
  const { transactionalId, transactionTimeoutMs = 0, producerId = -1, producerEpoch = -1 } = body;
  const failure = (error: BrokerErrorName) => ({
    errorCode: downgradeFencedError(error, 'InitProducerId', apiVersion),
    producerId: -1,
    producerEpoch: -1,
  });
  const hasPartialIdentity = (producerId === -1) !== (producerEpoch === -1);
  if (transactionalId === '' || hasPartialIdentity) return failure('INVALID_REQUEST');
  if (transactionalId === null) return { errorCode: null, producerId: transactions.newProducerId(), producerEpoch: 0 };
  if (transactionTimeoutMs <= 0 || transactionTimeoutMs > config['transaction.max.timeout.ms'])
    return failure('INVALID_TRANSACTION_TIMEOUT');
  const producer = transactions.get(transactionalId) ?? transactions.create(transactionalId, clientId, now);
  if (!producer) return failure('POLICY_VIOLATION');
  const isNewSession = producerId === -1;
  if (!isNewSession && !isOwnId(producer, producerId, producerEpoch)) return failure('PRODUCER_FENCED');
  if (producer.isEnding) return failure('CONCURRENT_TRANSACTIONS');
  if (producer.state === 'Ongoing') {
    transactions.abortAndFence(producer, 'fenced', now);
    return failure('CONCURRENT_TRANSACTIONS');
  }
  const wasInitialized = producer.epoch !== -1;
  const previousClientId = isNewSession && wasInitialized ? producer.clientId : null;
  if (isNewSession || !wasInitialized || producer.epoch === producerEpoch) {
    producer.lastEpoch = isNewSession ? -1 : producer.epoch;
    if (producer.epoch >= lastUsableEpoch) producer.changeProducerId(transactions.newProducerId());
    else producer.epoch++;
  } else if (producer.lastEpoch !== producerEpoch) {
    // Only a retry of the last epoch bump may carry an older epoch.
    return failure('PRODUCER_FENCED');
  }
  Object.assign(producer, { state: 'Empty', clientId, timeoutMs: transactionTimeoutMs, updatedAt: now });
  const identity = { producerId: producer.producerId, producerEpoch: producer.epoch };
  state.emit({ kind: 'producer-initialized', transactionalId, clientId, previousClientId, ...identity }, now);
  return { errorCode: null, ...identity };
}

function isOwnId(
  { epoch, producerId, previousProducerId }: TransactionMetadata,
  givenId: number,
  givenEpoch: number,
): boolean {
  const isUninitialized = epoch === -1;
  const isExhaustedId = givenId === previousProducerId && givenEpoch >= lastUsableEpoch;
  return isUninitialized || givenId === producerId || isExhaustedId;
}

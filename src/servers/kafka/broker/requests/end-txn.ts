import type { BrokerErrorName } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import { type EndTxnRequest, usesTransactionV2 } from '../../protocol/transactions.ts';
import type { BrokerState } from '../broker-state.ts';
import {
  downgradeFencedError,
  lastUsableEpoch,
  type TransactionMetadata,
} from '../transactions/transaction-metadata.ts';

/** `repeat` means a retry of a request whose reply was lost. */
type EndTxnDecision = 'end' | 'repeat' | BrokerErrorName;

/** Commits or aborts (rules X2, X3, `TransactionCoordinator.endTransaction`). The reply does not wait for markers. */
export function endTxn({ transactions }: BrokerState, request: Request<'EndTxn'>): Reply<'EndTxn'> {
  const { body, apiVersion, now } = request;
  const reply = (error: BrokerErrorName | null) => ({
    errorCode: downgradeFencedError(error, 'EndTxn', apiVersion),
    producerId: -1,
    producerEpoch: -1,
  });
  if (body.transactionalId === '') return reply('INVALID_REQUEST');
  const producer = transactions.get(body.transactionalId);
  if (!producer) return reply('INVALID_PRODUCER_ID_MAPPING');
  const isV2 = usesTransactionV2(request);
  const decision = isV2 ? validateV2(producer, body) : validateV1(producer, body);
  const outcome = body.committed ? 'commit' : 'abort';
  if (decision === 'end') transactions.end(producer, { outcome, cause: 'producer', bumpsEpoch: isV2 }, now);
  else if (decision !== 'repeat') return reply(decision);
  if (!isV2) return reply(null);
  const isEpochExhausted = producer.nextProducerId !== -1;
  if (isEpochExhausted) return { errorCode: null, producerId: producer.nextProducerId, producerEpoch: 0 };
  return { errorCode: null, producerId: producer.producerId, producerEpoch: producer.epoch };
}

function validateV1(
  producer: TransactionMetadata,
  { producerId, producerEpoch, committed }: EndTxnRequest,
): EndTxnDecision {
  if (producerId !== producer.producerId) return 'INVALID_PRODUCER_ID_MAPPING';
  if (producerEpoch !== producer.epoch) return 'PRODUCER_FENCED';
  return producer.state === 'Ongoing' ? 'end' : validateRetry(producer, committed);
}

/**
 * Validates EndTxn in transaction version 2. Ending a transaction bumps the epoch, so a retry carries the previous
 * epoch.
 */
function validateV2(
  producer: TransactionMetadata,
  { producerId, producerEpoch, committed }: EndTxnRequest,
): EndTxnDecision {
  const { state, epoch } = producer;
  const isRetryAfterEpochOverflow =
    producerId === producer.previousProducerId && producerEpoch === lastUsableEpoch && epoch === 0;
  if (producerId !== producer.producerId && !isRetryAfterEpochOverflow) return 'INVALID_PRODUCER_ID_MAPPING';
  const hasEnded = state !== 'Ongoing' && state !== 'Empty';
  const hasPreviousEpoch = isRetryAfterEpochOverflow || producerEpoch === epoch - 1;
  if (hasEnded && hasPreviousEpoch) return validateRetry(producer, committed);
  if (producerEpoch !== epoch || producer.isEnding) return 'PRODUCER_FENCED';
  // An abort is always allowed, because the producer may not know whether its first write arrived.
  return state === 'Ongoing' || !committed ? 'end' : 'INVALID_TXN_STATE';
}

function validateRetry({ state }: TransactionMetadata, committed: boolean): EndTxnDecision {
  const completeState = committed ? 'CompleteCommit' : 'CompleteAbort';
  if (state === completeState) return 'repeat';
  const prepareState = committed ? 'PrepareCommit' : 'PrepareAbort';
  return state === prepareState ? 'CONCURRENT_TRANSACTIONS' : 'INVALID_TXN_STATE';
}

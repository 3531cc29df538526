// Classifies errors that were not injected, to decide how a service reacts to them.

import type { OperationDone } from '../../simulator/trace/event.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';

export const serializationFailure = '40001';
export const deadlockDetected = '40P01';
const lockNotAvailable = '55P03';
/** idle_in_transaction_session_timeout, transaction_timeout and query_canceled. */
const timeoutCodes = ['25P03', '25P04', '57014'];

/** Whether the error is a serialization failure or a deadlock, which the client should retry. */
export function isRetryableConflict({ error }: OperationDone): boolean {
  return error?.code === serializationFailure || error?.code === deadlockDetected;
}

/** Whether the error is a timeout. `lockNotAvailable` counts only after a wait; otherwise NOWAIT caused it. */
export function isTimeout({ error, arrived: hasWaited }: OperationDone): boolean {
  if (error?.code === lockNotAvailable) return hasWaited;
  return timeoutCodes.includes(error?.code ?? '');
}

/**
 * Whether the coordinator ended the producer's transaction, because it timed out or another producer took over the
 * transactional id.
 */
export function isStaleEpoch({ error }: OperationDone): boolean {
  return ['PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH', 'INVALID_TXN_STATE'].includes(error?.code ?? '');
}

/**
 * Whether another producer took over the actor's transactional id. The actor must then stop, or the two would keep
 * fencing each other.
 */
export function hasSuccessor(actor: string, { processes, transactions }: WorldState): boolean {
  const owner = transactions.get(processes.get(actor)?.transactionalId ?? '')?.process;
  return owner != null && owner !== actor;
}

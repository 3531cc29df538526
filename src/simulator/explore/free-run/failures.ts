// What a service does after an error that no fault has caused.

import type { OperationDone } from '../../trace/event.js';
import type { WorldState } from '../../trace/world-state.js';

/** A serialization failure and a deadlock, after which PostgreSQL asks the client to retry. */
export function isLostConflict({ error }: OperationDone): boolean {
  return error?.code === '40001' || error?.code === '40P01';
}

/** Without a wait, 55P03 is the answer to NOWAIT. */
export function isTimeout({ error, arrived }: OperationDone): boolean {
  return ['25P03', '25P04', '57014'].includes(error?.code ?? '') || (error?.code === '55P03' && arrived);
}

/** The coordinator has ended the producer's transaction: after its timeout, or for another producer with its id. */
export function isOldEpoch({ error }: OperationDone): boolean {
  return ['PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH', 'INVALID_TXN_STATE'].includes(error?.code ?? '');
}

/** Such a producer must stop. A restart would fence its successor in turn, for ever. */
export function hasSuccessor(actor: string, { processes, transactions }: WorldState): boolean {
  const owner = transactions.get(processes.get(actor)?.transactionalId ?? '')?.process;
  return owner != null && owner !== actor;
}

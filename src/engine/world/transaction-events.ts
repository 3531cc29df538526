import { present } from '../../base/assert.js';
import type { BrokerEvent } from '../../kafka/broker/broker-event.js';
import type { TransactionChanged } from '../../trace/transaction-event.js';
import type { WorldState } from '../../trace/world-state.js';

type CoordinatorEvent = BrokerEvent & {
  readonly kind: 'producer-initialized' | 'transaction-began' | 'transaction-ended';
};

export const outcomeOf = { commit: 'committed', abort: 'aborted' } as const;

/** `unrecorded` has the states, by id, that are not in `world` yet. It gets the new one. */
export function transactionChangedEvent(
  event: CoordinatorEvent,
  world: WorldState,
  unrecorded: Map<string, TransactionChanged>,
): TransactionChanged {
  const changed = stateAfter(event, world, unrecorded.get(event.transactionalId));
  unrecorded.set(event.transactionalId, changed);
  return changed;
}

function stateAfter(event: CoordinatorEvent, world: WorldState, latest?: TransactionChanged): TransactionChanged {
  const { transactionalId, clientId } = event;
  const common = {
    kind: 'transaction-changed',
    transactionalId,
    process: world.processes.has(clientId) ? clientId : null,
  } as const;
  if (event.kind === 'producer-initialized') {
    const { producerId, producerEpoch: epoch, previousClientId: previous } = event;
    return { ...common, producerId, epoch, state: 'ready', ...(previous !== null && { previous }) };
  }
  const { producerId, epoch } = present(latest ?? world.transactions.get(transactionalId), transactionalId);
  if (event.kind === 'transaction-began') return { ...common, producerId, epoch, state: 'open' };
  const { outcome, cause } = event;
  return { ...common, producerId, epoch, state: outcomeOf[outcome], ...(cause !== 'producer' && { cause }) };
}

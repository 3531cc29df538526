import type { BrokerEvent } from '../../../servers/kafka/broker/broker-event.ts';
import type { TransactionChanged } from '../../trace/transaction-event.ts';

type CoordinatorEvent = BrokerEvent & {
  readonly kind: 'producer-initialized' | 'transaction-began' | 'transaction-ended';
};

export const transactionOutcomes = { commit: 'committed', abort: 'aborted' } as const;

export function transactionChangedEvent(event: CoordinatorEvent, process: string | null): TransactionChanged {
  const { transactionalId, producerId, producerEpoch: epoch } = event;
  const common = { kind: 'transaction-changed', transactionalId, producerId, epoch, process } as const;
  if (event.kind === 'transaction-began') return { ...common, state: 'open' };
  if (event.kind === 'producer-initialized') {
    const previous = event.previousClientId;
    return { ...common, state: 'ready', ...(previous !== null && { previous }) };
  }
  const { outcome, cause } = event;
  return { ...common, state: transactionOutcomes[outcome], ...(cause !== 'producer' && { cause }) };
}

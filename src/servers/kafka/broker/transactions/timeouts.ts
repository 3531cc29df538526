// The periodic checks that abort slow transactions (rule X5) and forget unused transactional ids (rule X5).

import { earliest, type Instant } from '../../../../common/base/time.ts';
import type { BrokerState } from '../broker-state.ts';
import { PeriodicCheck } from '../periodic-check.ts';
import type { TransactionMetadata } from './transaction-metadata.ts';

export function createTransactionChecks({ config, transactions }: BrokerState, startedAt: Instant): PeriodicCheck[] {
  const createCheck = (
    interval: number,
    dueAt: (producer: TransactionMetadata) => Instant | null,
    onDue: (producer: TransactionMetadata, now: Instant) => void,
  ) =>
    new PeriodicCheck(
      startedAt,
      interval,
      () => earliest(transactions.all().map(dueAt)),
      (now) => {
        for (const producer of transactions.all()) {
          const deadline = dueAt(producer);
          if (deadline !== null && deadline <= now) onDue(producer, now);
        }
      },
    );
  return [
    createCheck(
      config['transaction.abort.timed.out.transaction.cleanup.interval.ms'],
      (producer) => (producer.startedAt === null ? null : producer.startedAt + producer.timeoutMs + 1),
      (producer, now) => transactions.abortAndFence(producer, 'timeout', now),
    ),
    createCheck(
      config['transaction.remove.expired.transaction.cleanup.interval.ms'],
      ({ state, isEnding, updatedAt }) =>
        state === 'Ongoing' || isEnding ? null : updatedAt + config['transactional.id.expiration.ms'],
      (producer, now) => transactions.expire(producer, now),
    ),
  ];
}

import type { BrokerEvent } from '../../servers/kafka/broker/broker-event.ts';
import type { ServeWording } from '../messages/serve.en.ts';
import type { LogEntry } from './serve-line.ts';
import { nameText, truncateTopicName } from './shown-text.ts';

type Kind =
  'producer-initialized' | 'transaction-ended' | 'marker-appended' | 'offset-sent' | 'transactional-id-expired';

export function transactionLine(event: Extract<BrokerEvent, { kind: Kind }>, words: ServeWording): LogEntry {
  const { transactions } = words;
  const id = nameText(event.transactionalId);
  switch (event.kind) {
    case 'producer-initialized': {
      const fenced = event.previousClientId === null ? null : nameText(event.previousClientId);
      return ['·', transactions.initialized(nameText(event.clientId), id, event.producerEpoch, fenced), 'plain'];
    }
    case 'transaction-ended':
      if (event.outcome === 'commit') return ['✓', transactions.committed(id), 'plain'];
      return ['-', transactions.aborted(id, event.cause), event.cause === 'producer' ? 'removed' : 'warning'];
    case 'marker-appended':
      return [
        '+',
        transactions.marker(words.places.records(truncateTopicName(event), event.offset), event.outcome, id),
        'quiet',
      ];
    case 'offset-sent': {
      const log = words.places.partition(truncateTopicName(event), 'inside');
      return ['·', transactions.offsetSent(nameText(event.group), log, event.offset, id), 'plain'];
    }
    case 'transactional-id-expired':
      return ['-', transactions.idExpired(id), 'removed'];
  }
}

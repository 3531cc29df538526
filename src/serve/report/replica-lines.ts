import type { BrokerEvent, ReplicationView } from '../../servers/kafka/broker/broker-event.ts';
import type { ServeWording } from '../messages/serve.en.ts';
import type { LogEntry } from './serve-line.ts';
import { truncateTopicName } from './shown-text.ts';

/** Formats a leader or ISR change as a log entry. Returns null if neither changed. */
export function replicaLine(
  event: Extract<BrokerEvent, { kind: 'replicas-changed' }>,
  words: ServeWording,
): LogEntry | null {
  const { leader, election, previous } = event;
  const log = words.places.partition(truncateTopicName(event), 'alone');
  const inSync = formatInSyncReplicas(event);
  if (leader === null) return previous.leader === null ? null : ['✗', words.replicas.offline(log), 'bad'];
  if (election)
    return [
      '·',
      words.replicas.elected(log, leader, election === 'unclean', inSync),
      election === 'clean' ? 'plain' : 'warning',
    ];
  return inSync === formatInSyncReplicas(previous)
    ? null
    : ['·', words.replicas.inSync(log, inSync, formatInSyncReplicas(previous)), 'plain'];
}

function formatInSyncReplicas({ replicas }: ReplicationView): string {
  return replicas
    .flatMap(({ node, isInSync }) => (isInSync ? node : []))
    .sort((a, b) => a - b)
    .join(', ');
}

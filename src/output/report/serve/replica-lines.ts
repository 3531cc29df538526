import type { BrokerEvent, ReplicationView } from '../../../servers/kafka/broker/broker-event.js';
import type { ServeWording } from '../../wording/en/serve.js';
import type { Told } from './serve-line.js';
import { placeOf } from './shown-text.js';

/** Returns null unless the leader or the in-sync replica set changed. */
export function replicaLine(
  event: Extract<BrokerEvent, { kind: 'replicas-changed' }>,
  words: ServeWording,
): Told | null {
  const { leader, election, previous } = event;
  const log = words.places.partition(placeOf(event), 'alone');
  const inSync = inSyncOf(event);
  if (leader === null) return previous.leader === null ? null : ['✗', words.replicas.offline(log), 'bad'];
  if (election)
    return [
      '·',
      words.replicas.elected(log, leader, election === 'unclean', inSync),
      election === 'clean' ? 'plain' : 'warning',
    ];
  return inSync === inSyncOf(previous) ? null : ['·', words.replicas.inSync(log, inSync, inSyncOf(previous)), 'plain'];
}

function inSyncOf({ replicas }: ReplicationView): string {
  return replicas
    .flatMap(({ node, isInSync }) => (isInSync ? node : []))
    .sort((a, b) => a - b)
    .join(', ');
}

import type { Refusal } from '../../servers/wire/kafka/port-event.js';
import type { ProxyRefusal } from '../../servers/wire/postgres-proxy/proxy-event.js';

/** The service cannot work after any of these rejections, so there is no point in waiting. */
export const fatalKafkaRejections: readonly Refusal['reason'][] = [
  'tls',
  'sasl',
  'consumer-protocol',
  'share-groups',
  'foreign',
];
export const fatalPostgresRejections: readonly ProxyRefusal['reason'][] = [
  'replication',
  'physical-replication',
  'slot-name',
  'unknown-database',
];

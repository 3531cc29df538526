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

/** A consumer in a group sends each of these requests before it gets its first record. */
const requestsBeforeRead = [
  'Metadata',
  'FindCoordinator',
  'JoinGroup',
  'SyncGroup',
  'OffsetFetch',
  'ListOffsets',
  'Fetch',
];

/** Such a rejection is not fatal at once, because a client may retry with another version. */
export const preventsReading = (refusal: Refusal): boolean =>
  refusal.reason === 'unsupported-request' && requestsBeforeRead.includes(refusal.api);

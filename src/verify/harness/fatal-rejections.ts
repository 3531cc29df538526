import type { PortRejection } from '../../servers/wire/kafka/port-event.ts';
import type { ProxyRejection } from '../../servers/wire/postgres-proxy/proxy-event.ts';

/** The service cannot work after any of these rejections, so there is no point in waiting. */
export const fatalKafkaRejections: readonly PortRejection['reason'][] = [
  'certificate',
  'sasl-mechanism',
  'sasl-username',
  'sasl-password',
  'sasl-exchange',
  'consumer-protocol',
  'streams-protocol',
  'mixed-protocols',
  'share-groups',
  'foreign',
];
export const fatalPostgresRejections: readonly ProxyRejection['reason'][] = [
  'replication',
  'physical-replication',
  'slot-name',
  'unknown-database',
];

/**
 * One failed TLS handshake proves little: the client may have timed out, or may continue in plaintext, as libpq does
 * with `sslmode=prefer`. This many in a row are fatal.
 */
export const maxFailedHandshakes = 6;

/** A consumer in a group sends each of these requests before it gets its first record. */
const requestsBeforeRead = [
  'Metadata',
  'FindCoordinator',
  'JoinGroup',
  'SyncGroup',
  'ConsumerGroupHeartbeat',
  'OffsetFetch',
  'ListOffsets',
  'Fetch',
];

/** Such a rejection is not fatal at once, because a client may retry with another version. */
export const preventsReading = (rejection: PortRejection): boolean =>
  rejection.reason === 'unsupported-request' && requestsBeforeRead.includes(rejection.api);

// Exact signatures of libraries and standards. They count as evidence, so they must never match anything else.

import type { Table } from '../../model/state.ts';
import { isConnectorMetadata } from '../change-event.ts';
import { type Entry, type Leaf, splitName } from '../entries.ts';
import { isKeyName } from './names.ts';

/**
 * The columns that identify each tool's table. Table names are not used, because most tools let the user change them.
 */
const toolTables: Readonly<Record<string, readonly string[]>> = {
  Flyway: ['installed_rank', 'script', 'checksum', 'execution_time'],
  Liquibase: ['author', 'filename', 'dateexecuted', 'md5sum'],
  "Liquibase's lock": ['locked', 'lockgranted', 'lockedby'],
  goose: ['version_id', 'is_applied', 'tstamp'],
  Prisma: ['migration_name', 'checksum', 'applied_steps_count'],
  sqlx: ['version', 'installed_on', 'checksum', 'execution_time'],
  Atlas: ['partial_hashes', 'operator_version', 'execution_time'],
  ShedLock: ['name', 'lock_until', 'locked_at', 'locked_by'],
  'Spring Integration': ['lock_key', 'region', 'client_id'],
  Quartz: ['sched_name'],
  Watermill: ['consumer_group', 'offset_acked'],
  Hibernate: ['sequence_name', 'next_val'],
};

export function isToolTable({ columns }: Table): boolean {
  const names = new Set(columns.map(({ name }) => name.toLowerCase()));
  return Object.values(toolTables).some((signature) => signature.every((name) => names.has(name)));
}

/** The tracing fields of W3C Trace Context, Zipkin, Jaeger, Sentry, SkyWalking, Datadog, New Relic and Debezium. */
const traceFields =
  /^(?:traceparent|tracestate|b3|x-b3-\w+|uber-trace-id|sentry-trace|sw8(?:-\w+)?|x-datadog-[\w-]+|newrelic|tracingspancontext)$/i;
/** W3C Baggage, common request id headers, and the headers that Spring Kafka adds to a retried record. */
const toolHeaders =
  /^headers\.(?:baggage|x-(?:request|correlation|trace)-id|retry_topic-[\w-]+|kafka_(?:dlt-|original-|exception-)[\w-]+)$/i;

export function isToolField(leaf: Leaf, { leaves }: Entry): boolean {
  return traceFields.test(leaf.name) || toolHeaders.test(leaf.field) || isConnectorMetadata(leaf, leaves);
}

export function isSpringRetry({ leaves }: Entry): boolean {
  return leaves.some(({ field }) => field === 'headers.retry_topic-attempts');
}

/** The idempotency keys of the IETF draft, YooKassa, PayPal and OASIS, as a header or as a field. */
export function isIdempotencyKey(name: string): boolean {
  return /^(?:x?idempoten(?:cy|ce)key|paypalrequestid|repeatabilityrequestid)$/.test(splitName(name).join(''));
}

/** Like `isIdempotencyKey`, but also accepts names that only resemble an idempotency key. */
export const mayBeIdempotencyKey = (name: string): boolean => isIdempotencyKey(name) || isKeyName(name);

/** Whether the call is an OAuth 2.0 token request (RFC 6749). */
export function isTokenRequest({ leaves }: Entry): boolean {
  return leaves.some(
    ({ name, text }) => name === 'grant_type' && /^(?:client_credentials|refresh_token|password)$/.test(text ?? ''),
  );
}

/** Whether the column type holds transaction ids or WAL positions. */
export const isServerPosition = (type: string): boolean => /^(?:xid8?|pg_lsn|pg_snapshot|txid_snapshot)$/.test(type);

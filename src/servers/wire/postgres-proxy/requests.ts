import { headerBytes, messageType } from '../../postgres/framing.ts';
import { requestType } from '../postgres-framing/message-types.ts';
import { encodeMessage } from '../postgres-framing/messages.ts';
import { confineSql, formatStatement } from './confine.ts';
import { brokenMessage, noReplication } from './proxy-event.ts';
import { withDatabaseName } from './replication/database-name.ts';
import { createsSlot } from './replication/slot-names.ts';
import type { Rewrite } from './rewrites.ts';
import type { Upstream } from './upstream.ts';

/** A password message is valid only during authentication. */
const allowedTypes: readonly string[] = Object.values(requestType).filter((type) => type !== requestType.password);
const maxReportedBytes = 10_000;

export interface Request {
  /** The message to send to the server. */
  readonly message: Buffer;
  /** The start of the SQL text, for a Query or Parse message. */
  readonly text: string | null;
}

/** @throws ConnectionRejected */
export function readRequest(message: Buffer, upstream: Upstream, shownDatabase: string | null): Request {
  const type = messageType(message);
  if (!allowedTypes.includes(type)) throw brokenMessage(`invalid frontend message type ${message.readUInt8()}`);
  if (type !== requestType.query && type !== requestType.parse) return { message, text: null };
  // A Parse has the statement name before the SQL. `start` is 0 if that name has no terminator.
  const start = type === requestType.query ? headerBytes : message.indexOf(0, headerBytes) + 1;
  const end = start === 0 ? -1 : message.indexOf(0, start);
  if (end < 0) throw brokenMessage('invalid string in message');
  const text = message.toString('utf8', start, Math.min(end, start + maxReportedBytes));
  // Latin-1 preserves the bytes of any client encoding.
  const originalSql = message.toString('latin1', start, end);
  if (!upstream.ownsServer && createsSlot(originalSql)) throw noReplication();
  const showsRealName = shownDatabase === null || shownDatabase === upstream.database;
  const sqlWithShownName = showsRealName ? originalSql : withDatabaseName(originalSql, shownDatabase);
  const recordRewrite = ({ kind, statement }: Rewrite) =>
    upstream.rewrites.add({ kind, statement: Buffer.from(statement, 'latin1').toString() });
  const recordAlias = (sql: string) => recordRewrite({ kind: 'alias', statement: formatStatement(sql) });
  if (upstream.rewriteSql && sqlWithShownName !== originalSql) recordAlias(originalSql);
  const rewrittenSql =
    upstream.rewriteSql?.(sqlWithShownName, recordAlias) ?? confineSql(sqlWithShownName, upstream, recordRewrite);
  if (rewrittenSql === originalSql) return { message, text };
  const parts = [message.subarray(headerBytes, start), Buffer.from(rewrittenSql, 'latin1'), message.subarray(end)];
  return { message: encodeMessage(type, ...parts), text };
}

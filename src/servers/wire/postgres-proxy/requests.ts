import { headerBytes, messageType } from '../../postgres/framing.js';
import { encodeMessage } from '../postgres-framing/messages.js';
import { confineSql } from './confine.js';
import { brokenMessage, noReplication } from './proxy-event.js';
import { withDatabaseName } from './replication/database-name.js';
import { createsSlot } from './replication/slot-names.js';
import type { Rewrite } from './rewrites.js';
import type { Upstream } from './upstream.js';

const clientTypes = 'BCDEFHPQSXcdf';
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
  if (!clientTypes.includes(type)) throw brokenMessage(`invalid frontend message type ${message.readUInt8()}`);
  if (type !== 'Q' && type !== 'P') return { message, text: null };
  const start = type === 'Q' ? headerBytes : message.indexOf(0, headerBytes) + 1;
  const end = start === 0 ? -1 : message.indexOf(0, start);
  if (end < 0) throw brokenMessage('invalid string in message');
  const text = message.toString('utf8', start, Math.min(end, start + maxReportedBytes));
  // Latin-1 preserves the bytes of any client encoding.
  const sent = message.toString('latin1', start, end);
  if (!upstream.ownsServer && createsSlot(sent)) throw noReplication();
  const named = shownDatabase === null ? sent : withDatabaseName(sent, shownDatabase);
  const record = ({ kind, statement }: Rewrite) =>
    upstream.rewrites.add({ kind, statement: Buffer.from(statement, 'latin1').toString() });
  const confined = upstream.rewriteSql?.(named) ?? confineSql(named, upstream, record);
  if (confined === sent) return { message, text };
  const parts = [message.subarray(headerBytes, start), Buffer.from(confined, 'latin1'), message.subarray(end)];
  return { message: encodeMessage(type, ...parts), text };
}

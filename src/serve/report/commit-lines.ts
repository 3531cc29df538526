// Log lines for the PostgreSQL port: what a commit wrote, and the client's and the server's view of an injected fault.

import { builtInOperations } from '../../common/model/operations.ts';
import type { RowChange } from '../../common/model/sql.ts';
import type { Language } from '../../common/model/text.ts';
import type { ProxyEvent, ProxyRejection } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import { proxyLimits, reportLimits } from '../../servers/wire/postgres-proxy/proxy-limits.ts';
import type { SlotState } from '../../servers/wire/postgres-proxy/replication/slot.ts';
import { isTlsRejection } from '../../servers/wire/tls/tls-rejection.ts';
import type { ServeWording } from '../messages/serve.en.ts';
import type { LogEntry } from './broker-lines.ts';
import { describeBothViews } from './fault-lines.ts';
import { type EntryPoint, tlsRejectionText } from './security-text.ts';
import { nameText } from './shown-text.ts';

type FaultEvent = Extract<ProxyEvent, { kind: 'fault' | 'released' }>;

const maxShownWrites = 6;
const maxRowLength = 60;
const bytesPerMiB = 1024 * 1024;

export function describeCommit(rows: readonly RowChange[], { postgres }: ServeWording): LogEntry[] {
  const groups = new Map<string, { first: RowChange; count: number }>();
  for (const row of rows) {
    const key = `${row.kind} ${nameText(row.table)}`;
    const group = groups.get(key);
    if (group) group.count++;
    else groups.set(key, { first: row, count: 1 });
  }
  const writes = [...groups]
    .slice(0, maxShownWrites)
    .map(([write, { first, count }]) => write + (count > 1 ? ` (${postgres.rows(count)})` : valuesText(first)));
  if (groups.size > maxShownWrites || rows.length >= reportLimits.rows) writes.push('…');
  return [['✓', `COMMIT: ${writes.join('; ')}`, 'plain']];
}

export function describeConfirm({ name, unconfirmed }: SlotState, { postgres }: ServeWording): LogEntry[] {
  return [['✓', postgres.confirmed(nameText(name), unconfirmed), 'plain']];
}

function valuesText({ before, after }: RowChange): string {
  const text = (after ?? before)?.map((value) => value?.slice(0, maxRowLength + 1) ?? 'NULL').join(', ');
  if (text === undefined) return '';
  return ` (${text.length > maxRowLength ? `${text.slice(0, maxRowLength)}…` : text})`;
}

export function describeCommitFault(event: FaultEvent, words: ServeWording, lang: Language): LogEntry[] {
  const tables = [...new Set(event.rows.map(({ table }) => nameText(table)))];
  const shown = tables.length > maxShownWrites ? [...tables.slice(0, maxShownWrites), '…'] : tables;
  return describeBothViews(event, `commit (${shown.join(', ')})`, serverSide(event, words, lang), words, lang);
}

function serverSide({ kind, rule, committed }: FaultEvent, words: ServeWording, lang: Language): string {
  if (committed) return `PostgreSQL ${builtInOperations.commit.done[lang]}`;
  if (kind === 'fault' && rule.fault.kind === 'delay') return words.postgres.keepsLocks;
  return `PostgreSQL ${builtInOperations.rollback.done[lang]}`;
}

export function proxyRejectionText(rejection: ProxyRejection, words: ServeWording, entryPoint: EntryPoint): string {
  const { postgres, rejections } = words;
  if (isTlsRejection(rejection)) return tlsRejectionText(rejection, 'postgres', words, entryPoint);
  if ('detail' in rejection) return postgres.rejections[rejection.reason](nameText(rejection.detail));
  if (rejection.reason === 'unknown-database')
    return postgres.rejections[rejection.reason](nameText(rejection.name), rejection.known.join(', '));
  if (rejection.reason !== 'limit') return postgres.rejections[rejection.reason];
  if (rejection.limit === 'connections') return rejections.limits.connections(proxyLimits.connections);
  if (rejection.limit === 'messageBytes')
    return postgres.rejections.messageBytes(proxyLimits.messageBytes / bytesPerMiB);
  return rejections.limits.requestMilliseconds(proxyLimits.startupMilliseconds / 1000);
}

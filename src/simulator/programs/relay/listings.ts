import type { RelayConfig } from './relay.ts';

/**
 * The relay as inline code, for readers. The language has no replication slot, no timer for a gap, no send without an
 * ack, and it sends each row as one record with the row's id.
 */
export function buildRelayListing(config: RelayConfig, topic: string | null): string[] | undefined {
  const { polling, batch, mark, eventId, records } = config;
  if (!polling || polling.gapTimeout !== undefined) return undefined;
  if (mark === 'on-enqueue' || eventId !== 'row' || records !== 'one-record') return undefined;
  const [markedColumn] = polling.markParameters({ seq: ':seq', created_at: ':created_at' });
  const poll = splitStatement(`${polling.poll.replace('$1', String(batch))}  -- poll`);
  const update = splitStatement(`${polling.mark.replace('$1', String(markedColumn))}  -- mark`);
  const send = `send to ${topic}`;
  const loop = ['for each row', ...indent(mark === 'after-ack' ? [send, ...update] : [...update, send]), 'end'];
  if (!polling.locksRows) return [...poll, ...loop];
  return ['BEGIN', ...poll, 'if row', ...indent([...loop, 'COMMIT']), 'else', '  ROLLBACK', 'end'];
}

function splitStatement(statement: string): string[] {
  const [first = '', ...rest] = statement.split(/\n| (?=ORDER BY)/);
  return [first, ...indent(rest)];
}

function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}

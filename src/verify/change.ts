import type { RowChange } from '../common/model/sql.js';
import { ownClientId } from '../servers/wire/kafka/own-client.js';
import type { Happening } from './result.js';
import type { LastingChange } from './schedule.js';

/** Returns a key that is equal for equivalent side effects. Keys sort by kind, then by name. */
export function keyOf(change: LastingChange): string {
  switch (change.kind) {
    case 'commit':
      return JSON.stringify([0, change.writes]);
    case 'call':
      return JSON.stringify([1, change.stub, change.method]);
    case 'produce':
      return JSON.stringify([2, change.topic]);
    case 'offset-commit':
      return JSON.stringify([3, change.group, change.topic]);
    case 'send-offsets':
      return '[4]';
    case 'commit-transaction':
      return '[5]';
    case 'confirm':
      return JSON.stringify([6, change.source]);
  }
}

export function commitOf(rows: readonly RowChange[]): LastingChange & { readonly kind: 'commit' } {
  const writes = new Map(rows.map(({ table, kind }) => [`${table} ${kind}`, { table, kind }]));
  return {
    kind: 'commit',
    writes: [...writes].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, write]) => write),
  };
}

/** Returns the service's side effect that a timeline event represents, or null if there is none. */
export function changeOf(happening: Happening): LastingChange | null {
  if (happening.kind === 'commit') return commitOf(happening.rows);
  if (happening.kind === 'call') return { kind: 'call', stub: happening.call.stub, method: happening.call.method };
  if (happening.kind === 'confirm') return { kind: 'confirm', source: happening.source };
  if (happening.kind !== 'broker') return null;
  const { event } = happening;
  if (event.kind === 'offset-committed') return { kind: 'offset-commit', group: event.group, topic: event.topic };
  if (event.kind === 'offset-sent') return { kind: 'send-offsets' };
  if (event.kind === 'transaction-ended' && event.outcome === 'commit') return { kind: 'commit-transaction' };
  return event.kind === 'batch-appended' && !isInput(event) ? { kind: 'produce', topic: event.topic } : null;
}

export const isInput = ({ clientId }: { readonly clientId: string }): boolean => clientId === ownClientId;

import type { RowChange } from '../model/sql.js';
import type { Change } from './result.js';

/** Equal for changes with the same meaning. Keys sort by kind, then by name. */
export function keyOf(change: Change): string {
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
  }
}

export function commitOf(rows: readonly RowChange[]): Change & { readonly kind: 'commit' } {
  const writes = new Map(rows.map(({ table, kind }) => [`${table} ${kind}`, { table, kind }]));
  return {
    kind: 'commit',
    writes: [...writes].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, write]) => write),
  };
}

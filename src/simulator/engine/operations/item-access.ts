import type { ItemRead, ItemWrite } from '../../../common/model/item.ts';
import type { ReadsItem, WritesItem } from '../../scenario/scenario.ts';
import type { ClientView, OperationResult, ServerView } from '../../trace/event.ts';
import { evaluate, type Scope } from '../participants/memory.ts';
import type { ServerResult } from './server-call.ts';

/** The evaluated `writes` and `reads` of a step, for the invariants read-your-writes and monotonic-reads. */
export interface ItemAccess {
  readonly writes: ItemWrite | null;
  readonly reads: { readonly item: string; readonly key: string | null; readonly value: string | null } | null;
}

/** @throws NoValue */
export function evaluateItemAccess(
  { writes, reads }: { readonly writes: WritesItem | null; readonly reads: ReadsItem | null },
  scope: Scope,
): ItemAccess {
  return {
    writes: writes && {
      item: evaluate(writes.item, scope) ?? '',
      ...(writes.value === undefined ? {} : { value: evaluate(writes.value, scope) }),
    },
    reads: reads && { ...reads, item: evaluate(reads.item, scope) ?? '' },
  };
}

/**
 * Returns the item write and read to record in the trace. A write counts once it is committed, and a read once the
 * client has the reply. Neither counts in an open transaction: other sessions cannot see the write, and the read may
 * use an old snapshot on purpose.
 */
export function itemAccessResult(
  { writes, reads }: ItemAccess,
  client: ClientView,
  server: ServerView,
  result: ServerResult | null,
): { readonly writes?: ItemWrite; readonly reads?: ItemRead } {
  if (!result || result.failure || result.inTransaction || server !== 'done') return {};
  const { summary } = result;
  // COMMIT of an aborted transaction returns the tag ROLLBACK.
  const isRolledBack = summary?.kind === 'sql' && summary.tag === 'ROLLBACK';
  const isWritten = writes && !isRolledBack;
  const read = reads && client === 'ok' && summary?.kind === 'sql' ? readItem(reads, summary) : null;
  return { ...(isWritten ? { writes } : {}), ...(read ? { reads: read } : {}) };
}

type SqlSummary = Extract<OperationResult, { kind: 'sql' }>;

/** Returns null if the result lacks a column that `reads` names. */
function readItem(
  { item, key, value }: NonNullable<ItemAccess['reads']>,
  { columns, rows }: Pick<SqlSummary, 'columns' | 'rows'>,
): ItemRead | null {
  if (missingColumn({ item, key, value }, columns) !== null) return null;
  const itemRows = key === null ? rows : rows.filter((row) => row[columns.indexOf(key)] === item);
  const values = value === null ? null : itemRows.map((row) => row[columns.indexOf(value)] ?? null);
  return { item, found: itemRows.length > 0, values };
}

export function missingColumn(
  { key, value }: NonNullable<ItemAccess['reads']>,
  columns: readonly string[],
): string | null {
  return [key, value].find((column) => column !== null && !columns.includes(column)) ?? null;
}

import type { RowChange } from '../../common/model/sql.ts';
import type { TracedOperation } from './units.ts';

interface Committed {
  readonly commit: TracedOperation;
  readonly change: RowChange;
}

/**
 * Returns null unless a poller had stored a higher value of one of the row's columns before that row was committed.
 * `writes` are those to the tables that the poller reads, in commit order.
 */
export function findPassedCursor<Write extends Committed>(
  stored: Write,
  columns: readonly string[],
  writes: readonly Write[],
  isByPoller: (write: Write) => boolean,
): { move: Write; column: string; cursor: string; value: string } | null {
  const earlierWrites = writes.filter(({ commit }) => commit.endedAt < stored.commit.endedAt);
  const overtakingRows = earlierWrites.filter(({ change }) => change.table === stored.change.table && !change.before);
  const move = earlierWrites.findLast((write) => isByPoller(write) && write.change.table !== stored.change.table);
  if (!move) return null;
  for (const [index, column] of columns.entries()) {
    const value = stored.change.after?.[index];
    const cursor = overtakingRows
      .map(({ change }) => change.after?.[index])
      .findLast((candidate) => candidate && move.change.after?.includes(candidate));
    if (value && cursor && value.localeCompare(cursor, 'en', { numeric: true }) < 0)
      return { move, column, cursor, value };
  }
  return null;
}

import type { OperationDone, StepBegan } from '../../../simulator/trace/event.js';

/**
 * Returns the first missing `seq` if a relay with `gap-timeout` ended its unit of work at `last` in order to wait for
 * that row.
 */
export function awaitedGap(last: OperationDone, unit: readonly OperationDone[], began: StepBegan): string | null {
  // A paused relay may still skip the gap later.
  if (last.unit === 0 || (began.subject.until ?? 'idle') !== 'idle') return null;
  if (unit.at(-1) !== last || last.client !== 'ok') return null;
  const polled = unit.findLast(({ name }) => name === 'poll')?.result;
  // Only the poll of a relay with `gap-timeout` returns the cursor.
  if (polled?.kind !== 'sql' || !polled.columns.includes('last_seq')) return null;
  const marked = unit.filter(({ name, client }) => name === 'mark' && client === 'ok').length;
  const cell = (row: number, column: string) => BigInt(polled.rows[row]?.[polled.columns.indexOf(column)] ?? 0);
  if (marked >= polled.rows.length || unit.some(({ error }) => error !== null)) return null;
  const next = (marked === 0 ? cell(0, 'last_seq') : cell(marked - 1, 'seq')) + 1n;
  return cell(marked, 'seq') > next ? String(next) : null;
}

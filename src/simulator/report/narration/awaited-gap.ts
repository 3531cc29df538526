import type { OperationDone, StepBegan } from '../../trace/event.ts';

/**
 * Returns the first missing `seq` if a relay with `gap-timeout` ended its unit of work at `operation` in order to wait for
 * that row.
 */
export function awaitedGap(
  operation: OperationDone,
  unit: readonly OperationDone[],
  stepStart: StepBegan,
): string | null {
  // A paused relay may still skip the gap later.
  const runsUntilIdle = (stepStart.subject.until ?? 'idle') === 'idle';
  const isScriptedActor = operation.unit === 0;
  if (isScriptedActor || !runsUntilIdle) return null;
  if (unit.at(-1) !== operation || operation.client !== 'ok') return null;
  const pollResult = unit.findLast(({ name }) => name === 'poll')?.result;
  // Only the poll of a relay with `gap-timeout` returns the cursor.
  if (pollResult?.kind !== 'sql' || !pollResult.columns.includes('last_seq')) return null;
  const markedCount = unit.filter(({ name, client }) => name === 'mark' && client === 'ok').length;
  const readNumber = (row: number, column: string) =>
    BigInt(pollResult.rows[row]?.[pollResult.columns.indexOf(column)] ?? 0);
  if (markedCount >= pollResult.rows.length || unit.some(({ error }) => error !== null)) return null;
  const lastPublishedSeq = markedCount === 0 ? readNumber(0, 'last_seq') : readNumber(markedCount - 1, 'seq');
  const expectedSeq = lastPublishedSeq + 1n;
  return readNumber(markedCount, 'seq') > expectedSeq ? String(expectedSeq) : null;
}

import type { Instant } from '../../../common/base/time.ts';
import type { OutboxRow } from '../ports.ts';

export interface GapMemory {
  /** The gap that the relay waits for: the `seq` of the row after it, and when the wait ends. */
  gap?: { readonly before: string; readonly until: Instant };
}

/**
 * Returns the polled rows up to the first gap that has not timed out, and remembers that gap. The poll that finds a gap
 * never skips it, even with a timeout of 0.
 */
export function rowsBeforeGap(
  rows: readonly OutboxRow[],
  memory: GapMemory,
  now: Instant,
  timeout: number,
): readonly OutboxRow[] {
  let previousSeq = BigInt(rows[0]?.last_seq ?? 0);
  const isPastGap = memory.gap && (rows.length === 0 || previousSeq >= BigInt(memory.gap.before));
  if (isPastGap) delete memory.gap;
  for (const [index, row] of rows.entries()) {
    const seq = BigInt(row.seq ?? 0);
    const followsGap = seq > previousSeq + 1n;
    previousSeq = seq;
    if (!followsGap) continue;
    const { gap } = memory;
    // A gap that has partly filled keeps its deadline.
    const isKnownGap = gap !== undefined && seq <= BigInt(gap.before);
    if (isKnownGap && now >= gap.until) continue;
    if (!isKnownGap) memory.gap = { before: String(seq), until: now + timeout };
    return rows.slice(0, index);
  }
  return rows;
}

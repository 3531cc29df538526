// Decides which offset a consumer may commit. A record is resolved once its outcome is applied or already-applied. A
// committed offset covers all earlier records, so it must never pass an unresolved one.

/**
 * A consumer's progress in one partition. It is part of the process's memory, so a crash erases it, and `run --step`
 * prints these keys.
 */
export interface Checkpoint {
  /** The offset at which reading began. */
  from: number;
  /** The offset to commit. With the rule `contiguous`, it is the first unresolved offset. */
  next: number;
  /**
   * The offset in the last commit request, even a failed one; initially `from`. The consumer commits only when `next`
   * exceeds it. A forward jump also sets it to `next`, unless an earlier record is unresolved.
   */
  sent: number;
  /** Offsets above `next` that are resolved and wait for earlier ones. */
  readonly resolved: Record<number, true>;
  /** The offset of the most recently fetched record. */
  last: number;
  /**
   * Skipped offset ranges (log gaps, seeks and resets), as a map from the first skipped offset to the next record's
   * offset.
   */
  readonly leaps: Record<number, number>;
}

/** How a consumer turns resolved records into an offset to commit. */
export type CheckpointRule = 'contiguous' | 'highest';

export function newCheckpoint(offset: number): Checkpoint {
  return { from: offset, next: offset, sent: offset, resolved: {}, last: offset - 1, leaps: {} };
}

/**
 * Call for each fetched record. Handles four kinds of jump:
 * - Forward (a gap, a seek or a reset): skipped offsets do not block the checkpoint, but earlier unresolved records do.
 * - Back to before `from`: the checkpoint starts again at `offset`.
 * - A higher `logStart`: the records below it are deleted and no longer block the checkpoint.
 * - A gap from `gapStart` over records that were fetched before: compaction removed them, so the same holds.
 */
export function markFetched(checkpoint: Checkpoint, offset: number, logStart: number, gapStart = offset): void {
  if (offset > checkpoint.last + 1) {
    const isBlocked = checkpoint.next <= checkpoint.last;
    const firstSkipped = Math.max(checkpoint.last + 1, checkpoint.next);
    if (offset > firstSkipped) checkpoint.leaps[firstSkipped] = offset;
    advance(checkpoint);
    if (!isBlocked) checkpoint.sent = checkpoint.next;
  } else if (offset < checkpoint.from) {
    // Keep `sent`, so that the consumer commits nothing until `next` passes it again.
    checkpoint.from = offset;
    checkpoint.next = offset;
  }
  if (logStart > checkpoint.next) forgetBelow(checkpoint, logStart);
  const firstCompacted = Math.max(gapStart, checkpoint.next);
  if (firstCompacted < offset && firstCompacted <= checkpoint.last) {
    checkpoint.leaps[firstCompacted] = Math.max(offset, checkpoint.leaps[firstCompacted] ?? 0);
    advance(checkpoint);
  }
  checkpoint.last = offset;
}

function forgetBelow(checkpoint: Checkpoint, logStart: number): void {
  checkpoint.next = logStart;
  for (const offset of Object.keys(checkpoint.resolved).map(Number)) {
    if (offset < logStart) delete checkpoint.resolved[offset];
  }
  // The log may start inside a skipped range.
  for (const [from, to] of Object.entries(checkpoint.leaps)) {
    if (Number(from) >= logStart) continue;
    checkpoint.next = Math.max(checkpoint.next, to);
    delete checkpoint.leaps[Number(from)];
  }
  advance(checkpoint);
}

export function markResolved(checkpoint: Checkpoint, offset: number, rule: CheckpointRule): void {
  if (rule === 'highest') {
    // Deliberately buggy: committing this offset also covers earlier records that are still unresolved.
    checkpoint.next = Math.max(checkpoint.next, offset + 1);
    return;
  }
  if (offset >= checkpoint.next) checkpoint.resolved[offset] = true;
  advance(checkpoint);
}

/** Moves `next` past resolved offsets and skipped ranges. */
function advance(checkpoint: Checkpoint): void {
  const { resolved, leaps } = checkpoint;
  for (;;) {
    const { next } = checkpoint;
    if (!resolved[next] && leaps[next] === undefined) return;
    const afterResolved = resolved[next] ? next + 1 : next;
    const afterSkippedRange = leaps[next] ?? 0;
    checkpoint.next = Math.max(afterResolved, afterSkippedRange);
    delete resolved[next];
    delete leaps[next];
  }
}

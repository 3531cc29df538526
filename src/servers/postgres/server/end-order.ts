import { present } from '../../../common/base/assert.js';
import type { Row } from '../../../common/model/sql.js';
import type { ServerSession } from './server-session.js';
import type { Waiter } from './wait-detector.js';

/** A statement that was blocked and has now finished. */
export interface EndedCall {
  readonly session: ServerSession;
  /** The captured rows that it committed. */
  readonly captured: readonly Row[];
  /** `captured`, plus the uncommitted rows of its transaction. */
  readonly written: readonly Row[];
}

/**
 * Reconstructs the order in which resumed statements finished. If two wrote the same row, the earlier writer comes
 * first. Otherwise a statement follows the ones it waited for. Remaining ties go by the order they blocked.
 */
export function sortByEndOrder(ended: readonly EndedCall[]): EndedCall[] {
  const remaining = ended.toSorted(
    ({ session: one }, { session: other }) => (one.sent?.blockOrder ?? 0) - (other.sent?.blockOrder ?? 0),
  );
  const ordered: EndedCall[] = [];
  while (remaining.length > 0) {
    // Writes take precedence over waits, because a session can overtake others in a lock queue.
    const candidates = remaining.filter((one) => !remaining.some((other) => hasWrittenBefore(other, one)));
    const unblocked = candidates.find(
      ({ session }) => !candidates.some((other) => session.waitsFor.includes(other.session as Waiter)),
    );
    const next = remaining.indexOf(present(unblocked ?? candidates[0], 'first to end'));
    ordered.push(...remaining.splice(next, 1));
  }
  return ordered;
}

function hasWrittenBefore(one: EndedCall, other: EndedCall): boolean {
  return one !== other && touchSameRow(one.written, other.written) && lastSeqOf(one) < lastSeqOf(other);
}

/** Whether one side changed a row version that the other wrote, or truncated a table that the other changed. */
function touchSameRow(one: readonly Row[], other: readonly Row[]): boolean {
  return one.some(([, database, relation, kind, before, after]) =>
    other.some(
      (row) =>
        row[1] === database &&
        row[2] === relation &&
        (kind === 'TRUNCATE' ||
          row[3] === 'TRUNCATE' ||
          (before !== null && before === row[5]) ||
          (after !== null && after === row[4])),
    ),
  );
}

/** `seq` comes from one sequence for all sessions, so it orders changes across them. */
function lastSeqOf({ written }: EndedCall): number {
  return Math.max(...written.map(([number]) => Number(number)));
}

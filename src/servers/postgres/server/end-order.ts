import { assertDefined } from '../../../common/base/assert.ts';
import type { Row } from '../../../common/model/sql.ts';
import type { ServerSession } from './server-session.ts';
import type { Waiter } from './wait-detector.ts';

/** A statement that was blocked and has now finished. */
export interface EndedCall {
  readonly session: ServerSession;
  /** The captured rows that it committed. */
  readonly captured: readonly Row[];
  /** `captured`, plus the uncommitted rows of its transaction. */
  readonly writtenRows: readonly Row[];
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
    const nextIndex = remaining.indexOf(assertDefined(unblocked ?? candidates[0], 'first to end'));
    ordered.push(...remaining.splice(nextIndex, 1));
  }
  return ordered;
}

function hasWrittenBefore(one: EndedCall, other: EndedCall): boolean {
  return one !== other && touchesSameRow(one.writtenRows, other.writtenRows) && lastSeqOf(one) < lastSeqOf(other);
}

/** Whether one side changed a row version that the other wrote, or truncated a table that the other changed. */
function touchesSameRow(one: readonly Row[], other: readonly Row[]): boolean {
  return one.some((change) => other.some((otherChange) => areRelated(change, otherChange)));
}

function areRelated(one: Row, other: Row): boolean {
  const [, database, relation, kind, before, after] = one;
  const [, otherDatabase, otherRelation, otherKind, otherBefore, otherAfter] = other;
  if (database !== otherDatabase || relation !== otherRelation) return false;
  if (kind === 'TRUNCATE' || otherKind === 'TRUNCATE') return true;
  const continuesOther = before !== null && before === otherAfter;
  const isContinuedByOther = after !== null && after === otherBefore;
  return continuesOther || isContinuedByOther;
}

/** `seq` comes from one sequence for all sessions, so it orders changes across them. */
function lastSeqOf({ writtenRows }: EndedCall): number {
  return Math.max(...writtenRows.map(([seq]) => Number(seq)));
}

import type { LockStrength } from './row-locks.js';
import type { AdvisoryLock, TableLock } from './transaction-image.js';

export type LockRequest = RowLockRequest | AdvisoryLockRequest | TableLock;

/** A row lock that a statement waits for. Requests for the same row form a queue. */
export interface RowLockRequest {
  readonly table: string;
  readonly ctid: string;
  readonly strength: LockStrength;
}

/** An advisory lock that a statement waits for. */
export interface AdvisoryLockRequest {
  readonly key: string;
  /** `LOCKMODE`: 5 is shared, 7 is exclusive. */
  readonly mode: number;
}

/**
 * PostgreSQL's conflict table for row locks. It also applies between waiters: each holds its queue position with a
 * tuple lock, and those conflict in the same way (`tupleLockExtraInfo`).
 */
export function rowLocksConflict(one: LockStrength, other: LockStrength): boolean {
  const pair = [one, other];
  if (pair.includes('UPDATE')) return true;
  if (pair.includes('KEY SHARE')) return false;
  return pair.includes('NO KEY UPDATE');
}

/** Whether `later` has to queue behind `earlier`. Always false for table locks, which `findBlockers` handles. */
export function queuesBehind(later: LockRequest | null, earlier: LockRequest | null): boolean {
  if (!earlier || !later) return false;
  if ('key' in earlier)
    return 'key' in later && earlier.key === later.key && advisoryLocksConflict(earlier.mode, later.mode);
  if (!('ctid' in earlier && 'ctid' in later)) return false;
  return (
    earlier.table === later.table && earlier.ctid === later.ctid && rowLocksConflict(earlier.strength, later.strength)
  );
}

const exclusiveMode = 7;

/** Compares the `LOCKMODE`s of two advisory locks on the same key. */
export function advisoryLocksConflict(one: number, other: number): boolean {
  return one === exclusiveMode || other === exclusiveMode;
}

/** A lock tag has two unsigned numbers: the halves of one bigint key, or two int keys if `kind` is 2. */
export function toAdvisoryLock(high: number, low: number, kind: number, mode: number): AdvisoryLock {
  const key =
    kind === 2 ? `${high | 0}, ${low | 0}` : `${BigInt.asIntN(64, (BigInt(high) << 32n) | BigInt(low))}::bigint`;
  return { key, name: `${high} ${low} ${kind}`, mode };
}

/** The function call that takes the lock. */
export function advisoryLockSql({ key, mode }: AdvisoryLock): string {
  return `pg_catalog.pg_advisory_xact_lock${mode === exclusiveMode ? '' : '_shared'}(${key})`;
}

export function isTableRequest(request: LockRequest | null | undefined): request is TableLock {
  return request != null && 'mode' in request && 'table' in request;
}

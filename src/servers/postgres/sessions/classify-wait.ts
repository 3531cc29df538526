import type { Row } from '../../../common/model/sql.js';
import { lockKinds } from './backend-locks.js';
import { advisoryLocksConflict, type LockRequest, type RowLockRequest, rowLocksConflict } from './lock-request.js';
import type { AwaitedLock } from './lock-wait-detector.js';
import type { LockStrength } from './row-locks.js';
import type { Wait } from './session-scheduler.js';
import type { SessionServices } from './session-services.js';
import type { SessionState } from './session-state.js';
import type { DatabaseFacts } from './table-facts.js';
import { findBlockers } from './table-locks.js';
import type { AdvisoryLock, RowLock } from './transaction-image.js';

/** The lock that a statement needs, and the sessions that hold it. */
export interface ClassifiedWait {
  /** Null if the statement joins no queue and only waits for the holder's transaction to end. */
  readonly request: LockRequest | null;
  /** For a table lock, this includes the sessions ahead in the queue. Empty if the lock is of an unknown kind. */
  readonly holders: readonly SessionState[];
}

/** The first CONTEXT line of a statement that was canceled while it waited for a transaction. */
const tupleContext = /^while (.*?) tuple (\(\d+,\d+\)) in relation "(.*)"/;

/** PostgreSQL's `tupleLockExtraInfo`: the row lock that a waiter wants, by the mode of its tuple lock. */
const strengthByMode: Readonly<Record<number, LockStrength>> = {
  1: 'KEY SHARE',
  2: 'SHARE',
  7: 'NO KEY UPDATE',
  8: 'UPDATE',
};

/** `isKey` is true in a wait for a unique key, as opposed to a row. */
export function parseAwaitedTuple(context: string): { isKey: boolean; ctid: string; relation: string } | null {
  const [, action, ctid, relation] = tupleContext.exec(context) ?? [];
  return ctid && relation ? { isKey: action === 'inserting index', ctid, relation } : null;
}

/** Works out what a canceled statement waited for. The backend must be switched to `session`. */
export function classifyWait(services: SessionServices, session: SessionState, wait: Wait): ClassifiedWait {
  const { tag } = wait;
  if (!tag) return { request: wait.table?.lock ?? null, holders: wait.table?.blockers ?? [] };
  const others = [...services.sessions.values()].filter((other) => other !== session);
  const facts = services.parking.facts(session.database);
  if (tag.kind === lockKinds.advisory) {
    const request = { key: tag.fields.slice(1).join(' '), mode: tag.mode };
    const conflicts = ({ name, mode }: AdvisoryLock) => name === request.key && advisoryLocksConflict(mode, tag.mode);
    return { request, holders: others.filter((other) => heldAdvisoryLocks(other).some(conflicts)) };
  }
  if (tag.kind === lockKinds.relation) {
    const request = { table: facts.byOid.get(String(tag.fields[1]))?.name ?? '', mode: tag.mode };
    const taken = tag.held
      .filter(({ kind, fields }) => kind === tag.kind && fields[1] === tag.fields[1])
      .map(({ mode }) => ({ ...request, mode }));
    const held = [...(session.transaction?.tableLocks ?? []), ...taken];
    return { request, holders: findBlockers(session, request, held, others) };
  }
  const [xid] = tag.fields;
  const owner = others.find(({ prepared }) => prepared && prepared.firstXid <= xid && xid < prepared.endXid);
  if (tag.kind !== lockKinds.transaction || !owner) return { request: null, holders: [] };
  const request = findQueuedRow(tag, facts);
  const row = request ?? findUnqueuedRow(wait.context, owner);
  const table = row && facts.byName.get(row.table);
  if (!row || !table) return { request, holders: [owner] };
  const candidates = others.filter(
    (other) => other !== owner && other.database === session.database && conflictingLocks(other, row).length > 0,
  );
  const key = candidates.length > 0 ? services.parking.keyAt(table, row.ctid) : [];
  return { request, holders: [owner, ...candidates.filter((other) => holdsRowLock(other, row, key))] };
}

/** The advisory locks of a parked transaction and of a blocked statement. */
export function heldAdvisoryLocks({ transaction, blocked }: SessionState): AdvisoryLock[] {
  return [...(transaction?.image?.advisory ?? []), ...(blocked?.work?.advisory ?? [])];
}

/** A statement holds its place in the queue for a row with a tuple lock. */
function findQueuedRow({ held }: AwaitedLock, facts: DatabaseFacts): RowLockRequest | null {
  const lock = held.find(({ kind }) => kind === lockKinds.tuple);
  if (!lock) return null;
  const [, oid, block, offset] = lock.fields;
  const [table, strength] = [facts.byOid.get(String(oid)), strengthByMode[lock.mode]];
  return table && strength ? { table: table.name, ctid: `(${block},${offset})`, strength } : null;
}

/** A session that already shares a row's lock skips the queue. It wants a lock that conflicts with the owner's. */
function findUnqueuedRow(context: string, owner: SessionState): RowLockRequest | null {
  const tuple = parseAwaitedTuple(context);
  if (!tuple || tuple.isKey) return null;
  const row = { table: tuple.relation, ctid: tuple.ctid };
  const requests = (['NO KEY UPDATE', 'UPDATE'] as const).map((strength) => ({ ...row, strength }));
  return requests.find((request) => holdsRowLock(owner, request, [])) ?? null;
}

/**
 * Whether a parked transaction holds a conflicting lock on the row. Also matches by key: KEY SHARE lets other sessions
 * update the row, which changes its ctid.
 */
function holdsRowLock(session: SessionState, request: RowLockRequest, key: Row): boolean {
  return conflictingLocks(session, request).some(
    (lock) => lock.ctid === request.ctid || (key.length > 0 && key.every((value, i) => value === lock.key[i])),
  );
}

/** A parked transaction's locks, on any row of the table, whose strength conflicts with the request. */
function conflictingLocks({ transaction }: SessionState, { table, strength }: RowLockRequest): readonly RowLock[] {
  const locks = transaction?.image?.levels.flatMap((level) => level.locks) ?? [];
  return locks.filter((lock) => lock.table.name === table && rowLocksConflict(lock.strength, strength));
}

/** The sort key of a lock holder: the order in which the transactions were first prepared. */
export function rankOf({ transaction }: SessionState): number {
  return transaction?.rank ?? Number.POSITIVE_INFINITY;
}

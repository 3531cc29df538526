import { perform, type SessionCall } from '../session-call.js';
import { isWord, splitStatements } from '../sql/split.js';
import { lockKinds } from './lock-waits.js';
import type { SessionState } from './session-state.js';
import type { Shared } from './shared.js';
import { blockersOf, firstOwnObject, locksIn, mayWaitForTable, probeOf } from './table-locks.js';
import type { TableLock } from './transaction-image.js';

/** The lock of a table that a statement waits for, and the sessions that keep it from it. */
export interface TableWait {
  readonly lock: TableLock;
  readonly blockers: readonly SessionState[];
}

const trial = '"inbox_sim trial"';

/**
 * The table lock that `call` would have to wait for; null where it waits for none. Many sessions speak through one backend, and
 * PostgreSQL does not know what a parked transaction has only read, nor who stands in a queue. So the statement is tried: its
 * locks are read, and all of it is undone. The backend has been given to `session`.
 */
export function tableWaitOf(
  { backend, parking, sessions, bounds }: Shared,
  session: SessionState,
  call: SessionCall,
  isOpen: boolean,
): TableWait | null {
  const { text } = call;
  if (call.kind !== 'execute' || !mayWaitForTable(session, text, sessions.values())) return null;
  const facts = parking.facts(session.database);
  const isPrepared = probeOf(text) === 'prepare';
  // PostgreSQL refuses LOCK TABLE outside a transaction.
  if (!isOpen && isWord(splitStatements(text)[0]?.tokens[0], 'lock')) return null;
  const readLocks = () => locksIn(backend.runInternal(ownLocks).rows, facts);
  backend.runInternal(isOpen ? `SAVEPOINT ${trial}` : 'BEGIN');
  const held = [...(session.transaction?.tables ?? []), ...readLocks()];
  const { reply, wait } = backend.waits.during(() =>
    isPrepared ? backend.script(`PREPARE ${trial} AS ${text}`) : perform(backend, call, bounds),
  );
  const awaited = wait?.kind === lockKinds.relation ? facts.byOid.get(String(wait.fields[1])) : undefined;
  const taken = reply.failure ? [] : readLocks();
  backend.runInternal(isOpen ? `ROLLBACK TO ${trial}; RELEASE ${trial}` : 'ROLLBACK');
  if (isPrepared && !reply.failure) backend.runInternal(`DEALLOCATE ${trial}`);
  const isHeld = (lock: TableLock) => held.some(({ table, mode }) => table === lock.table && mode === lock.mode);
  const wanted = awaited && wait ? [{ table: awaited.name, mode: wait.mode }] : taken.filter((lock) => !isHeld(lock));
  const place = ({ table }: TableLock) => text.toLowerCase().indexOf(table.toLowerCase());
  for (const lock of wanted.toSorted((one, other) => place(one) - place(other))) {
    const blockers = blockersOf(session, lock, held, sessions.values());
    if (blockers.length > 0) return { lock, blockers };
  }
  return null;
}

const ownLocks = `SELECT relation, mode FROM pg_catalog.pg_lock_status()
  WHERE pid = pg_catalog.pg_backend_pid() AND granted AND relation >= ${firstOwnObject}`;

import { type SessionCall, sendCall } from '../session-call.js';
import { isName } from '../sql/defined-tables.js';
import { isWord, splitStatements } from '../sql/split.js';
import { lockKinds } from './backend-locks.js';
import type { SessionServices } from './session-services.js';
import type { SessionState } from './session-state.js';
import { chooseProbeMethod, findBlockers, firstUserOid, mayWaitForTable, parseTableLocks } from './table-locks.js';
import type { TableLock } from './transaction-image.js';

export interface TableWait {
  readonly lock: TableLock;
  readonly blockers: readonly SessionState[];
}

const probeName = '"inbox_sim trial"';

/**
 * Returns the table lock that `call` would wait for, or null. PostgreSQL cannot decide this alone: parking loses the
 * locks of plain reads, and canceled statements leave its lock queues. So this tries the statement, reads its locks,
 * rolls back, and compares them with the recorded ones. The backend must be switched to `session`.
 */
export function probeTableWait(
  { backend, parking, sessions, limits }: SessionServices,
  session: SessionState,
  call: SessionCall,
  inTransaction: boolean,
): TableWait | null {
  const { text } = call;
  const takesLocks = call.kind === 'execute' || (call.kind === 'describe' && chooseProbeMethod(text) === 'prepare');
  if (!takesLocks || !mayWaitForTable(session, text, sessions.values())) return null;
  const facts = parking.facts(session.database);
  const usesPrepare = chooseProbeMethod(text) === 'prepare';
  const tokens = splitStatements(text)[0]?.tokens ?? [];
  // PostgreSQL rejects LOCK TABLE outside a transaction.
  if (!inTransaction && isWord(tokens[0], 'lock')) return null;
  const readLocks = () => parseTableLocks(backend.runInternal(backendLocksSql).rows, facts);
  backend.runInternal(inTransaction ? `SAVEPOINT ${probeName}` : 'BEGIN');
  const held = [...(session.transaction?.tableLocks ?? []), ...readLocks()];
  const { reply, wait } = backend.waitDetector.cancelOnWait(() =>
    usesPrepare ? backend.describe(text, call.types ?? []) : sendCall(backend, call, limits),
  );
  const awaited = wait?.kind === lockKinds.relation ? facts.byOid.get(String(wait.fields[1])) : undefined;
  const taken = reply.failure ? [] : readLocks();
  backend.runInternal(inTransaction ? `ROLLBACK TO ${probeName}; RELEASE ${probeName}` : 'ROLLBACK');
  const isHeld = (lock: TableLock) => held.some(({ table, mode }) => table === lock.table && mode === lock.mode);
  const wanted = awaited && wait ? [{ table: awaited.name, mode: wait.mode }] : taken.filter((lock) => !isHeld(lock));
  const positionOf = ({ table }: TableLock) => tokens.findIndex((token) => isName(token) && token.value === table);
  for (const lock of wanted.toSorted((one, other) => positionOf(one) - positionOf(other))) {
    const blockers = findBlockers(session, lock, held, sessions.values());
    if (blockers.length > 0) return { lock, blockers };
  }
  return null;
}

const backendLocksSql = `SELECT relation, mode FROM pg_catalog.pg_lock_status()
  WHERE pid = pg_catalog.pg_backend_pid() AND granted AND relation >= ${firstUserOid}`;

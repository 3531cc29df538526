import { isWord, splitStatements } from '../sql/split.js';
import { isTableRequest } from './lock-request.js';
import type { SessionState } from './session-state.js';
import type { DatabaseFacts } from './table-facts.js';
import type { TableLock } from './transaction-image.js';

/** The mode names of `pg_locks`, indexed by `LOCKMODE`. */
const modes = [
  ...['', 'AccessShareLock', 'RowShareLock', 'RowExclusiveLock', 'ShareUpdateExclusiveLock'],
  ...['ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock'],
];

/** For each mode, the weakest mode that conflicts with it. All stronger ones conflict too, with one exception. */
const weakestConflict = [9, 8, 7, 5, 4, 3, 3, 2, 1];

/** PostgreSQL's `FirstNormalObjectId`; built-in objects have lower OIDs. */
export const firstUserOid = "'16384'::oid";

export const accessShare = 1;
const shareMode = 5;
export const accessExclusive = 8;
/** Ordinary reads and writes take only the modes below this one, which never conflict with each other. */
export const firstStrongMode = 4;

function parseLockMode(name: string): number {
  return modes.indexOf(name);
}

/** The mode as LOCK TABLE spells it, such as `ACCESS SHARE`. */
export function modeSql(mode: number): string {
  return (modes[mode] ?? '')
    .replace(/Lock$/, '')
    .replaceAll(/\B[A-Z]/g, ' $&')
    .toUpperCase();
}

/** PostgreSQL's `LockConflicts` table. */
function tableLocksConflict(one: number, other: number): boolean {
  // The exception: SHARE does not conflict with itself.
  return other >= (weakestConflict[one] ?? 0) && !(one === shareMode && other === shareMode);
}

/** The first keywords of preparable statements. PREPARE takes a statement's table locks but runs nothing. */
const preparable = ['select', 'insert', 'update', 'delete', 'merge', 'with', 'values', 'table'];
const tableStatements = ['lock', 'truncate'];

/** How to find a statement's table locks: prepare it or run it. Null for statements that are not probed. */
export function chooseProbeMethod(text: string): 'prepare' | 'run' | null {
  const [first] = splitStatements(text)[0]?.tokens ?? [];
  if (isWord(first, ...tableStatements)) return 'run';
  return first?.text === '(' || isWord(first, ...preparable) ? 'prepare' : null;
}

/** The table locks of the session's transaction, plus those that its blocked statement has taken. */
function heldTableLocks({ transaction, blocked }: SessionState): readonly TableLock[] {
  return [...(transaction?.tableLocks ?? []), ...(blocked?.work?.tableLocks ?? [])];
}

/**
 * The sessions that hold a conflicting lock or are queued ahead for one. As in PostgreSQL's `ProcSleep`, `session` goes
 * ahead of a waiter that it already blocks with a lock in `held`.
 */
export function findBlockers(
  session: SessionState,
  wanted: TableLock,
  held: readonly TableLock[],
  sessions: Iterable<SessionState>,
): SessionState[] {
  const others = [...sessions].filter((other) => other !== session && other.database === session.database);
  const isSameTable = ({ table }: TableLock) => table === wanted.table;
  const holders = others.filter((other) =>
    heldTableLocks(other).some((lock) => isSameTable(lock) && tableLocksConflict(lock.mode, wanted.mode)),
  );
  const queue = others
    .flatMap((other) => {
      const { request, order } = other.blocked ?? {};
      return isTableRequest(request) && isSameTable(request) ? [{ other, order: order ?? 0, mode: request.mode }] : [];
    })
    .filter(({ order }) => order < (session.retryOrder ?? Number.POSITIVE_INFINITY))
    .toSorted((one, other) => one.order - other.order);
  const insertAt = queue.findIndex(({ mode }) =>
    held.some((lock) => isSameTable(lock) && tableLocksConflict(lock.mode, mode)),
  );
  const ahead = queue
    .slice(0, insertAt < 0 ? undefined : insertAt)
    .filter(({ mode }) => tableLocksConflict(mode, wanted.mode));
  return [...new Set([...holders, ...ahead.map(({ other }) => other)])];
}

/** A quick check before the probe: false if no table lock can conflict. */
export function mayWaitForTable(session: SessionState, text: string, sessions: Iterable<SessionState>): boolean {
  const others = [...sessions].filter((other) => other !== session && other.database === session.database);
  const probe = chooseProbeMethod(text);
  if (probe === null) return false;
  if (probe === 'run') return others.some((other) => heldTableLocks(other).length > 0 || other.blocked !== null);
  return others.some(
    (other) =>
      heldTableLocks(other).some(({ mode }) => mode >= firstStrongMode) || isTableRequest(other.blocked?.request),
  );
}

/** The names of the sessions that hold ACCESS EXCLUSIVE on a table of `database`. */
export function findExclusiveHolders(database: string, sessions: Iterable<SessionState>): string[] {
  return [...sessions]
    .filter((session) => session.database === database)
    .filter((session) => heldTableLocks(session).some(({ mode }) => mode === accessExclusive))
    .map(({ name }) => name);
}

/** Parses `[oid, mode]` rows of `pg_locks`, and keeps only the locks on the database's tables. */
export function parseTableLocks(rows: readonly (readonly (string | null)[])[], facts: DatabaseFacts): TableLock[] {
  return rows.flatMap(([oid, mode]) => {
    const table = facts.byOid.get(oid ?? '');
    return table ? [{ table: table.name, mode: parseLockMode(mode ?? '') }] : [];
  });
}

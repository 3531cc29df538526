import { isWord, splitStatements } from '../sql/split.js';
import type { SessionState } from './session-state.js';
import type { DatabaseFacts } from './table-facts.js';
import type { TableLock } from './transaction-image.js';

/** The modes of table locks as `pg_locks` calls them, by PostgreSQL's `LOCKMODE`. */
const modes = [
  ...['', 'AccessShareLock', 'RowShareLock', 'RowExclusiveLock', 'ShareUpdateExclusiveLock'],
  ...['ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock'],
];

/** For each mode the weakest one that it excludes: all modes above that one are excluded too, with one exception. */
const excludedFrom = [9, 8, 7, 5, 4, 3, 3, 2, 1];

/** What is not PostgreSQL's own has this OID or a higher one (`FirstNormalObjectId`). */
export const firstOwnObject = "'16384'::oid";

export const accessShare = 1;
const accessExclusive = 8;
const shareMode = 5;
/** From here on a lock keeps out other statements than LOCK TABLE and changes of the schema. */
export const strongMode = 4;

/** The mode that `pg_locks` calls `name`. */
export function modeOf(name: string): number {
  return modes.indexOf(name);
}

/** How LOCK TABLE calls a mode, such as `ACCESS SHARE`. */
export function modeWords(mode: number): string {
  return (modes[mode] ?? '')
    .replace(/Lock$/, '')
    .replaceAll(/\B[A-Z]/g, ' $&')
    .toUpperCase();
}

/** Whether two sessions cannot have these locks of one table at the same time (PostgreSQL's `LockConflicts`). */
export function exclude(one: number, other: number): boolean {
  // Several sessions may share a table with SHARE, and only that mode does not exclude itself.
  return other >= (excludedFrom[one] ?? 0) && !(one === shareMode && other === shareMode);
}

/** The words of a statement that PostgreSQL can prepare: preparing it takes the locks that running it would take first. */
const preparable = ['select', 'insert', 'update', 'delete', 'merge', 'with', 'values', 'table'];
const tableStatements = ['lock', 'truncate'];

/** How to find out which tables a statement locks: by preparing it, or by running it; null where it locks none. */
export function probeOf(text: string): 'prepare' | 'run' | null {
  const [first] = splitStatements(text)[0]?.tokens ?? [];
  if (isWord(first, ...tableStatements)) return 'run';
  return first?.text === '(' || isWord(first, ...preparable) ? 'prepare' : null;
}

/** The table locks of `session`: of its transaction, and of its statement that waits for a row. */
function locksOf({ transaction, blocked }: SessionState): readonly TableLock[] {
  const held = transaction?.tables ?? [];
  const form = blocked?.form;
  if (!form || !('table' in form)) return held;
  return [...held, { table: form.table, mode: form.kind === 'lock' ? 2 : 3 }];
}

/**
 * The sessions that keep `session` from a lock: those that have a lock that excludes it, and those that stand before it in the
 * queue for one. A session that already keeps another one waiting goes before that one (PostgreSQL's `ProcSleep`).
 */
export function blockersOf(
  session: SessionState,
  wanted: TableLock,
  held: readonly TableLock[],
  sessions: Iterable<SessionState>,
): SessionState[] {
  const others = [...sessions].filter((other) => other !== session && other.database === session.database);
  const isSame = ({ table }: TableLock) => table === wanted.table;
  const holders = others.filter((other) =>
    locksOf(other).some((lock) => isSame(lock) && exclude(lock.mode, wanted.mode)),
  );
  const queue = others
    .flatMap((other) => {
      const { awaited, order } = other.blocked ?? {};
      return awaited && 'mode' in awaited && 'table' in awaited && isSame(awaited)
        ? [{ other, order: order ?? 0, mode: awaited.mode }]
        : [];
    })
    .filter(({ order }) => order < (session.place ?? Number.POSITIVE_INFINITY))
    .toSorted((one, other) => one.order - other.order);
  const behind = queue.findIndex(({ mode }) => held.some((lock) => isSame(lock) && exclude(lock.mode, mode)));
  const ahead = queue.slice(0, behind < 0 ? undefined : behind).filter(({ mode }) => exclude(mode, wanted.mode));
  return [...new Set([...holders, ...ahead.map(({ other }) => other)])];
}

/** Whether a statement of `session` may have to wait for the lock of a whole table. */
export function mayWaitForTable(session: SessionState, text: string, sessions: Iterable<SessionState>): boolean {
  const others = [...sessions].filter((other) => other !== session && other.database === session.database);
  const probe = probeOf(text);
  if (probe === null) return false;
  if (probe === 'run') return others.some((other) => locksOf(other).length > 0 || other.blocked !== null);
  return others.some(
    ({ transaction, blocked }) =>
      transaction?.tables.some(({ mode }) => mode >= strongMode) || blocked?.form.kind === 'table',
  );
}

/** The names of the sessions that keep everybody else from a table of `database`. */
export function lockersOf(database: string, sessions: Iterable<SessionState>): string[] {
  return [...sessions]
    .filter((session) => session.database === database)
    .filter(({ transaction }) => transaction?.tables.some(({ mode }) => mode === accessExclusive))
    .map(({ name }) => name);
}

/** Those of `rows`, each an OID and the name of a mode, that are of tables of the scenario. */
export function locksIn(rows: readonly (readonly (string | null)[])[], facts: DatabaseFacts): TableLock[] {
  return rows.flatMap(([oid, mode]) => {
    const table = facts.byOid.get(oid ?? '');
    return table ? [{ table: table.name, mode: modeOf(mode ?? '') }] : [];
  });
}

import { present } from '../../../common/base/assert.js';
import type { Row } from '../../../common/model/sql.js';
import { advisoryLocksConflict, type LockRequest, type RowLockRequest, rowLocksConflict } from './lock-request.js';
import { lockKinds } from './lock-wait-detector.js';
import type { LockStrength } from './row-locks.js';
import type { Wait } from './session-scheduler.js';
import type { SessionState } from './session-state.js';
import { type DatabaseFacts, type TableFacts, withPartitions } from './table-facts.js';
import type { RowLock } from './transaction-image.js';
import type { BlockedForm, RowsForm, WaitingForm } from './waiting-form.js';

/** A supported wait: the lock that the statement needs, and the sessions that hold it. */
export interface ClassifiedWait {
  readonly form: BlockedForm;
  /** Null if the statement joins no queue and only waits for the holder's transaction to end. */
  readonly request: LockRequest | null;
  /** The row and its table. Null in a wait for a unique key, an advisory lock or a table lock. */
  readonly ctid: string | null;
  readonly relation: string | null;
  /** For a table lock, this includes the sessions ahead in the queue. */
  readonly holders: readonly SessionState[];
  /** The INSERT has written its rows and waits for a parent row. */
  readonly isForeignKeyCheck: boolean;
}

/** The first CONTEXT line of a statement that was canceled while it waited for a transaction. */
const tupleContext = /^while (updating|deleting|locking|inserting index) tuple \((\d+,\d+)\) in relation "(.*)"$/;

/** The second CONTEXT line, if the wait was in a foreign key check. */
const foreignKeyContext = /^SQL statement "SELECT 1 FROM ONLY .* FOR KEY SHARE OF x"$/;

/**
 * Works out what a canceled statement waited for, from the lock tag and the error's CONTEXT. Returns null if a retry
 * could differ from a real wait. `keyAt` reads the key of the row at a ctid.
 */
export function classifyWait(
  form: WaitingForm,
  { tag, context }: Wait,
  facts: DatabaseFacts,
  sessions: readonly SessionState[],
  keyAt: (table: TableFacts, ctid: string) => Row,
): ClassifiedWait | null {
  if (!tag) return null;
  if (tag.kind === lockKinds.advisory) {
    const [, high, low, kind] = tag.fields;
    const request = { key: `${high} ${low} ${kind}`, mode: tag.mode };
    const holders = sessions.filter(({ transaction }) =>
      transaction?.image?.advisory.some(
        (lock) => lock.name === request.key && advisoryLocksConflict(lock.mode, request.mode),
      ),
    );
    return form.kind === 'advisory'
      ? { form, request, ctid: null, relation: null, holders, isForeignKeyCheck: false }
      : null;
  }
  const [xid] = tag.fields;
  const owner = findTransactionOwner(xid, sessions);
  const [line = '', ...outer] = context.split('\n');
  const [, action, tuple, relation = ''] = tupleContext.exec(line) ?? [];
  if (tag.kind !== lockKinds.transaction || !owner || form.kind === 'advisory' || !tuple) return null;
  const table = facts.byName.get(form.table);
  if (!table || !mayWaitOn(table, form, facts)) return null;
  const inDatabase = sessions.filter(({ database }) => database === owner.database);
  const waitForRow = (strength: LockStrength, isForeignKeyCheck = false): ClassifiedWait => {
    const request = { table: relation, ctid: `(${tuple})`, strength };
    const mayHaveOtherHolders = inDatabase.some(
      (session) => session !== owner && conflictingLocks(session, request).length > 0,
    );
    const key = mayHaveOtherHolders ? keyAt(present(facts.byName.get(relation), 'table of the row'), request.ctid) : [];
    const holders = inDatabase.filter((session) => session === owner || holdsRowLock(session, request, key));
    return { form, request, ctid: request.ctid, relation, holders, isForeignKeyCheck };
  };
  if (form.kind !== 'insert') return classifyRowWait(form, action, relation, outer, waitForRow, table.uniqueColumns);
  const isInForeignKey = outer.length === 1 && foreignKeyContext.test(outer[0] ?? '');
  if (action === 'locking' && isInForeignKey && !form.isLeading) return waitForRow('KEY SHARE', true);
  if (outer.length > 0) return null;
  const targets = withPartitions(table, facts);
  const isTarget = targets.some(({ name }) => name === relation);
  if (action === 'locking' && form.onConflict && isTarget) return waitForRow('NO KEY UPDATE');
  // Canceling removes the new row's unique index entries, which on a server would block other sessions. So the wait
  // must come before the first entry: in the ON CONFLICT check, or at the first unique index of a plain INSERT.
  const hasNoIndexEntry = form.onConflict
    ? isTarget
    : targets.some(({ uniqueIndexes }) => uniqueIndexes[0] === relation);
  if (action !== 'inserting index' || !hasNoIndexEntry) return null;
  return { form, request: null, ctid: null, relation: null, holders: [owner], isForeignKeyCheck: false };
}

/**
 * Whether a lock wait on this table is supported. A retry would run triggers and rules again. On a partitioned table,
 * only an INSERT may wait: for other statements, the awaited row can move to another partition, which a retry would not
 * notice.
 */
export function mayWaitOn(table: TableFacts, { kind }: WaitingForm, facts: DatabaseFacts): boolean {
  return kind === 'insert' ? !withPartitions(table, facts).some(({ runsCode }) => runsCode) : table.isPlain;
}

/** The session whose prepared transaction, or one of its subtransactions, has the id `xid`. */
export function findTransactionOwner(xid: number, sessions: readonly SessionState[]): SessionState | undefined {
  return sessions.find(({ prepared }) => prepared && prepared.firstXid <= xid && xid < prepared.endXid);
}

function classifyRowWait(
  form: RowsForm,
  action: string | undefined,
  relation: string,
  outer: readonly string[],
  waitForRow: (strength: LockStrength) => ClassifiedWait,
  uniqueColumns: ReadonlySet<string>,
): ClassifiedWait | null {
  const expectedAction = { update: 'updating', delete: 'deleting', lock: 'locking' }[form.kind];
  if (action !== expectedAction || relation !== form.table || outer.length > 0) return null;
  // An UPDATE that changes a key takes a stronger lock, and the text does not show whether the value changes.
  if (form.setColumns.some((column) => uniqueColumns.has(column))) return null;
  return waitForRow(form.strength);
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

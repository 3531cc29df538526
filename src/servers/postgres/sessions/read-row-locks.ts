import { present } from '../../../common/base/assert.js';
import type { Row, SqlValue } from '../../../common/model/sql.js';
import { parseRowText, rowTextSql } from '../changes/row-text.js';
import type { Backend } from '../pglite/backend.js';
import { literal } from '../sql/quote.js';
import type { OpenTransaction } from './open-transaction.js';
import { type LockedTuple, type LockStrength, parseLockedTuples, strengthOfMember } from './row-locks.js';
import type { TableFacts } from './table-facts.js';
import type { RowLock } from './transaction-image.js';

interface FoundLock extends RowLock {
  /** The transaction or subtransaction that holds the lock. */
  readonly xid: number;
}

/**
 * Finds the row locks of the active transaction. `pg_locks` does not list them, so they are read from the tuple
 * headers. With `transaction.locksRows`, it also scans old row versions, and sets `transaction.canOnlyEnd` if a lock
 * there cannot be restored. The backend must be in the server role.
 */
export function readRowLocks(
  backend: Backend,
  tables: readonly TableFacts[],
  transaction: OpenTransaction,
): FoundLock[] {
  if (tables.length === 0) return [];
  const condition = transaction.locksRows ? 'true' : `"!".xmax <> '0'::pg_catalog.xid`;
  const found = backend.script(
    tables
      .map(({ source }) => `SELECT "!".ctid, ${rowTextSql('"!"')} FROM ${source} "!" WHERE ${condition}`)
      .join('; '),
  ).results;
  return tables.flatMap((table, index) => {
    const { rows } = present(found[index], 'rows');
    if (rows.length === 0 && !transaction.locksRows) return [];
    return new RowLockScan(backend, table, transaction, rows).find();
  });
}

/** Finds a transaction's row locks in one table. */
class RowLockScan {
  readonly #visible: ReadonlyMap<string, Row>;

  constructor(
    readonly backend: Backend,
    readonly table: TableFacts,
    readonly transaction: OpenTransaction,
    /** Row versions that the transaction sees, each as `[ctid, text]`. */
    rows: readonly Row[],
  ) {
    this.#visible = new Map(rows.map((row) => [present(row[0], 'ctid'), row]));
  }

  find(): FoundLock[] {
    const tuples = this.#readTuples();
    const byCtid = new Map(tuples.map((tuple) => [tuple.ctid, tuple]));
    return tuples.flatMap((tuple) => {
      const row = this.#visible.get(tuple.ctid);
      if (row) return this.#locksOn(tuple, row[1], tuple.isChanged);
      return this.transaction.locksRows ? this.#locksOnOldVersion(tuple, byCtid) : [];
    });
  }

  #readTuples(): LockedTuple[] {
    const target = literal(this.table.target);
    const blocks = this.transaction.locksRows
      ? `pg_catalog.generate_series(0, pg_catalog.pg_relation_size(${target}) / 8192 - 1)`
      : `pg_catalog.unnest('{${[...new Set([...this.#visible.keys()].map(parseBlockNumber))]}}'::bigint[])`;
    const { rows } = this.backend.runInternal(
      `SELECT b, pg_catalog.encode(inbox_sim.get_raw_page(${target}, b), 'hex') FROM ${blocks} b`,
    );
    return rows.flatMap(([block, page]) => parseLockedTuples(present(page, 'page'), Number(block)));
  }

  /** The transaction's locks on one row version. `text` is the row in text form. */
  #locksOn(tuple: LockedTuple, text: SqlValue | undefined, ignoreWriter: boolean): FoundLock[] {
    const { table, transaction } = this;
    // On a row that the transaction wrote itself, only FOR UPDATE can be stronger than the write's own lock.
    const isOwnRow = tuple.xmin >= transaction.firstXid;
    const single = tuple.strength === null || ignoreWriter ? [] : [{ xid: tuple.xmax, strength: tuple.strength }];
    const lockers = tuple.strength === null ? this.#readMultixactMembers(tuple.xmax) : single;
    const isKeptByUpdate = tuple.isChanged && tuple.strength !== null;
    return lockers
      .filter(({ xid, strength }) => xid >= transaction.firstXid && (!isOwnRow || strength === 'UPDATE'))
      .filter(({ xid }) => this.#isRunning(xid))
      .map(({ xid, strength }) => ({
        table,
        ctid: tuple.ctid,
        key: this.#keyOf(text),
        strength,
        isOwnRow,
        isKeptByUpdate,
        xid,
      }));
  }

  /** Locks taken before the row was changed. Follows the update chain to the visible version to get the key. */
  #locksOnOldVersion(tuple: LockedTuple, byCtid: ReadonlyMap<string, LockedTuple>): FoundLock[] {
    const isUpdate = tuple.next !== tuple.ctid;
    const hasOwnUpdateLock = tuple.strength === 'UPDATE' && isUpdate && tuple.xmax >= this.transaction.firstXid;
    if (tuple.strength !== null && !hasOwnUpdateLock) return [];
    let last = tuple.next;
    for (let next = byCtid.get(last); next && next.next !== last && !this.#visible.has(last); next = byCtid.get(last)) {
      last = next.next;
    }
    const row = this.#visible.get(last);
    const locks = this.#locksOn(tuple, row?.[1], !hasOwnUpdateLock);
    // The lock cannot be retaken if the row is deleted, or if the transaction itself wrote the locked version.
    if (locks.some(({ isOwnRow }) => isOwnRow || !row)) this.transaction.canOnlyEnd = true;
    return locks.filter(({ isOwnRow }) => row && !isOwnRow);
  }

  #keyOf(text: SqlValue | undefined): Row {
    if (text == null) return [];
    const values = parseRowText(text);
    return this.table.key.map((column) => values[this.table.columns.indexOf(column)] ?? null);
  }

  #readMultixactMembers(multixact: number): { xid: number; strength: LockStrength }[] {
    const { rows } = this.backend.runInternal(
      `SELECT xid, mode FROM pg_catalog.pg_get_multixact_members('${multixact}')`,
    );
    return rows.flatMap(([xid, mode]) => {
      const strength = strengthOfMember(mode ?? '');
      return strength === null ? [] : [{ xid: Number(xid), strength }];
    });
  }

  /** False for a subtransaction that was rolled back; its locks are void but remain in the tuple headers. */
  #isRunning(xid: number): boolean {
    return this.backend.runInternal(`SELECT pg_catalog.pg_xact_status('${xid}')`).rows[0]?.[0] === 'in progress';
  }
}

function parseBlockNumber(ctid: string): number {
  return Number(ctid.slice(1, ctid.indexOf(',')));
}

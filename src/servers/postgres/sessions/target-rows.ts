import type { Row, RowChange } from '../../../common/model/sql.js';
import type { Backend } from '../pglite/backend.js';
import type { SessionCall } from '../session-call.js';
import { identifier, literal } from '../sql/quote.js';
import type { TableFacts } from './table-facts.js';
import { type RowsForm, withUsedParameters } from './waiting-form.js';

/** Joins the columns of a key; unlikely to occur in a value. */
const separator = '\u001f';

function serializeKey(key: Row): string {
  return key.join(separator);
}

/** The rows that a statement matches now, in the order in which it visits them, each as `[ctid, ...key]`. */
export function findRows(backend: Backend, form: RowsForm, { key }: TableFacts, call: SessionCall): readonly Row[] {
  // Without the alias, ORDER BY would use the text column instead of the table's, and 10 would sort before 2.
  const columns = ['ctid', ...key.map(identifier)].map((column) => `${form.alias}.${column}::text AS "inbox_sim key"`);
  const { text, parameters, types } = withUsedParameters(form.rowsQuery(columns.join(', ')), call);
  return backend.runInternal(text, parameters, types).rows.map((row) => row.slice(-columns.length));
}

/**
 * The rows that a blocked statement matched when it began to wait. A server would keep the statement's snapshot; a
 * retry takes a new one, so it is restricted to these rows. A deleted row drops out, even if its key is inserted again.
 * A row whose key is updated stays in.
 */
export class TargetRows {
  #keys: Row[];
  #isUpdated = false;

  constructor(
    readonly form: RowsForm,
    readonly table: TableFacts,
    keys: readonly Row[],
  ) {
    this.#keys = [...keys];
  }

  get keys(): readonly Row[] {
    return this.#keys;
  }

  /** FOR KEY SHARE ignores non-key updates, so a server returns the old row versions. A retry cannot see those. */
  get needsOldVersions(): boolean {
    return this.#isUpdated && this.form.strength === 'KEY SHARE';
  }

  /** Tracks the rows through changes that another session has committed. */
  applyCommitted(changes: readonly RowChange[]): void {
    for (const { table, kind, before, after } of changes) {
      if (table !== this.table.name || kind === 'insert') continue;
      if (kind === 'truncate') this.#keys = [];
      const old = before && this.#keyOf(before);
      const at = old === null ? -1 : this.#keys.findIndex((key) => isSameKey(key, old));
      if (at < 0) continue;
      this.#isUpdated ||= after !== null && isSameKey(this.#keyOf(after), old ?? []);
      if (after) this.#keys[at] = this.#keyOf(after);
      else this.#keys.splice(at, 1);
    }
  }

  /** The statement restricted to these rows. They keep their order, because PostgreSQL sorts before it locks. */
  retrySql(): string {
    const { alias } = this.form;
    const columns = this.table.key.map((column) => `${alias}.${identifier(column)}`);
    const tuples = this.#keys.map((key) => `(${key.map((value) => literal(value ?? '')).join(', ')})`);
    const positions = JSON.stringify(
      Object.fromEntries(this.#keys.map((key, position) => [serializeKey(key), position])),
    );
    const keyText = columns.map((column) => `${column}::pg_catalog.text`).join(` || ${literal(separator)} || `);
    return this.form.restrictTo(
      tuples.length === 0 ? 'false' : `(${columns.join(', ')}) IN (${tuples.join(', ')})`,
      `(${literal(positions)}::pg_catalog.jsonb ->> (${keyText}))::pg_catalog.int4`,
    );
  }

  /** Picks the target rows from a result of `findRows`, in their original order. */
  intersect(found: readonly Row[]): readonly Row[] {
    const byKey = new Map(found.map((row) => [serializeKey(row.slice(1)), row]));
    return this.#keys.flatMap((key) => {
      const row = byKey.get(serializeKey(key));
      return row ? [row] : [];
    });
  }

  /** The position of a row from `findRows` among the target rows. */
  indexOf([, ...key]: Row): number {
    return this.#keys.findIndex((each) => isSameKey(each, key));
  }

  #keyOf(row: Row): Row {
    return this.table.key.map((column) => row[this.table.columns.indexOf(column)] ?? null);
  }
}

/**
 * The parent row that the foreign key check of a blocked INSERT waits for. A server checks with the snapshot from
 * before the wait, so it would miss a new row with the same key. A retry would find that row, and has to be rejected.
 */
export class ReferencedRow {
  #isReplaced = false;

  constructor(
    readonly table: TableFacts,
    readonly row: Row,
  ) {}

  /** Whether another row has taken this row's value in a column of a unique index. */
  get isReplaced(): boolean {
    return this.#isReplaced;
  }

  /** Looks for a replacement among changes that another session has committed. */
  applyCommitted(changes: readonly RowChange[]): void {
    this.#isReplaced ||= changes.some(
      ({ table, before, after }) =>
        table === this.table.name && after !== null && this.#sharesKey(after) && !(before && this.#sharesKey(before)),
    );
  }

  #sharesKey(row: Row): boolean {
    return this.table.columns.some(
      (column, index) => this.table.uniqueColumns.has(column) && row[index] !== null && row[index] === this.row[index],
    );
  }
}

function isSameKey(one: Row, other: Row): boolean {
  return one.every((value, index) => value === other[index]);
}

import { assertDefined } from '../../../common/base/assert.ts';
import { rowOverhead } from '../changes/capture-log.ts';
import { rowTextSql } from '../changes/row-text.ts';
import type { SavedState } from '../database.ts';
import type { RelocatedIds } from '../relocated-ids.ts';
import { identifier, literal } from '../sql/quote.ts';
import { schemaOidsSql } from '../table.ts';
import type { Connection } from './connection.ts';
import type { DatabaseState } from './database-state.ts';

type Databases = ReadonlyMap<string, Pick<DatabaseState, 'tables' | 'schemas' | 'reusable'>>;

/** PostgreSQL's page size. */
const pageBytes = 8192;

/** Saves and restores the rows and sequences of all databases. */
export class SavedRows {
  readonly admin: Connection;
  readonly databases: Databases;
  /** The version of each database's rows, so a restore can skip unchanged ones. Missing if changed since a save. */
  readonly #versions = new Map<string, number>();
  #lastVersion = 0;
  readonly #columns = new Map<string, readonly string[]>();
  readonly #sequences = new WeakMap<DatabaseState['schemas'], readonly string[]>();
  /** Databases whose tables have grown beyond a page. */
  readonly #largeDatabases = new Set<string>();
  /** The bytes written to each database since it was truncated. */
  readonly #writtenBytes = new Map<string, number>();
  #keepsIndexesSmall = false;

  constructor(admin: Connection, databases: Databases) {
    this.admin = admin;
    this.databases = databases;
  }

  /** Call this after creating a database or committing to it. */
  markChanged(database: string): void {
    this.#versions.delete(database);
  }

  recordWrites(database: string, bytes: number): void {
    this.#writtenBytes.set(database, (this.#writtenBytes.get(database) ?? 0) + bytes);
  }

  /**
   * Call this when a transaction is SERIALIZABLE. Predicate locks cover index pages, so a page split caused by the dead
   * rows of earlier restores would change which transactions fail.
   */
  keepIndexesSmall(): void {
    this.#keepsIndexesSmall = true;
  }

  reset(): void {
    this.#keepsIndexesSmall = false;
    for (const collection of [this.#versions, this.#columns, this.#largeDatabases, this.#writtenBytes])
      collection.clear();
  }

  /** Saves each row as text, and all sequences, including the one that generates UUIDs. */
  save(ids: RelocatedIds | null): Omit<SavedState, 'numbers'> {
    const tables = [...this.databases].flatMap(([database, { tables }]) =>
      tables.map(({ name, source }) => ({ database, table: name, source })),
    );
    const results = this.admin.runInternalBatch(
      tables.map(({ source }) => `SELECT ${rowTextSql('t')} FROM ${source} t`),
    );
    for (const database of this.databases.keys()) {
      if (!this.#versions.has(database)) this.#versions.set(database, ++this.#lastVersion);
    }
    const toStable = (row: string) => ids?.toStable(row) ?? row;
    return {
      tables: tables.map(({ database, table }, index) => ({
        database,
        table,
        rows: assertDefined(results[index], 'rows').rows.map(([row]) => toStable(assertDefined(row, 'row'))),
      })),
      sequences: this.readSequences(),
      // A restore relocates the ids, so it must rewrite every database.
      ...(ids ? { nextTransactionId: ids.next } : { versions: Object.fromEntries(this.#versions) }),
    };
  }

  readSequences(): SavedState['sequences'] {
    const names = [
      ...[...this.databases.values()].flatMap(({ schemas, reusable }) => {
        const sequences = this.#sequences.get(schemas) ?? this.#listSequences(schemas.all);
        // Only a function can create a sequence later.
        if (reusable) this.#sequences.set(schemas, sequences);
        return sequences;
      }),
      'inbox_sim.uuid',
    ];
    const results = this.admin.runInternalBatch(names.map((name) => `SELECT last_value, is_called FROM ${name}`));
    return names.map((name, index) => {
      const [lastValue, called] = assertDefined(results[index]?.rows[0], 'state');
      return { name, lastValue: assertDefined(lastValue, 'last value'), called: called === 't' };
    });
  }

  /** Triggers and foreign keys are disabled during a restore: the rows have already passed them. */
  restore(state: Omit<SavedState, 'numbers'>, ids: RelocatedIds | null): void {
    const { tables, sequences, versions = {}, nextTransactionId } = state;
    const calls = sequences.map(({ name, lastValue, called }) => `setval(${literal(name)}, ${lastValue}, ${called})`);
    if (ids) calls.push('pg_catalog.pg_current_xact_id()');
    const statements = calls.length > 0 ? [`SELECT ${calls.join(', ')}`] : [];
    for (const [database, bytes] of this.#writtenBytes) {
      if (!this.#keepsIndexesSmall || bytes < pageBytes / 2) continue;
      this.markChanged(database);
      this.#largeDatabases.add(database);
    }
    const staleDatabases = [...new Set(tables.map(({ database }) => database))].filter(
      (database) => versions[database] === undefined || versions[database] !== this.#versions.get(database),
    );
    // Each attempt is one transaction, which takes the place of the last one before the save.
    const prepareRewrite = () => {
      ids?.continueAt(assertDefined(nextTransactionId, 'next transaction id') - 1);
      return [
        'SET LOCAL session_replication_role = replica',
        ...staleDatabases.flatMap((database) => this.#deleteSql(database)),
        ...tables.flatMap((table) => (staleDatabases.includes(table.database) ? this.#insertSql(table, ids) : [])),
      ];
    };
    const rewriteStatements = prepareRewrite();
    if (staleDatabases.length > 0) statements.push('BEGIN', ...rewriteStatements, 'COMMIT');
    const failure = statements.length > 0 ? this.admin.script(statements.join(';\n')).failure : null;
    if (failure) {
      // A CHECK that reads the clock may reject a row that it once accepted. PostgreSQL skips a table's checks unless
      // `relchecks` is positive. Toggling it is slow, so this is done only if the first attempt fails.
      const toggleChecks = 'UPDATE pg_catalog.pg_class SET relchecks = -relchecks WHERE relchecks <> 0';
      this.admin.runInternalBatch(['ROLLBACK', 'BEGIN', toggleChecks, ...prepareRewrite(), toggleChecks, 'COMMIT']);
    }
    for (const database of staleDatabases) {
      const version = versions[database];
      if (version === undefined) this.#versions.delete(database);
      else this.#versions.set(database, version);
      if (this.#largeDatabases.has(database)) this.#writtenBytes.delete(database);
      this.#updateSizeClass(database);
    }
    for (const { database, rows } of tables) {
      if (!staleDatabases.includes(database)) continue;
      const approximateBytes = rows.join().length + rowOverhead * rows.length;
      this.recordWrites(database, approximateBytes);
    }
  }

  #listSequences(schemas: readonly string[]): readonly string[] {
    const { rows } = this.admin.runInternal(
      `SELECT c.oid::regclass::text FROM pg_catalog.pg_class c
       WHERE c.relnamespace IN (${schemaOidsSql(schemas)}) AND c.relkind = 'S' ORDER BY c.oid`,
    );
    return rows.map(([sequenceName]) => assertDefined(sequenceName, 'sequence'));
  }

  /**
   * Restored rows must have the same physical order every time. After DELETE they do only if the table fits one page;
   * larger tables need the much slower TRUNCATE.
   */
  #deleteSql(database: string): string[] {
    const sources = assertDefined(this.databases.get(database), `database ${database}`).tables.map(
      ({ source }) => source,
    );
    if (sources.length === 0) return [];
    return this.#largeDatabases.has(database)
      ? [`TRUNCATE ${sources.join(', ')}`]
      : sources.map((source) => `DELETE FROM ${source}`);
  }

  #insertSql({ database, table, rows }: SavedState['tables'][number], ids: RelocatedIds | null): string[] {
    if (rows.length === 0) return [];
    const { target } = assertDefined(
      this.databases.get(database)?.tables.find(({ name }) => name === table),
      table,
    );
    const columns = this.#storedColumns(target);
    // A table with only generated columns has no column list.
    const columnList = columns.length > 0 ? `(${columns.map(identifier).join(', ')})` : '';
    const values = columns.map((column) => `(r::${target}).${identifier(column)}`).join(', ');
    const rowsArrayText = `{${rows.map((row) => quoteArrayElement(ids?.toReal(row) ?? row)).join(',')}}`;
    return [
      `INSERT INTO ${target} ${columnList} OVERRIDING SYSTEM VALUE SELECT ${values} FROM unnest(${literal(rowsArrayText)}::text[]) r`,
    ];
  }

  /** Every column but the generated ones, which PostgreSQL computes again. */
  #storedColumns(target: string): readonly string[] {
    const cachedColumns = this.#columns.get(target);
    if (cachedColumns) return cachedColumns;
    const { rows } = this.admin.runInternal(
      `SELECT attname FROM pg_catalog.pg_attribute
       WHERE attrelid = ${literal(target)}::regclass
         AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum`,
    );
    const columns = rows.map(([column]) => assertDefined(column, 'column'));
    this.#columns.set(target, columns);
    return columns;
  }

  #updateSizeClass(database: string): void {
    const { tables } = assertDefined(this.databases.get(database), `database ${database}`);
    if (tables.length === 0) return;
    const sizes = tables.map(({ target }) => `pg_relation_size(${literal(target)})`);
    const { rows } = this.admin.runInternal(`SELECT greatest(${sizes.join(', ')})`);
    const largestBytes = Number(rows[0]?.[0]);
    if (largestBytes > pageBytes) this.#largeDatabases.add(database);
    else this.#largeDatabases.delete(database);
  }
}

function quoteArrayElement(text: string): string {
  return `"${text.replaceAll(/["\\]/g, '\\$&')}"`;
}

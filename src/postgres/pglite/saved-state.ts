import { present } from '../../base/assert.js';
import type { Table } from '../catalogue.js';
import type { SavedState } from '../ports.js';
import { identifier, literal } from '../sql/quote.js';
import type { Backend } from './backend.js';

/** The tables of each database. */
type Databases = ReadonlyMap<string, { readonly tables: readonly Table[] }>;

/** PostgreSQL's own size of a page. */
const pageBytes = 8192;

/** Reads all rows and sequences of some databases, and puts them back. */
export class SavedRows {
  /** Tells the states of each database's rows apart; one that is not here has changed since it was saved. */
  readonly #versions = new Map<string, number>();
  #lastVersion = 0;
  readonly #columns = new Map<string, readonly string[]>();
  /** Databases whose tables have grown beyond a page. */
  readonly #large = new Set<string>();

  constructor(
    readonly backend: Backend,
    readonly databases: Databases,
  ) {}

  /** Takes note that something has been committed in a database, or that it has been made. */
  changed(database: string): void {
    this.#versions.delete(database);
  }

  /** Every database is gone. */
  reset(): void {
    for (const known of [this.#versions, this.#columns, this.#large]) known.clear();
  }

  /** The rows as the texts of whole rows, and the sequences, also the one behind the UUIDs. */
  save(): Omit<SavedState, 'numbers'> {
    const tables = [...this.databases].flatMap(([database, { tables }]) =>
      tables.map(({ name, source }) => ({ database, table: name, source })),
    );
    const names = [...[...this.databases.keys()].flatMap((database) => this.#sequencesOf(database)), 'inbox_sim.uuid'];
    const results = this.backend.ownEach([
      ...tables.map(({ source }) => `SELECT t::text FROM ${source} t`),
      ...names.map((name) => `SELECT last_value, is_called FROM ${name}`),
    ]);
    for (const database of this.databases.keys()) {
      if (!this.#versions.has(database)) this.#versions.set(database, ++this.#lastVersion);
    }
    return {
      tables: tables.map(({ database, table }, index) => ({
        ...{ database, table },
        rows: present(results[index], 'rows').rows.map(([row]) => present(row, 'row')),
      })),
      sequences: names.map((name, index) => {
        const [lastValue, called] = present(results[tables.length + index]?.rows[0], 'state');
        return { name, lastValue: present(lastValue, 'last value'), called: called === 't' };
      }),
      versions: Object.fromEntries(this.#versions),
    };
  }

  /** Puts back what {@link save} has read. Triggers and foreign keys rest meanwhile: the rows have met them before. */
  restore({ tables, sequences, versions = {} }: Omit<SavedState, 'numbers'>): void {
    const calls = sequences.map(({ name, lastValue, called }) => `setval(${literal(name)}, ${lastValue}, ${called})`);
    const statements = calls.length > 0 ? [`SELECT ${calls.join(', ')}`] : [];
    const other = [...new Set(tables.map(({ database }) => database))].filter(
      (database) => versions[database] === undefined || versions[database] !== this.#versions.get(database),
    );
    if (other.length > 0) {
      statements.push(
        'BEGIN',
        'SET LOCAL session_replication_role = replica',
        ...other.flatMap((each) => this.#empty(each)),
      );
      for (const table of tables) if (other.includes(table.database)) statements.push(...this.#fill(table));
      statements.push('COMMIT');
    }
    if (statements.length > 0) this.backend.runInternal(statements.join(';\n'));
    for (const database of other) {
      const version = versions[database];
      if (version === undefined) this.#versions.delete(database);
      else this.#versions.set(database, version);
      this.#measure(database);
    }
  }

  #sequencesOf(database: string): readonly string[] {
    const { rows } = this.backend.runInternal(
      `SELECT c.oid::regclass::text FROM pg_catalog.pg_class c
       WHERE c.relnamespace = ${literal(identifier(database))}::regnamespace AND c.relkind = 'S' ORDER BY c.oid`,
    );
    return rows.map(([found]) => present(found, 'sequence'));
  }

  /**
   * Removes all rows. Those that come back have to lie in the same order each time, and they do as long as they lie on one
   * page; TRUNCATE, which takes far longer, gives a table its first page again.
   */
  #empty(database: string): string[] {
    const sources = present(this.databases.get(database), `database ${database}`).tables.map(({ source }) => source);
    if (sources.length === 0) return [];
    return this.#large.has(database)
      ? [`TRUNCATE ${sources.join(', ')}`]
      : sources.map((source) => `DELETE FROM ${source}`);
  }

  #fill({ database, table, rows }: SavedState['tables'][number]): string[] {
    if (rows.length === 0) return [];
    const target = `${identifier(database)}.${identifier(table)}`;
    const columns = this.#storedColumns(target);
    // A table of generated columns alone has nothing to be listed.
    const list = columns.length > 0 ? `(${columns.map(identifier).join(', ')})` : '';
    const values = columns.map((column) => `(r::${target}).${identifier(column)}`).join(', ');
    const texts = `{${rows.map((row) => `"${row.replaceAll(/["\\]/g, '\\$&')}"`).join(',')}}`;
    return [
      `INSERT INTO ${target} ${list} OVERRIDING SYSTEM VALUE SELECT ${values} FROM unnest(${literal(texts)}::text[]) r`,
    ];
  }

  /** Every column but the generated ones, which PostgreSQL computes again. */
  #storedColumns(target: string): readonly string[] {
    const known = this.#columns.get(target);
    if (known) return known;
    const { rows } = this.backend.runInternal(
      `SELECT attname FROM pg_catalog.pg_attribute
       WHERE attrelid = ${literal(target)}::regclass
         AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum`,
    );
    const columns = rows.map(([column]) => present(column, 'column'));
    this.#columns.set(target, columns);
    return columns;
  }

  #measure(database: string): void {
    const { tables } = present(this.databases.get(database), `database ${database}`);
    if (tables.length === 0) return;
    const sizes = tables.map(({ source }) => `pg_relation_size(${literal(source.replace(/^ONLY /, ''))})`);
    const [[largest] = []] = this.backend.runInternal(`SELECT greatest(${sizes.join(', ')})`).rows;
    if (Number(largest) > pageBytes) this.#large.add(database);
    else this.#large.delete(database);
  }
}

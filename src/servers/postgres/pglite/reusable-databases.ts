import { identifier, literal } from '../sql/quote.ts';
import { isWord, splitStatements } from '../sql/split.ts';
import { dropSchemasSql } from '../table.ts';
import type { Connection } from './connection.ts';
import type { DatabaseState } from './database-state.ts';

/**
 * Keeps the databases of the last scenario. Creating and dropping tables is most of PostgreSQL's work in a
 * short scenario, and the next scenario often has the same schema.
 *
 * A reused database must be indistinguishable from a new one, so its definition may create only tables and indexes. It
 * then has no function that runs as the owner, sessions can change only rows and column sequences, and TRUNCATE resets
 * both. Databases that are not reused are dropped before any session runs a statement.
 */
export class ReusableDatabases {
  readonly admin: Connection;
  #databases: DatabaseState[] = [];

  constructor(admin: Connection) {
    this.admin = admin;
  }

  /** Empties and returns the next kept database if its name, definition and roles match; otherwise drops them all. */
  take(name: string, definition: string, roles: DatabaseState['roles'], isOnly: boolean): DatabaseState | null {
    const [candidate] = this.#databases;
    const hasSameSchema = candidate?.definition === definition && candidate.schemas.keepsNames === isOnly;
    if (hasSameSchema && candidate.name === name && candidate.roles === roles) {
      this.#databases.shift();
      this.#empty(candidate);
      return candidate;
    }
    this.drop();
    return null;
  }

  /** Drops the kept databases that were not taken. */
  drop(): void {
    if (this.#databases.length === 0) return;
    this.admin.runInternal(dropSchemasSql(this.#databases.map(({ schemas }) => schemas.home)));
    this.#databases = [];
  }

  /** Keeps the reusable databases. Returns the SQL that drops the others. */
  recycle(databases: ReadonlyMap<string, DatabaseState>): string[] {
    const scenarioDatabases = [...databases.values()];
    // If the scenario ran no statement, the kept databases that it did not take still exist.
    const namesToDrop = [...this.#databases, ...scenarioDatabases.filter(({ reusable }) => !reusable)].flatMap(
      ({ schemas }) => schemas.all,
    );
    this.#databases = scenarioDatabases.filter(({ reusable }) => reusable);
    return namesToDrop.length === 0 ? [] : [dropSchemasSql(namesToDrop)];
  }

  #empty({ schemas, tables }: DatabaseState): void {
    if (tables.length === 0) return;
    const schema = `${literal(identifier(schemas.home))}::regnamespace`;
    this.admin.runInternalBatch([
      // Disables the capture triggers.
      "SELECT set_config('session_replication_role', 'replica', true)",
      `TRUNCATE ${tables.map(({ source }) => source).join(', ')} RESTART IDENTITY`,
      // Gives each index the planner statistics of a new one: one page, no rows.
      `UPDATE pg_class SET relpages = 1, reltuples = 0 WHERE relkind = 'i' AND relnamespace = ${schema}`,
    ]);
  }
}

/** Whether `definition` creates only plain tables and indexes. */
export function createsOnlyTables(definition: string): boolean {
  return splitStatements(definition).every(({ tokens }) => {
    const [create, second, third] = tokens;
    const isIndex = isWord(second, 'index') || (isWord(second, 'unique') && isWord(third, 'index'));
    const isSpecial = tokens.some((token) =>
      isWord(token, 'select', 'partition', 'inherits', 'of', 'execute', 'values'),
    );
    return isWord(create, 'create') && (isWord(second, 'table') || isIndex) && !isSpecial;
  });
}

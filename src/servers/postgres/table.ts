import type { TypedResult } from './server-ids.ts';
import { identifier, literal } from './sql/quote.ts';

/** A table of a scenario's database. A partition counts as part of its root table. */
export interface Table {
  /** See {@link withShownNames}. */
  readonly name: string;
  /** Its quoted name, with its real schema. */
  readonly target: string;
  /** The FROM item for the table's rows. It includes partitions and excludes inheritance children. */
  readonly source: string;
}

/** The rows of a table, sorted by value. */
export interface TypedTable {
  readonly table: string;
  readonly result: TypedResult;
}

/** Selects the pids of the backends that hold or await an ACCESS EXCLUSIVE lock on a table in `schemas`. */
export function exclusiveLockersQuery(schemas: readonly string[]): string {
  return `SELECT DISTINCT pid FROM pg_catalog.pg_locks WHERE mode = 'AccessExclusiveLock' AND relation IN (
    SELECT oid FROM pg_catalog.pg_class WHERE relnamespace IN (${schemaOidsSql(schemas)}))`;
}

/** The OIDs as a list for IN. That of a missing schema is NULL. */
export function schemaOidsSql(schemas: readonly string[]): string {
  return schemas.map((schema) => `pg_catalog.to_regnamespace(${literal(identifier(schema))})`).join(', ');
}

export function dropSchemasSql(schemas: readonly string[]): string {
  return `DROP SCHEMA IF EXISTS ${schemas.map(identifier).join(', ')} CASCADE`;
}

/** A table is known by its bare name if that is unique or the table is in `public`, and otherwise as `schema.table`. */
export function withShownNames<T extends { readonly schema: string; readonly name: string }>(
  tables: readonly T[],
): T[] {
  const counts = new Map<string, number>();
  for (const { name } of tables) counts.set(name, (counts.get(name) ?? 0) + 1);
  return tables.map((table) => {
    const { schema, name } = table;
    return schema === 'public' || counts.get(name) === 1 ? table : { ...table, name: `${schema}.${name}` };
  });
}

/** Quotes `table` or `schema.table`. A dot belongs to the table's name if the definition has it in quotes. */
export function quoteTable(name: string, definition: string): string {
  const dotIndex = name.indexOf('.');
  if (dotIndex < 0 || definition.includes(identifier(name))) return identifier(name);
  return `${identifier(name.slice(0, dotIndex))}.${identifier(name.slice(dotIndex + 1))}`;
}

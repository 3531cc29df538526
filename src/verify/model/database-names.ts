// If a service has several databases, names are qualified: `billing/outbox` for a table, `billing: UPDATE outbox ...`
// for a statement. With a single database, `database` is null and names are unchanged. A dot would be ambiguous,
// because `billing.outbox` could be a topic or a schema-qualified table.

import type { Service } from '../service-file/service.ts';

/** Returns the database names if the service has more than one, and an empty list otherwise. */
export function multiDatabaseNames({ databases = [] }: Pick<Service, 'databases'>): readonly string[] {
  return databases.length > 1 ? databases : [];
}

/** The number of databases, at least 1. Used to scale per-database limits. */
export const databaseCount = (service: Service): number => Math.max(1, multiDatabaseNames(service).length);

export const qualifyTable = (database: string | null, table: string): string =>
  database === null ? table : `${database}/${table}`;

/**
 * Splits a qualified table name. Use it only if the service has several databases, because a quoted name may contain a
 * slash too.
 */
export function splitTable(name: string): { database: string; table: string } {
  const slashIndex = name.indexOf('/');
  return { database: name.slice(0, Math.max(0, slashIndex)), table: name.slice(slashIndex + 1) };
}

export const qualifyStatement = (database: string | null | undefined, sql: string): string =>
  database ? `${database}: ${sql}` : sql;

/** Splits off the database prefix. This is unambiguous, because no SQL statement starts with a word and a colon. */
export function splitStatement(text: string): { database: string | null; sql: string } {
  const [start = '', database = null] = /^([\w-]+): /.exec(text) ?? [];
  return { database, sql: text.slice(start.length) };
}

/** Returns the table name without its database and schema, or null if the table is not in `database`. */
export function localName(name: string, database: string | null): string | null {
  const { table, database: tableDatabase } = database === null ? { table: name, database } : splitTable(name);
  return tableDatabase === database ? table.slice(table.indexOf('.') + 1) : null;
}

// With several databases, a table is named `billing/outbox` and a statement `billing: UPDATE outbox ...`. With one, the
// database is null, and names stay as they are. A dot would not do: `billing.outbox` may be a topic, or be in a schema.

import type { Service } from './service-file/service.js';

/** Empty unless the service has several. */
export function severalDatabases({ databases = [] }: Pick<Service, 'databases'>): readonly string[] {
  return databases.length > 1 ? databases : [];
}

/** For the limits that each database has to itself. */
export const databaseCount = (service: Service): number => Math.max(1, severalDatabases(service).length);

export const tableIn = (database: string | null, table: string): string =>
  database === null ? table : `${database}/${table}`;

/** Only for a service with several databases, because a quoted name may have a slash too. */
export function splitTable(name: string): { database: string; table: string } {
  const at = name.indexOf('/');
  return { database: name.slice(0, Math.max(0, at)), table: name.slice(at + 1) };
}

export const statementIn = (database: string | null | undefined, sql: string): string =>
  database ? `${database}: ${sql}` : sql;

/** No SQL begins with a word and a colon. */
export function splitStatement(text: string): { database: string | null; sql: string } {
  const [start = '', database = null] = /^([\w-]+): /.exec(text) ?? [];
  return { database, sql: text.slice(start.length) };
}

/** The name that a statement in `database` uses for the table, without its schema. Null for a table of another one. */
export function localName(name: string, database: string | null): string | null {
  const { table, database: own } = database === null ? { table: name, database } : splitTable(name);
  return own === database ? table.slice(table.indexOf('.') + 1) : null;
}

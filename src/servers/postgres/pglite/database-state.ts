import { assertDefined } from '../../../common/base/assert.ts';
import type { SchemaMap } from '../schemas/schema-map.ts';
import { SessionSql } from '../schemas/session-sql.ts';
import type { DatabaseRoles } from '../setup-sql.ts';
import { usesTransactionIds } from '../sql/transaction-ids.ts';
import type { Table, TypedTable } from '../table.ts';
import type { Connection } from './connection.ts';

/** A scenario's database in PGlite. */
export interface DatabaseState {
  readonly name: string;
  readonly definition: string;
  readonly roles: DatabaseRoles;
  /** Whether a later scenario may reuse the database: once emptied, it equals a newly created one. */
  reusable: boolean;
  /** Fixed once the definition has run. */
  tables: readonly Table[];
  /** The OIDs of each table's column types, in `SELECT *` order. */
  readonly columnTypes: Map<string, readonly number[]>;
  /** True for a replica. */
  readonly readOnly: boolean;
  readonly schemas: SchemaMap;
  readonly sql: SessionSql;
  /** Whether its definition may expose or compare transaction ids. */
  readonly usesTransactionIds: boolean;
}

/** The state before the definition runs. */
export function newDatabaseState(schemas: SchemaMap, roles: DatabaseRoles, readOnly: boolean): DatabaseState {
  const { database: name, definition } = schemas;
  return {
    name,
    definition,
    roles,
    readOnly,
    reusable: false,
    tables: [],
    columnTypes: new Map(),
    schemas,
    sql: new SessionSql({ own: schemas, readable: [] }),
    usesTransactionIds: usesTransactionIds(definition),
  };
}

/**
 * Reads the rows sorted by value, or by their text if a column type, such as json, has no ordering. A column named `t`
 * shadows the alias and becomes the only sort key. Do not fix that: existing snapshots depend on the order.
 */
export function readTables(admin: Connection, tables: readonly Table[]): TypedTable[] {
  if (tables.length === 0) return [];
  const selects = tables.map(({ source }) => `SELECT * FROM ${source} t`);
  const { results, failure } = admin.script(selects.map((query) => `${query} ORDER BY t`).join('; '));
  return tables.map(({ name: table }, index) => {
    const query = assertDefined(selects[index], 'query');
    // After a failure, each table is read on its own, to find those that cannot be sorted by value.
    const sortedByValue = failure ? admin.script(`${query} ORDER BY t`).results[0] : results[index];
    return { table, result: sortedByValue ?? admin.runInternal(`${query} ORDER BY t::text COLLATE "C"`) };
  });
}

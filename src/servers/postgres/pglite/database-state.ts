import { present } from '../../../common/base/assert.js';
import { captureStatements, columnListsQuery, needsColumnLists, tablesQuery } from '../changes/capture-triggers.js';
import { hasLockingClause } from '../sessions/open-transaction.js';
import type { DatabaseRoles } from '../setup-sql.js';
import { mayChangeSettings, maySetUserSetting } from '../sql/setting-changes.js';
import { usesTransactionIds } from '../sql/transaction-ids.js';
import type { Table, TypedTable } from '../table.js';
import type { Backend } from './backend.js';

/** A scenario's database in PGlite. */
export interface DatabaseState {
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
  /** Whether its functions may change settings. If so, any statement could change one by calling them. */
  readonly changesSettings: boolean;
  /** Whether its functions may call `set_config` or set a custom setting. */
  readonly setsUserSettings: boolean;
  /** Whether its functions may lock rows. */
  readonly locksRows: boolean;
  /** Whether it may have functions, procedures or rules, through which any statement could insert rows. */
  readonly hasCode: boolean;
  /** Whether it may generate UUIDs, which come from a sequence here. */
  readonly generatesUuids: boolean;
  /** Whether its definition may expose or compare transaction ids. */
  readonly usesTransactionIds: boolean;
}

/** The state before the definition runs. The flags are conservative guesses from its text. */
export function newDatabaseState(definition: string, roles: DatabaseRoles, readOnly: boolean): DatabaseState {
  return {
    definition,
    roles,
    readOnly,
    reusable: false,
    tables: [],
    columnTypes: new Map(),
    changesSettings: mayChangeSettings(definition),
    setsUserSettings: maySetUserSetting(definition),
    locksRows: hasLockingClause(definition),
    hasCode: /function|procedure|rule/i.test(definition),
    generatesUuids: /uuid/i.test(definition),
    usesTransactionIds: usesTransactionIds(definition),
  };
}

/**
 * Reads the rows sorted by value, or by their text if a column type, such as json, has no ordering. A column named `t`
 * shadows the alias and becomes the only sort key. Do not fix that: existing snapshots depend on the order.
 */
export function readTables(backend: Backend, tables: readonly Table[]): TypedTable[] {
  if (tables.length === 0) return [];
  const all = tables.map(({ source }) => `SELECT * FROM ${source} t`);
  const { results, failure } = backend.script(all.map((query) => `${query} ORDER BY t`).join('; '));
  return tables.map(({ name: table }, index) => {
    const query = present(all[index], 'query');
    const ordered = failure ? backend.script(`${query} ORDER BY t`).results : results.slice(index);
    return { table, result: ordered[0] ?? backend.runInternal(`${query} ORDER BY t::text COLLATE "C"`) };
  });
}

/** Installs the triggers that record every row change in `inbox_sim.capture`. Returns the tables in creation order. */
export function installCapture(backend: Backend, database: string, roles: DatabaseRoles): Table[] {
  const { rows } = backend.runInternal(tablesQuery(database));
  const columnLists = needsColumnLists(rows) ? backend.runInternal(columnListsQuery(database)).rows : [];
  const { tables, statements } = captureStatements(rows, columnLists, { database, shared: 'inbox_sim', roles });
  if (statements.length > 0) backend.runInternal(statements.join('; '));
  return tables;
}

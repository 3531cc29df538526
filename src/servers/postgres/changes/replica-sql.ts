// The SQL with which both engines simulate a replica. A replica is a second set of schemas, created from the primary's
// definition, in which captured changes are replayed as DELETE and INSERT statements.

import { assertDefined } from '../../../common/base/assert.ts';
import type { Row, SqlValue } from '../../../common/model/sql.ts';
import { identifier, literal } from '../sql/quote.ts';
import { walPositionFunctions } from '../sql/unrepeatable.ts';
import { schemaOidsSql, type Table } from '../table.ts';
import { firstPosition } from './commit-log.ts';
import { parseRowText, rowTextSql } from './row-text.ts';

interface ReplicaTable {
  readonly target: string;
  /** The FROM item for the table's rows. It includes partitions and excludes inheritance children. */
  readonly source: string;
  /** The column names in `SELECT *` order. */
  readonly columns: readonly string[];
  /** The columns that are not generated. */
  readonly storedColumns: readonly string[];
  /**
   * The primary key columns. Empty if there is no key, or if comparing it needs an extension's `=` operator, which is
   * not visible during replay.
   */
  readonly key: readonly string[];
}

/** The tables of a replica, by name. */
export type ReplicaTables = ReadonlyMap<string, ReplicaTable>;

/** Holds a database's log position. It is a sequence because sequences, like WAL positions, ignore transactions. */
const positionSequence = '!inbox_sim_position';
const replayedAtSequence = '!inbox_sim_replayed_at';

/** Selects the rows that {@link parseReplicaTables} expects. */
export function replicaTablesQuery(tables: readonly Table[]): string {
  const columnNamesSql = (
    where: string,
  ) => `(SELECT pg_catalog.string_agg(a.attname, pg_catalog.chr(1) ORDER BY a.attnum)
    FROM pg_catalog.pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped AND ${where})`;
  const allColumns = columnNamesSql('true');
  const storedColumns = columnNamesSql("a.attgenerated = ''");
  const keyColumns = columnNamesSql(`a.attnum = ANY (
      (SELECT i.indkey::int2[] FROM pg_catalog.pg_index i WHERE i.indrelid = c.oid AND i.indisprimary
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_opclass o
          WHERE o.oid = ANY (i.indclass) AND o.opcnamespace <> 'pg_catalog'::regnamespace))::int2[])`);
  const oids = tables.map(({ target }) => literal(target)).join(', ');
  return `SELECT ${allColumns}, ${storedColumns}, ${keyColumns}
    FROM unnest(ARRAY[${oids}]::regclass[]) WITH ORDINALITY c (oid, position) ORDER BY position`;
}

export function parseReplicaTables(tables: readonly Table[], rows: readonly Row[]): ReplicaTables {
  const splitNames = (names: SqlValue | undefined) => (names == null ? [] : names.split('\u0001'));
  return new Map(
    rows.map(([columns, stored, key], index) => {
      const { name, target, source } = assertDefined(tables[index], 'table');
      return [
        name,
        { target, source, columns: splitNames(columns), storedColumns: splitNames(stored), key: splitNames(key) },
      ];
    }),
  );
}

/**
 * Drops the foreign keys and checks, and disables the triggers and rules of a new replica, because they have already
 * acted on the primary. Also revokes SELECT on its sequences: on a real standby, their values depend on how far ahead the
 * primary has logged them. `sessionRole` is null if sessions run as the owner.
 */
export function makePassiveSql(schemas: readonly string[], sessionRole: string | null): string[] {
  const oids = schemaOidsSql(schemas);
  return [
    `DO $inbox_sim$ DECLARE statement text; BEGIN
      FOR statement IN
        SELECT pg_catalog.format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname)
        FROM pg_catalog.pg_constraint WHERE connamespace IN (${oids}) AND conrelid <> 0 AND conparentid = 0
          AND (contype = 'f' OR contype = 'c' AND coninhcount = 0)
        UNION ALL SELECT pg_catalog.format('ALTER TABLE %s DISABLE TRIGGER USER', c.oid::regclass)
        FROM pg_catalog.pg_class c WHERE c.relnamespace IN (${oids}) AND c.relkind IN ('r', 'p')
        UNION ALL SELECT pg_catalog.format('ALTER TABLE %s DISABLE RULE %I', c.oid::regclass, r.rulename)
        FROM pg_catalog.pg_class c JOIN pg_catalog.pg_rewrite r ON r.ev_class = c.oid
        WHERE c.relnamespace IN (${oids}) AND c.relkind IN ('r', 'p')
        UNION ALL SELECT pg_catalog.format('REVOKE SELECT ON ALL SEQUENCES IN SCHEMA %I FROM ${sessionRole ?? 'CURRENT_USER'}', nspname)
        FROM pg_catalog.pg_namespace WHERE oid IN (${oids})
      LOOP EXECUTE statement; END LOOP;
    END $inbox_sim$`,
  ];
}

export function replaceRowsSql(table: string, rows: readonly Row[], tables: ReplicaTables): string[] {
  const replicaTable = assertDefined(tables.get(table), `table ${table}`);
  return [`DELETE FROM ${replicaTable.source}`, ...rows.map((row) => insertSql(replicaTable, row))];
}

/** Builds the transaction that replays one commit. */
export function replaySql(captured: readonly Row[], tables: ReplicaTables): string {
  const statements = captured.flatMap(([_seq, _database, relation, kind, before, after]) => {
    const table = assertDefined(tables.get(relation ?? ''), `table ${relation}`);
    if (kind === 'TRUNCATE') return [`DELETE FROM ${table.source}`];
    return [
      ...(before == null ? [] : [`DELETE FROM ${table.source} "!" WHERE ${rowCondition(table, before)}`]),
      ...(after == null ? [] : [insertSql(table, parseValues(table, after))]),
    ];
  });
  // One statement on the primary becomes several here, so a constraint checked at the end of a statement must be
  // deferred.
  return ['BEGIN', 'SET LOCAL search_path = pg_catalog', 'SET CONSTRAINTS ALL DEFERRED', ...statements, 'COMMIT'].join(
    '; ',
  );
}

function parseValues(table: ReplicaTable, text: string): Row {
  // A row without columns prints as "()", which would parse as one null.
  return table.columns.length === 0 ? [] : parseRowText(text);
}

function insertSql(table: ReplicaTable, row: Row): string {
  if (table.storedColumns.length === 0) return `INSERT INTO ${table.target} DEFAULT VALUES`;
  const values = table.storedColumns.map((column) => toSqlLiteral(valueIn(table, row, column)));
  return `INSERT INTO ${table.target} (${table.storedColumns.map(identifier).join(', ')}) OVERRIDING SYSTEM VALUE
    VALUES (${values.join(', ')})`;
}

/**
 * A WHERE condition for the row that prints as `text`. Without a primary key, it picks one of the identical rows.
 * `"!"` and `"?"` are table aliases that are unlikely to clash with a user's names.
 */
function rowCondition(table: ReplicaTable, text: string): string {
  const row = parseValues(table, text);
  const keyConditions = table.key.map(
    (column) => `"!".${identifier(column)} = ${toSqlLiteral(valueIn(table, row, column))}`,
  );
  if (keyConditions.length > 0) return keyConditions.join(' AND ');
  return `("!".tableoid, "!".ctid) = (SELECT "?".tableoid, "?".ctid FROM ${table.source} "?"
    WHERE ${rowTextSql('"?"')} = ${literal(text)} LIMIT 1)`;
}

function valueIn(table: ReplicaTable, row: Row, column: string): SqlValue {
  return row[table.columns.indexOf(column)] ?? null;
}

function toSqlLiteral(value: SqlValue): string {
  return value === null ? 'NULL' : literal(value);
}

/** Creates the primary's position and the functions that read it, such as `pg_current_wal_lsn()`. */
export function primarySql(schema: string): string[] {
  return [
    createSequenceSql(schema, positionSequence, firstPosition),
    ...walPositionFunctions.map((name) => positionFunction(schema, name, schema)),
  ];
}

/** Creates the replica's position and its versions of PostgreSQL's recovery information functions. */
export function standbySql(schema: string, primary: string): string[] {
  const quoted = identifier(schema);
  return [
    createSequenceSql(schema, positionSequence, firstPosition),
    createSequenceSql(schema, replayedAtSequence, 0),
    positionFunction(schema, 'pg_last_wal_replay_lsn', schema),
    // The replica receives commits immediately; only replay lags.
    positionFunction(schema, 'pg_last_wal_receive_lsn', primary),
    `CREATE FUNCTION ${quoted}.pg_is_in_recovery() RETURNS boolean LANGUAGE sql STABLE RETURN true`,
    `CREATE FUNCTION ${quoted}.pg_last_xact_replay_timestamp() RETURNS timestamptz LANGUAGE sql VOLATILE SECURITY DEFINER
     RETURN (SELECT CASE WHEN last_value > 0 THEN pg_catalog.to_timestamp(last_value / 1000.0) END
             FROM ${quoted}.${identifier(replayedAtSequence)})`,
    ...walPositionFunctions.map(
      (name) => `CREATE FUNCTION ${quoted}.${name}() RETURNS pg_lsn LANGUAGE plpgsql AS $$
BEGIN
  RAISE EXCEPTION USING DATATYPE = 'inbox_sim', ERRCODE = '55000', MESSAGE = 'recovery is in progress',
    HINT = 'WAL control functions cannot be executed during recovery.';
END $$`,
    ),
  ];
}

function createSequenceSql(schema: string, name: string, value: number): string {
  return `CREATE SEQUENCE ${identifier(schema)}.${identifier(name)} MINVALUE 0 START ${value}`;
}

/** Creates a function that returns the position of the schema `source` as a `pg_lsn`. */
function positionFunction(schema: string, name: string, source: string): string {
  return `CREATE FUNCTION ${identifier(schema)}.${name}() RETURNS pg_lsn LANGUAGE sql VOLATILE SECURITY DEFINER
    RETURN (SELECT '0/0'::pg_lsn + last_value FROM ${identifier(source)}.${identifier(positionSequence)})`;
}

/** `replayedAt` is the time of the last replayed commit, in epoch milliseconds. */
export function setPositionSql(schema: string, position: number, replayedAt?: number): string {
  const setvalSql = (name: string, value: number) =>
    `pg_catalog.setval(${literal(`${identifier(schema)}.${identifier(name)}`)}, ${value})`;
  const replayTimeCalls = replayedAt === undefined ? [] : [setvalSql(replayedAtSequence, replayedAt)];
  return `SELECT ${[setvalSql(positionSequence, position), ...replayTimeCalls].join(', ')}`;
}

import { captureSql } from '../changes/capture.ts';
import { createSchemaProcedureSql } from '../schemas/definition-edits.ts';
import { uuidSql } from '../setup-sql.ts';
import { literal } from '../sql/quote.ts';
import { clockFunctionsSql } from './clock-functions.ts';
import { schemaComment } from './run-names.ts';

/** These create large objects, which belong to no schema and would survive cleanup. */
const refusedFunctions = ['lo_create(oid)', 'lo_creat(integer)', 'lo_from_bytea(oid, bytea)'];

/**
 * Creates a run's shared schema, the counterpart of `inbox_sim` in PGlite. There are three differences:
 *
 * - The server's own clock cannot be set, so the functions that read it are shadowed.
 * - Changes are written to a table, from which a rollback removes them. Each session has its own, `capture_<pid>`,
 *   because a shared table would cause false serialization failures. The WAL position numbers the changes of all
 *   sessions, which shows who wrote a row first; a sequence would change `lastval()`. `pending()` returns a session's
 *   uncommitted changes.
 * - The engine must not change anything outside its schemas on the user's server. Functions that are revoked in PGlite
 *   are therefore shadowed here too.
 */
export function runSchemaSql(schema: string): string {
  const refusingStubs = refusedFunctions.map(
    (signature) => `
CREATE FUNCTION ${schema}.${signature} RETURNS oid LANGUAGE plpgsql AS $$
BEGIN RAISE insufficient_privilege USING DATATYPE = 'inbox_sim', MESSAGE = 'permission denied for function ${signature.split('(')[0]}'; END $$;`,
  );
  const recordChangeSql = `EXECUTE pg_catalog.format('INSERT INTO ${schema}.capture_%s(seq, database, relation, kind, before, after)
    VALUES (pg_catalog.pg_current_wal_insert_lsn() - ''0/0'', $1, $2, $3, $4, $5)', pg_catalog.pg_backend_pid())
    USING $1, $2, $3, $4, $5;`;
  return `
CREATE SCHEMA ${schema};
COMMENT ON SCHEMA ${schema} IS ${literal(schemaComment)};
${clockFunctionsSql(schema)}
${uuidSql(schema)}
${createSchemaProcedureSql(schema)}
CREATE TABLE ${schema}.capture (
  seq bigint NOT NULL, database text NOT NULL, relation text NOT NULL, kind text NOT NULL, before text, after text
);
${captureSql(schema, recordChangeSql)}
CREATE FUNCTION ${schema}.pending() RETURNS SETOF ${schema}.capture LANGUAGE plpgsql SECURITY DEFINER
SET search_path = pg_catalog, pg_temp AS $$
BEGIN
  RETURN QUERY EXECUTE format('SELECT * FROM ${schema}.capture_%s ORDER BY seq', pg_backend_pid());
END $$;
${refusingStubs.join('')}`;
}

/** The capture table of the session whose backend is `pid`. */
export function captureTable(schema: string, pid: number): string {
  return `${schema}.capture_${pid}`;
}

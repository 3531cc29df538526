import type { ServerAddress } from '../../servers/postgres/server/address.ts';
import type { ServerConnection } from '../../servers/postgres/server/connection.ts';
import { gateSchema, gateSql } from '../../servers/wire/postgres-proxy/gate-sql.ts';
import { hasUserTableSql, hideGateSql } from './hide-gate.ts';
import { isUserTableSql, quotedNameSql, throwUnlessTransient } from './user-tables.ts';

const reportRowFunction = `${gateSchema}.report_row()`;

const isOurTriggerSql = `tgfoid IN (SELECT oid FROM pg_proc WHERE pronamespace = to_regnamespace('${gateSchema}'))`;
const mayHideSql = `has_table_privilege('pg_trigger', 'UPDATE')`;

/**
 * Marks our triggers as internal, because a service may check for unknown triggers at startup. An internal trigger,
 * such as a foreign key's, fires normally, but `information_schema` and schema tools skip it. This requires a
 * superuser. Triggers on partitioned tables stay visible, because a new partition would not inherit an internal
 * trigger.
 */
const hideTriggersSql = `UPDATE pg_trigger SET tgisinternal = true WHERE NOT tgisinternal AND ${isOurTriggerSql}
  AND tgrelid IN (SELECT oid FROM pg_class WHERE relkind = 'r' AND NOT relispartition)`;

/**
 * Returns one script for each table whose triggers need updating.
 * - Triggers fire in name order, so the "!" prefix reports a row before a user's trigger writes another.
 * - Names are unique per table, because a table may become a partition and inherit its parent's triggers. Its original
 *   triggers are then dropped.
 * - ENABLE ALWAYS keeps the triggers active regardless of `session_replication_role`.
 * - An internal trigger cannot be replaced, so one that the service disabled is just enabled again.
 */
const scriptsQuery = `SELECT script FROM (
  SELECT c.oid, CASE
    WHEN c.relispartition THEN string_agg(format('DROP TRIGGER %I ON %s', t.tgname, ${quotedNameSql}), '; ')
      FILTER (WHERE t.oid IS NOT NULL)
    WHEN count(*) FILTER (WHERE t.tgenabled = 'A') < 2 THEN format(concat(
      CASE WHEN bool_or(t.tgname = '!inbox_sim_rows_' || c.oid) IS NOT TRUE THEN
        'CREATE OR REPLACE TRIGGER %2$I AFTER INSERT OR UPDATE OR DELETE ON %1$s
           FOR EACH ROW EXECUTE FUNCTION ${reportRowFunction};' END,
      CASE WHEN bool_or(t.tgname = '!inbox_sim_truncate_' || c.oid) IS NOT TRUE THEN
        'CREATE OR REPLACE TRIGGER %3$I AFTER TRUNCATE ON %1$s EXECUTE FUNCTION ${reportRowFunction};' END,
      'ALTER TABLE %1$s ENABLE ALWAYS TRIGGER %2$I, ENABLE ALWAYS TRIGGER %3$I'),
      ${quotedNameSql}, '!inbox_sim_rows_' || c.oid, '!inbox_sim_truncate_' || c.oid)
    END AS script
  FROM pg_class c LEFT JOIN pg_trigger t ON t.tgrelid = c.oid AND t.tgparentid = 0 AND t.tgfoid = '${reportRowFunction}'::regprocedure
  WHERE ${isUserTableSql} GROUP BY c.oid, c.relispartition, c.relname, c.relnamespace) AS scripts
  WHERE script IS NOT NULL ORDER BY oid`;

/** Installs the proxy's triggers on the tables that lack them. Returns false if a table was locked. */
export async function watchTables(connection: ServerConnection, address: ServerAddress): Promise<boolean> {
  const { rows } = await connection.runInternal(
    `SELECT to_regprocedure('${reportRowFunction}'), ${mayHideSql}, ${hasUserTableSql}`,
  );
  const [reportFunction, mayHideFlag, hasUserTableFlag] = rows[0] ?? [];
  const canHideTriggers = mayHideFlag === 't';
  // Create and hide the trigger in one transaction, so that the service never sees it.
  const run = (script: string) => connection.script(canHideTriggers ? `${script}; ${hideTriggersSql}` : script);
  const isGateMissing = reportFunction === null;
  if (isGateMissing) {
    if (hasUserTableFlag === 'f') return true;
    // A CDC relay's initial snapshot reads the tables in every schema except the system schemas.
    const tableSchema = canHideTriggers ? 'information_schema' : gateSchema;
    const { failure } = await run(`${gateSql(tableSchema)}; ${hideGateSql(tableSchema)}`);
    if (failure) throwUnlessTransient(failure, address);
  }
  let isComplete = true;
  for (const [script] of (await connection.runInternal(scriptsQuery)).rows) {
    const { failure } = await run(script ?? '');
    if (!failure) continue;
    throwUnlessTransient(failure, address);
    isComplete = false;
  }
  return isComplete;
}

export async function hasVisibleTriggers(connection: ServerConnection): Promise<boolean> {
  const { rows } = await connection.runInternal(
    `SELECT FROM pg_trigger WHERE NOT tgisinternal AND ${isOurTriggerSql} LIMIT 1`,
  );
  return rows.length > 0;
}

import type { ServerAddress } from '../../postgres/server/address.js';
import type { ServerConnection } from '../../postgres/server/connection.js';
import { gateSchema, gateSql } from '../../wire/postgres-proxy/gate-sql.js';
import { expectPassing, isUserTable } from './user-tables.js';

const reportRow = `${gateSchema}.report_row()`;

/**
 * One script for each table that needs it. Triggers fire in the order of their names, so "!" reports a row before a
 * user's trigger writes the next one. The names differ, because a table may become a partition of another, whose
 * triggers it then gets; its own are dropped. ALWAYS keeps them on under `session_replication_role`.
 */
const scriptsQuery = `SELECT script FROM (
  SELECT c.oid, CASE
    WHEN c.relispartition THEN string_agg(format('DROP TRIGGER %I ON %s', t.tgname, c.oid::regclass), '; ')
      FILTER (WHERE t.oid IS NOT NULL)
    WHEN count(*) FILTER (WHERE t.tgenabled = 'A') < 2 THEN format(
      'CREATE OR REPLACE TRIGGER %2$I AFTER INSERT OR UPDATE OR DELETE ON %1$s
         FOR EACH ROW EXECUTE FUNCTION ${reportRow};
       CREATE OR REPLACE TRIGGER %3$I AFTER TRUNCATE ON %1$s EXECUTE FUNCTION ${reportRow};
       ALTER TABLE %1$s ENABLE ALWAYS TRIGGER %2$I, ENABLE ALWAYS TRIGGER %3$I',
      c.oid::regclass, '!inbox_sim_rows_' || c.oid, '!inbox_sim_truncate_' || c.oid)
    END AS script
  FROM pg_class c LEFT JOIN pg_trigger t ON t.tgrelid = c.oid AND t.tgparentid = 0 AND t.tgfoid = '${reportRow}'::regprocedure
  WHERE ${isUserTable} GROUP BY c.oid, c.relispartition) AS scripts
  WHERE script IS NOT NULL ORDER BY oid`;

/** Gives the triggers of the proxy to the tables that lack them. False if a table was locked. */
export async function watchTables(connection: ServerConnection, address: ServerAddress): Promise<boolean> {
  const installed = await connection.runInternal(`SELECT to_regprocedure('${reportRow}')`);
  if (installed.rows[0]?.[0] === null) {
    const { failure } = await connection.script(gateSql);
    if (failure) expectPassing(failure, address);
  }
  let isComplete = true;
  for (const [script] of (await connection.runInternal(scriptsQuery)).rows) {
    const { failure } = await connection.script(script ?? '');
    if (!failure) continue;
    expectPassing(failure, address);
    isComplete = false;
  }
  return isComplete;
}

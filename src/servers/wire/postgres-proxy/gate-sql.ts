// The commit gate lets the proxy intercept a commit before it becomes durable, whichever statement or message causes
// it.
//
// A trigger on each table sends every written row as an INFO message, and queues a deferred trigger: the gate. At
// commit time, the gate sends its own message and waits for the proxy's decision. The deferred trigger is on a separate
// table, because a table with pending triggers cannot be altered or truncated.

import { reportLimits } from './proxy-limits.ts';

export const gateSchema = 'inbox_sim';

/** The startup parameter that carries the proxy's key. The triggers ignore sessions without it. */
export const keySetting = 'inbox_sim.proxy';

/** The SQLSTATEs of the INFO messages, and of the error raised when the proxy rejects a commit. */
export const gateCodes = { row: 'IS001', commit: 'IS002', refused: 'IS003', slot: 'IS004' } as const;

/**
 * The proxy signals its decision through advisory locks, which are visible at any isolation level. It holds (key, 0)
 * while it is running. It locks (key, ticket) in shared mode to allow a commit, and in exclusive mode to reject it.
 */
export function toLockTicket(transaction: string): number {
  // A ticket must fit in an int4 and must not be 0. `await_verdict` below uses the same formula.
  return Number(BigInt(transaction) % 2_000_000_000n) + 1;
}

/** Returns an SQL expression for the name of a `pg_class` row, in the form that reports use. */
export function tableNameSql(alias: string): string {
  return `(SELECT CASE nspname WHEN 'public' THEN '' ELSE nspname || '.' END || ${alias}.relname
    FROM pg_namespace WHERE oid = ${alias}.relnamespace)`;
}

const triggerFunctionHeader = 'RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp';

export const gateTable = (tableSchema: string): string => `${tableSchema}.inbox_sim_commits`;

const queueGateSql = (tableSchema: string) =>
  `SET CONSTRAINTS ${tableSchema}.gate DEFERRED; INSERT INTO ${gateTable(tableSchema)} VALUES (false);`;

/**
 * The row counter is a local setting, so a rollback to a savepoint restores it. The message is hex-encoded, because the
 * client's encoding may not support all its characters. A partition's column order may differ from its parent table's.
 */
const reportRowSql = (tableSchema: string) => `CREATE FUNCTION inbox_sim.report_row() ${triggerFunctionHeader}
  SET TimeZone = 'UTC' SET DateStyle = 'ISO, MDY' SET IntervalStyle = 'postgres' SET bytea_output = 'hex'
  SET extra_float_digits = 1 AS $$
DECLARE
  number int := coalesce(nullif(current_setting('inbox_sim.rows', true), ''), '0')::int + 1;
  root regclass := coalesce(pg_partition_root(TG_RELID), TG_RELID);
  old_row text;
  new_row text;
BEGIN
  IF coalesce(current_setting('${keySetting}', true), '') = '' THEN RETURN NULL; END IF;
  IF current_setting('inbox_sim.gate', true) IS DISTINCT FROM 'queued' THEN
    PERFORM set_config('inbox_sim.gate', 'queued', true);
    ${queueGateSql(tableSchema)}
  END IF;
  IF number > ${reportLimits.rows} THEN RETURN NULL; END IF;
  PERFORM set_config('inbox_sim.rows', number::text, true);
  IF TG_OP IN ('UPDATE', 'DELETE') THEN old_row := OLD::text; END IF;
  IF TG_OP IN ('UPDATE', 'INSERT') THEN new_row := NEW::text; END IF;
  IF root <> TG_RELID THEN
    EXECUTE (SELECT format('SELECT CASE WHEN $3 THEN ROW(%s)::text END, CASE WHEN $4 THEN ROW(%s)::text END',
        string_agg(format('($1).%I', attname), ', ' ORDER BY attnum),
        string_agg(format('($2).%I', attname), ', ' ORDER BY attnum))
      FROM pg_attribute WHERE attrelid = root AND attnum > 0 AND NOT attisdropped)
    INTO old_row, new_row USING OLD, NEW, old_row IS NOT NULL, new_row IS NOT NULL;
  END IF;
  IF greatest(octet_length(old_row), octet_length(new_row)) > ${reportLimits.rowBytes} THEN
    old_row := NULL;
    new_row := NULL;
  END IF;
  RAISE INFO USING ERRCODE = '${gateCodes.row}', MESSAGE = encode(convert_to(json_build_array(
    pg_current_xact_id()::text, number, (SELECT ${tableNameSql('c')} FROM pg_class c WHERE c.oid = root),
    lower(TG_OP), old_row, new_row)::text, 'UTF8'), 'hex');
  RETURN NULL;
END $$`;

/**
 * A PL/pgSQL block that waits for the proxy's decision. It uses the variables `key` and `ticket`. The proxy has a few
 * seconds to reconnect, because a client may have terminated its session.
 */
export const awaitDecisionSql = `DECLARE
    pause float8 := 0.001;
    is_alive boolean;
    last_alive timestamptz := clock_timestamp();
    verdict text;
  BEGIN LOOP
    PERFORM pg_sleep(pause);
    SELECT bool_or(objid = 0), min(mode) FILTER (WHERE objid = ticket) INTO is_alive, verdict
      FROM pg_locks WHERE locktype = 'advisory' AND classid = key AND objsubid = 2;
    EXIT WHEN verdict = 'ShareLock';
    IF verdict IS NOT NULL THEN RAISE USING ERRCODE = '${gateCodes.refused}'; END IF;
    IF is_alive THEN last_alive := clock_timestamp(); END IF;
    IF clock_timestamp() > last_alive + interval '3 s' THEN
      RAISE connection_failure USING MESSAGE = 'inbox-sim has gone';
    END IF;
    pause := least(pause * 1.2, 0.02);
  END LOOP; END`;

/**
 * The gate first requeues itself, so that it runs after the user's deferred triggers. If the requeued trigger fires
 * immediately, the cause is SET CONSTRAINTS ALL IMMEDIATE rather than a commit. PREPARE TRANSACTION also fires it, and
 * can be recognized only from the query text.
 */
const awaitVerdictSql = (
  tableSchema: string,
) => `CREATE FUNCTION inbox_sim.await_verdict() ${triggerFunctionHeader} AS $$
DECLARE
  key oid := current_setting('${keySetting}');
  ticket oid := pg_current_xact_id()::text::bigint % 2000000000 + 1;
BEGIN
  IF NOT NEW.is_second THEN
    PERFORM set_config('inbox_sim.gate', 'probing', true);
    INSERT INTO ${gateTable(tableSchema)} VALUES (true);
    IF current_setting('inbox_sim.gate') = 'immediate' THEN ${queueGateSql(tableSchema)} END IF;
    PERFORM set_config('inbox_sim.gate', 'queued', true);
    RETURN NULL;
  ELSIF current_setting('inbox_sim.gate') = 'probing' THEN
    PERFORM set_config('inbox_sim.gate', 'immediate', true);
    RETURN NULL;
  END IF;
  PERFORM set_config('inbox_sim.gate', '', true);
  RAISE INFO USING ERRCODE = '${gateCodes.commit}', MESSAGE = concat_ws(',',
    pg_current_xact_id(), current_setting('inbox_sim.rows'), current_setting('transaction_isolation'),
    pg_current_wal_insert_lsn(),
    CASE WHEN current_query() ~* 'prepare.*transaction' THEN encode(convert_to(current_query(), 'UTF8'), 'hex') END);
  ${awaitDecisionSql};
  RETURN NULL;
END $$`;

/**
 * Undoes the effect of ALTER DEFAULT PRIVILEGES on our objects. A grant would prevent dropping its role, and a table's
 * owner needs EXECUTE to add a partition, which inherits our triggers.
 */
const resetPrivilegesSql = (tableSchema: string) => `DO $$ DECLARE name text; BEGIN
  FOR name IN SELECT DISTINCT grantee::regrole::text FROM pg_default_acl, aclexplode(defaclacl)
    WHERE grantee NOT IN (0, defaclrole) AND pg_get_userbyid(defaclrole) = current_user
  LOOP
    EXECUTE format('REVOKE ALL ON SCHEMA inbox_sim FROM %1$s; REVOKE ALL ON ${gateTable(tableSchema)} FROM %1$s;
      REVOKE ALL ON ALL FUNCTIONS IN SCHEMA inbox_sim FROM %1$s', name);
  END LOOP;
  IF NOT has_function_privilege('public', 'inbox_sim.report_row()', 'EXECUTE') THEN
    GRANT EXECUTE ON FUNCTION inbox_sim.report_row() TO PUBLIC;
  END IF;
END $$`;

/**
 * `tableSchema` is the schema of the gate's table. Nothing reads that table, so it causes no serialization
 * failures. It is unlogged, so no publication includes it.
 */
export const gateSql = (tableSchema: string): string => `CREATE SCHEMA inbox_sim;
  CREATE UNLOGGED TABLE ${gateTable(tableSchema)} (is_second boolean);
  ${reportRowSql(tableSchema)};
  ${awaitVerdictSql(tableSchema)};
  ${resetPrivilegesSql(tableSchema)};
  CREATE CONSTRAINT TRIGGER gate AFTER INSERT ON ${gateTable(tableSchema)} DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW EXECUTE FUNCTION inbox_sim.await_verdict();
  ALTER TABLE ${gateTable(tableSchema)} ENABLE ALWAYS TRIGGER gate`;

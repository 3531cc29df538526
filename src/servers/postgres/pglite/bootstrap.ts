import { limits } from '../../../common/base/limits.js';
import { captureSql } from '../changes/capture.js';
import { rawPageSql } from '../sessions/row-locks.js';
import { type DatabaseRoles, roleSql, uuidSql } from '../setup-sql.js';

/** One pair of roles for each possible database. They are created up front, because CREATE ROLE is slow. */
export const databaseRoles: readonly DatabaseRoles[] = Array.from({ length: limits.databases }, (_, index) => ({
  owner: `inbox_sim_owner_${index + 1}`,
  session: `inbox_sim_session_${index + 1}`,
}));

/**
 * Prepares a new PGlite: the roles, and the schema `inbox_sim`, which precedes `pg_catalog` on the search path.
 *
 * - `gen_random_uuid()` shadows the built-in function, so SQL gets the same UUIDs in every run.
 * - The session role owns nothing, but a SECURITY DEFINER function runs with the owner's rights. The event trigger
 *   rejects DDL there too, so a session cannot change the schema or disable the capture triggers.
 */
export const bootstrapSql = `
${databaseRoles.map(roleSql).join('\n')}
REVOKE TEMPORARY ON DATABASE postgres FROM PUBLIC;
REVOKE EXECUTE ON FUNCTION lo_create, lo_creat, lo_from_bytea FROM PUBLIC;

CREATE SCHEMA inbox_sim;
GRANT USAGE ON SCHEMA inbox_sim TO PUBLIC;

${uuidSql('inbox_sim')}
${captureSql}
CREATE FUNCTION inbox_sim.refuse_schema_change() RETURNS event_trigger LANGUAGE plpgsql AS $$
BEGIN
  IF pg_catalog.starts_with(session_user, 'inbox_sim_session_') THEN
    RAISE insufficient_privilege USING MESSAGE = 'permission denied to change the schema';
  END IF;
END $$;
CREATE EVENT TRIGGER inbox_sim ON ddl_command_start EXECUTE FUNCTION inbox_sim.refuse_schema_change();

${rawPageSql}`;

/**
 * PGlite's configuration. Buffers are small because it runs one scenario at a time; formats are fixed to keep the
 * output stable.
 */
export const serverSettings = [
  'shared_buffers=4MB',
  'max_prepared_transactions=64',
  'max_stack_depth=100kB',
  'min_wal_size=2MB',
  'max_wal_size=2MB',
  "timezone='UTC'",
  "log_timezone='UTC'",
  "datestyle='ISO, MDY'",
  "intervalstyle='postgres'",
  "lc_messages='C'",
];

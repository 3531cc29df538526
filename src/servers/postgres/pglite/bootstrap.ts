import { limits } from '../../../common/base/limits.ts';
import { captureSql } from '../changes/capture.ts';
import { captureAsNoticeSql } from '../changes/capture-log.ts';
import { type DatabaseRoles, replaceBuiltInsSql, roleSql, uuidSql } from '../setup-sql.ts';

/** One pair of roles for each possible database. They are created up front, because CREATE ROLE is slow. */
export const databaseRoles: readonly DatabaseRoles[] = Array.from({ length: limits.databases }, (_, index) => ({
  owner: `inbox_sim_owner_${index + 1}`,
  session: `inbox_sim_session_${index + 1}`,
}));

/** The role of a session that reads all databases. */
export const readerRole = 'inbox_sim_session_0';

/**
 * Prepares a new PGlite: the roles, and the schema `inbox_sim`. A scenario's only database creates `public` again.
 *
 * - `gen_random_uuid()` replaces the built-in function, so SQL gets the same UUIDs in every run.
 * - The session role owns nothing, but a SECURITY DEFINER function runs with the owner's rights. The event trigger
 *   rejects DDL there too, so a session cannot change the schema or disable the capture triggers.
 */
export const bootstrapSql = `
${databaseRoles.map(roleSql).join('\n')}
CREATE ROLE ${readerRole} NOLOGIN IN ROLE ${databaseRoles.map(({ session }) => session).join(', ')};
GRANT CREATE ON DATABASE postgres TO ${databaseRoles.map(({ owner }) => owner).join(', ')};
REVOKE TEMPORARY ON DATABASE postgres FROM PUBLIC;
REVOKE EXECUTE ON FUNCTION lo_create, lo_creat, lo_from_bytea FROM PUBLIC;

DROP SCHEMA public;
CREATE SCHEMA inbox_sim;
GRANT USAGE ON SCHEMA inbox_sim TO PUBLIC;

${uuidSql('inbox_sim')}
${replaceBuiltInsSql('inbox_sim')}
${captureSql('inbox_sim', captureAsNoticeSql)}
CREATE FUNCTION inbox_sim.refuse_schema_change() RETURNS event_trigger LANGUAGE plpgsql AS $$
BEGIN
  IF pg_catalog.starts_with(session_user, 'inbox_sim_session_') THEN
    RAISE insufficient_privilege USING DATATYPE = 'inbox_sim', MESSAGE = 'permission denied to change the schema';
  END IF;
END $$;
CREATE EVENT TRIGGER inbox_sim ON ddl_command_start EXECUTE FUNCTION inbox_sim.refuse_schema_change();`;

/** A checkpoint copies all shared memory, so it is kept small. */
const sharedMemorySettings = [
  'shared_buffers=2MB',
  ...['multixact_member', 'serializable', 'transaction'].map((name) => `${name}_buffers=16`),
  'autovacuum_worker_slots=1',
  'max_wal_senders=0',
  'track_activity_query_size=256',
  // backends/lock-tables.ts lets the lock tables grow beyond this.
  'max_locks_per_transaction=10',
  'max_pred_locks_per_transaction=32',
  // These two would otherwise follow the sizes above, and differ from a server with the default configuration.
  'max_pred_locks_per_relation=31',
  'synchronize_seqscans=off',
];

/** PGlite's configuration. The formats are fixed to keep the output stable. */
export const serverSettings = [
  ...sharedMemorySettings,
  'shared_preload_libraries=plpgsql',
  'max_files_per_process=100',
  'log_min_messages=fatal',
  'max_stack_depth=100kB',
  'min_wal_size=2MB',
  'max_wal_size=2MB',
  "timezone='UTC'",
  "log_timezone='UTC'",
  "datestyle='ISO, MDY'",
  "intervalstyle='postgres'",
  "lc_messages='C'",
];

import { limits } from '../base/limits.js';
import { isoInstant, scenarioStart } from '../base/time.js';
import { captureSql } from './changes/capture.js';
import { rawPageSql } from './sessions/row-locks.js';

export interface DatabaseRoles {
  /** Runs the definition and owns the objects that it creates. */
  readonly owner: string;
  /** The role of the sessions. It may read and write rows, but owns nothing. */
  readonly session: string;
}

/** One pair of roles for each possible database. They are created up front, because CREATE ROLE is slow. */
export const databaseRoles: readonly DatabaseRoles[] = Array.from({ length: limits.databases }, (_, index) => ({
  owner: `inbox_sim_owner_${index + 1}`,
  session: `inbox_sim_session_${index + 1}`,
}));

/** Creates both roles. Default privileges give the session role access to the objects that the owner creates later. */
export function roleSql({ owner, session }: DatabaseRoles): string {
  const grant = `ALTER DEFAULT PRIVILEGES FOR ROLE ${owner} GRANT`;
  return `CREATE ROLE ${owner} NOLOGIN; CREATE ROLE ${session} NOLOGIN;
    ${grant} USAGE ON SCHEMAS TO ${session};
    ${grant} SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON TABLES TO ${session};
    ${grant} USAGE, SELECT, UPDATE ON SEQUENCES TO ${session};`;
}

/** Creates the deterministic replacements for `now()` and `gen_random_uuid()` in `schema`. */
export function clockSql(schema: string): string {
  return `CREATE FUNCTION ${schema}.now() RETURNS timestamptz LANGUAGE sql STABLE PARALLEL SAFE
RETURN coalesce(nullif(current_setting('inbox_sim.now', true), ''), '${isoInstant(scenarioStart)}')::timestamptz;

CREATE SEQUENCE ${schema}.uuid;
CREATE FUNCTION ${schema}.gen_random_uuid() RETURNS uuid LANGUAGE sql VOLATILE SECURITY DEFINER
RETURN (overlay(overlay(md5(nextval('${schema}.uuid'::regclass)::text) PLACING '4' FROM 13) PLACING '8' FROM 17))::uuid;`;
}

/**
 * Prepares a new PGlite: the roles, and the schema `inbox_sim`, which precedes `pg_catalog` on the search path.
 *
 * - `now()` and `gen_random_uuid()` shadow the built-in functions, so SQL reads the virtual clock and gets the same
 *   UUIDs in every run. The clock is a setting, because functions can read a setting without a table access.
 * - The session role owns nothing, but a SECURITY DEFINER function runs with the owner's rights. The event trigger
 *   rejects DDL there too, so a session cannot change the schema or disable the capture triggers.
 */
export const bootstrapSql = `
${databaseRoles.map(roleSql).join('\n')}
REVOKE TEMPORARY ON DATABASE postgres FROM PUBLIC;
REVOKE EXECUTE ON FUNCTION lo_create, lo_creat, lo_from_bytea FROM PUBLIC;

CREATE SCHEMA inbox_sim;
GRANT USAGE ON SCHEMA inbox_sim TO PUBLIC;

${clockSql('inbox_sim')}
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
  'max_prepared_transactions=16',
  'max_stack_depth=100kB',
  'min_wal_size=2MB',
  'max_wal_size=2MB',
  "timezone='UTC'",
  "log_timezone='UTC'",
  "datestyle='ISO, MDY'",
  "intervalstyle='postgres'",
  "lc_messages='C'",
];

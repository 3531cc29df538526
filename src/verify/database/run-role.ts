// A superuser session can change the whole server through functions or dynamic SQL. So on a user-provided server, the
// setup and the service run as a role that owns only this run's databases, and PostgreSQL denies everything else.

import { randomBytes } from 'node:crypto';
import type { ServerConnection } from '../../servers/postgres/server/connection.ts';
import { literal } from '../../servers/postgres/sql/quote.ts';
import type { RunRole } from '../../servers/wire/postgres-proxy/upstream.ts';

/** The capture group is the run name. */
const namePattern = '^(inbox_sim_[0-9a-f]{24})_(?:service|superuser)$';

/** Creates the PostgreSQL roles for a run. Returns null if the user is not a superuser and so cannot create them. */
export async function createRunRole(admin: ServerConnection, run: string): Promise<RunRole | null> {
  const { rows } = await admin.runInternal('SELECT rolsuper FROM pg_roles WHERE rolname = current_user');
  const [isSuperuser] = rows[0] ?? [];
  if (isSuperuser !== 't') return null;
  const name = `${run}_service`;
  const superuser = `${run}_superuser`;
  const password = randomBytes(24).toString('hex');
  // A member does not inherit SUPERUSER, but does own what the other role creates, such as an extension.
  await admin.runInternal(`DO $$ BEGIN
    CREATE ROLE ${superuser} SUPERUSER NOLOGIN;
    CREATE ROLE ${name} LOGIN BYPASSRLS PASSWORD '${password}' IN ROLE ${superuser}, pg_monitor, pg_read_server_files;
  END $$`);
  return { name, password, superuser, canLogIn: true };
}

/** Returns the SQL that drops the roles. Run it after all of the run's databases are dropped. */
export function dropRunRoleSql({ name, superuser }: RunRole): string {
  return `DROP ROLE IF EXISTS ${name}, ${superuser}`;
}

/** Drops roles left behind by killed runs. Drop their databases first. */
export async function dropAbandonedRoles(admin: ServerConnection): Promise<void> {
  const { rows } = await admin.runInternal(
    `SELECT rolname FROM pg_roles WHERE rolname ~ ${literal(namePattern)} AND NOT EXISTS (
       SELECT FROM pg_stat_activity WHERE application_name = substring(rolname FROM ${literal(namePattern)}))`,
  );
  // Failures are ignored, because another run may be cleaning up too, and only a superuser may do this.
  for (const [name] of rows) await admin.script(`DROP ROLE IF EXISTS ${name}`);
}

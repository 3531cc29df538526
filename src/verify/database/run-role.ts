// A superuser's session can change the whole server, by any function or dynamic SQL. So on the user's server, the setup
// and the service work as a role that owns only the databases of the run, and PostgreSQL denies them all the rest.

import { randomBytes } from 'node:crypto';
import type { ServerConnection } from '../../servers/postgres/server/connection.js';
import { literal } from '../../servers/postgres/sql/quote.js';
import type { RunRole } from '../../servers/wire/postgres-proxy/upstream.js';

/** The group is the run's name. */
const namePattern = '^(inbox_sim_[0-9a-f]{24})_(?:service|superuser)$';

/** Null if the user is no superuser, and so may not create such roles. */
export async function createRunRole(admin: ServerConnection, run: string): Promise<RunRole | null> {
  const { rows } = await admin.runInternal('SELECT rolsuper FROM pg_roles WHERE rolname = current_user');
  if (rows[0]?.[0] !== 't') return null;
  const [name, superuser, password] = [`${run}_service`, `${run}_superuser`, randomBytes(24).toString('hex')];
  // A member does not inherit SUPERUSER, but does own what the other role creates, such as an extension.
  await admin.runInternal(`DO $$ BEGIN
    CREATE ROLE ${superuser} SUPERUSER NOLOGIN;
    CREATE ROLE ${name} LOGIN BYPASSRLS PASSWORD '${password}' IN ROLE ${superuser}, pg_monitor, pg_read_server_files;
  END $$`);
  return { name, password, superuser, canLogIn: true };
}

/** The SQL for after the last database of the run is dropped. */
export function dropRunRole({ name, superuser }: RunRole): string {
  return `DROP ROLE IF EXISTS ${name}, ${superuser}`;
}

/** Drops the roles that killed runs have left. Drop their databases first. */
export async function dropAbandonedRoles(admin: ServerConnection): Promise<void> {
  const { rows } = await admin.runInternal(
    `SELECT rolname FROM pg_roles WHERE rolname ~ ${literal(namePattern)} AND NOT EXISTS (
       SELECT FROM pg_stat_activity WHERE application_name = substring(rolname FROM ${literal(namePattern)}))`,
  );
  // Failures are ignored, because another run may be cleaning up too, and only a superuser may do this.
  for (const [name] of rows) await admin.script(`DROP ROLE IF EXISTS ${name}`);
}

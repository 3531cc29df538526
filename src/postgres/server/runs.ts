import { present } from '../../base/assert.js';
import { identifier, literal } from '../sql/quote.js';
import type { ServerConnection, ServerProcess } from './connection.js';
import { rolePattern, schemaComment, schemaPattern, sharedSchema } from './run-names.js';

/** Drops a run's schemas and, if `withRoles`, its roles and everything they own. */
export async function dropRun(views: ServerConnection, run: string, withRoles: boolean): Promise<void> {
  const shared = literal(sharedSchema(run));
  const schemas = await views.runInternal(
    `SELECT nspname FROM pg_catalog.pg_namespace WHERE nspname = ${shared} OR starts_with(nspname, ${shared} || '_')`,
  );
  const names = schemas.rows.map(([name]) => identifier(present(name, 'schema')));
  if (names.length > 0) await views.runInternal(`DROP SCHEMA IF EXISTS ${names.join(', ')} CASCADE`);
  if (!withRoles) return;
  const roles = await views.runInternal(
    `SELECT rolname FROM pg_catalog.pg_roles WHERE substring(rolname FROM ${literal(rolePattern)}) = ${literal(run)}`,
  );
  for (const [role] of roles.rows) {
    const name = identifier(present(role, 'role'));
    await views.runInternal(`DROP OWNED BY ${name} CASCADE; DROP ROLE ${name}`);
  }
}

/**
 * Drops the leftovers of killed runs. A run is alive while any connection has its `application_name`, which it sets
 * before creating a schema. Schemas of other users are skipped, because their connections may not be visible.
 */
export async function dropAbandoned(views: ServerConnection, withRoles: boolean): Promise<void> {
  const roles = `UNION SELECT substring(rolname FROM ${literal(rolePattern)}) FROM pg_catalog.pg_roles
    WHERE rolname ~ ${literal(rolePattern)}`;
  const { rows } = await views.runInternal(
    `SELECT run FROM (
       SELECT substring(nspname FROM ${literal(schemaPattern)}) AS run FROM pg_catalog.pg_namespace
       WHERE nspname ~ ${literal(schemaPattern)} AND pg_has_role(nspowner, 'USAGE')
         AND obj_description(oid, 'pg_namespace') = ${literal(schemaComment)}
       ${withRoles ? roles : ''}) AS runs
     WHERE NOT EXISTS (
       SELECT FROM pg_catalog.pg_stat_activity WHERE starts_with(application_name, 'inbox_sim_' || run))`,
  );
  for (const [run] of rows) {
    // Ignore failures: another run may be cleaning up too, or a role may own objects in another database.
    await dropRun(views, present(run, 'run'), withRoles).catch(() => {});
  }
}

/** Signals the backends to exit and roll back, even in mid-statement. Does not wait for them. */
export async function terminate(views: ServerConnection, processes: readonly ServerProcess[]): Promise<void> {
  if (processes.length > 0) await views.runInternal(`SELECT pg_catalog.pg_terminate_backend(pid) ${among(processes)}`);
}

/** Cancels the backend's current statement and keeps its session. */
export async function cancel(views: ServerConnection, process: ServerProcess): Promise<void> {
  await views.runInternal(`SELECT pg_catalog.pg_cancel_backend(pid) ${among([process])}`);
}

/** Polls until the backends have exited, and so have released their locks. */
export async function haveEnded(
  views: ServerConnection,
  processes: readonly ServerProcess[],
  rest: () => Promise<void>,
): Promise<void> {
  if (processes.length === 0) return;
  while ((await views.runInternal(`SELECT pid ${among(processes)}`)).rows.length > 0) await rest();
}

/** Matches the start time too, because a pid may have been reused. */
function among(processes: readonly ServerProcess[]): string {
  const these = processes.map(({ pid, started }) => `(${pid}, ${literal(started)}::pg_catalog.timestamptz)`).join(', ');
  return `FROM pg_catalog.pg_stat_get_activity(NULL) WHERE (pid, backend_start) IN (${these})`;
}

import { assertDefined } from '../../../common/base/assert.ts';
import { identifier, literal } from '../sql/quote.ts';
import type { ServerConnection, ServerProcess } from './connection.ts';
import { rolePattern, schemaComment, schemaPattern, sharedSchema } from './run-names.ts';

/** Drops a run's schemas and, if `withRoles`, its roles and everything they own. */
export async function dropRun(admin: ServerConnection, runId: string, withRoles: boolean): Promise<void> {
  const shared = literal(sharedSchema(runId));
  const schemas = await admin.runInternal(
    `SELECT nspname FROM pg_catalog.pg_namespace WHERE nspname = ${shared} OR starts_with(nspname, ${shared} || '_')`,
  );
  const names = schemas.rows.map(([name]) => identifier(assertDefined(name, 'schema')));
  if (names.length > 0) await admin.runInternal(`DROP SCHEMA IF EXISTS ${names.join(', ')} CASCADE`);
  if (!withRoles) return;
  const roles = await admin.runInternal(
    `SELECT rolname FROM pg_catalog.pg_roles WHERE substring(rolname FROM ${literal(rolePattern)}) = ${literal(runId)}`,
  );
  for (const [role] of roles.rows) {
    const name = identifier(assertDefined(role, 'role'));
    await admin.runInternal(`DROP OWNED BY ${name} CASCADE; DROP ROLE ${name}`);
  }
}

/**
 * Drops the leftovers of killed runs. A run is alive while any connection has its `application_name`, which it sets
 * before creating a schema. Schemas of other users are skipped, because their connections may not be visible.
 */
export async function dropAbandoned(admin: ServerConnection, withRoles: boolean): Promise<void> {
  const roles = `UNION SELECT substring(rolname FROM ${literal(rolePattern)}) FROM pg_catalog.pg_roles
    WHERE rolname ~ ${literal(rolePattern)}`;
  const { rows } = await admin.runInternal(
    `SELECT run FROM (
       SELECT substring(nspname FROM ${literal(schemaPattern)}) AS run FROM pg_catalog.pg_namespace
       WHERE nspname ~ ${literal(schemaPattern)} AND pg_has_role(nspowner, 'USAGE')
         AND obj_description(oid, 'pg_namespace') = ${literal(schemaComment)}
       ${withRoles ? roles : ''}) AS runs
     WHERE NOT EXISTS (
       SELECT FROM pg_catalog.pg_stat_activity WHERE starts_with(application_name, 'inbox_sim_' || run))`,
  );
  for (const [runId] of rows) {
    // Ignore failures: another run may be cleaning up too, or a role may own objects in another database.
    await dropRun(admin, assertDefined(runId, 'run'), withRoles).catch(() => {});
  }
}

/** Signals the backends to exit and roll back, even in mid-statement. Does not wait for them. */
export async function terminateBackends(admin: ServerConnection, processes: readonly ServerProcess[]): Promise<void> {
  if (processes.length > 0)
    await admin.runInternal(`SELECT pg_catalog.pg_terminate_backend(pid) ${fromBackends(processes)}`);
}

/** Cancels the backend's current statement and keeps its session. */
export async function cancelStatement(admin: ServerConnection, process: ServerProcess): Promise<void> {
  await admin.runInternal(`SELECT pg_catalog.pg_cancel_backend(pid) ${fromBackends([process])}`);
}

/** Polls until the backends have exited, and so have released their locks. */
export async function waitForExit(
  admin: ServerConnection,
  processes: readonly ServerProcess[],
  pause: () => Promise<void>,
): Promise<void> {
  if (processes.length === 0) return;
  while ((await admin.runInternal(`SELECT pid ${fromBackends(processes)}`)).rows.length > 0) await pause();
}

/** Matches the start time too, because a pid may have been reused. */
function fromBackends(processes: readonly ServerProcess[]): string {
  const keys = processes.map(({ pid, started }) => `(${pid}, ${literal(started)}::pg_catalog.timestamptz)`).join(', ');
  return `FROM pg_catalog.pg_stat_get_activity(NULL) WHERE (pid, backend_start) IN (${keys})`;
}

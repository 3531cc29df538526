import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { assertDefined } from '../../common/base/assert.ts';
import { readAddress, type ServerAddress } from '../../servers/postgres/server/address.ts';
import type { ServerConnection } from '../../servers/postgres/server/connection.ts';
import { oldestVersion, ServerUnavailable } from '../../servers/postgres/server/unavailable.ts';
import type { TypedResult } from '../../servers/postgres/server-ids.ts';
import { literal } from '../../servers/postgres/sql/quote.ts';
import { Rewrites } from '../../servers/wire/postgres-proxy/rewrites.ts';
import type { RunRole } from '../../servers/wire/postgres-proxy/upstream.ts';
import { Database } from './database.ts';
import { InternalSession } from './internal-session.ts';
import { rollBackPrepared } from './roll-back-prepared.ts';
import { createRunRole, dropAbandonedRoles, dropRunRoleSql } from './run-role.ts';

/** The databases of one run on a real server. Every method may throw `ServerUnavailable`. */
export interface Databases {
  /** The number of connections available to the run. Each database uses one, and its proxy uses another. */
  readonly maxConnections: number;
  /** The setup and service statements that were rewritten or skipped. */
  readonly rewrites: Rewrites;
  /** Creates an empty database, or clones `template`, which must have no open sessions. */
  create(template: Database | null): Promise<Database>;
  /** Returns a database that a client created. It is not dropped by `close`. */
  attach(name: string): Database;
  /** Runs SQL outside the run's databases. */
  adminQuery(sql: string): Promise<TypedResult>;
  /** Drops the remaining databases and the run's role, unless the server is temporary. */
  close(): Promise<void>;
}

export interface DatabasesOptions {
  /** Whether the server is temporary, in which case the service may create roles in it. */
  readonly ownsServer?: boolean;
  /** The result of {@link createRunName}. */
  readonly run?: string;
}

/** The capture group is the run name, which is also the `application_name` of the run's admin sessions. */
const namePattern = '^(inbox_sim_[0-9a-f]{24})_[0-9]+$';

/** How many databases are created or dropped at a time. */
const adminSessions = 3;

/** How long to wait for the terminated sessions of a run to exit. */
const terminateMilliseconds = 30_000;

/** Returns a new prefix for the names of a run's databases and roles. */
export function createRunName(): string {
  return `inbox_sim_${randomBytes(12).toString('hex')}`;
}

/**
 * Connects to `url`, and drops databases left behind by killed runs. The user needs the CREATEDB privilege.
 * @throws ServerUnavailable
 */
export async function openDatabases(url: string, options: DatabasesOptions = {}): Promise<Databases> {
  const { ownsServer = false, run = createRunName() } = options;
  const address = readAddress(url);
  const admins = Array.from({ length: adminSessions }, () => new InternalSession(address, run));
  const leastBusyAdmin = () => admins.reduce((best, other) => (other.load < best.load ? other : best));
  const adminQuery = (sql: string) => leastBusyAdmin().use((connection) => connection.runInternal(sql));
  const closeAdmins = () => Promise.all(admins.map((session) => session.close()));
  const undroppedDatabases = new Set<Database>();
  const pendingCreations = new Set<Promise<unknown>>();
  const rewrites = new Rewrites();
  let role: RunRole | null = null;
  let databaseCount = 0;
  let closing: Promise<void> | null = null;

  function attach(name: string, isWatched = false): Database {
    const onDropped = () => undroppedDatabases.delete(database);
    const database: Database = new Database(name, address, {
      ownsServer,
      role,
      rewrites,
      isWatched,
      adminQuery,
      onDropped,
    });
    return database;
  }

  async function create(template: Database | null): Promise<Database> {
    if (closing) throw new ServerUnavailable('gone', address.place);
    const files = template?.filesWithSlots;
    if (files) return create(null).then((database) => database.runFiles(files).then(() => database));
    const name = `${run}_${++databaseCount}`;
    const database = attach(name, template?.isWatched);
    undroppedDatabases.add(database);
    await template?.disconnect();
    // FILE_COPY is faster, but it forces checkpoints, which would slow down a shared server.
    const strategy = ownsServer ? 'FILE_COPY' : 'WAL_LOG';
    const owner = role ? `OWNER ${role.name}` : '';
    await adminQuery(`CREATE DATABASE ${name} ${owner} TEMPLATE ${template?.name ?? 'template0'} STRATEGY ${strategy}`);
    if (template) await adminQuery(copySettingsSql(template.name, name));
    else if (ownsServer) await database.separateSlots();
    return database;
  }

  async function close(): Promise<void> {
    await Promise.allSettled(pendingCreations);
    const drops = await Promise.allSettled(
      [...undroppedDatabases].map((database) => (ownsServer ? database.disconnect() : database.drop())),
    );
    if (role) drops.push(...(await Promise.allSettled([adminQuery(dropRunRoleSql(role)).then(() => {})])));
    await closeAdmins();
    for (const drop of drops) if (drop.status === 'rejected') throw drop.reason;
  }

  try {
    const maxConnections = await leastBusyAdmin().use(async (connection) => {
      const freeConnections = await checkServer(connection, address.place);
      await dropAbandoned(connection, address);
      await dropAbandonedRoles(connection);
      if (!ownsServer) role = await createRunRole(connection, run);
      return freeConnections;
    });
    return {
      maxConnections,
      rewrites,
      attach,
      adminQuery,
      create(template) {
        const created = create(template).finally(() => pendingCreations.delete(created));
        pendingCreations.add(created);
        return created;
      },
      close: () => (closing ??= close()),
    };
  } catch (error) {
    await closeAdmins();
    throw error;
  }
}

/**
 * Drops the databases and roles of a run whose process has ended or is exiting.
 * @throws ServerUnavailable
 */
export async function dropRun(url: string, run: string): Promise<void> {
  const address = readAddress(url);
  const session = new InternalSession(address, 'inbox_sim');
  const terminateSql = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = ${literal(run)}`;
  const deadline = performance.now() + terminateMilliseconds;
  try {
    await session.use(async (admin) => {
      // These sessions mark the run as alive, and one of them may still be creating a database.
      const terminateSessions = async () => (await admin.runInternal(terminateSql)).rows.length;
      while ((await terminateSessions()) > 0 && performance.now() < deadline) await sleep(5);
      await dropAbandoned(admin, address);
      await dropAbandonedRoles(admin);
    });
  } finally {
    await session.close();
  }
}

/** Returns the number of free connections. */
async function checkServer(admin: ServerConnection, place: string): Promise<number> {
  const { rows } = await admin.runInternal(
    `SELECT current_setting('server_version_num'), current_setting('server_version'), pg_is_in_recovery(),
       rolsuper OR rolcreatedb, least(
         current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
           - coalesce(current_setting('reserved_connections', true)::int, 0)
           - (SELECT count(*) FROM pg_stat_activity WHERE datid IS NOT NULL AND pid <> pg_backend_pid()),
         CASE WHEN rolconnlimit >= 0 AND NOT rolsuper THEN rolconnlimit
           - (SELECT count(*) FROM pg_stat_activity WHERE usename = rolname AND pid <> pg_backend_pid()) END)
     FROM pg_roles WHERE rolname = current_user`,
  );
  const [versionNumber, version = null, isStandby, mayCreate, freeConnections] = assertDefined(
    rows[0],
    'facts of the server',
  );
  if (Number(versionNumber) < oldestVersion * 10_000) throw new ServerUnavailable('too-old', place, version);
  if (isStandby === 't') throw new ServerUnavailable('read-only', place);
  if (mayCreate !== 't') throw new ServerUnavailable('no-createdb', place);
  return Math.max(0, Number(freeConnections) - adminSessions);
}

/**
 * Drops the databases of dead runs. A live run always has a session with its name, opened before it creates any
 * database.
 */
async function dropAbandoned(admin: ServerConnection, address: ServerAddress): Promise<void> {
  const { rows } = await admin.runInternal(
    `SELECT datname FROM pg_database d
     WHERE datname ~ ${literal(namePattern)} AND pg_has_role(datdba, 'USAGE') AND NOT EXISTS (
       SELECT FROM pg_stat_activity WHERE application_name = substring(d.datname FROM ${literal(namePattern)}))`,
  );
  // Failures are ignored, because another run may be cleaning up too.
  for (const [name] of rows) {
    await rollBackPrepared(address, name ?? '', (sql) => admin.runInternal(sql)).catch(() => {});
    await admin.script(`DROP DATABASE IF EXISTS ${name} WITH (FORCE)`);
  }
}

/**
 * Returns SQL that copies ALTER DATABASE settings, which a clone does not inherit. FROM CURRENT avoids having to quote
 * lists such as `search_path`.
 */
function copySettingsSql(from: string, to: string): string {
  return `DO $$ DECLARE setting text; name text; BEGIN
    FOR setting IN SELECT unnest(setconfig) FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase
      WHERE datname = ${literal(from)} AND setrole = 0
    LOOP
      name := split_part(setting, '=', 1);
      PERFORM set_config(name, substr(setting, length(name) + 2), true);
      EXECUTE format('ALTER DATABASE ${to} SET %I FROM CURRENT', name);
    END LOOP;
  END $$`;
}

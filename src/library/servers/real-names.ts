import type { ServerAddress } from '../../servers/postgres/server/address.ts';
import {
  findClaimedNames,
  type NameClaim,
  type NameKind,
  resolveAliases,
} from '../../servers/wire/postgres-proxy/name-aliases.ts';
import { ConnectionRejected } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import { slotNamespaceSetting } from '../../servers/wire/postgres-proxy/replication/slot-names.ts';
import type { Login, Route } from '../../servers/wire/postgres-proxy/routes.ts';
import type { StatementWatcher } from '../../servers/wire/postgres-proxy/statements.ts';
import { asRole, type Upstream } from '../../servers/wire/postgres-proxy/upstream.ts';
import type { Database } from '../../verify/database/database.ts';
import type { Databases } from '../../verify/database/databases.ts';
import type { IdleSessions } from './idle-sessions.ts';

/** Omits `postgres`, the database of our own sessions, so that a login to it selects the default database. */
const catalogQuery = `SELECT 'database', datname, oid, datallowconn, datconnlimit >= 0 FROM pg_database
  WHERE datname <> current_database()
  UNION ALL SELECT 'role', rolname, oid, true, false FROM pg_roles`;

const initialName = 'app';
const fallbackName = 'inbox_sim_default';

/** The names of databases, or those of roles. */
class NameRegistry {
  /** A dropped name stays here, so that a login fails instead of reaching the default. */
  readonly createdNames = new Set<string>();
  /** The names that were mapped at a login, and whether statements may still use them. */
  readonly isUsableByAlias = new Map<string, boolean>();

  defaultName = initialName;
  defaultOid: string | null = null;

  /** The default stays the same object if it is renamed. */
  add(name: string, oid: string | null): void {
    if (name === initialName) this.defaultOid ??= oid;
    if (oid === this.defaultOid) this.defaultName = name;
    else this.createdNames.add(name);
  }

  resolveLogin(name: string): string {
    if (this.createdNames.has(name)) return name;
    if (!this.isUsableByAlias.has(name)) this.isUsableByAlias.set(name, true);
    return this.defaultName;
  }

  lookUpAlias(name: string): string | null {
    if (name === this.defaultName) return null;
    return this.isUsableByAlias.get(name) && !this.createdNames.has(name) ? this.defaultName : null;
  }
}

/**
 * Routes logins to the databases and roles that exist, and any other name to the default database and user.
 * The server must be temporary, and must accept every login without a password.
 */
export class RealNames {
  private readonly databases: Databases;
  private readonly sessions: IdleSessions;
  readonly #names: Readonly<Record<NameKind, NameRegistry>> = {
    database: new NameRegistry(),
    role: new NameRegistry(),
  };
  /** The databases that are ready for faults. The key includes the OID, because a name can be reused. */
  readonly #upstreams = new Map<string, Promise<Upstream>>();
  /** See {@link #releaseName}. Each is tried once. */
  readonly #releases = new Map<NameKind, Promise<unknown>>();

  readonly watcher: StatementWatcher = {
    statement: async (statement, session) => {
      await Promise.all(this.#releases.values());
      return this.sessions.watcher.statement(statement, session);
    },
    login: () => null,
  };

  constructor(databases: Databases, sessions: IdleSessions) {
    this.databases = databases;
    this.sessions = sessions;
  }

  async createDefaults(): Promise<Database> {
    await this.databases.adminQuery(
      `CREATE ROLE ${initialName} LOGIN SUPERUSER CREATEDB CREATEROLE REPLICATION BYPASSRLS`,
    );
    await this.databases.adminQuery(`CREATE DATABASE ${initialName} OWNER ${initialName} STRATEGY FILE_COPY`);
    await this.databases.adminQuery(`ALTER DATABASE ${initialName} SET ${slotNamespaceSetting} = ${fallbackName}`);
    const database = this.databases.attach(initialName);
    await database.separateSlots();
    return database;
  }

  /** @throws ConnectionRejected or ServerUnavailable */
  async route(login: Login): Promise<Route> {
    await Promise.all(this.#releases.values());
    const catalog = await this.#readCatalog();
    const name = this.#names.database.resolveLogin(login.database);
    const role = this.#names.role.resolveLogin(login.user);
    const entry = catalog.find((candidate) => candidate.kind === 'database' && candidate.name === name);
    if (!entry?.oid) throw rejectLogin('3D000', `database "${name}" does not exist`);
    if (!entry.allowsLogin) throw rejectLogin('55000', `database "${name}" is not currently accepting connections`);
    const upstream = await this.#prepareOnce(name, entry.oid);
    // Our own session would count against the limit.
    if (entry.hasLimit) await this.sessions.closeAll();
    const address: ServerAddress = {
      ...asRole(upstream.address, { name: role, password: '' }),
      options: '',
      secrets: [],
    };
    return { upstream, address };
  }

  async #readCatalog() {
    const queryCatalog = () => this.databases.adminQuery(catalogQuery);
    // Retry once, because a client may have just terminated our session.
    const { rows } = await queryCatalog().catch(queryCatalog);
    const catalog = rows.map(([kind, name, oid = null, allowsLogin, hasLimit]) => ({
      kind: kind as NameKind,
      name,
      oid,
      allowsLogin: allowsLogin === 't',
      hasLimit: hasLimit === 't',
    }));
    for (const { kind, name, oid } of catalog) this.#names[kind].add(name ?? '', oid);
    return catalog;
  }

  #prepareOnce(name: string, oid: string): Promise<Upstream> {
    const key = `${oid} ${name}`;
    const upstream = this.#upstreams.get(key) ?? this.#prepare(name);
    this.#upstreams.set(key, upstream);
    upstream.catch(() => this.#upstreams.delete(key));
    return upstream;
  }

  async #prepare(name: string): Promise<Upstream> {
    const database = this.databases.attach(name);
    try {
      await database.separateSlots();
      await database.watch();
    } finally {
      await database.disconnect();
    }
    const upstream = this.sessions.manage(database);
    const prepared: Upstream = {
      ...upstream,
      slotNamespace: name === this.#names.database.defaultName ? fallbackName : undefined,
      rewriteSql: (text, onRewrite) => this.#rewriteSql(text, onRewrite),
      tablesChanged: async () => {
        await this.#releases.get('database');
        const wasRenamedMeanwhile = prepared.database !== name;
        await Promise.all([(wasRenamedMeanwhile ? prepared : upstream).tablesChanged(), this.#readCatalog()]);
      },
    };
    return prepared;
  }

  #rewriteSql(text: string, onRewrite: (statement: string) => void): string {
    for (const claim of findClaimedNames(text)) {
      const { kind, name, action } = claim;
      // The catalog shows a new role only after its transaction commits.
      if (kind === 'role' && action === 'create') this.#names.role.isUsableByAlias.set(name, false);
      if (name !== initialName || name !== this.#names[kind].defaultName || this.#releases.has(kind)) continue;
      // After a failure, the client's statement gets the server's error.
      const release = this.#releaseName(claim).catch(() => {});
      this.#releases.set(kind, release);
    }
    return resolveAliases(text, (kind, name) => this.#names[kind].lookUpAlias(name), onRewrite);
  }

  /** Renames the default, so that a client can create and drop its own `app`. */
  async #releaseName({ kind, action }: NameClaim): Promise<void> {
    // ALTER DATABASE makes the same update, but rejects a database with sessions, such as the client's own.
    const renameSql =
      kind === 'database'
        ? `UPDATE pg_database SET datname = '${fallbackName}' WHERE datname = '${initialName}'`
        : `ALTER ROLE ${initialName} RENAME TO ${fallbackName}`;
    await this.databases.adminQuery(`SET LOCAL lock_timeout = '5s'; ${renameSql}`);
    await this.#readCatalog();
    if (kind === 'database') await this.#followRename();
    // The client may have seen the name in the catalog, so its DROP must succeed.
    if (action === 'drop')
      await this.databases.adminQuery(
        `CREATE ${kind} ${initialName} ${kind === 'database' ? 'TEMPLATE template0' : ''}`,
      );
  }

  /** Updates the default database's upstream in place, because open sessions hold it. */
  async #followRename(): Promise<void> {
    const { defaultOid } = this.#names.database;
    const upstream = this.#upstreams.get(`${defaultOid} ${initialName}`);
    if (!upstream) return;
    Object.assign(await upstream, await this.#prepare(fallbackName));
    this.#upstreams.delete(`${defaultOid} ${initialName}`);
    this.#upstreams.set(`${defaultOid} ${fallbackName}`, upstream);
  }
}

function rejectLogin(code: string, message: string): ConnectionRejected {
  return new ConnectionRejected({ reason: 'server', detail: message }, code, message);
}

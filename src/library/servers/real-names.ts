import type { ServerAddress } from '../../servers/postgres/server/address.js';
import { findCreatedRoles, type NameKind, resolveAliases } from '../../servers/wire/postgres-proxy/name-aliases.js';
import { ConnectionRejected } from '../../servers/wire/postgres-proxy/proxy-event.js';
import type { Login, Route } from '../../servers/wire/postgres-proxy/routes.js';
import { asRole, type Upstream } from '../../servers/wire/postgres-proxy/upstream.js';
import type { Database } from '../../verify/database/database.js';
import type { Databases } from '../../verify/database/databases.js';
import type { IdleSessions } from './idle-sessions.js';

/** PostgreSQL gives lower OIDs only to what `initdb` creates. */
const catalogQuery = `SELECT 'database', datname, oid, datallowconn FROM pg_database WHERE oid >= 16384
  UNION ALL SELECT 'role', rolname, oid, true FROM pg_roles WHERE oid >= 16384`;

/** The names of databases, or those of roles. */
class NameRegistry {
  /** A dropped name stays here, so that a login fails instead of reaching the default. */
  readonly createdNames = new Set<string>();
  /** The names that were mapped at a login, and whether statements may still use them. */
  readonly isUsableByAlias = new Map<string, boolean>();

  constructor(readonly defaultName: string) {}

  resolveLogin(name: string): string {
    if (this.createdNames.has(name)) return name;
    if (!this.isUsableByAlias.has(name)) this.isUsableByAlias.set(name, true);
    return this.defaultName;
  }

  lookUpAlias(name: string): string | null {
    return this.isUsableByAlias.get(name) && !this.createdNames.has(name) ? this.defaultName : null;
  }
}

/**
 * Routes logins to the databases and roles that clients created, and any other name to the default database and user.
 * The server must be temporary, and must accept every login without a password.
 */
export class RealNames {
  readonly #names: Readonly<Record<NameKind, NameRegistry>>;
  /** The databases that are ready for faults. The key includes the OID, because a name can be reused. */
  readonly #upstreams = new Map<string, Promise<Upstream>>();

  constructor(
    private readonly databases: Databases,
    private readonly sessions: IdleSessions,
    defaultDatabase: string,
  ) {
    this.#names = { database: new NameRegistry(defaultDatabase), role: new NameRegistry('postgres') };
    for (const template of ['template0', 'template1']) this.#names.database.isUsableByAlias.set(template, false);
  }

  /** @throws ConnectionRejected or ServerUnavailable */
  async route(login: Login): Promise<Route> {
    const catalog = await this.#readCatalog();
    const name = this.#names.database.resolveLogin(login.database);
    const role = this.#names.role.resolveLogin(login.user);
    const entry = catalog.find((candidate) => candidate.kind === 'database' && candidate.name === name);
    if (!entry?.oid) throw rejectLogin('3D000', `database "${name}" does not exist`);
    if (!entry.allowsLogin) throw rejectLogin('55000', `database "${name}" is not currently accepting connections`);
    const upstream = await this.#prepareOnce(name, entry.oid);
    const address: ServerAddress = { ...asRole(upstream.address, { name: role, password: '' }), secrets: [] };
    return { upstream, address };
  }

  async #readCatalog() {
    const queryCatalog = () => this.databases.adminQuery(catalogQuery);
    // Retry once, because a client may have just terminated our session.
    const { rows } = await queryCatalog().catch(queryCatalog);
    const catalog = rows.map(([kind, name, oid, allowsLogin]) => ({
      kind: kind as NameKind,
      name,
      oid,
      allowsLogin: allowsLogin === 't',
    }));
    for (const { kind, name } of catalog) this.#names[kind].createdNames.add(name ?? '');
    return catalog;
  }

  #prepareOnce(name: string, oid: string): Promise<Upstream> {
    const key = `${oid} ${name}`;
    const upstream = this.#upstreams.get(key) ?? this.#prepare(this.databases.attach(name));
    this.#upstreams.set(key, upstream);
    upstream.catch(() => this.#upstreams.delete(key));
    return upstream;
  }

  async #prepare(database: Database): Promise<Upstream> {
    try {
      await database.separateSlots();
      await database.watch();
    } finally {
      await database.disconnect();
    }
    const upstream = this.sessions.manage(database);
    return {
      ...upstream,
      rewriteSql: (text) => this.#rewriteSql(text),
      tablesChanged: async () => {
        await Promise.all([upstream.tablesChanged(), this.#readCatalog()]);
      },
    };
  }

  #rewriteSql(text: string): string {
    // The catalog shows a new role only after its transaction commits.
    for (const role of findCreatedRoles(text)) this.#names.role.isUsableByAlias.set(role, false);
    return resolveAliases(text, (kind, name) => this.#names[kind].lookUpAlias(name));
  }
}

function rejectLogin(code: string, message: string): ConnectionRejected {
  return new ConnectionRejected({ reason: 'server', detail: message }, code, message);
}

import { assert, assertDefined, Bug } from '../../../common/base/assert.ts';
import type { Host } from '../../../common/base/host.ts';
import { limits as defaultLimits } from '../../../common/base/limits.ts';
import { type Instant, scenarioStart } from '../../../common/base/time.ts';
import {
  type Database,
  type DatabaseServer,
  type DriverSession,
  type Replica,
  type SavedState,
  type TableRows,
  UnsupportedError,
} from '../database.ts';
import { DescriptionCache } from '../describe/description-cache.ts';
import { DriverSql } from '../driver/driver-sql.ts';
import { SchemaMap, SchemaRegistry } from '../schemas/schema-map.ts';
import { SessionSql } from '../schemas/session-sql.ts';
import { keepBuiltInTypes } from '../server-ids.ts';
import { replaceBuiltInsSql, restoreBuiltInsSql } from '../setup-sql.ts';
import { usesTransactionIds } from '../sql/transaction-ids.ts';
import { dropSchemasSql, type TypedTable } from '../table.ts';
import { type EngineLimits, Watchdog } from '../watchdog.ts';
import { Aborter } from './aborter.ts';
import type { ServerAddress } from './address.ts';
import { CallExecutor } from './call-executor.ts';
import { dropRun, terminateBackends, waitForExit } from './clean-up.ts';
import type { ServerConnection } from './connection.ts';
import { defineDatabase, readInitialRows } from './define.ts';
import { describeOnAdmin } from './describe.ts';
import { releaseExtensions } from './extensions.ts';
import { ServerReplicas } from './replicas.ts';
import { ReplyNormalizer } from './reply-normalizer.ts';
import { type RunContext, trackTransactionIds } from './run-context.ts';
import { RunNames } from './run-names.ts';
import { runSchemaSql } from './run-schema.ts';
import type { ServerFacts } from './server-facts.ts';
import type { ServerDatabase } from './server-session.ts';
import { readTables, TableLocked } from './tables.ts';
import { ServerUnavailable } from './unavailable.ts';

export interface ServerOptions {
  /** Provides the timers for time limits and polling. */
  readonly host: Host;
  /** Whether nothing else uses the URL's database, so that schemas need no prefix. */
  readonly isTemporary?: boolean | undefined;
  /** Overrides for `limits.engine`. */
  readonly limits?: Partial<EngineLimits> | undefined;
}

/** The engine's admin connection, and the facts about its server. */
export interface OpenedServer {
  readonly admin: ServerConnection;
  readonly facts: ServerFacts;
  /** The run's id: eight hexadecimal digits. */
  readonly runId: string;
}

const pollMilliseconds = 1;

/**
 * The engine for a real PostgreSQL server. Each session has its own connection, so transactions overlap and statements
 * wait for locks natively. A run keeps its objects in separate schemas and roles, which `reset` and `close` drop; it
 * changes nothing else on the server. Requests run one at a time, in call order. After a time limit is exceeded or the
 * server is lost, every request rejects until the next reset.
 */
export class PostgresServer implements DatabaseServer {
  readonly address: ServerAddress;
  readonly open: () => Promise<OpenedServer>;
  readonly options: ServerOptions;
  readonly #aborter = new Aborter();
  readonly #watchdog: Watchdog;
  readonly #limits: EngineLimits;
  readonly #connections = new Set<ServerConnection>();
  readonly #pendingConnections = new Set<Promise<unknown>>();
  readonly #databases = new Map<string, ServerDatabase>();
  readonly #descriptions = new DescriptionCache((name, statement) =>
    this.#request(() =>
      describeOnAdmin(this.#executor.run, assertDefined(this.#databases.get(name), `database ${name}`), statement),
    ),
  );
  #openedServer: OpenedServer;
  #executor: CallExecutor;
  #clock: Instant = scenarioStart;
  /** Resolves when all queued requests have finished. */
  #queue: Promise<unknown> = Promise.resolve();
  /** Whether the run has created objects that a reset must drop. */
  #hasObjects = false;
  /** Whether the role of invariants exists, and can read every database. */
  #hasReaderRole = false;
  #closing: Promise<void> | null = null;

  /** Use `openPostgres` to create one. */
  constructor(address: ServerAddress, opened: OpenedServer, open: () => Promise<OpenedServer>, options: ServerOptions) {
    this.address = address;
    this.open = open;
    this.options = options;
    this.#openedServer = opened;
    this.#limits = { ...defaultLimits.engine, ...options.limits };
    this.#watchdog = new Watchdog(options.host, this.#limits, (error) => this.#abort(error));
    this.#executor = this.#newExecutor();
  }

  get facts(): ServerFacts {
    return this.#openedServer.facts;
  }

  createDatabase(name: string, definition: string, isOnly = false): Promise<Database> {
    return this.#request(async () => {
      const { run } = this.#executor;
      const keepsNames = isOnly && this.options.isTemporary === true && run.facts.hasSeparateRoles;
      const database = this.#register(name, definition, { readOnly: false, keepsNames });
      if (!this.#hasObjects) {
        this.#hasObjects = true;
        await this.#aborter.guard(run.admin.runInternal(runSchemaSql(run.names.shared)));
        const takeOverSql = `${dropSchemasSql(['public'])}; ${replaceBuiltInsSql(run.names.shared)}`;
        if (keepsNames) await this.#aborter.guard(run.admin.runInternal(takeOverSql));
        // Record the scenario's first transaction id.
        await trackTransactionIds(run);
      }
      await defineDatabase(run, database);
      const initial = await readInitialRows(run, database);
      if (database.usesTransactionIds) await trackTransactionIds(run, definition);
      return this.#toDatabase(database, initial);
    });
  }

  createReplica(name: string, primary: string): Promise<Replica> {
    return this.#request(async () => {
      const { replicas } = this.#executor;
      const original = assertDefined(this.#databases.get(primary), `database ${primary}`);
      const database = this.#register(name, original.definition, { readOnly: true, keepsNames: false });
      const initial = await replicas.create(database, original);
      const replay = (count: number) => this.#request(() => replicas.replay(name, count));
      return { ...this.#toDatabase(database, initial), replay };
    });
  }

  #register(
    name: string,
    definition: string,
    { readOnly, keepsNames }: { readOnly: boolean; keepsNames: boolean },
  ): ServerDatabase {
    assert(!this.#databases.has(name), `database ${name} already exists`);
    assert(this.#databases.size < defaultLimits.databases, `more than ${defaultLimits.databases} databases`);
    const { names, facts, registry } = this.#executor.run;
    const roles = facts.hasSeparateRoles ? names.roles(this.#databases.size + 1) : null;
    const schemas = new SchemaMap(name, definition, registry, keepsNames);
    const sql = new SessionSql({ own: schemas, readable: [] });
    this.#hasReaderRole = false;
    const state = { tables: [], columnTypes: new Map(), usesTransactionIds: usesTransactionIds(definition) };
    const database = { name, schemas, sql, definition, readOnly, roles, ...state };
    this.#databases.set(name, database);
    return database;
  }

  #toDatabase(state: ServerDatabase, tables: readonly TypedTable[]): Database {
    const types = tables.map(({ result }) => keepBuiltInTypes(result.types));
    const initial = this.#toTableRows(tables).map((rows, index) => ({ ...rows, types: types[index] ?? [] }));
    return {
      name: state.name,
      initial,
      describe: this.#descriptions.describerFor(state.name, state.schemas.realNames, state.definition),
      session: (session, scope) =>
        this.#newSession(session, scope === 'all-databases' ? this.#asReader(state) : state, null),
      driverSession: (session) =>
        this.#newSession(session, state, new DriverSql(state.schemas.realNames, state.schemas.writtenPath, initial)),
      tables: () => this.#request(() => this.#readTables(state)),
    };
  }

  setClock(now: Instant): void {
    this.#clock = now;
  }

  /** Not supported: restoring rows must bypass foreign keys and triggers, which only a superuser may do. */
  save(): Promise<SavedState> {
    return Promise.reject(new UnsupportedError('saved-state', []));
  }

  inspect(): Promise<never> {
    return Promise.reject(new UnsupportedError('saved-state', []));
  }

  restore(_state: SavedState): Promise<void> {
    return Promise.reject(new UnsupportedError('saved-state', []));
  }

  /** @throws ServerUnavailable if the connection was lost and reconnecting fails. */
  reset(): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#closing) this.#aborter.throwIfAborted();
      await this.#cleanUp();
      this.#hasObjects = false;
      this.#databases.clear();
      this.#clock = scenarioStart;
      this.#executor = this.#newExecutor();
      this.#aborter.reset();
      this.#watchdog.beginScenario();
    });
  }

  /** Terminates every session and drops the run's objects. Safe to call at any time, and more than once. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#aborter.abort(new Bug('the database server is closed'));
    await this.#queue;
    // If the server is unreachable, the next run cleans up instead.
    await this.#cleanUp().catch(() => {});
    this.#openedServer.admin.close();
    await this.#openedServer.admin.ended;
  }

  /** Runs `work` after all earlier requests, even if they failed. */
  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => {});
    return result;
  }

  /** Queues a scenario's request under the time limits. It rejects if the run has been aborted. */
  #request<T>(work: () => Promise<T>): Promise<T> {
    return this.#enqueue(async () => {
      this.#aborter.throwIfAborted();
      this.#watchdog.beginStatement();
      try {
        return await work();
      } catch (error) {
        if (error instanceof ServerUnavailable) this.#aborter.abort(error);
        throw this.#aborter.error ?? error;
      } finally {
        this.#watchdog.pause();
      }
    });
  }

  #newExecutor(): CallExecutor {
    const { admin, facts, runId } = this.#openedServer;
    const names = new RunNames(runId);
    const context: RunContext = {
      address: this.address,
      facts,
      names,
      registry: new SchemaRegistry(
        [names.shared, 'pg_catalog'],
        this.options.isTemporary ? null : (name) => names.schemaOf(name),
      ),
      normalizer: new ReplyNormalizer(names),
      admin,
      host: this.options.host,
      aborter: this.#aborter,
      limits: this.#limits,
      now: () => this.#clock,
      pause: () => this.#pause(),
      connect: (opening) => this.#connect(opening),
    };
    return new CallExecutor(context, new ServerReplicas(context));
  }

  /** Gives the database a session role that has the rights of all session roles. */
  #asReader(database: ServerDatabase): ServerDatabase {
    const { run } = this.#executor;
    const databases = [...this.#databases.values()];
    const reader = run.names.roles(0).session;
    const sessionRoles = databases.flatMap(({ roles }) => roles?.session ?? []);
    const createRole = `DROP ROLE IF EXISTS ${reader}; CREATE ROLE ${reader} NOLOGIN IN ROLE ${sessionRoles.join(', ')}`;
    // Requests run in order, and a failure shows when the session takes the role.
    if (database.roles && !this.#hasReaderRole)
      this.#request(() => this.#aborter.guard(run.admin.runInternal(createRole))).catch(() => {});
    this.#hasReaderRole = true;
    return {
      ...database,
      sql: new SessionSql({ own: database.schemas, readable: databases.map(({ schemas }) => schemas) }),
      roles: database.roles && { ...database.roles, session: reader },
    };
  }

  #newSession(name: string, database: ServerDatabase, driver: DriverSql | null): DriverSession {
    const executor = this.#executor;
    return executor.openSession(name, database, driver, (work) =>
      this.#request(() => {
        assert(executor === this.#executor, `session ${name} was used after a reset`);
        return work();
      }),
    );
  }

  async #readTables(database: ServerDatabase): Promise<TableRows[]> {
    for (;;) {
      try {
        return this.#toTableRows(await this.#aborter.guard(readTables(this.#executor.run.admin, database.tables)));
      } catch (error) {
        if (!(error instanceof TableLocked)) throw error;
        const holders = await this.#executor.findExclusiveLockers(database);
        if (holders.length > 0) throw new UnsupportedError('locked-table', holders);
        // No session holds the lock, so it is a brief one, such as autovacuum's. Retry.
        await this.#pause();
      }
    }
  }

  #toTableRows(tables: readonly TypedTable[]): TableRows[] {
    return tables.map(({ table, result }) => {
      const { columns, rows } = this.#executor.run.normalizer.result(result);
      return { table, columns, rows };
    });
  }

  async #connect(opening: Promise<ServerConnection>): Promise<ServerConnection> {
    const registered = opening.then((connection) => {
      this.#connections.add(connection);
      void connection.ended.then(() => this.#connections.delete(connection));
      return connection;
    });
    this.#pendingConnections.add(registered);
    registered.catch(() => {}).finally(() => this.#pendingConnections.delete(registered));
    return this.#aborter.guard(registered);
  }

  checkMemory(): void {
    const error = this.#watchdog.findMemoryError();
    if (!error) return;
    this.#abort(error);
    throw error;
  }

  /** Called when a limit is exceeded. Terminating the backends is the only sure way to stop a runaway statement. */
  #abort(error: Error): void {
    this.#aborter.abort(error);
    this.#endConnections().catch(() => {});
  }

  async #endConnections(): Promise<void> {
    await Promise.allSettled(this.#pendingConnections);
    const connections = [...this.#connections];
    const processes = connections.map(({ process }) => process);
    await terminateBackends(this.#openedServer.admin, processes);
    for (const connection of connections) connection.close();
    await Promise.all(connections.map(({ ended }) => ended));
    await waitForExit(this.#openedServer.admin, processes, () => this.#pause());
  }

  /** Reconnects first if the admin connection is lost. That assigns a new run id, so the old one is read beforehand. */
  async #cleanUp(): Promise<void> {
    const { runId } = this.#openedServer;
    if (this.#openedServer.admin.isLost) this.#openedServer = await this.open();
    await this.#endConnections();
    if (!this.#hasObjects) return;
    const { admin, facts } = this.#openedServer;
    await admin.runInternal('ROLLBACK');
    if (this.options.isTemporary)
      await admin.runInternal(dropSchemasSql([...this.#databases.values()].flatMap(({ schemas }) => schemas.all)));
    await dropRun(admin, runId, facts.hasSeparateRoles);
    if ([...this.#databases.values()].some(({ schemas }) => schemas.keepsNames))
      await admin.runInternal(restoreBuiltInsSql);
    await releaseExtensions(admin, this.#databases.values());
  }

  #pause(): Promise<void> {
    return new Promise((resolve) => void this.options.host.setTimer(pollMilliseconds, resolve));
  }
}

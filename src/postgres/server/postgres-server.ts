import { assert, Bug, present } from '../../base/assert.js';
import type { Host } from '../../base/host.js';
import { limits } from '../../base/limits.js';
import { type Instant, scenarioStart } from '../../base/time.js';
import type { TypedTable } from '../catalogue.js';
import type { Database, DatabaseServer, Replica, SavedState, Session, TableRows } from '../ports.js';
import { EngineRefusal } from '../ports.js';
import { type EngineLimits, Watchdog } from '../watchdog.js';
import type { ServerAddress } from './address.js';
import { Calls } from './calls.js';
import type { ServerConnection } from './connection.js';
import { defineDatabase } from './define.js';
import { Replicas } from './replicas.js';
import { followIds, type RunContext } from './run-context.js';
import { RunNames } from './run-names.js';
import { runSchemaSql } from './run-schema.js';
import { dropRun, haveEnded, terminate } from './runs.js';
import type { ServerFacts } from './server-facts.js';
import { type DatabaseState, ServerSession } from './server-session.js';
import { Shown } from './shown.js';
import { Stop } from './stop.js';
import { readTables, TableLocked } from './tables.js';
import { ServerUnavailable } from './unavailable.js';

export interface ServerOptions {
  /** Provides the timers for time limits and polling. */
  readonly host: Host;
  /** Overrides for `limits.engine`. */
  readonly limits?: Partial<EngineLimits> | undefined;
}

/** The engine's admin connection, and the facts about its server. */
export interface OpenedServer {
  readonly views: ServerConnection;
  readonly facts: ServerFacts;
  /** The run's id: eight hexadecimal digits. */
  readonly run: string;
}

const restMilliseconds = 1;

/**
 * The engine for a real PostgreSQL server. Each session has its own connection, so transactions overlap and statements
 * wait for locks natively. A run keeps its objects in separate schemas and roles, which `reset` and `close` drop; it
 * changes nothing else on the server. Requests run one at a time, in call order. After a time limit is exceeded or the
 * server is lost, every request rejects until the next reset.
 */
export class PostgresServer implements DatabaseServer {
  readonly #stop = new Stop();
  readonly #watchdog: Watchdog;
  readonly #bounds: EngineLimits;
  readonly #connections = new Set<ServerConnection>();
  readonly #opening = new Set<Promise<unknown>>();
  readonly #databases = new Map<string, DatabaseState>();
  #opened: OpenedServer;
  #calls: Calls;
  #clock: Instant = scenarioStart;
  /** Resolves when all queued requests have finished. */
  #last: Promise<unknown> = Promise.resolve();
  /** Whether the run has created objects that a reset must drop. */
  #used = false;
  #closing: Promise<void> | null = null;

  /** Use `openPostgres` to create one. */
  constructor(
    readonly address: ServerAddress,
    opened: OpenedServer,
    readonly open: () => Promise<OpenedServer>,
    readonly options: ServerOptions,
  ) {
    this.#opened = opened;
    this.#bounds = { ...limits.engine, ...options.limits };
    this.#watchdog = new Watchdog(options.host, this.#bounds, (error) => this.#giveUp(error));
    this.#calls = this.#newCalls();
  }

  get facts(): ServerFacts {
    return this.#opened.facts;
  }

  createDatabase(name: string, definition: string): Promise<Database> {
    return this.#do(async () => {
      const { run } = this.#calls;
      const { names } = run;
      const database = this.#enter(name, definition, false);
      if (!this.#used) {
        this.#used = true;
        await this.#stop.guard(run.views.runInternal(runSchemaSql(names.shared)));
        await followIds(run, 'xid');
      }
      const initial = await defineDatabase(run, database, definition);
      await followIds(run, definition);
      return this.#database(database, initial);
    });
  }

  createReplica(name: string, primary: string): Promise<Replica> {
    return this.#do(async () => {
      const { replicas } = this.#calls;
      const original = present(this.#databases.get(primary), `database ${primary}`);
      const database = this.#enter(name, original.definition, true);
      const initial = await replicas.create(database, original);
      return {
        ...this.#database(database, initial),
        replay: (count) => this.#do(() => replicas.replay(name, count)),
      };
    });
  }

  #enter(name: string, definition: string, readOnly: boolean): DatabaseState {
    assert(!this.#databases.has(name), `database ${name} already exists`);
    assert(this.#databases.size < limits.databases, `more than ${limits.databases} databases`);
    const { names, facts } = this.#calls.run;
    const roles = facts.ownRoles ? names.roles(this.#databases.size + 1) : null;
    const schema = names.schemaOf(name);
    const database = { name, schema, definition, readOnly, roles, tables: [], columnTypes: new Map() };
    this.#databases.set(name, database);
    return database;
  }

  #database(state: DatabaseState, initial: readonly TypedTable[]): Database {
    return {
      name: state.name,
      initial: this.#shown(initial),
      session: (session) => this.#session(session, state),
      tables: () => this.#do(() => this.#tables(state)),
    };
  }

  #newCalls(): Calls {
    const run = this.#context();
    return new Calls(run, new Replicas(run));
  }

  setClock(now: Instant): void {
    this.#clock = now;
  }

  /** Not supported: restoring rows must bypass foreign keys and triggers, which only a superuser may do. */
  save(): Promise<SavedState> {
    return Promise.reject(new EngineRefusal('saved-state', []));
  }

  restore(_state: SavedState): Promise<void> {
    return Promise.reject(new EngineRefusal('saved-state', []));
  }

  /** @throws ServerUnavailable if the connection was lost and reconnecting fails. */
  reset(): Promise<void> {
    return this.#next(async () => {
      if (this.#closing) this.#stop.check();
      await this.#cleanUp();
      this.#used = false;
      this.#databases.clear();
      this.#clock = scenarioStart;
      this.#calls = this.#newCalls();
      this.#stop.forget();
      this.#watchdog.scenarioBegins();
    });
  }

  /** Terminates every session and drops the run's objects. Safe to call at any time, and more than once. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#stop.now(new Bug('the database server is closed'));
    await this.#last;
    // If the server is unreachable, the next run cleans up instead.
    await this.#cleanUp().catch(() => {});
    const { views } = this.#opened;
    views.leave();
    await views.ended;
  }

  /** Runs `act` after all earlier requests, even if they failed. */
  #next<T>(act: () => Promise<T>): Promise<T> {
    const result = this.#last.then(act);
    this.#last = result.catch(() => {});
    return result;
  }

  /** Queues a scenario's request under the time limits. It rejects if the run has been aborted. */
  #do<T>(act: () => Promise<T>): Promise<T> {
    return this.#next(async () => {
      this.#stop.check();
      this.#watchdog.statementBegins();
      try {
        return await act();
      } catch (error) {
        if (error instanceof ServerUnavailable) this.#stop.now(error);
        throw this.#stop.error ?? error;
      } finally {
        this.#watchdog.rests();
      }
    });
  }

  #context(): RunContext {
    const { views, facts, run } = this.#opened;
    const { host } = this.options;
    const names = new RunNames(run);
    return {
      ...{ address: this.address, facts, names, shown: new Shown(names), views, host },
      ...{ stop: this.#stop, bounds: this.#bounds },
      now: () => this.#clock,
      rest: () => this.#rest(),
      connect: (opening) => this.#connect(opening),
    };
  }

  #session(name: string, database: DatabaseState): Session {
    const calls = this.#calls;
    const ask = <T>(act: () => Promise<T>) =>
      this.#do(() => {
        assert(calls === this.#calls, `session ${name} was used after a reset`);
        return act();
      });
    const session: ServerSession = new ServerSession(name, database, {
      call: (_, call) => ask(() => calls.call(session, call)),
      cancel: (_, code, message) => ask(() => calls.cancel(session, code, message)),
      uncommitted: () => ask(() => calls.uncommitted(session)),
      close: () => ask(() => calls.close(session)),
    });
    calls.sessions.push(session);
    return session;
  }

  async #tables(database: DatabaseState): Promise<TableRows[]> {
    const { views } = this.#calls.run;
    for (;;) {
      try {
        return this.#shown(await this.#stop.guard(readTables(views, database.tables)));
      } catch (error) {
        if (!(error instanceof TableLocked)) throw error;
        const holders = await this.#calls.lockersOf(database);
        if (holders.length > 0) throw new EngineRefusal('locked-table', holders);
        // No session holds the lock, so it is a brief one, such as autovacuum's. Retry.
        await this.#rest();
      }
    }
  }

  #shown(tables: readonly TypedTable[]): TableRows[] {
    return tables.map(({ table, result }) => {
      const { columns, rows } = this.#calls.run.shown.result(result);
      return { table, columns, rows };
    });
  }

  async #connect(opening: Promise<ServerConnection>): Promise<ServerConnection> {
    const entered = opening.then((connection) => {
      this.#connections.add(connection);
      void connection.ended.then(() => this.#connections.delete(connection));
      return connection;
    });
    this.#opening.add(entered);
    entered.catch(() => {}).finally(() => this.#opening.delete(entered));
    return this.#stop.guard(entered);
  }

  /** Called when a limit is exceeded. Terminating the backends is the only sure way to stop a runaway statement. */
  #giveUp(error: Error): void {
    this.#stop.now(error);
    this.#endConnections().catch(() => {});
  }

  async #endConnections(): Promise<void> {
    await Promise.allSettled(this.#opening);
    const { views } = this.#opened;
    const connections = [...this.#connections];
    const processes = connections.map(({ process }) => process);
    await terminate(views, processes);
    for (const connection of connections) connection.leave();
    await Promise.all(connections.map(({ ended }) => ended));
    await haveEnded(views, processes, () => this.#rest());
  }

  /** Reconnects first if the admin connection is lost. That assigns a new run id, so the old one is read beforehand. */
  async #cleanUp(): Promise<void> {
    const { run } = this.#opened;
    if (this.#opened.views.lost) this.#opened = await this.open();
    await this.#endConnections();
    if (!this.#used) return;
    const { views, facts } = this.#opened;
    await views.runInternal('ROLLBACK');
    await dropRun(views, run, facts.ownRoles);
  }

  #rest(): Promise<void> {
    return new Promise((resolve) => void this.options.host.later(restMilliseconds, resolve));
  }
}

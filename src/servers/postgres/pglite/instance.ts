import { assert, present } from '../../../common/base/assert.js';
import { limits as defaultLimits } from '../../../common/base/limits.js';
import { type Instant, scenarioStart } from '../../../common/base/time.js';
import type { RowChange } from '../../../common/model/sql.js';
import { CaptureReader } from '../changes/capture-reader.js';
import { CommitLog } from '../changes/commit-log.js';
import { PgliteReplicas } from '../changes/pglite-replicas.js';
import type { InitialTable } from '../database.js';
import { type ConversionResult, EngineRefusal, type SavedState, type TableRows } from '../database.js';
import { checkDefinition } from '../definition-failed.js';
import type { Conversion } from '../driver/binary-format.js';
import type { ReplyLimits } from '../reply-reader.js';
import { keepBuiltInTypes, ServerIds } from '../server-ids.js';
import type { SessionCall } from '../session-call.js';
import { convertValue } from '../sessions/convert-value.js';
import { Parking } from '../sessions/parking.js';
import { SessionScheduler } from '../sessions/session-scheduler.js';
import { newSessionState, type SessionState } from '../sessions/session-state.js';
import { findExclusiveHolders } from '../sessions/table-locks.js';
import { type ResumedCall, WaitQueue, type WorkerCallResult } from '../sessions/wait-queue.js';
import type { DatabaseRoles } from '../setup-sql.js';
import { dropExtensionsSql } from '../sql/extensions.js';
import { identifier } from '../sql/quote.js';
import { usesTransactionIds } from '../sql/transaction-ids.js';
import type { Backend } from './backend.js';
import { BackendIdentity } from './backend-identity.js';
import { bootstrapSql, databaseRoles } from './bootstrap.js';
import { type DatabaseState, installCapture, newDatabaseState, readTables } from './database-state.js';
import { defineDatabase } from './define.js';
import { removeLeftovers } from './leftovers.js';
import { RestartPolicy } from './restart-policy.js';
import { createsOnlyTables, ReusableDatabases } from './reusable-databases.js';
import { SavedRows } from './saved-state.js';

/**
 * The server inside the worker thread, which multiplexes databases and sessions over PGlite's single backend. Before
 * running a session's statement, it parks (suspends) any other open transaction and switches the role and search path.
 * See ../sessions/README.md.
 */
export class Instance {
  readonly #sessions = new Map<number, SessionState>();
  readonly #databases = new Map<string, DatabaseState>();
  readonly #ids = new ServerIds();
  readonly #reusable: ReusableDatabases;
  /** Whether a reset has anything to remove. */
  #used = false;
  readonly #restartPolicy = new RestartPolicy();
  #clock: Instant = scenarioStart;
  readonly #savedRows: SavedRows;
  readonly #identity: BackendIdentity;
  readonly #captureReader: CaptureReader;
  readonly #replicas: PgliteReplicas;
  readonly #parking: Parking;
  readonly #scheduler: SessionScheduler;
  readonly #waitQueue: WaitQueue;
  readonly #limits: ReplyLimits;

  constructor(
    readonly backend: Backend,
    bootstrapped: boolean,
    limits: ReplyLimits,
  ) {
    this.#limits = { ...limits };
    if (!bootstrapped) backend.runInternal(bootstrapSql);
    this.#reusable = new ReusableDatabases(backend);
    this.#savedRows = new SavedRows(backend, this.#databases);
    this.#identity = new BackendIdentity(backend);
    const log = new CommitLog();
    this.#captureReader = new CaptureReader(backend, this.#identity, this.#ids, (database, rows) => {
      // Mark it right away: the call may still be refused, when it resumes another statement.
      if (rows.length > 0) this.#savedRows.markChanged(database);
      log.add(database, rows, this.#clock);
    });
    const stateOf = (database: string) => this.#database(database);
    const context = { backend, identity: this.#identity, captureReader: this.#captureReader, stateOf };
    this.#replicas = new PgliteReplicas(context, log);
    this.#parking = new Parking(backend, this.#identity, this.#captureReader, stateOf);
    const services = {
      ...context,
      limits: this.#limits,
      parking: this.#parking,
      ids: this.#ids,
      sessions: this.#sessions,
      now: () => this.#clock,
    };
    this.#scheduler = new SessionScheduler(services);
    this.#waitQueue = new WaitQueue(services, this.#scheduler);
  }

  /** A database is a schema with its own roles, so PostgreSQL itself denies access to others. Returns its tables. */
  createDatabase(name: string, definition: string): InitialTable[] {
    this.#asServer();
    assert(!this.#databases.has(name), `database ${name} already exists`);
    const roles = this.#nextRoles();
    if (this.#databases.size === 0) this.#ids.begin(() => this.backend.waitDetector.nextXid());
    if (usesTransactionIds(definition)) this.#ids.recordLiterals(definition);
    this.#used = true;
    this.#savedRows.markChanged(name);
    const reused = this.#reusable.take(name, definition, roles);
    if (reused) {
      this.#databases.set(name, reused);
      return this.#read(reused);
    }
    const database = this.#register(name, definition, roles, false);
    this.#restartPolicy.recordSql(definition);
    const refused = checkDefinition(name, definition);
    if (refused) throw refused;
    this.#define(name, definition);
    database.tables = installCapture(this.backend, name, roles);
    const initial = this.#read(database);
    database.reusable = createsOnlyTables(definition) && initial.every(({ rows }) => rows.length === 0);
    return initial;
  }

  /** A replica is a copy of the primary's schema and rows that afterwards changes only through {@link replay}. */
  createReplica(name: string, primary: string): InitialTable[] {
    this.#asServer();
    this.#reusable.drop();
    const original = this.#database(primary);
    original.reusable = false;
    const replica = this.#register(name, original.definition, this.#nextRoles(), true);
    this.#replicas.create(name, primary, () => this.#define(name, original.definition));
    replica.tables = original.tables.map((table) => ({
      name: table.name,
      source: table.source.replace(`${identifier(primary)}.`, `${identifier(name)}.`),
    }));
    return this.#read(replica);
  }

  replay(name: string, count: number): RowChange[][] {
    this.#asServer();
    this.#savedRows.markChanged(name);
    return this.#replicas.replay(name, count);
  }

  #nextRoles(): DatabaseRoles {
    const roles = databaseRoles[this.#databases.size];
    assert(roles !== undefined, `more than ${defaultLimits.databases} databases`);
    return roles;
  }

  #register(name: string, definition: string, roles: DatabaseRoles, readOnly: boolean): DatabaseState {
    const database = newDatabaseState(definition, roles, readOnly);
    this.#databases.set(name, database);
    this.#restartPolicy.recordDatabase();
    return database;
  }

  #define(name: string, definition: string): void {
    const { owner: role } = this.#database(name).roles;
    this.backend.clock.now = this.#clock;
    defineDatabase(this.#identity, { database: name, role }, definition, this.#limits);
  }

  openSession(id: number, database: string, name: string, isDriver: boolean): void {
    if (isDriver) this.backend.reportSettings();
    this.#sessions.set(id, newSessionState(id, name, database, this.#database(database), isDriver));
  }

  convert(id: number, conversion: Conversion): ConversionResult<string> {
    return convertValue(this.#scheduler, this.#session(id), conversion);
  }

  call(id: number, call: SessionCall): WorkerCallResult {
    const session = this.#session(id);
    assert(session.blocked === null, `the statement of ${session.name} is blocked`);
    this.#restartPolicy.recordSql(call.text);
    session.settings.recordSql(call.text, call.parameters);
    if (this.#database(session.database).usesTransactionIds || usesTransactionIds(call.text))
      this.#ids.recordLiterals(call.text, ...call.parameters);
    this.#reusable.drop();
    this.#waitQueue.checkQueueJump(session, call);
    const turn = this.#scheduler.run(session, call, this.#clock);
    const { result, releasesLocks } = turn.wait
      ? this.#waitQueue.block(session, call, turn.wait, this.#clock)
      : {
          result: { ...turn.result, answer: present(turn.result.answer, 'answer') },
          releasesLocks: turn.releasesLocks,
        };
    if (releasesLocks) this.#waitQueue.wakeWaitersOf(session);
    return { ...result, resumed: this.#resume() };
  }

  /** Fails the blocked statement of session `id` with the given error. */
  cancel(id: number, code: string, message: string): ResumedCall[] {
    const ended = this.#waitQueue.cancel(this.#session(id), code, message, this.#clock);
    return [ended, ...this.#resume()];
  }

  uncommitted(id: number): RowChange[] {
    const { name, database, transaction, blocked } = this.#session(id);
    assert(blocked === null, `the statement of ${name} is blocked`);
    const { image } = transaction ?? {};
    if (!transaction || image?.aborted) return [];
    const rows = image ? image.levels.flatMap(({ changes }) => changes) : this.#captureReader.uncommitted();
    // An aborted transaction cannot be read, and its changes will never become visible.
    return rows === null ? [] : this.#captureReader.changes(rows, database, this.#database(database));
  }

  closeSession(id: number): ResumedCall[] {
    const session = this.#sessions.get(id);
    if (!session) return [];
    this.#scheduler.rollBack(session);
    this.#sessions.delete(id);
    this.#identity.release(id);
    this.#waitQueue.wakeWaitersOf(session);
    return this.#resume();
  }

  /** Resumes the statements that are no longer blocked, and publishes the replication positions. */
  #resume(): ResumedCall[] {
    const resumed = this.#waitQueue.resume();
    this.#replicas.publishPositions(this.#scheduler.isOpen);
    return resumed;
  }

  tables(database: string): TableRows[] {
    this.#asServer();
    const lockers = findExclusiveHolders(database, this.#sessions.values());
    if (lockers.length > 0) throw new EngineRefusal('locked-table', lockers);
    this.backend.checkAlive();
    return this.#read(this.#database(database)).map(({ types, ...table }) => table);
  }

  #read({ tables, columnTypes }: DatabaseState): InitialTable[] {
    return readTables(this.backend, tables).map(({ table, result }) => {
      columnTypes.set(table, result.types);
      const { columns, rows } = this.#ids.renumberResult(result);
      return { table, columns, rows, types: keepBuiltInTypes(result.types) };
    });
  }

  setClock(now: Instant): void {
    this.#clock = now;
  }

  setLimits(limits: ReplyLimits): void {
    // All parts of the instance share this object.
    Object.assign(this.#limits, limits);
  }

  save(): SavedState {
    this.#asServer();
    return { ...this.#savedRows.save(), numbers: this.#ids.save() };
  }

  /** Rolls back every open transaction and restores a state from {@link save}. */
  restore(state: SavedState): void {
    for (const session of this.#sessions.values()) {
      this.#scheduler.rollBack(session);
      // All transactions end together, so no blocked statement resumes.
      session.blocked = null;
      session.settings.clear();
    }
    this.backend.snapshots.retain([]);
    this.#asServer();
    this.#savedRows.restore(state);
    this.#ids.restore(state.numbers);
  }

  /** Ends all sessions and removes all databases. Returns false if the thread must be replaced instead. */
  reset(): boolean {
    if (this.#restartPolicy.needsRestart) return false;
    // A scenario without a database moves the clock too.
    this.#clock = scenarioStart;
    // An unused server has nothing to remove, and the first catalog query is slow.
    if (!this.#used) return true;
    this.#scheduler.reset();
    this.#sessions.clear();
    this.#identity.clear();
    removeLeftovers(this.backend, this.#reusable.recycle(this.#databases));
    if (this.#identity.databasesWithExtensions.size > 0) this.backend.runInternal(dropExtensionsSql);
    this.#identity.databasesWithExtensions.clear();
    this.#databases.clear();
    this.#savedRows.reset();
    this.#parking.reset();
    this.#captureReader.reset();
    this.#replicas.reset();
    this.#ids.reset();
    this.#restartPolicy.recordReset();
    this.#used = false;
    return true;
  }

  #database(name: string): DatabaseState {
    return present(this.#databases.get(name), `database ${name}`);
  }

  #session(id: number): SessionState {
    return present(this.#sessions.get(id), `session ${id}`);
  }

  /** Parks any open transaction and switches to the server's role. */
  #asServer(): void {
    this.#scheduler.parkActive();
    this.#identity.clear();
  }
}

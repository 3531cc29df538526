import { assert, present } from '../../base/assert.js';
import { limits } from '../../base/limits.js';
import { type Instant, scenarioStart } from '../../base/time.js';
import type { RowChange } from '../../model/sql.js';
import { bootstrapSql, type DatabaseRoles, databaseRoles } from '../bootstrap.js';
import { captureChanges, type DatabaseState, newState, readTables } from '../catalogue.js';
import { Captured } from '../changes/captured.js';
import { CommitLog } from '../changes/commit-log.js';
import { Replicas } from '../changes/replicas.js';
import { failureOfDefinition, refusalOfDefinition } from '../definition-failed.js';
import { EngineRefusal, type Executed, type SavedState, type TableRows } from '../ports.js';
import type { AnswerBounds } from '../reply-reader.js';
import { ServerIds } from '../server-ids.js';
import type { SessionCall } from '../session-call.js';
import { Parking } from '../sessions/parking.js';
import { SessionScheduler } from '../sessions/session-scheduler.js';
import type { SessionState } from '../sessions/session-state.js';
import { lockersOf } from '../sessions/table-locks.js';
import { type Ended, Waiting } from '../sessions/waiting.js';
import { identifier } from '../sql/quote.js';
import type { Backend } from './backend.js';
import { BackendIdentity } from './backend-identity.js';
import { removeLeftovers } from './leftovers.js';
import { makesTablesOnly, ReusableDatabases } from './reusable-databases.js';
import { SavedRows } from './saved-state.js';
import { Wear } from './wear.js';

/** What a call came to; the sessions of what it has let go on are numbers here. */
export interface Turned extends Omit<Executed, 'resumed'> {
  readonly resumed: readonly Ended[];
}

/**
 * Databases and sessions over the one backend that PGlite has. Before a session's statement the backend is given that
 * session's role and search path; while another one has a transaction open, that is parked before.
 */
export class Instance {
  readonly #sessions = new Map<number, SessionState>();
  readonly #databases = new Map<string, DatabaseState>();
  readonly #ids = new ServerIds();
  readonly #standing: ReusableDatabases;
  /** Whether there is anything that a reset would have to remove. */
  #used = false;
  readonly #wear = new Wear();
  #clock: Instant = scenarioStart;
  readonly #saved: SavedRows;
  readonly #identity: BackendIdentity;
  readonly #captured: Captured;
  readonly #replicas: Replicas;
  readonly #parking: Parking;
  readonly #turns: SessionScheduler;
  readonly #waiting: Waiting;
  readonly #bounds: AnswerBounds;

  constructor(
    readonly backend: Backend,
    bootstrapped: boolean,
    bounds: AnswerBounds,
  ) {
    this.#bounds = { ...bounds };
    if (!bootstrapped) backend.runInternal(bootstrapSql);
    this.#standing = new ReusableDatabases(backend);
    this.#saved = new SavedRows(backend, this.#databases);
    this.#identity = new BackendIdentity(backend);
    const log = new CommitLog();
    this.#captured = new Captured(backend, this.#identity, this.#ids, (database, rows) =>
      log.add(database, rows, this.#clock),
    );
    const stateOf = (database: string) => this.#database(database);
    this.#replicas = new Replicas({ backend, identity: this.#identity, captured: this.#captured, stateOf }, log);
    this.#parking = new Parking(backend, this.#identity, this.#captured, stateOf);
    const shared = {
      ...{
        backend,
        bounds: this.#bounds,
        stateOf,
        identity: this.#identity,
        captured: this.#captured,
        parking: this.#parking,
      },
      ...{ ids: this.#ids, sessions: this.#sessions, now: () => this.#clock },
    };
    this.#turns = new SessionScheduler(shared);
    this.#waiting = new Waiting(shared, this.#turns);
  }

  /** A schema with roles of its own: PostgreSQL itself then refuses a look into another database. Answers its tables. */
  createDatabase(name: string, definition: string): TableRows[] {
    this.#asServer();
    assert(!this.#databases.has(name), `there is a database ${name} already`);
    const roles = this.#nextRoles();
    if (this.#databases.size === 0) this.#ids.begin(() => this.backend.waits.nextXid());
    this.#ids.follow(definition);
    this.#used = true;
    this.#saved.changed(name);
    const standing = this.#standing.take(name, definition, roles);
    if (standing) {
      this.#databases.set(name, standing);
      return this.#read(standing);
    }
    const database = this.#enter(name, definition, roles, false);
    this.#wear.runs(definition);
    const refused = refusalOfDefinition(name, definition);
    if (refused) throw refused;
    this.#define(name, definition);
    return this.#made(name, database);
  }

  /** A schema that is defined like that of `primary`, holds the same rows, and only repeats from then on. */
  createReplica(name: string, primary: string): TableRows[] {
    this.#asServer();
    this.#standing.drop();
    const original = this.#database(primary);
    original.mayStand = false;
    const replica = this.#enter(name, original.definition, this.#nextRoles(), true);
    this.#replicas.create(name, primary, () => this.#define(name, original.definition));
    replica.tables = original.tables.map((table) => ({
      name: table.name,
      source: table.source.replace(`${identifier(primary)}.`, `${identifier(name)}.`),
    }));
    return this.#read(replica);
  }

  replay(name: string, count: number): RowChange[][] {
    this.#asServer();
    this.#saved.changed(name);
    return this.#replicas.replay(name, count);
  }

  #nextRoles(): DatabaseRoles {
    const roles = databaseRoles[this.#databases.size];
    assert(roles !== undefined, `more than ${limits.databases} databases`);
    return roles;
  }

  #enter(name: string, definition: string, roles: DatabaseRoles, readOnly: boolean): DatabaseState {
    const database = newState(definition, roles, readOnly);
    this.#databases.set(name, database);
    this.#wear.makesDatabase();
    return database;
  }

  #made(name: string, database: DatabaseState): TableRows[] {
    database.tables = captureChanges(this.backend, name, database.roles);
    const initial = this.#read(database);
    database.mayStand = makesTablesOnly(database.definition) && initial.every(({ rows }) => rows.length === 0);
    return initial;
  }

  #define(name: string, definition: string): void {
    const { owner: role } = this.#database(name).roles;
    this.backend.runInternal(`CREATE SCHEMA ${identifier(name)} AUTHORIZATION ${role}`);
    this.#identity.give({ owner: 'definition', database: name, role, readOnly: false, clock: this.#clock });
    const { results, failure, status } = this.backend.script(definition, this.#bounds);
    if (failure) this.backend.checkAlive();
    if (status !== 'I') this.backend.runInternal('ROLLBACK');
    this.#asServer();
    const failed = failureOfDefinition(name, definition, { done: results.length, failure, open: status !== 'I' });
    if (failed) throw failed;
  }

  openSession(id: number, database: string, name: string): void {
    this.#sessions.set(id, { id, name, database, transaction: null, prepared: null, blocked: null, place: null });
  }

  call(id: number, call: SessionCall): Turned {
    const session = this.#session(id);
    assert(session.blocked === null, `the statement of ${session.name} waits`);
    this.#wear.runs(call.text);
    this.#ids.follow(call.text, ...call.parameters);
    this.#standing.drop();
    this.#waiting.check(session, call);
    const turn = this.#turns.run(session, call, this.#clock);
    const { outcome, releases } = turn.wait
      ? this.#waiting.block(session, call, turn.wait, this.#clock)
      : { outcome: { ...turn.executed, answer: present(turn.executed.answer, 'answer') }, releases: turn.releases };
    this.#waiting.committed(session.database, outcome.changes);
    if (releases) this.#waiting.released(session);
    const resumed = this.#resume();
    if (outcome.changes.length > 0) this.#saved.changed(session.database);
    return { ...outcome, resumed };
  }

  /** The statement that `id` waits with ends with an error. */
  cancel(id: number, code: string, message: string): Ended[] {
    const ended = this.#waiting.cancel(this.#session(id), code, message, this.#clock);
    return [ended, ...this.#resume()];
  }

  uncommitted(id: number): RowChange[] {
    const { name, database, transaction, blocked } = this.#session(id);
    assert(blocked === null, `the statement of ${name} waits`);
    const { image } = transaction ?? {};
    if (!transaction || image?.aborted) return [];
    const rows = image ? image.levels.flatMap(({ changes }) => changes) : this.#captured.uncommitted();
    // In an aborted transaction nothing can be read, and nothing of it will ever be seen.
    return rows === null ? [] : this.#captured.changes(rows, database, this.#database(database));
  }

  closeSession(id: number): Ended[] {
    const session = this.#sessions.get(id);
    if (!session) return [];
    this.#turns.drop(session);
    this.#sessions.delete(id);
    this.#identity.leave(id);
    this.#waiting.released(session);
    return this.#resume();
  }

  /** Resumes the waiting statements that can go on, and tells the replicas what has been committed. */
  #resume(): Ended[] {
    const resumed = this.#waiting.resume();
    for (const { session, changes } of resumed) {
      if (changes.length > 0) this.#saved.changed(this.#session(session).database);
    }
    this.#replicas.tell(this.#turns.isOpen);
    return resumed;
  }

  tables(database: string): TableRows[] {
    this.#asServer();
    const lockers = lockersOf(database, this.#sessions.values());
    if (lockers.length > 0) throw new EngineRefusal('locked-table', lockers);
    this.backend.checkAlive();
    return this.#read(this.#database(database));
  }

  #read({ tables, columnTypes }: DatabaseState): TableRows[] {
    return readTables(this.backend, tables).map(({ table, result }) => {
      columnTypes.set(table, result.types);
      const { columns, rows } = this.#ids.inResult(result);
      return { table, columns, rows };
    });
  }

  setClock(now: Instant): void {
    this.#clock = now;
  }

  setLimits(bounds: AnswerBounds): void {
    // All parts of the instance share this object.
    Object.assign(this.#bounds, bounds);
  }

  save(): SavedState {
    this.#asServer();
    return { ...this.#saved.save(), numbers: this.#ids.save() };
  }

  /** Rolls back every open transaction, and brings back what {@link save} has found. */
  restore(state: SavedState): void {
    for (const session of this.#sessions.values()) {
      this.#turns.drop(session);
      // All end at once, so that a statement that waits for one of them does not go on.
      session.blocked = null;
    }
    this.#asServer();
    this.#saved.restore(state);
    this.#ids.restore(state.numbers);
  }

  /**
   * Ends every session and removes every database. Returns whether the server is as good as new then; one that is not
   * has to be thrown away.
   */
  reset(): boolean {
    if (this.#wear.isTooMuch) return false;
    // A server that nobody has used has nothing to remove, and the first look at the catalogue is slow.
    if (!this.#used) return true;
    this.#turns.reset();
    this.#sessions.clear();
    this.#identity.clear();
    removeLeftovers(this.backend, this.#standing.leave(this.#databases));
    this.#databases.clear();
    this.#saved.reset();
    this.#parking.reset();
    this.#captured.reset();
    this.#replicas.reset();
    this.#ids.reset();
    this.#clock = scenarioStart;
    this.#wear.resets();
    this.#used = false;
    return true;
  }

  #database(name: string): DatabaseState {
    return present(this.#databases.get(name), `database ${name}`);
  }

  #session(id: number): SessionState {
    return present(this.#sessions.get(id), `session ${id}`);
  }

  /** Gives the backend to the server itself: what a session has open is parked. */
  #asServer(): void {
    this.#turns.makeRoom();
    this.#identity.clear();
  }
}

import { assert, assertDefined } from '../../../common/base/assert.ts';
import { limits as defaultLimits } from '../../../common/base/limits.ts';
import { type Instant, scenarioStart } from '../../../common/base/time.ts';
import type { Row, RowChange } from '../../../common/model/sql.ts';
import type { Cluster } from '../backends/cluster.ts';
import { PgliteReplicas } from '../changes/pglite-replicas.ts';
import { toRowChanges } from '../changes/row-changes.ts';
import {
  type ConversionResult,
  type Description,
  type InitialTable,
  type InspectedSession,
  type Inspection,
  type SavedState,
  type SessionScope,
  type TableRows,
  UnsupportedError,
} from '../database.ts';
import { type Conversion, toConversionResult } from '../driver/binary-format.ts';
import { firstStableId, RelocatedIds } from '../relocated-ids.ts';
import type { ReplyLimits } from '../reply-reader.ts';
import { SchemaMap, SchemaRegistry } from '../schemas/schema-map.ts';
import { SessionSql } from '../schemas/session-sql.ts';
import { keepBuiltInTypes, ServerIds } from '../server-ids.ts';
import type { SessionCall } from '../session-call.ts';
import type { DatabaseRoles } from '../setup-sql.ts';
import { adaptDefinition } from '../sql/adapted-sql.ts';
import { dropExtensionsSql } from '../sql/extensions.ts';
import { usesTransactionIds } from '../sql/transaction-ids.ts';
import { exclusiveLockersQuery } from '../table.ts';
import { BackendPool, endScenarioSql } from './backend-pool.ts';
import { databaseRoles, readerRole } from './bootstrap.ts';
import { Connection } from './connection.ts';
import { type DatabaseState, newDatabaseState, readTables } from './database-state.ts';
import { Definer } from './define.ts';
import { describeOnAdmin } from './describe.ts';
import { EmbeddedSession } from './embedded-session.ts';
import { queries } from './exchange.ts';
import { inspectSerializable, inspectSession } from './inspect.ts';
import { RestartPolicy } from './restart-policy.ts';
import { createsOnlyTables, ReusableDatabases } from './reusable-databases.ts';
import { SavedRows } from './saved-state.ts';
import { type ResumedCall, Scheduler, type WorkerCallResult } from './scheduler.ts';

/** No checkpointer runs, so a reset removes the WAL when it has grown to this size. */
const maxWalBytes = 4 * 1024 * 1024;

const newRegistry = () => new SchemaRegistry(['inbox_sim', 'pg_catalog']);

export interface CreatedSchemas {
  readonly initial: readonly InitialTable[];
  readonly realNames: ReadonlyMap<string, string>;
  readonly writtenPath: readonly string[];
}

function toCreatedSchemas({ schemas }: DatabaseState, initial: readonly InitialTable[]): CreatedSchemas {
  return { initial, realNames: schemas.realNames, writtenPath: schemas.writtenPath };
}

/** The server inside the worker thread. Each session gets a backend; the first backend serves the admin connection. */
export class Instance {
  readonly cluster: Cluster;
  readonly #databases = new Map<string, DatabaseState>();
  readonly #ids = new ServerIds();
  readonly #restartPolicy = new RestartPolicy();
  readonly #limits: ReplyLimits;
  readonly #admin: Connection;
  readonly #pool: BackendPool;
  readonly #scheduler: Scheduler;
  readonly #definer: Definer;
  readonly #reusableDatabases: ReusableDatabases;
  readonly #savedRows: SavedRows;
  readonly #replicas: PgliteReplicas;
  #registry = newRegistry();
  /** Shared by the sessions of invariants, by database. */
  readonly #readers = new Map<string, DatabaseState>();
  #clock: Instant = scenarioStart;
  /** Whether a reset has anything to remove. */
  #hasBeenUsed = false;

  constructor(cluster: Cluster, limits: ReplyLimits) {
    this.cluster = cluster;
    const admin = new Connection(cluster.first);
    admin.backend.setVisible(false);
    admin.backend.setClock(this.#clock);
    this.#admin = admin;
    this.#limits = { ...limits };
    this.#pool = new BackendPool(cluster);
    this.#definer = new Definer(cluster, admin, this.#limits);
    this.#reusableDatabases = new ReusableDatabases(admin);
    this.#savedRows = new SavedRows(admin, this.#databases);
    this.#replicas = new PgliteReplicas(admin);
    this.#scheduler = new Scheduler({
      admin,
      pool: this.#pool,
      ids: this.#ids,
      limits: this.#limits,
      now: () => this.#clock,
      onCommit: (database, captured) => this.#recordCommit(database, captured),
    });
  }

  /** A database has its own schemas and roles, so PostgreSQL itself denies access to others. */
  createDatabase(name: string, definition: string, isOnly: boolean): CreatedSchemas {
    assert(!this.#databases.has(name), `database ${name} already exists`);
    const roles = this.#nextRoles();
    if (this.#databases.size === 0) this.#ids.begin(() => this.cluster.nextTransactionId);
    if (usesTransactionIds(definition)) this.#ids.recordLiterals(definition);
    this.#hasBeenUsed = true;
    this.#savedRows.markChanged(name);
    const reused = this.#reusableDatabases.take(name, definition, roles, isOnly);
    if (reused) {
      this.#databases.set(name, reused);
      this.#registry.claim(name);
      this.#readers.clear();
      return toCreatedSchemas(reused, this.#readTables(reused));
    }
    const database = this.#register(name, definition, roles, { readOnly: false, isOnly });
    this.#restartPolicy.recordDefinition(adaptDefinition(definition));
    this.#definer.define(database);
    const initialTables = this.#readTables(database);
    const hasOnlyOwnName = database.schemas.all.join() === (isOnly ? 'public' : name);
    database.reusable =
      hasOnlyOwnName && createsOnlyTables(definition) && initialTables.every(({ rows }) => rows.length === 0);
    return toCreatedSchemas(database, initialTables);
  }

  /** A replica is a copy of the primary's schema and rows that afterwards changes only through {@link replay}. */
  createReplica(name: string, primary: string): CreatedSchemas {
    this.#reusableDatabases.drop();
    const primaryState = this.#database(primary);
    primaryState.reusable = false;
    const replica = this.#register(name, primaryState.definition, this.#nextRoles(), { readOnly: true, isOnly: false });
    this.#replicas.create(replica, primaryState, () => this.#definer.define(replica));
    return toCreatedSchemas(replica, this.#readTables(replica));
  }

  replay(name: string, count: number): RowChange[][] {
    this.#savedRows.markChanged(name);
    const { primary, commits } = this.#replicas.replay(name, count);
    return commits.map((captured) => this.#toChanges(this.#database(primary), captured));
  }

  openSession(id: number, database: string, name: string, isDriver: boolean, scope?: SessionScope): void {
    const databaseState = this.#database(database);
    const state = scope === 'all-databases' ? this.#asReader(databaseState) : databaseState;
    this.#scheduler.sessions.set(id, new EmbeddedSession(id, name, state, isDriver));
  }

  /** Conversions use a separate session per database, outside any transaction. */
  convert(id: number, { text, type, value }: Conversion): ConversionResult<string> {
    const { name } = this.#session(id).database;
    // The main thread assigns only positive ids.
    const converterId = -1 - [...this.#databases.keys()].indexOf(name);
    const isDriver = false;
    if (!this.#scheduler.sessions.has(converterId)) this.openSession(converterId, name, 'conversions', isDriver);
    const connection = this.#scheduler.connect(this.#session(converterId));
    connection.backend.setClock(this.#clock);
    const mayWait = false;
    connection.send(queries.statement(text, [value], null, [type]), mayWait);
    return toConversionResult(connection.takeReply());
  }

  describe(database: string, statement: string): Description {
    return describeOnAdmin(this.#admin, this.#database(database), statement);
  }

  call(id: number, call: SessionCall): WorkerCallResult {
    const session = this.#session(id);
    this.#restartPolicy.recordStatement(call.text);
    if (session.database.usesTransactionIds || usesTransactionIds(call.text))
      this.#ids.recordLiterals(call.text, ...call.parameters);
    this.#reusableDatabases.drop();
    const { relocated } = this.#ids;
    const parameters = relocated ? call.parameters.map((value) => value && relocated.toReal(value)) : call.parameters;
    const result = this.#scheduler.call(session, { ...call, parameters });
    if (session.connection?.backend.facts.isSerializable) this.#savedRows.keepIndexesSmall();
    this.#savedRows.recordWrites(session.database.name, session.connection?.captured.takeWrittenSize() ?? 0);
    return result;
  }

  /** Fails the blocked statement of session `id` with the given error. */
  cancel(id: number, code: string, message: string): ResumedCall[] {
    return this.#scheduler.cancel(this.#session(id), { code, message });
  }

  uncommitted(id: number): RowChange[] {
    const { name, database, connection, blocked } = this.#session(id);
    assert(blocked === null, `the statement of ${name} is blocked`);
    // As on a server, where an aborted transaction cannot be read.
    return connection?.status === 'T' ? this.#toChanges(database, connection.captured.uncommitted) : [];
  }

  closeSession(id: number): ResumedCall[] {
    const session = this.#scheduler.sessions.get(id);
    return session ? this.#scheduler.close(session) : [];
  }

  inspect(requests: readonly InspectedSession<number>[]): Inspection<number> {
    return {
      sessions: requests.map(({ session, asksForState }) => inspectSession(this.#session(session), asksForState)),
      serializable: inspectSerializable(this.cluster, [...this.#scheduler.sessions.values()]),
      ...(this.#ids.relocated && { nextTransactionId: this.#ids.relocated.next }),
    };
  }

  tables(database: string): TableRows[] {
    this.#checkReadable(database);
    return this.#readTables(this.#database(database)).map(({ types, ...table }) => table);
  }

  setClock(now: Instant): void {
    this.#clock = now;
    this.#admin.backend.setClock(now);
  }

  allowWaits(isAllowed: boolean): void {
    this.#scheduler.allowsWaits = isAllowed;
  }

  relocateTransactionIds(): void {
    // Otherwise the first call would drop them, and use up an id that its replay does not.
    this.#reusableDatabases.drop();
    if (this.cluster.nextTransactionId < firstStableId) {
      this.cluster.skipToTransactionId(firstStableId);
      // Snapshots end at the last finished transaction.
      this.#admin.backend.useTransactionId();
    }
    this.#ids.relocated = new RelocatedIds(() => this.cluster.nextTransactionId);
    this.#hasBeenUsed = true;
  }

  setLimits(limits: ReplyLimits): void {
    // All parts of the instance share this object.
    Object.assign(this.#limits, limits);
  }

  readSequences(): SavedState['sequences'] {
    return this.#savedRows.readSequences();
  }

  save(): SavedState {
    for (const database of this.#databases.keys()) this.#checkReadable(database);
    return { ...this.#savedRows.save(this.#ids.relocated), numbers: this.#ids.save() };
  }

  restore(state: SavedState): void {
    this.#scheduler.disconnectAll();
    this.#savedRows.restore(state, this.#ids.relocated);
    this.#ids.restore(state.numbers);
  }

  /** Ends all sessions and removes all databases. Returns false if the thread must be replaced instead. */
  reset(): boolean {
    if (this.#restartPolicy.needsRestart || this.cluster.hasFailed) return false;
    // A scenario without a database moves the clock too.
    this.setClock(scenarioStart);
    // An unused server has nothing to remove, and the first catalog query is slow.
    if (!this.#hasBeenUsed) return true;
    this.#scheduler.disconnectAll();
    this.#scheduler.sessions.clear();
    this.#pool.endScenario();
    this.#removeDatabases();
    this.#savedRows.reset();
    this.#replicas.reset();
    this.#ids.reset();
    this.#restartPolicy.recordReset();
    this.#hasBeenUsed = false;
    return true;
  }

  /** Drops or empties the schemas. That is enough, because their owners can create nothing outside them. */
  #removeDatabases(): void {
    const admin = this.#admin;
    const hasExtensions = [...this.#databases.values()].some(({ schemas }) => schemas.extensionPath.size > 0);
    const statements = this.#reusableDatabases.recycle(this.#databases);
    if (hasExtensions) statements.push(dropExtensionsSql, 'DROP FUNCTION IF EXISTS inbox_sim.uuid_generate_v4 CASCADE');
    this.#databases.clear();
    this.#registry = newRegistry();
    admin.runInternalBatch([...statements, endScenarioSql]);
    const { rows } = admin.runInternal(`SELECT pg_current_wal_insert_lsn() - (pg_control_checkpoint()).redo_lsn,
      pg_stat_reset(), setval('inbox_sim.uuid', 1, false)`);
    const walBytes = Number(rows[0]?.[0]);
    if (walBytes > maxWalBytes) admin.runInternal('CHECKPOINT');
  }

  #asReader(database: DatabaseState): DatabaseState {
    const reader = this.#readers.get(database.name) ?? {
      ...database,
      roles: { ...database.roles, session: readerRole },
      sql: new SessionSql({
        own: database.schemas,
        readable: [...this.#databases.values()].map(({ schemas }) => schemas),
      }),
    };
    this.#readers.set(database.name, reader);
    return reader;
  }

  #nextRoles(): DatabaseRoles {
    const roles = databaseRoles[this.#databases.size];
    assert(roles !== undefined, `more than ${defaultLimits.databases} databases`);
    return roles;
  }

  #register(
    name: string,
    definition: string,
    roles: DatabaseRoles,
    { readOnly, isOnly }: { readOnly: boolean; isOnly: boolean },
  ): DatabaseState {
    const database = newDatabaseState(new SchemaMap(name, definition, this.#registry, isOnly), roles, readOnly);
    this.#readers.clear();
    this.#databases.set(name, database);
    this.#restartPolicy.recordDatabase();
    this.#pool.recordDatabase();
    return database;
  }

  /** @throws UnsupportedError if reading the database would have to wait. */
  #checkReadable(database: string): void {
    if (!this.#scheduler.hasLockHolders()) return;
    const lockHolders = this.#scheduler.sessionNamesForPids(
      this.#admin.runInternal(exclusiveLockersQuery(this.#database(database).schemas.all)).rows,
    );
    if (lockHolders.length > 0) throw new UnsupportedError('locked-table', lockHolders);
  }

  #readTables({ tables, columnTypes }: DatabaseState): InitialTable[] {
    return readTables(this.#admin, tables).map(({ table, result }) => {
      columnTypes.set(table, result.types);
      const { columns, rows } = this.#ids.renumberResult(result);
      return { table, columns, rows, types: keepBuiltInTypes(result.types) };
    });
  }

  #recordCommit(database: DatabaseState, captured: readonly Row[]): RowChange[] {
    if (captured.length === 0) return [];
    this.#savedRows.markChanged(database.name);
    this.#replicas.recordCommit(database, captured, this.#clock);
    return this.#toChanges(database, captured);
  }

  #toChanges({ name, columnTypes }: DatabaseState, captured: readonly Row[]): RowChange[] {
    return toRowChanges(captured, name, columnTypes, (row, types) => this.#ids.renumberRow(row, types));
  }

  #database(name: string): DatabaseState {
    return assertDefined(this.#databases.get(name), `database ${name}`);
  }

  #session(id: number): EmbeddedSession {
    return assertDefined(this.#scheduler.sessions.get(id), `session ${id}`);
  }
}

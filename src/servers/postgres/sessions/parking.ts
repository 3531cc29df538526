import { Bug, present } from '../../../common/base/assert.js';
import type { Instant } from '../../../common/base/time.js';
import type { Row } from '../../../common/model/sql.js';
import type { TransactionStatus } from '../backend-reply.js';
import type { CaptureReader } from '../changes/capture-reader.js';
import { EngineRefusal } from '../database.js';
import type { Backend } from '../pglite/backend.js';
import type { BackendIdentity } from '../pglite/backend-identity.js';
import type { DatabaseState } from '../pglite/database-state.js';
import { identifier, literal } from '../sql/quote.js';
import { buildRestoreStatements } from './image-sql.js';
import { advisoryLockSql } from './lock-request.js';
import { emptyImage, readImage } from './read-image.js';
import type { PreparedTransaction, SessionState } from './session-state.js';
import { type DatabaseFacts, readTableFacts, type TableFacts } from './table-facts.js';
import { firstStrongMode, modeSql } from './table-locks.js';
import type { TransactionImage } from './transaction-image.js';

/** The rest of `max_prepared_transactions` in bootstrap.ts is for blocked statements outside a transaction. */
const maxPrepared = 15;

/** Also disables foreign key checks. An image already contains the rows and locks that triggers produced. */
const disableTriggersSql = "SELECT pg_catalog.set_config('session_replication_role', 'replica', true)";
const enableTriggersSql = "SELECT pg_catalog.set_config('session_replication_role', 'origin', true)";

/**
 * Lets several sessions have open transactions on one backend. Parking turns the active transaction into a prepared
 * one, so PostgreSQL keeps its locks and hides its rows. A prepared transaction cannot continue, so unparking rolls it
 * back and rebuilds its rows and locks in a new one. No other session runs in between.
 */
export class Parking {
  readonly #facts = new Map<string, DatabaseFacts>();
  readonly #prepared = new Set<SessionState>();
  #lastGid = 0;
  #lastRank = 0;

  constructor(
    readonly backend: Backend,
    readonly identity: BackendIdentity,
    readonly captureReader: CaptureReader,
    readonly stateOf: (database: string) => DatabaseState,
  ) {}

  get preparedCount(): number {
    return this.#prepared.size;
  }

  /** The tables of `database`, read from the catalog on first use. */
  facts(database: string): DatabaseFacts {
    const facts = this.#facts.get(database) ?? readTableFacts(this.backend, database);
    this.#facts.set(database, facts);
    return facts;
  }

  /**
   * Parks the active transaction, which belongs to `session`, and leaves the backend idle. It first saves an image: a
   * copy of the transaction's rows and locks. `addWork` runs after that, so unparking drops its writes and locks. It
   * returns whether there are any.
   * @throws EngineRefusal if parking would change behavior. `requester` names the session that needs the backend.
   */
  park(session: SessionState, status: TransactionStatus, requester: string, addWork?: () => boolean): void {
    const transaction = present(session.transaction, 'open transaction');
    const { backend } = this;
    const aborted = status === 'E';
    if (aborted && transaction.savepoints.length === 0) {
      backend.runInternal('ROLLBACK');
      transaction.tableLocks = [];
      transaction.image = emptyImage(transaction, true);
      return;
    }
    if (backend.waitDetector.keepsSnapshot()) throw new EngineRefusal('isolation', [requester, session.name]);
    const hasXid = backend.waitDetector.nextXid() > transaction.firstXid;
    if (transaction.isUntouched && !hasXid && !aborted && !addWork) {
      backend.runInternal('ROLLBACK');
      transaction.image = emptyImage(transaction, false);
      return;
    }
    if (hasXid) {
      const parked = [...this.#prepared].filter((other) => other.transaction);
      if (parked.length >= maxPrepared) throw new EngineRefusal('too-many', [session.name]);
      // PREPARE TRANSACTION would run deferred constraints and triggers too early.
      if (!aborted && this.facts(session.database).hasDeferredChecks)
        throw new EngineRefusal('deferred', [requester, session.name]);
    }
    // The error undid only the work since the last savepoint. Earlier rows and locks are still held.
    if (aborted) backend.runInternal(`ROLLBACK TO ${identifier(transaction.savepoints.at(-1)?.name ?? '')}`);
    const { database } = session;
    const image = readImage(
      {
        backend,
        identity: this.identity,
        captureReader: this.captureReader,
        facts: this.facts(database),
        state: this.stateOf(database),
        settings: session.settings,
      },
      transaction,
      aborted,
    );
    const locksTables = transaction.tableLocks.some(({ mode }) => mode >= firstStrongMode);
    const holdsLocks =
      locksTables || image.advisory.length > 0 || backend.waitDetector.nextXid() > transaction.firstXid;
    transaction.image = image;
    const mustPrepare = addWork?.() || holdsLocks;
    const changesSession = transaction.changesSettings && session.settings.mayBeChanged;
    if (mustPrepare) session.prepared = this.prepare(session, transaction.firstXid);
    else backend.runInternal(changesSession ? 'COMMIT' : 'ROLLBACK');
    if (!changesSession) return;
    // Local settings can be identified only at the end of a transaction, when PREPARE or COMMIT discards them.
    transaction.image = { ...image, sessionSettings: session.settings.read(backend) };
    this.identity.clear();
  }

  /** Reads the key of a row; empty if the table has no key, or the current session does not see the row. */
  keyAt({ source, key }: TableFacts, ctid: string): Row {
    if (key.length === 0) return [];
    this.backend.runInternal(this.identity.asServerSql());
    const list = key.map((column) => `"!".${identifier(column)}::text`).join(', ');
    const { rows } = this.backend.runInternal(`SELECT ${list} FROM ${source} "!" WHERE ctid = ${literal(ctid)}`);
    this.backend.runInternal(this.identity.asSessionSql());
    return rows[0] ?? [];
  }

  /** Prepares the open transaction. The backend must be in the server role. */
  prepare(session: SessionState, firstXid: number): PreparedTransaction {
    const gid = `inbox_sim_${++this.#lastGid}`;
    const { failure } = this.backend.script(`PREPARE TRANSACTION '${gid}'`);
    if (failure) throw new EngineRefusal('not-parked', [session.name]);
    this.#prepared.add(session);
    if (session.transaction) session.transaction.rank ??= ++this.#lastRank;
    return { gid, firstXid, endXid: this.backend.waitDetector.nextXid() };
  }

  /** Ends the session's prepared transaction, if any. The backend must be idle and in the server role. */
  finishPrepared(session: SessionState, command: 'COMMIT' | 'ROLLBACK'): void {
    if (!session.prepared) return;
    this.backend.runInternal(`${command} PREPARED '${session.prepared.gid}'`);
    session.prepared = null;
    this.#prepared.delete(session);
  }

  /**
   * Rebuilds the parked transaction from its image. The backend must be idle and have the session's identity.
   * @throws EngineRefusal if the transaction cannot be rebuilt exactly.
   */
  unpark(session: SessionState, now: Instant): void {
    const transaction = present(session.transaction, 'open transaction');
    const image = present(transaction.image, 'parked transaction');
    // The rebuilt transaction gets a higher id than younger transactions. That matters if the schema uses the ids.
    const wouldReorderXids = session.prepared !== null && this.backend.waitDetector.nextXid() > session.prepared.endXid;
    if (transaction.canOnlyEnd || (wouldReorderXids && this.stateOf(session.database).usesTransactionIds)) {
      throw new EngineRefusal('comes-back', [session.name]);
    }
    const { backend } = this;
    backend.runInternal(this.identity.asServerSql());
    // Read before BEGIN: after a query, the transaction could no longer set its isolation level.
    const facts = this.facts(session.database);
    this.finishPrepared(session, 'ROLLBACK');
    transaction.firstXid = backend.waitDetector.nextXid();
    // A rollback restores the role that was current at BEGIN or at the savepoint, which must be the session's.
    backend.runInternal(this.identity.asSessionSql());
    backend.clock.now = transaction.clock;
    // The transaction may have overridden the session's default modes.
    backend.runInternal(transaction.isUntouched ? 'BEGIN' : 'BEGIN ISOLATION LEVEL READ COMMITTED READ WRITE');
    backend.clock.now = now;
    for (const [level, content] of image.levels.entries()) {
      const savepoint = transaction.savepoints[level - 1];
      if (savepoint) {
        savepoint.xid = backend.waitDetector.nextXid();
        backend.runInternal(`SAVEPOINT ${identifier(savepoint.name)}`);
      }
      this.#restoreRows(session, buildRestoreStatements(content, facts));
    }
    for (const { table, mode } of transaction.tableLocks) {
      const { target } = present(facts.byName.get(table), `table ${table}`);
      if (mode >= firstStrongMode)
        backend.runInternal(`${this.identity.asServerSql()}; LOCK TABLE ONLY ${target} IN ${modeSql(mode)} MODE`);
    }
    this.#restoreState(session, image);
    // After a query, SET TRANSACTION must still fail.
    if (!transaction.callsBeforeQuery) backend.runInternal('SELECT');
    transaction.image = null;
    if (image.aborted) backend.script("DO $$ BEGIN RAISE 'aborted'; END $$");
  }

  #restoreRows(session: SessionState, restores: ReturnType<typeof buildRestoreStatements>): void {
    if (restores.length === 0) return;
    const statements = [
      this.identity.asServerSql(),
      disableTriggersSql,
      ...restores.map(({ text }) => text),
      enableTriggersSql,
    ];
    const text = [...statements, this.identity.asSessionSql()].join('; ');
    const { reply, wait } = this.backend.waitDetector.cancelOnWait(() => this.backend.script(text));
    // A blocked statement has an entry in the index of an exclusion constraint, which now comes first.
    if (wait) throw new EngineRefusal('comes-back', [session.name]);
    if (reply.failure) throw new Bug(`cannot restore a parked transaction: ${reply.failure.message}`);
    const counts = reply.results.slice(2, -2).map(({ tag }) => Number(tag.split(' ').at(-1)));
    if (restores.some(({ rows }, index) => rows !== null && counts[index] !== rows))
      throw new EngineRefusal('comes-back', [session.name]);
  }

  #restoreState(session: SessionState, { advisory, settings, sessionSettings, readOnly }: TransactionImage): void {
    const calls = [
      ...advisory.map(advisoryLockSql),
      ...(sessionSettings ? session.settings.changeSql(sessionSettings) : []),
      ...settings.map(([name, value]) => `pg_catalog.set_config(${literal(name)}, ${literal(value)}, true)`),
    ];
    if (sessionSettings) this.identity.markDirty();
    if (calls.length > 0) this.backend.runInternal(`SELECT ${calls.join(', ')}`);
    this.backend.runInternal(this.identity.asSessionSql());
    if (readOnly) this.backend.runInternal('SET TRANSACTION READ ONLY');
  }

  /** Call after all prepared transactions and databases have been removed. */
  reset(): void {
    this.#facts.clear();
    this.#prepared.clear();
  }
}

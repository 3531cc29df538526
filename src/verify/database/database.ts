import { setTimeout as sleep } from 'node:timers/promises';
import { inDatabase, type ServerAddress } from '../../servers/postgres/server/address.ts';
import type { ServerConnection } from '../../servers/postgres/server/connection.ts';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.ts';
import type { TypedResult } from '../../servers/postgres/server-ids.ts';
import { literal } from '../../servers/postgres/sql/quote.ts';
import { slotPrefix } from '../../servers/wire/postgres-proxy/replication/slot-names.ts';
import { slotSql } from '../../servers/wire/postgres-proxy/replication/slot-sql.ts';
import type { Upstream } from '../../servers/wire/postgres-proxy/upstream.ts';
import type { TimeMove } from '../model/aging.ts';
import type { Table } from '../model/state.ts';
import type { SetupFile } from '../service-file/service.ts';
import { InternalSession } from './internal-session.ts';
import { type MoveResult, moveTimes } from './move-times.ts';
import { rollBackPrepared } from './roll-back-prepared.ts';
import { type RowSnapshot, restoreRows, snapshotRows } from './row-snapshot.ts';
import { runSqlFiles } from './run-file.ts';
import { TableReader } from './table-reader.ts';
import { triggersReadBy } from './trigger-catalog.ts';
import { hasVisibleTriggers, watchTables } from './watch-tables.ts';

interface DatabaseHost {
  readonly ownsServer: boolean;
  readonly role: Upstream['role'];
  readonly rewrites: Upstream['rewrites'];
  /** Whether the template was watched, in which case the clone already has our triggers. */
  readonly isWatched: boolean;
  /** Runs SQL on an admin connection, outside this database. */
  adminQuery(sql: string): Promise<TypedResult>;
  onDropped(): void;
}

/**
 * Our lock timeout expires before PostgreSQL's deadlock check, so we never cause a service transaction to be aborted.
 * With `row_security` off, a policy raises an error instead of hiding rows.
 */
const settings = { lock_timeout: '100ms', row_security: 'off', jit: 'off' };

/** How long we wait for a table that the service has locked. */
const lockWaitMilliseconds = 60_000;

/** One database of a run. Every method may throw `ServerUnavailable`. */
export class Database {
  readonly name: string;
  private readonly host: DatabaseHost;
  readonly upstream: Upstream;
  readonly #session: InternalSession;
  readonly #reader = new TableReader();
  readonly #files: SetupFile[] = [];
  #hadSlots = false;
  #isWatched: boolean;
  /** Set if a lock prevented us from installing the triggers on a table. */
  #hasUnwatchedTables = false;
  #dropping: Promise<void> | null = null;

  constructor(name: string, server: ServerAddress, host: DatabaseHost) {
    this.name = name;
    this.host = host;
    const address = inDatabase(server, name);
    this.#session = new InternalSession(address, 'inbox_sim', settings);
    this.#isWatched = host.isWatched;
    const tablesChanged = async () => {
      if (this.#isWatched && !this.#dropping) await this.#watchOnce();
    };
    const { ownsServer, role, rewrites } = host;
    this.upstream = { address, database: name, controlAddress: server, ownsServer, role, rewrites, tablesChanged };
  }

  get isWatched(): boolean {
    return this.#isWatched;
  }

  /**
   * The setup files, if they created replication slots, and otherwise null. Slots are not cloned, so each clone must
   * run these files again.
   */
  get filesWithSlots(): readonly SetupFile[] | null {
    return this.#hadSlots ? this.#files : null;
  }

  /** Lets all clones of this database use the same replication slot names. Requires a superuser. */
  async separateSlots(): Promise<void> {
    const { rows } = await this.#withConnection((connection) =>
      connection.runInternal(`SELECT FROM pg_proc WHERE proname = 'inbox_sim_slot'`),
    );
    if (rows.length > 0) return;
    const { failure } = await this.#withConnection((connection) => connection.script(slotSql));
    if (failure) throw new ServerUnavailable('other', this.upstream.address.place, failure.message);
  }

  /** @throws CannotVerify 'setup-failed' */
  async runFiles(files: readonly SetupFile[]): Promise<void> {
    this.#files.push(...files);
    await runSqlFiles(files, this.upstream);
    await this.upstream.tablesChanged();
  }

  /**
   * Installs the triggers that report committed writes to the proxy, in this database and its clones. A table created
   * through the proxy is watched automatically once its transaction ends. A table created inside a function needs
   * another call.
   */
  async watch(): Promise<void> {
    this.#isWatched = true;
    await this.#retryWhileLocked(async () => ((await this.#watchOnce()) ? true : null));
  }

  /**
   * Reads all tables in one consistent snapshot. Waiting for a lock does not time out while `mayBeLocked` returns true.
   * @throws CannotVerify 'too-many-rows'
   */
  async tables(mayBeLocked?: () => boolean): Promise<Table[]> {
    if (this.#hasUnwatchedTables) await this.#watchOnce();
    const read = () => this.#withConnection((connection) => this.#reader.read(connection, this.upstream.address));
    return this.#retryWhileLocked(read, mayBeLocked);
  }

  /** Takes a snapshot of all rows. Returns null if a table was locked. */
  snapshotRows(): Promise<RowSnapshot | null> {
    return this.#withConnection(snapshotRows);
  }

  /** Returns whether the rows were restored. */
  restoreRows(snapshot: RowSnapshot): Promise<boolean> {
    return this.#withConnection((connection) => restoreRows(connection, snapshot));
  }

  moveTimes(table: string, moves: readonly TimeMove[]): Promise<MoveResult> {
    return this.#withConnection((connection) => moveTimes(connection, table, moves));
  }

  /** Whether a statement of the service can see our triggers in the catalog. */
  async exposesTriggersTo(statement: string): Promise<boolean> {
    const readTriggers = this.#isWatched ? triggersReadBy(statement) : null;
    return readTriggers === 'all' || (readTriggers === 'visible' && (await this.#withConnection(hasVisibleTriggers)));
  }

  /** Whether a session is waiting for a lock. A commit that the proxy holds is sleeping, so it does not count. */
  async hasBlockedSession(): Promise<boolean> {
    const { rows } = await this.#withConnection((connection) =>
      connection.runInternal(`SELECT pid FROM pg_stat_activity
        WHERE datname = current_database() AND pg_blocking_pids(pid) <> '{}'`),
    );
    return rows.length > 0;
  }

  /** Closes our session. It reopens on demand. */
  disconnect(): Promise<void> {
    return this.#session.close();
  }

  /** Ends all sessions, prepared transactions and replication slots, so that the database can be a template. */
  async endSessions(): Promise<void> {
    await this.disconnect();
    const sessions = `FROM pg_stat_activity WHERE datname = ${literal(this.name)} AND pg_has_role(usesysid, 'USAGE')`;
    await this.#retryWhileLocked(async () => {
      const { rows } = await this.host.adminQuery(`SELECT pg_terminate_backend(pid) ${sessions}`);
      return rows.length === 0 ? true : null;
    });
    await rollBackPrepared(this.upstream.address, this.name, this.host.adminQuery);
    if (!this.host.ownsServer) return;
    const { rows } = await this.host.adminQuery(`SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots
      WHERE starts_with(slot_name, '${slotPrefix(this.name)}') AND NOT active`);
    this.#hadSlots ||= rows.length > 0;
  }

  drop(): Promise<void> {
    this.#dropping ??= this.#drop();
    return this.#dropping;
  }

  async #drop(): Promise<void> {
    // DROP DATABASE would check for remaining sessions only every 100 ms, so this is faster.
    await this.endSessions();
    await this.host.adminQuery(`DROP DATABASE IF EXISTS ${this.name} WITH (FORCE)`);
    this.host.onDropped();
  }

  async #watchOnce(): Promise<boolean> {
    this.#hasUnwatchedTables = !(await this.#withConnection((connection) =>
      watchTables(connection, this.upstream.address),
    ));
    return !this.#hasUnwatchedTables;
  }

  async #withConnection<Result>(job: (connection: ServerConnection) => Promise<Result>): Promise<Result> {
    if (this.#dropping) throw new ServerUnavailable('gone', this.upstream.address.place);
    return this.#session.use(job);
  }

  /** Retries `attempt` while it returns null. */
  async #retryWhileLocked<Result>(attempt: () => Promise<Result | null>, mayBeLocked?: () => boolean): Promise<Result> {
    let waitingSince = performance.now();
    while (performance.now() - waitingSince < lockWaitMilliseconds) {
      const result = await attempt();
      if (result !== null) return result;
      if (mayBeLocked?.()) waitingSince = performance.now();
      await sleep(5);
    }
    throw new ServerUnavailable('locked', this.upstream.address.place);
  }
}

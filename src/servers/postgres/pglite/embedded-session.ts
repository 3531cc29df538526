import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { Row } from '../../../common/model/sql.ts';
import { UnsupportedError } from '../database.ts';
import { checkedSettings, findChangedSetting, mayResetIdentity } from '../protected-settings.ts';
import type { SessionCall } from '../session-call.ts';
import { identifier, literal } from '../sql/quote.ts';
import { mentionsListen } from '../sql/traits.ts';
import { clearSessionSql } from './backend-pool.ts';
import type { Connection } from './connection.ts';
import type { DatabaseState } from './database-state.ts';

/** Selects whether the session has prepared statements or cursors, and then the settings that it has changed. */
const sessionStateSql = [
  `SELECT EXISTS (SELECT FROM pg_catalog.pg_prepared_statement()) OR EXISTS (SELECT FROM pg_catalog.pg_cursor())`,
  `SELECT name, setting FROM pg_catalog.pg_show_all_settings() WHERE source = 'session'
     AND name !~ '^(search_path|transaction_.*)$'`,
];

/** A call that waits. */
export interface BlockedCall {
  readonly call: SessionCall;
  /** Orders calls by when they first waited. */
  readonly order: number;
  readonly sentAt: Instant;
  /** When it began to wait for the current lock. */
  since: Instant;
  /** Whether it has been woken up, and waits once more. */
  hasWaitedAgain: boolean;
}

/** A session inside the worker thread. It gets a backend with its first call. */
export class EmbeddedSession {
  readonly id: number;
  readonly name: string;
  readonly database: DatabaseState;
  readonly isDriver: boolean;
  connection: Connection | null = null;
  blocked: BlockedCall | null = null;
  /** The settings that it had when it gave up its backend while it was idle; null if it never did. */
  parkedSettings: readonly Row[] | null = null;
  mayListen: boolean;
  #expectedSettings: Row = [];
  #hasWidePath = false;

  constructor(id: number, name: string, database: DatabaseState, isDriver: boolean) {
    this.id = id;
    this.name = name;
    this.database = database;
    this.isDriver = isDriver;
    this.mayListen = mentionsListen(database.definition);
  }

  /** Whether it has a backend, and neither a transaction nor a waiting statement. */
  get isIdle(): boolean {
    return this.connection?.status === 'I' && !this.connection.backend.isWaiting;
  }

  /** See `SessionFacts.channels`. */
  readChannels(): string[] | undefined {
    if (!this.mayListen || !this.isIdle) return undefined;
    const result = this.connection?.runInternal('SELECT pg_catalog.pg_listening_channels()');
    return result?.rows.map(([channel]) => channel ?? '').sort();
  }

  /** Makes `connection` the session's own, with the role and the search path that confine it to its database. */
  attach(connection: Connection): void {
    const restoreSql = (this.parkedSettings ?? []).map(
      ([name, value]) => `SELECT pg_catalog.set_config(${literal(name ?? '')}, ${literal(value ?? '')}, false)`,
    );
    connection.runInternal([clearSessionSql, this.#identitySql(), ...restoreSql].join('; '));
    connection.notifications.length = 0;
    this.connection = connection;
    this.#expectedSettings = this.#readSettings();
  }

  /** Returns the text to send, and sets the search path that it needs. */
  prepare(statement: string): string {
    const connection = assertDefined(this.connection, 'connection');
    const { text, widePath } = this.database.sql.rewrite(statement);
    this.#hasWidePath = widePath !== null && connection.status !== 'E';
    if (this.#hasWidePath) connection.runInternal(`SET search_path = ${widePath}`);
    return text;
  }

  /**
   * Call after each statement. After an explicit SET, RESET or DISCARD, the role and the search path are set again.
   * @throws UnsupportedError if a protected setting has changed anyway, as by dynamic SQL.
   */
  checkSettings(text: string, tag: string): void {
    const connection = assertDefined(this.connection, 'connection');
    if (connection.status === 'E') return;
    // Unlike a SELECT, these statements take no snapshot.
    if (mayResetIdentity(text, tag)) connection.runInternal(this.#identitySql());
    else if (this.#hasWidePath) connection.runInternal(`SET search_path = ${this.database.schemas.searchPath}`);
    const changedSetting = findChangedSetting(
      this.#expectedSettings,
      this.#readSettings(),
      connection.status,
      this.isDriver,
    );
    if (changedSetting !== null) throw new UnsupportedError('setting', [this.name, changedSetting]);
  }

  /**
   * The built-in settings that the session has changed. Null if it has other state: a transaction, a lock, a cursor, a
   * prepared statement or a custom setting. The values of `currval()` cannot be listed, and are ignored.
   */
  readPortableState(): readonly Row[] | null {
    if (!this.connection) return this.parkedSettings ?? [];
    const { backend } = this.connection;
    if (backend.holdsLocks || backend.hasCustomSettings) return null;
    const [objects, settings] = this.connection.runInternalBatch(sessionStateSql);
    const hasStatementsOrCursors = objects?.rows[0]?.[0] === 't';
    if (hasStatementsOrCursors) return null;
    const standbySetting = this.database.readOnly ? 'default_transaction_read_only' : null;
    return assertDefined(settings, 'settings').rows.filter(([name]) => name !== standbySetting);
  }

  /** A session role has no memberships, so SET ROLE cannot leave it. */
  #identitySql(): string {
    const { roles, readOnly, schemas } = this.database;
    const mode = readOnly ? '; SET default_transaction_read_only = on' : '';
    return `SET search_path = ${schemas.searchPath}; SET SESSION AUTHORIZATION ${identifier(roles.session)}${mode}`;
  }

  #readSettings(): Row {
    const { backend } = assertDefined(this.connection, 'connection');
    return checkedSettings.map((name) => backend.readSetting(name));
  }
}

import type { Row, SqlResult } from '../../../common/model/sql.js';
import type { TransactionStatus } from '../backend-reply.js';
import { EngineRefusal } from '../database.js';
import { findChangedSetting, readSettingsSql, settingsIn } from '../protected-settings.js';
import type { Backend } from './backend.js';
import { authorizeSql, defaultReadOnlySql, serverRole, sessionIdentitySql } from './identity-sql.js';

/** The session, or database definition, that the backend runs statements for. */
export interface SessionIdentity {
  /** The session id, or `definition` while a database's DDL runs. */
  readonly owner: number | 'definition';
  readonly database: string;
  readonly role: string;
  /** Whether all its transactions are read-only, as on a standby. */
  readonly readOnly: boolean;
  readonly isDriver?: boolean;
}

/**
 * All sessions share PGlite's one backend. This class tracks and switches its role, search path and settings.
 */
export class BackendIdentity {
  /** The databases whose search path includes the extensions schema. */
  readonly databasesWithExtensions = new Set<string>();
  /** Null while the backend runs under the server role. */
  #current: SessionIdentity | null = null;
  /** Whether the backend has the role and search path of the current identity. */
  #applied = false;
  /** The protected settings as they were last applied. */
  #settings: Row = [];
  /** Whether the session may have left state that only DISCARD ALL removes. */
  #dirty = true;

  constructor(readonly backend: Backend) {}

  /** Discards the previous session's state and applies the given identity. Call it between transactions. */
  switchTo({ owner, database, role, readOnly, isDriver = false }: SessionIdentity): void {
    const isSwitch = this.#current?.owner !== owner;
    // Even if DISCARD ALL is not needed, discard the previous session's sequence state (`currval`, cached values).
    const discardSequences = isSwitch && this.#current !== null && !this.#dirty ? 'DISCARD SEQUENCES; ' : '';
    if (isSwitch && this.#current !== null && this.#dirty) this.#discard();
    if (isSwitch) this.#applied = false;
    const wasReadOnly = this.#current?.readOnly ?? false;
    this.#current = { owner, database, role, readOnly, isDriver };
    this.#dirty = isSwitch ? owner === 'definition' : this.#dirty;
    const assignments = [
      ...(this.#applied ? [] : [this.#identitySql(database, role)]),
      ...(readOnly !== wasReadOnly || (readOnly && !this.#applied) ? [defaultReadOnlySql(readOnly)] : []),
    ];
    this.#applied = true;
    if (assignments.length === 0) return;
    this.#settings = settingsIn(
      this.backend.runInternal(`${discardSequences}SELECT ${[...assignments, readSettingsSql].join(', ')}`),
    );
  }

  /** Call this when the session may have changed state that outlives its transaction. */
  markDirty(): void {
    this.#dirty = true;
  }

  /** Rejects a session that changed a protected setting. Dynamic SQL can hide that from the checks of the SQL text. */
  checkSettings(session: string, found: SqlResult | undefined, status: TransactionStatus): void {
    const changed = findChangedSetting(this.#settings, settingsIn(found), status, this.#current?.isDriver ?? false);
    if (changed !== null) throw new EngineRefusal('setting', [session, changed]);
  }

  /** Restores the role and search path: at once inside a transaction, otherwise before the next statement. */
  reapply(status: TransactionStatus): void {
    const { database, role, readOnly } = this.#current ?? { database: '', role: serverRole, readOnly: false };
    const mode = readOnly ? `, ${defaultReadOnlySql(true)}` : '';
    if (status === 'T') this.backend.runInternal(`SELECT ${this.#identitySql(database, role)}${mode}`);
    this.#applied = status === 'T';
  }

  /** Restores the role and the search path at once, after a driver has reset its settings. */
  restoreAfterReset(): void {
    const [path] = this.#settings;
    // Unlike a SELECT, these statements let the transaction still choose its isolation level.
    this.backend.runInternalBatch([
      `SET search_path = ${path}`,
      this.asSessionSql(),
      ...(this.#current?.readOnly ? ['SET default_transaction_read_only = on'] : []),
    ]);
  }

  /** Wraps internal statements so that they run as the server, inside the session's transaction if one is open. */
  wrapAsServerSql(statements: string): string {
    const role = this.#current?.role ?? serverRole;
    return `SELECT ${authorizeSql(serverRole)}, ${readSettingsSql}; ${statements}; SELECT ${authorizeSql(role)}`;
  }

  /** SQL that switches to the server's role. The caller must run it. */
  asServerSql(): string {
    this.#applied = false;
    return `SELECT ${authorizeSql(serverRole)}`;
  }

  /** SQL that switches back to the session's role. The caller must run it. */
  asSessionSql(): string {
    this.#applied = true;
    // Unlike a SELECT, this lets an unparked transaction still choose its isolation level.
    return `SET SESSION AUTHORIZATION ${this.#current?.role ?? serverRole}`;
  }

  /** Resets the backend to the state of a new connection. Call it between transactions. */
  clear(): void {
    if (this.#current !== null) this.#discard();
  }

  /** Discards the state of a closed session if the backend still has it. */
  release(owner: number): void {
    if (this.#current?.owner === owner) this.#discard();
  }

  #identitySql(database: string, role: string): string {
    return sessionIdentitySql(database, role, this.databasesWithExtensions.has(database));
  }

  #discard(): void {
    this.backend.runInternal(`SELECT ${authorizeSql(serverRole)}`);
    this.backend.runInternal('DISCARD ALL');
    this.#current = null;
  }
}

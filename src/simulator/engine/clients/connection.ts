import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { RowChange } from '../../../common/model/sql.ts';
import type { Database, ResumedStatement, Session, SessionResult } from '../../../servers/postgres/database.ts';
import { type Failure, failureResult, type ReleaseHandler, type ServerResult } from '../operations/server-call.ts';
import type { LockWaits } from '../world/lock-waits.ts';
import { SessionTimeouts, type Timeout } from './session-timeouts.ts';

/** What a connection needs from a statement that waits for a lock. */
interface BlockedStatement {
  handleAnswer(resumed: ResumedStatement): ServerResult;
  leavesTransactionOpen(): boolean;
}

/** The server's side of a connection. It exists until the session ends. */
interface Backend {
  inTransaction: boolean;
  /** Delayed requests that have not reached the server yet. */
  requestsInFlight: number;
  blocked: { readonly statement: BlockedStatement; readonly onRelease: ReleaseHandler } | null;
  /** The cached uncommitted changes; reset to null whenever a statement finishes. */
  uncommitted: readonly RowChange[] | null;
}

/** Why the server ended a session, and whether a transaction was open in it. */
interface SessionTermination {
  readonly failure: Failure;
  readonly inTransaction: boolean;
}

/**
 * The connection state. The client and the server detect a disconnect at different times:
 * - client first: open -> lost -> (closing ->) closed
 * - server first: open -> killed -> closed
 */
type State =
  | { readonly kind: 'open'; readonly backend: Backend }
  /** The client can send nothing more. The server has not noticed, so the session keeps its locks. */
  | { readonly kind: 'lost'; readonly backend: Backend; readonly lostInTransaction: boolean }
  /** The session ends as soon as the requests in flight have arrived. */
  | { readonly kind: 'closing'; readonly backend: Backend; readonly lostInTransaction: boolean }
  /** The server has ended the session. The client finds out with its next request. */
  | { readonly kind: 'killed'; readonly termination: SessionTermination }
  | { readonly kind: 'closed'; readonly termination: SessionTermination | null; readonly lostInTransaction: boolean };

const adminShutdown: Failure = {
  code: '57P01',
  constraint: null,
  position: null,
  message: 'the server has ended the session',
};

export const serverShutdown: Failure = {
  ...adminShutdown,
  message: 'terminating connection due to administrator command',
};

/** One database connection, as the client and the server see it. */
export class Connection {
  readonly database: Database;
  readonly owner: string;
  /** The name of the session in the trace. */
  name: string;
  readonly lockWaits: LockWaits;
  readonly session: Session;
  /** Set while the engine holds back the commit of an autocommit statement. A real session would not be idle then. */
  isInImplicitTransaction = false;
  readonly #timeouts: SessionTimeouts;
  #state: State = {
    kind: 'open',
    backend: { inTransaction: false, requestsInFlight: 0, blocked: null, uncommitted: [] },
  };

  constructor(
    database: Database,
    owner: string,
    name: string,
    lockWaits: LockWaits,
    session: Session = database.session(name),
  ) {
    this.database = database;
    this.owner = owner;
    this.name = name;
    this.lockWaits = lockWaits;
    this.session = session;
    this.#timeouts = new SessionTimeouts(this.session);
  }

  get #backend(): Backend | null {
    return 'backend' in this.#state ? this.#state.backend : null;
  }

  get #termination(): SessionTermination | null {
    return 'termination' in this.#state ? this.#state.termination : null;
  }

  /** What follows the owner and a dot in `name`; empty for the owner's default session. */
  get ownSessionName(): string {
    return this.name.slice(this.owner.length + 1);
  }

  /** Whether the session has ended at the server. */
  get sessionEnded(): boolean {
    return this.#backend === null;
  }

  /** Whether the client knows that the connection is gone. */
  get lost(): boolean {
    return this.#state.kind !== 'open' && this.#state.kind !== 'killed';
  }

  get lostInTransaction(): boolean {
    return 'lostInTransaction' in this.#state && this.#state.lostInTransaction;
  }

  /** The error with which the server ended the session, if it did. */
  get killFailure(): Failure | null {
    return this.#termination?.failure ?? null;
  }

  /** Whether a transaction is open at the server. */
  get inTransaction(): boolean {
    return this.#backend?.inTransaction ?? false;
  }

  set inTransaction(isOpen: boolean) {
    if (this.#backend) this.#backend.inTransaction = isOpen;
  }

  /** Whether the client believes that a transaction is open. A kill does not change that belief. */
  get clientInTransaction(): boolean {
    return this.#termination?.inTransaction ?? this.inTransaction;
  }

  /** Whether a statement waits for a lock. */
  get blocked(): boolean {
    return Boolean(this.#backend?.blocked);
  }

  /** The timeout that expires first if nothing else happens. */
  get timeout(): Timeout | null {
    return this.sessionEnded
      ? null
      : this.#timeouts.nextTimeout(this.blocked, this.inTransaction && !this.isInImplicitTransaction);
  }

  /** `send` runs the statement in this connection's session. */
  execute(statement: string, send: () => Promise<SessionResult>, now: Instant): Promise<SessionResult> {
    return this.#timeouts.execute(statement, send, now, this.inTransaction);
  }

  /** Rolls back the open transaction, if any, without adding an operation to the trace. */
  async rollBack(): Promise<void> {
    if (this.sessionEnded) return;
    this.lockWaits.addResumed((await this.session.rollback()).resumed);
    this.inTransaction = false;
  }

  statementEnded(now: Instant): void {
    this.#timeouts.statementEnded(now);
    if (this.#backend) this.#backend.uncommitted = null;
  }

  /** Registers a statement that waits for a lock. Does nothing if the session has already ended. */
  block(statement: BlockedStatement, onRelease: ReleaseHandler, lockTimeout?: number): void {
    if (!this.#backend) return;
    this.#timeouts.lockTimeout = lockTimeout;
    this.#backend.blocked = { statement, onRelease };
    this.lockWaits.addWaiter(this);
  }

  restartLockTimer(now: Instant, lockTimeout: number | undefined): void {
    this.#timeouts.waitingSince = now;
    this.#timeouts.lockTimeout = lockTimeout;
  }

  /** Records the result of the blocked statement. Returns a function that resumes the statement's sender. */
  release(resumed: ResumedStatement): () => Promise<void> {
    const backend = assertDefined(this.#backend, `backend of ${this.session.name}`);
    const { statement, onRelease } = assertDefined(backend.blocked, `blocked statement of ${this.session.name}`);
    backend.blocked = null;
    return onRelease(statement.handleAnswer(resumed));
  }

  /**
   * The session's uncommitted changes. They are queried again only after the session has run a statement: above READ
   * COMMITTED, an extra query can abort the transaction once another session has committed.
   */
  async uncommitted(): Promise<readonly RowChange[]> {
    const backend = this.#backend;
    if (!backend) return [];
    backend.uncommitted ??= backend.blocked ? [] : await this.session.uncommitted();
    return backend.uncommitted;
  }

  /** Undefined if the session has none. */
  get statementTimeout(): number | undefined {
    return this.#timeouts.statementTimeout;
  }

  /** Call with true when a request is delayed, and with false when it has arrived. */
  async setInFlight(isInFlight: boolean): Promise<void> {
    if (this.#backend) this.#backend.requestsInFlight += isInFlight ? 1 : -1;
    if (this.#state.kind === 'closing') await this.close();
  }

  /** Records that the client detected the connection loss. Later calls have no effect. */
  markLost(lostInTransaction: boolean): void {
    const state = this.#state;
    if (state.kind === 'open') this.#state = { kind: 'lost', backend: state.backend, lostInTransaction };
    else if (state.kind === 'killed')
      this.#state = { kind: 'closed', termination: state.termination, lostInTransaction };
  }

  /** The client disconnects. It cannot close a connection that it lost: the server must notice that loss itself. */
  async disconnect(): Promise<void> {
    if (!this.lost) await this.close();
  }

  /** Ends the session and rolls back its transaction. Requests in flight are executed first. */
  async close(): Promise<void> {
    // Two connection losses may be detected at the same time, and the first may have unblocked this session.
    if (this.lockWaits.hasResult(this.session)) this.lockWaits.recordResults();
    this.markLost(this.inTransaction);
    const backend = this.#backend;
    if (!backend) return;
    const { lostInTransaction } = this;
    if (backend.requestsInFlight > 0) this.#state = { kind: 'closing', backend, lostInTransaction };
    else await this.#endSession({ kind: 'closed', termination: null, lostInTransaction });
  }

  /** The server ends the session, as `pg_terminate_backend` does. */
  async kill(failure: Failure = adminShutdown): Promise<void> {
    const { inTransaction, blocked } = assertDefined(this.#backend, `backend of ${this.session.name}`);
    const { lost, lostInTransaction } = this;
    const termination = { failure, inTransaction };
    await this.#endSession(lost ? { kind: 'closed', termination, lostInTransaction } : { kind: 'killed', termination });
    if (!blocked) return;
    // A client that waits for a reply gets the error at once.
    this.markLost(blocked.statement.leavesTransactionOpen());
    this.lockWaits.addContinuation(blocked.onRelease(failureResult(failure)));
  }

  async timeOut({ setting, ends, failure, instant }: Timeout): Promise<void> {
    if (ends === 'session') return this.kill(failure);
    // A statement that catches the error and waits again gets a new timer.
    if (setting === 'statement_timeout') this.#timeouts.statementEnded(instant);
    this.#timeouts.waitingSince = instant;
    this.lockWaits.addResumed(await this.session.cancel(failure.code, failure.message));
  }

  async #endSession(next: State & { readonly kind: 'killed' | 'closed' }): Promise<void> {
    this.#state = next;
    this.lockWaits.addResumed(await this.session.close());
  }
}

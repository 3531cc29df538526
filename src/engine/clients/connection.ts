import { present } from '../../base/assert.js';
import type { Instant } from '../../base/time.js';
import type { RowChange, SqlValue } from '../../model/sql.js';
import type { Database, Executed, Resumed, Session } from '../../postgres/ports.js';
import type { Failure, ReleaseHandler, ServerResult } from '../operations/server-call.js';
import type { LockWaits } from '../world/lock-waits.js';
import { SessionTimeouts, type Timeout } from './session-timeouts.js';

/** A statement of a connection, as far as the connection knows it. */
interface Statement {
  /** What it has come to after it had waited. */
  handleAnswer(resumed: Resumed): ServerResult;
  /** Whether the client takes itself to be in a transaction when this is the last that its session takes. */
  leavesTransactionOpen(): boolean;
}

/** One connection to a database, as both ends see it. */
export class Connection {
  readonly session: Session;
  /** The client has lost it, and nothing can be sent any more; in the middle of a transaction, or between two. */
  #lost: 'in-transaction' | 'idle' | null = null;
  /** The server has a transaction open in it. */
  inTransaction = false;
  #requestsUnderWay = 0;
  #closeLater = false;
  #closed = false;
  #killed: Failure | null = null;
  readonly #timeouts: SessionTimeouts;
  /** Whether a transaction was open when the server ended it. */
  #wasInTransaction = false;
  /** The statement that waits for another session, and what is done when it goes on. */
  #blocked: { readonly call: Statement; readonly release: ReleaseHandler } | null = null;
  /** What it had written when it was asked last; null once it has done anything since. */
  #uncommitted: readonly RowChange[] | null = [];

  constructor(
    readonly database: Database,
    readonly owner: string,
    name: string,
    readonly releases: LockWaits,
  ) {
    this.session = database.session(name);
    this.#timeouts = new SessionTimeouts(this.session);
  }

  execute(statement: string, parameters: readonly SqlValue[], now: Instant): Promise<Executed> {
    return this.#timeouts.execute(statement, parameters, now);
  }

  /** The first time limit of PostgreSQL that is over unless something comes before; null where the session has none. */
  get timeout(): Timeout | null {
    return this.#closed ? null : this.#timeouts.next(this.blocked);
  }

  /** A time limit is over: the server cancels the statement that waits, or ends the session. */
  async timeOut({ ends, failure }: Timeout): Promise<void> {
    if (ends === 'session') await this.kill(failure);
    else this.releases.addResumed(await this.session.cancel(failure.code, failure.message));
  }

  get closed(): boolean {
    return this.#closed;
  }

  get lost(): boolean {
    return this.#lost !== null;
  }

  get lostInTransaction(): boolean {
    return this.#lost === 'in-transaction';
  }

  /** Whether its statement waits for another session. */
  get blocked(): boolean {
    return this.#blocked !== null;
  }

  block(call: Statement, release: ReleaseHandler): void {
    this.#blocked = { call, release };
    this.releases.addWaiter(this);
  }

  /** The statement that waited has come to its end. Returns what its sender does then. */
  release(resumed: Resumed): () => Promise<void> {
    const { call, release } = present(this.#blocked, `blocked statement of ${this.session.name}`);
    this.#blocked = null;
    return release(call.handleAnswer(resumed));
  }

  /** It has answered something, by which what it has written may have changed. */
  statementEnded(now: Instant): void {
    this.#timeouts.statementEnded(now);
    this.#uncommitted = null;
  }

  /**
   * The rows that it has written and not committed. It is asked for them only after something of its own: a question is a
   * query like others, which a transaction above READ COMMITTED may not survive once somebody else has committed.
   */
  async uncommitted(): Promise<readonly RowChange[]> {
    this.#uncommitted ??= this.blocked ? [] : await this.session.uncommitted();
    return this.#uncommitted;
  }

  /** The client finds that it is gone, in the middle of what it takes for a transaction or not. */
  lose(inTransaction: boolean): void {
    this.#lost ??= inTransaction ? 'in-transaction' : 'idle';
  }

  /** What the client is told of the end with its next request, where the server has ended it; null where it has not. */
  get killed(): Failure | null {
    return this.#killed;
  }

  /** Whether the client takes a transaction for open. */
  get clientInTransaction(): boolean {
    return this.inTransaction || this.#wasInTransaction;
  }

  /** The client ends it. A connection that it has lost before is beyond its reach: the server has to notice by itself. */
  async hangUp(): Promise<void> {
    if (!this.lost) await this.close();
  }

  /** Ends the session at the server, which rolls back what is open. A request under way still takes effect before. */
  async close(): Promise<void> {
    this.lose(this.inTransaction);
    this.#closeLater = this.#requestsUnderWay > 0;
    if (!this.#closeLater) await this.#end();
  }

  /** The server ends the session (`pg_terminate_backend`). The client learns of it with its next request. */
  async kill(failure: Failure = sessionKilled): Promise<void> {
    this.#killed = this.#closed ? null : failure;
    this.#wasInTransaction = this.inTransaction;
    const blocked = this.#blocked;
    await this.#end();
    // Whoever waits for an answer gets this one at once.
    if (!blocked) return;
    this.lose(blocked.call.leavesTransactionOpen());
    this.releases.addContinuation(blocked.release(failureResult(failure)));
  }

  async requestUnderWay(sent: boolean): Promise<void> {
    this.#requestsUnderWay += sent ? 1 : -1;
    if (this.#closeLater && this.#requestsUnderWay === 0) await this.close();
  }

  async #end(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    this.inTransaction = false;
    this.#blocked = null;
    this.releases.addResumed(await this.session.close());
  }
}

/** What a client sees of a session that the server has ended. */
const sessionKilled: Failure = {
  code: '57P01',
  constraint: null,
  position: null,
  message: 'the server has ended the session',
};

/** The server refuses. */
export function failureResult(failure: Failure): ServerResult {
  return { failure, summary: null, receive: () => undefined };
}

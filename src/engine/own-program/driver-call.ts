import type { SqlOperation } from '../../model/names.js';
import type { HostReply, HostRequest } from '../../model/own-program.js';
import type { SqlResult } from '../../model/sql.js';
import { EngineRefusal, type ResumedStatement, type SessionResult } from '../../postgres/ports.js';
import { type Failure, failureResult, type ServerResult } from '../operations/server-call.js';
import { SqlCall, type SqlWorld } from '../operations/sql-call.js';
import type { DriverConnection } from './driver-sessions.js';
import type { ErrorReply } from './refusal-reply.js';

export interface DriverRequest extends HostRequest {
  readonly isDescribe: boolean;
  isCancelled: boolean;
  /** Only the first reply counts. */
  reply(reply: HostReply<SqlResult>): void;
}

export interface DriverHost {
  readonly world: SqlWorld;
  /** Whether the session with this name at the server belongs to a connection that the program can still use. */
  holds(session: string): boolean;
  refuse(refusal: EngineRefusal): ErrorReply;
}

export const cancelled: Failure = {
  code: '57014',
  constraint: null,
  position: null,
  message: 'canceling statement due to user request',
};

/** A statement from the driver of an own program. */
export class DriverCall extends SqlCall {
  /** Whether it has had to wait for another connection of its program, which therefore keeps running. */
  waitsForSender = false;
  /** Set for housekeeping that already waits for a lock. It enters the trace, but takes no fault or pause. */
  started: ServerResult | null = null;
  /** The reply if the call fails. */
  errorReply: HostReply<never> = { kind: 'lost' };
  #refusal: ErrorReply | null = null;

  constructor(
    readonly host: DriverHost,
    readonly driver: DriverConnection,
    readonly sent: DriverRequest,
    /** Null for a driver's housekeeping. */
    readonly operation: SqlOperation | null,
  ) {
    const name = operation ?? 'sql';
    const { statement, parameters } = sent;
    super(host.world, driver.connection, { name, statement, parameters, tracedParameters: [], source: null });
  }

  override async apply(): Promise<ServerResult> {
    if (this.started) return this.started;
    if (this.sent.isCancelled) return this.refuse(cancelled.code);
    try {
      return await super.apply();
    } catch (error) {
      if (!(error instanceof EngineRefusal)) throw error;
      const refusal = this.host.refuse(error);
      this.#refusal = refusal;
      if (this.driver.transaction === 'open') await this.#abortAfterRefusal();
      return failureResult(refusal.failure);
    }
  }

  async #abortAfterRefusal(): Promise<void> {
    try {
      await this.refuse('0A000');
    } catch (error) {
      if (!(error instanceof EngineRefusal)) throw error;
      this.driver.transaction = 'aborted';
    }
  }

  protected override execute(): Promise<SessionResult> {
    const { session, connection } = this.driver;
    const { statement, parameters, parameterTypes, isDescribe } = this.sent;
    if (isDescribe) return session.describe(statement, parameterTypes);
    if (this.operation) this.world.recorder.onStatement({ session: connection.name, text: statement, parameters });
    return connection.execute(
      statement,
      () => session.execute(statement, parameters, parameterTypes, this.sent.binaryColumns),
      this.world.now(),
    );
  }

  override handleAnswer(executed: SessionResult | ResumedStatement): ServerResult {
    const { answer, transaction } = executed;
    this.driver.transaction = transaction;
    if (answer.kind === 'blocked') this.waitsForSender = answer.by.some((session) => this.host.holds(session));
    else if (this.waitsForSender && answer.kind === 'done') this.sent.reply({ kind: 'done', value: answer.result });
    const result = super.handleAnswer(executed);
    // The driver decides what the tag ROLLBACK means after a COMMIT.
    return answer.kind === 'done' ? { ...result, receive: () => answer.result } : result;
  }

  override errorFor(failure: Failure): Error {
    this.errorReply = this.#refusal ?? { kind: 'error', failure };
    if (this.waitsForSender) this.sent.reply(this.errorReply);
    return super.errorFor(failure);
  }

  /** A driver would wait for ever on a kept connection, so it gets statement_completion_unknown instead of silence. */
  override noReply(): { readonly error: Error } {
    if (this.connection.lost) return super.noReply();
    const failure = { code: '40003', constraint: null, position: null, message: 'no reply to COMMIT came in time' };
    return { error: this.errorFor(failure) };
  }
}

import type { HostReply, HostRequest } from '../../../common/model/external-handler.ts';
import type { SqlOperation } from '../../../common/model/names.ts';
import { parseRowCount, type SqlResult } from '../../../common/model/sql.ts';
import { type ResumedStatement, type SessionResult, UnsupportedError } from '../../../servers/postgres/database.ts';
import { isWord, splitStatements } from '../../../servers/postgres/sql/split.ts';
import { mentionsListen } from '../../../servers/postgres/sql/traits.ts';
import { isQuery } from '../../../servers/postgres/sql/writes.ts';
import { postgresDriver } from '../operations/client-library.ts';
import { type ClientLibrary, type Failure, failureResult, type ServerResult } from '../operations/server-call.ts';
import { SqlCall, type SqlWorld } from '../operations/sql-call.ts';
import type { DriverConnection, ProgramCall } from './driver-sessions.ts';
import type { ErrorReply } from './unsupported-reply.ts';

export interface DriverRequest extends HostRequest {
  readonly isDescribe: boolean;
  /** Whether the program sent the request while it was not handling a record. */
  readonly isBetweenRecords: boolean;
  isCancelled: boolean;
  /** Sends the reply to the program. Later calls are ignored. */
  reply(reply: HostReply<SqlResult>): void;
}

export interface StatementClassification {
  /** The operation name; null for driver housekeeping, such as a ping. */
  readonly operation: SqlOperation | null;
  /**
   * How the engine treats the statement:
   * - `active`: traced, and subject to faults and pauses;
   * - `passive`: traced, but exempt from faults and pauses;
   * - `hidden`: traced only if it waits for a lock, or if its transaction turns out to belong to the handler.
   */
  readonly role: 'active' | 'passive' | 'hidden';
}

export interface DriverHost {
  readonly world: SqlWorld;
  /** Whether the named server session belongs to a connection that the program can still use. */
  ownsSession(session: string): boolean;
  refuse(unsupported: UnsupportedError): ErrorReply;
}

export const queryCanceledFailure: Failure = {
  code: '57014',
  constraint: null,
  position: null,
  message: 'canceling statement due to user request',
};

const featureNotSupported = '0A000';

const completionUnknown: Failure = {
  ...queryCanceledFailure,
  code: '40003',
  message: 'no reply to COMMIT came in time',
};

function isListen(statement: string): boolean {
  return mentionsListen(statement) && splitStatements(statement).some(({ tokens }) => isWord(tokens[0], 'listen'));
}

/** A statement sent by an external handler's database driver. */
export class DriverCall extends SqlCall implements ProgramCall {
  readonly host: DriverHost;
  readonly driver: DriverConnection;
  readonly sent: DriverRequest;
  readonly classification: StatementClassification;
  /** See `ProgramCall`. */
  isBlockedByOwnProgram = false;
  /** The result, if the statement was executed before being added to the trace. */
  executed: ServerResult | null = null;
  isPassive: boolean;
  errorReply: HostReply<never> = { kind: 'lost' };
  #unsupported: ErrorReply | null = null;
  /** The program's own driver decides what the tag ROLLBACK means after a COMMIT. */
  readonly #library = postgresDriver(this.connection, { checksCommitTag: false });
  override readonly client: ClientLibrary = {
    ...this.#library,
    errorFor: (failure) => {
      this.errorReply = this.#unsupported ?? { kind: 'error', failure };
      if (this.isBlockedByOwnProgram) this.sent.reply(this.errorReply);
      return this.#library.errorFor(failure);
    },
    // A driver would wait forever on an open connection, so reply with statement_completion_unknown instead.
    noReply: () =>
      this.connection.lost ? this.#library.noReply() : { error: this.client.errorFor(completionUnknown) },
  };

  constructor(
    host: DriverHost,
    driver: DriverConnection,
    sent: DriverRequest,
    classification: StatementClassification,
  ) {
    const name = classification.operation ?? 'sql';
    const { statement, parameters } = sent;
    super(host.world, driver.connection, { name, statement, parameters, tracedParameters: [], source: null });
    this.host = host;
    this.driver = driver;
    this.sent = sent;
    this.classification = classification;
    this.isPassive = classification.role !== 'active';
  }

  override get isAutocommit(): boolean {
    return super.isAutocommit && !this.isPassive && this.driver.transaction === 'none';
  }

  override async apply(): Promise<ServerResult> {
    if (this.executed) return this.executed;
    try {
      return await (this.sent.isCancelled ? this.refuse(queryCanceledFailure.code) : super.apply());
    } catch (error) {
      if (!(error instanceof UnsupportedError)) throw error;
      // The program gets the UnsupportedError as an SQL error.
      const unsupported = this.host.refuse(error);
      this.#unsupported = unsupported;
      if (this.driver.transaction === 'open') await this.#abortAfterUnsupported();
      return failureResult(unsupported.failure);
    }
  }

  async #abortAfterUnsupported(): Promise<void> {
    try {
      await this.refuse(featureNotSupported);
    } catch (error) {
      if (!(error instanceof UnsupportedError)) throw error;
      this.driver.transaction = 'aborted';
    }
  }

  protected override execute(): Promise<SessionResult> {
    const { session, connection } = this.driver;
    const { statement, parameters, parameterTypes, isDescribe } = this.sent;
    // Notifications are not forwarded to an external handler.
    if (isListen(statement)) throw new UnsupportedError('refused-sql', [session.name, 'LISTEN', 'notification']);
    if (isDescribe) return session.describe(statement, parameterTypes);
    if (this.classification.role !== 'hidden')
      this.world.recorder.onStatement({ session: connection.name, text: statement, parameters });
    return connection.execute(
      statement,
      () => session.execute(statement, parameters, parameterTypes, this.sent.binaryColumns),
      this.world.now(),
    );
  }

  override handleAnswer(executed: SessionResult | ResumedStatement): ServerResult {
    const { answer, transaction } = executed;
    this.driver.transaction = this.defersCommit ? 'none' : transaction;
    if (answer.kind === 'blocked')
      this.isBlockedByOwnProgram = answer.by.some((session) => this.host.ownsSession(session));
    else if (this.isBlockedByOwnProgram && answer.kind === 'done')
      this.sent.reply({ kind: 'done', value: answer.result });
    const result = super.handleAnswer(executed);
    const { currentTransaction, connection } = this.driver;
    // The rest of the engine sees only the handler's transactions.
    if (!currentTransaction.belongsToHandler) connection.inTransaction = false;
    const hasAffectedRows = answer.kind === 'done' && Boolean(parseRowCount(answer.result.tag));
    if (hasAffectedRows) currentTransaction.hasWritten ||= !isQuery(this.sent.statement);
    return result;
  }
}

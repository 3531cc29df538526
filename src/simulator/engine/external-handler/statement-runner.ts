import { limits } from '../../../common/base/limits.ts';
import type { ProgramAnswer } from '../../../common/model/external-handler.ts';
import type { SqlResult } from '../../../common/model/sql.ts';
import type { ProgramProblem } from '../../trace/program-event.ts';
import type { ServerCall } from '../operations/server-call.ts';
import { DriverCall, type DriverRequest, type StatementClassification } from './driver-call.ts';
import type { DriverConnection, ProgramCall } from './driver-sessions.ts';
import type { QueuedSession, SessionHost } from './host-session.ts';
import type { ProgramConnections } from './program-connections.ts';
import type { TaskQueue } from './task-queue.ts';
import type { StatementClassifier } from './triage.ts';

/** The current unit of work. */
export interface Turn {
  send(call: ServerCall): Promise<unknown>;
  readonly handlerCounts: { statements: number; errors: number };
  readonly hiddenCounts: { statements: number; errors: number };
  /** The time spent in bounded waits since the last operation. Connection pool pings do not reset it. */
  waitedMilliseconds: number;
  answer: ProgramAnswer | null;
}

export interface StatementHost extends SessionHost {
  readonly turn: Turn;
  readonly tasks: TaskQueue;
  readonly classifier: StatementClassifier;
  readonly connections: ProgramConnections;
  fail(problem: ProgramProblem): never;
}

const { externalHandler: handlerLimits } = limits;
const undefinedTable = '42P01';

/** Runs an external handler's statements. Those that handle a record become operations; the rest run untraced. */
export class StatementRunner {
  readonly host: StatementHost;
  /** The latest missing-table error message that PostgreSQL returned for a background statement. */
  missingTable: string | undefined;

  constructor(host: StatementHost) {
    this.host = host;
  }

  async serve(session: QueuedSession, request: DriverRequest): Promise<void> {
    const driver = session.open();
    const classification: StatementClassification = driver.connection.lost
      ? { operation: null, role: 'hidden' }
      : await this.host.classifier.classify(request, driver);
    this.#countAgainstLimits(classification, request);
    if (classification.operation === 'rollback') this.#noteStrayRollback(driver, request);
    if (classification.role === 'hidden') return this.#runHidden(session, request, classification);
    // Let a short background transaction finish first, so that its timing does not affect the run.
    const hasNoOtherTransactions = () => this.host.connections.backgroundTransactions(driver).length === 0;
    const run = () => this.#runOperation(driver, request, classification);
    if (hasNoOtherTransactions()) return run();
    this.host.tasks.postpone(run, hasNoOtherTransactions, handlerLimits.otherTransactionMilliseconds);
  }

  #countAgainstLimits({ role }: StatementClassification, { statement }: DriverRequest): void {
    const turn = this.host.turn;
    const counts = role === 'hidden' ? turn.hiddenCounts : turn.handlerCounts;
    const limitMultiplier = role === 'hidden' ? handlerLimits.hiddenFactor : 1;
    const { statements, errors } = counts;
    if (statements >= limitMultiplier * handlerLimits.statements || errors >= limitMultiplier * handlerLimits.errors)
      this.host.fail({ kind: 'endless', statements, statement });
    counts.statements++;
  }

  #noteStrayRollback({ connection, transaction, usedBy }: DriverConnection, request: DriverRequest): void {
    const { latest, process } = this.host.connections;
    const mayBeBackgroundWork = request.isBetweenRecords || usedBy === 'other';
    if (mayBeBackgroundWork || transaction !== 'none' || !latest || latest === connection) return;
    if (latest.inTransaction || latest.lostInTransaction)
      this.host.world.recorder.emit({ kind: 'stray-rollback', process });
  }

  async #runHidden(
    session: QueuedSession,
    request: DriverRequest,
    classification: StatementClassification,
  ): Promise<void> {
    const { connection } = session.open();
    if (connection.lost) return request.reply({ kind: 'lost' });
    this.host.connections.nameSession(connection);
    await session.withLiveSession(async (driver) => {
      const call = new DriverCall(this.host, driver, request, classification);
      call.executed = await call.apply();
      const { blocked, failure, reply } = call.executed;
      if (classification.operation && driver.usedBy === null) driver.usedBy = 'other';
      if (blocked) {
        await this.#send(call);
        return;
      }
      if (classification.operation) driver.currentTransaction.untracedCalls.push(call);
      if (!failure) return request.reply({ kind: 'done', value: reply as SqlResult });
      this.host.turn.hiddenCounts.errors++;
      if (failure.code === undefinedTable) this.missingTable = failure.message;
      // Sets `call.errorReply`.
      call.client.errorFor(failure);
      request.reply(call.errorReply);
    });
  }

  async #runOperation(
    driver: DriverConnection,
    request: DriverRequest,
    classification: StatementClassification,
  ): Promise<void> {
    if (driver.connection.lost) return request.reply({ kind: 'lost' });
    this.host.turn.waitedMilliseconds = 0;
    for (const other of this.host.connections.backgroundTransactions(driver)) {
      // The handler sent BEGIN on one connection and then continued on another.
      if (other.currentTransaction.isEmpty) await this.#attributeToHandler(other);
      else other.currentTransaction.staysOpen = true;
    }
    const failedBegin = await this.#attributeToHandler(driver);
    if (failedBegin) return request.reply(failedBegin.errorReply);
    await this.#send(new DriverCall(this.host, driver, request, classification));
  }

  /**
   * Attributes the transaction to the handler, and traces the statements that already ran. Returns the BEGIN call if a
   * fault hit it.
   */
  async #attributeToHandler(driver: DriverConnection): Promise<ProgramCall | null> {
    const { currentTransaction, connection } = driver;
    this.host.connections.nameSession(connection);
    this.host.connections.latest = connection;
    driver.hasOperations = true;
    driver.usedBy = 'handler';
    if (currentTransaction.belongsToHandler) return null;
    currentTransaction.belongsToHandler = true;
    connection.inTransaction = driver.transaction !== 'none';
    for (const call of currentTransaction.untracedCalls.splice(0)) {
      call.isPassive = call.name !== 'begin';
      const succeeded = await this.#send(call);
      if (!succeeded && !call.isPassive) return call;
    }
    return null;
  }

  /** Sends a statement. Returns false if it failed. */
  async #send(call: ProgramCall): Promise<boolean> {
    const turn = this.host.turn;
    try {
      const value = (await turn.send(call)) as SqlResult;
      if (!call.isBlockedByOwnProgram) call.sent.reply({ kind: 'done', value });
      return true;
    } catch {
      turn.handlerCounts.errors++;
      call.sent.reply(call.errorReply);
      return false;
    }
  }
}

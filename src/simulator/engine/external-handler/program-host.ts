import { platform } from '#platform';
import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { type EventIdPaths, extractEventId } from '../../../common/model/event-id.ts';
import type { ExternalHandler, ProgramAnswer, RunningProgram } from '../../../common/model/external-handler.ts';
import { recordName } from '../../../common/model/record.ts';
import type { Database, UnsupportedError } from '../../../servers/postgres/database.ts';
import type { ConsumedRecord, ExternalHandlerPort } from '../../programs/ports.ts';
import { programOf } from '../../programs/registry.ts';
import type { ProcessSpec } from '../../scenario/setup.ts';
import type { ProgramProblem } from '../../trace/program-event.ts';
import type { SqlWorld } from '../operations/sql-call.ts';
import type { DriverRequest } from './driver-call.ts';
import type { DriverConnection } from './driver-sessions.ts';
import { QueuedSession } from './host-session.ts';
import { ProgramConnections } from './program-connections.ts';
import { ProgramStopped } from './program-stopped.ts';
import { type StatementHost, StatementRunner, type Turn } from './statement-runner.ts';
import { type Task, TaskQueue } from './task-queue.ts';
import { StatementClassifier } from './triage.ts';
import { type ErrorReply, unsupportedReply } from './unsupported-reply.ts';

const { externalHandler: handlerLimits } = limits;

/**
 * Hosts an external handler from its first record until a crash or restart. Its calls are queued and served only by its
 * current unit of work, so they never overlap with each other or with other engine work.
 */
export class ProgramHost implements StatementHost {
  readonly world: SqlWorld;
  readonly spec: ProcessSpec;
  readonly program: ExternalHandler;
  readonly database: Database;
  readonly deadLetter: string | undefined;
  readonly connections: ProgramConnections;
  isBetweenRecords = true;
  readonly tasks = new TaskQueue();
  readonly classifier: StatementClassifier;
  readonly #statements = new StatementRunner(this);
  #running: RunningProgram | null = null;
  #turn: Turn | null = null;
  #hasFailed = false;
  #answerCount = 0;
  /** Set if the program leaves transactions open. Waiting for its cleanup would then only slow down every record. */
  #leavesTransactionsOpen = false;

  constructor(
    world: SqlWorld,
    spec: ProcessSpec,
    program: ExternalHandler,
    database: Database,
    deadLetter: string | undefined,
  ) {
    this.world = world;
    this.spec = spec;
    this.program = program;
    this.database = database;
    this.deadLetter = deadLetter;
    this.connections = new ProgramConnections(spec.name);
    const tables = () => [...(world.recorder.monitor.world.databases.get(database.name)?.values() ?? [])];
    this.classifier = new StatementClassifier(
      program,
      () => tables().map(({ info }) => info),
      programOf(spec).statements,
    );
  }

  get turn(): Turn {
    return assertDefined(this.#turn, 'unit of work');
  }

  /** The handler for one unit of work, whose operations go to `send`. */
  handler(send: Turn['send']): ExternalHandlerPort {
    const zeroCounts = () => ({ statements: 0, errors: 0 });
    const turn: Turn = {
      send,
      handlerCounts: zeroCounts(),
      hiddenCounts: zeroCounts(),
      waitedMilliseconds: 0,
      answer: null,
    };
    this.#turn = turn;
    return { handle: (record, eventId) => this.#handle(record, eventId, turn), cleanUp: () => this.#cleanUp(turn) };
  }

  /** Kills the program without touching the database, which may be unusable. */
  async kill(): Promise<void> {
    const running = this.#running;
    if (!running) return;
    this.#running = null;
    await running.kill();
    const lines = this.#hasFailed ? [] : [...running.log()];
    if (lines.length > 0) this.world.recorder.emit({ kind: 'program-log', process: this.spec.name, lines });
  }

  enqueue(task: Task): void {
    this.tasks.push(task);
  }

  open(): DriverConnection {
    return this.world.driverSessions.open(this.database, this.spec.name);
  }

  ownsSession(name: string): boolean {
    return this.connections.drivers.some(({ session }) => session.name === name);
  }

  refuse(unsupported: UnsupportedError): ErrorReply {
    const isStartUp = !this.classifier.hasHandledRecord && unsupported.reason === 'refused-sql';
    this.world.driverSessions.noteUnsupported(unsupported, isStartUp);
    return unsupportedReply(unsupported, this.program.language);
  }

  serve(session: QueuedSession, request: DriverRequest): Promise<void> {
    return this.#statements.serve(session, request);
  }

  async #handle(consumed: ConsumedRecord, eventIdPaths: EventIdPaths | undefined, turn: Turn): Promise<ProgramAnswer> {
    const { topic, partition, offset, key, value, headers } = consumed;
    // A strict decoder would reject an unknown key, so send headers only to a program that needs them.
    const needsHeaders = eventIdPaths?.some((place) => place.startsWith('header'));
    const record = { topic, partition, offset, key, value, ...(needsHeaders && { headers }) };
    this.classifier.beginRecord(record, extractEventId(consumed, eventIdPaths));
    this.isBetweenRecords = false;
    this.#running ??= this.program.start(
      { database: this.database.name, connect: () => this.#connect() },
      this.deadLetter,
    );
    const pendingAnswer = this.#running.handle(record);
    const queueAnswer = () => {
      this.isBetweenRecords = true;
      this.tasks.pushFirst(async () => {
        const result = await pendingAnswer;
        turn.answer = result.kind === 'answer' ? result : this.fail(result);
      });
    };
    pendingAnswer.then(queueAnswer, queueAnswer);
    while (!turn.answer) await this.#runNextTask(null);
    this.classifier.hasHandledRecord = true;
    this.#answerCount++;
    for (const driver of this.connections.drivers) {
      if (driver.transaction === 'none') driver.hasOperations = false;
      // Only the BEGIN of a transaction that stays open can still belong to a later record.
      driver.currentTransaction.untracedCalls.splice(1);
    }
    return turn.answer;
  }

  /**
   * Waits for the program's cleanup. It may report its outcome first and roll back afterwards, as with `defer` or
   * `finally`.
   */
  async #cleanUp(turn: Turn): Promise<void> {
    const { connections } = this;
    // In production, a redelivery takes long enough for a program to reconnect in the background.
    if (turn.answer?.outcome === 'unknown' && turn.handlerCounts.statements === 0)
      await this.#serveWhile(() => connections.isDisconnected, handlerLimits.reconnectMilliseconds, turn);
    do {
      await this.#awaitHandler(turn);
      // Let background transactions finish, or they would hold their locks until the next turn.
      await this.#serveWhile(
        () => connections.backgroundTransactions().length > 0,
        handlerLimits.otherTransactionMilliseconds,
        turn,
      );
      for (const { currentTransaction } of connections.backgroundTransactions()) currentTransaction.staysOpen = true;
    } while (!this.#leavesTransactionsOpen && connections.busy.length > 0);
  }

  async #awaitHandler(turn: Turn): Promise<void> {
    const { connections } = this;
    turn.waitedMilliseconds = 0;
    while (!this.#leavesTransactionsOpen && connections.busy.length > 0) {
      if (await this.#runNextTask(handlerLimits.cleanUpMilliseconds)) continue;
      this.#leavesTransactionsOpen = true;
      const { recorder } = this.world;
      const { process, record } = assertDefined(recorder.lastConcluded.get(this.spec.name), 'outcome');
      recorder.emit({ kind: 'transaction-left-open', process, record: recordName(record) });
    }
  }

  async #serveWhile(condition: () => boolean, milliseconds: number, turn: Turn): Promise<void> {
    turn.waitedMilliseconds = 0;
    while (condition() && turn.waitedMilliseconds < milliseconds) await this.#runNextTask(milliseconds);
  }

  /** Runs the next queued task. Returns false if none arrived in time; null means no timeout. */
  async #runNextTask(milliseconds: number | null): Promise<boolean> {
    // A wait for another participant suspends the unit of work, so a statement blocked here is waiting on the same
    // program.
    const { blockedSession } = this.connections;
    const turn = this.turn;
    const blockedTimeout = blockedSession?.driver?.currentTransaction.belongsToHandler
      ? handlerLimits.selfBlockMilliseconds
      : handlerLimits.answerMilliseconds;
    const limit = blockedSession ? blockedTimeout : milliseconds;
    const start = platform.host.milliseconds();
    const remainingMilliseconds = limit === null ? null : Math.max(0, limit - turn.waitedMilliseconds);
    const task = await this.tasks.next(remainingMilliseconds);
    if (limit !== null) turn.waitedMilliseconds += platform.host.milliseconds() - start;
    if (!task && blockedSession?.pending)
      this.fail({ kind: 'blocks-itself', statement: blockedSession.pending.statement });
    await task?.();
    this.world.lockWaits.recordResults();
    return task !== undefined;
  }

  #connect(): QueuedSession {
    const session = new QueuedSession(this);
    this.connections.add(session);
    // Ends a wait for the program to reconnect.
    this.tasks.push(async () => {});
    return session;
  }

  fail(problem: ProgramProblem): never {
    // Unsupported SQL is the likely cause of the failure.
    this.world.driverSessions.throwIfUnsupported();
    this.#hasFailed = true;
    const { command } = this.program;
    const log = [...(this.#running?.log() ?? [])];
    const missingTable = this.classifier.hasHandledRecord ? undefined : this.#statements.missingTable;
    const event = {
      kind: 'program-failed',
      process: this.spec.name,
      command,
      problem,
      log,
      answers: this.#answerCount,
    } as const;
    throw new ProgramStopped(missingTable ? { ...event, missingTable } : event);
  }
}

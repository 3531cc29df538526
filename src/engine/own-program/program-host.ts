import { platform } from '#platform';
import { present } from '../../base/assert.js';
import { limits } from '../../base/limits.js';
import { type EventIdPlaces, eventIdOf } from '../../model/event-id.js';
import type { OwnProgram, ProgramAnswer, RunningProgram } from '../../model/own-program.js';
import { recordName } from '../../model/record.js';
import type { SqlResult } from '../../model/sql.js';
import { type Database, EngineRefusal } from '../../postgres/database.js';
import type { ConsumedRecord, OwnHandler } from '../../programs/ports.js';
import { programOf } from '../../programs/registry.js';
import type { ProcessSpec } from '../../scenario/setup.js';
import type { ProgramProblem } from '../../trace/program-event.js';
import type { ServerCall } from '../operations/server-call.js';
import type { SqlWorld } from '../operations/sql-call.js';
import { DriverCall, type DriverRequest, type Triaged } from './driver-call.js';
import type { DriverConnection, ProgramCall } from './driver-sessions.js';
import { QueuedSession, type SessionHost } from './host-session.js';
import { ProgramConnections } from './program-connections.js';
import { ProgramStopped } from './program-stopped.js';
import { type ErrorReply, refusalReply } from './refusal-reply.js';
import { type Task, TaskQueue } from './task-queue.js';
import { Triage } from './triage.js';

/** The current unit of work. */
interface Turn {
  send(call: ServerCall): Promise<unknown>;
  readonly handlers: { statements: number; errors: number };
  readonly hidden: { statements: number; errors: number };
  /** Time spent in limited waits since the last operation. A pool's pings do not reset it. */
  waitedMilliseconds: number;
  answer: ProgramAnswer | null;
}

const { ownProgram: bounds } = limits;
const undefinedTable = '42P01';

/**
 * Runs an own program from its first record to a crash or a restart. The program's calls wait in one queue, which only
 * its unit of work reads. They therefore never overlap with each other or with anything else that the engine does.
 */
export class ProgramHost implements SessionHost {
  readonly connections: ProgramConnections;
  isBetweenRecords = true;
  readonly #tasks = new TaskQueue();
  readonly #triage: Triage;
  #running: RunningProgram | null = null;
  #turn: Turn | null = null;
  #hasFailed = false;
  #missingTable: string | undefined;
  /** Once set, waiting for a clean-up would only slow down every record. */
  #leavesTransactionsOpen = false;

  constructor(
    readonly world: SqlWorld,
    readonly spec: ProcessSpec,
    readonly program: OwnProgram,
    readonly database: Database,
    readonly deadLetter: string | undefined,
  ) {
    this.connections = new ProgramConnections(spec.name);
    const tables = () => [...(world.recorder.monitor.world.databases.get(database.name)?.values() ?? [])];
    this.#triage = new Triage(() => tables().map(({ info }) => info), programOf(spec).statements);
  }

  /** The handler for one unit of work, whose operations go to `send`. */
  handler(send: Turn['send']): OwnHandler {
    const counts = () => ({ statements: 0, errors: 0 });
    const turn: Turn = { send, handlers: counts(), hidden: counts(), waitedMilliseconds: 0, answer: null };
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
    this.#tasks.push(task);
  }

  open(): DriverConnection {
    return this.world.driverSessions.open(this.database, this.spec.name);
  }

  holds(name: string): boolean {
    return this.connections.drivers.some(({ session }) => session.name === name);
  }

  refuse(refusal: EngineRefusal): ErrorReply {
    this.world.driverSessions.noteRefusal(refusal, !this.#triage.hasHandled && refusal.reason === 'refused-sql');
    return refusalReply(refusal, this.program.language);
  }

  postponeRefused({ reason, sessions: [, other = ''] }: EngineRefusal, task: Task): boolean {
    const holder = this.connections.drivers.find(({ session }) => session.name === other);
    if (!holder || (reason !== 'isolation' && reason !== 'deferred')) return false;
    const hasEnded = () => holder.transaction === 'none' || holder.connection.sessionEnded;
    this.#tasks.postpone(task, hasEnded, bounds.backgroundWaitMilliseconds);
    return true;
  }

  async serve(session: QueuedSession, request: DriverRequest): Promise<void> {
    const driver = session.open();
    const triaged: Triaged = driver.connection.lost
      ? { operation: null, role: 'hidden' }
      : await this.#triage.of(request, driver);
    this.#count(triaged, request);
    if (triaged.role === 'hidden') return this.#runHidden(session, request, triaged, true);
    // A short transaction in the background goes first, so that its timing does not change the run.
    const isAlone = () => this.connections.otherTransactions(driver).length === 0;
    const run = () => this.#runOperation(driver, request, triaged);
    if (isAlone()) return run();
    this.#tasks.postpone(run, isAlone, bounds.otherTransactionMilliseconds);
  }

  async #handle(consumed: ConsumedRecord, places: EventIdPlaces | undefined, turn: Turn): Promise<ProgramAnswer> {
    const { topic, partition, offset, key, value, headers } = consumed;
    // A strict decoder would refuse a key that it does not know, so only a program that needs the headers gets them.
    const needsHeaders = places?.some((place) => place.startsWith('header'));
    const record = { topic, partition, offset, key, value, ...(needsHeaders && { headers }) };
    this.#triage.beginRecord(record, eventIdOf(consumed, places));
    this.isBetweenRecords = false;
    this.#running ??= this.program.start(
      { database: this.database.name, connect: () => this.#connect() },
      this.deadLetter,
    );
    const answered = this.#running.handle(record);
    const queueAnswer = () => {
      this.isBetweenRecords = true;
      this.#tasks.pushFirst(async () => {
        const result = await answered;
        turn.answer = result.kind === 'answer' ? result : this.#fail(result);
      });
    };
    answered.then(queueAnswer, queueAnswer);
    while (!turn.answer) await this.#runNextTask(null);
    this.#triage.hasHandled = true;
    for (const driver of this.connections.drivers) {
      if (driver.transaction === 'none') driver.hasOperations = false;
      // Only the BEGIN of a transaction that stays open can still belong to a later record.
      driver.current.held.splice(1);
    }
    return turn.answer;
  }

  /** A program may answer first and roll back afterwards, as with `defer` or `finally`. */
  async #cleanUp(turn: Turn): Promise<void> {
    const { connections } = this;
    while (!this.#leavesTransactionsOpen && connections.busy.length > 0) {
      if (await this.#runNextTask(bounds.cleanUpMilliseconds)) continue;
      this.#leavesTransactionsOpen = true;
      const { recorder } = this.world;
      const { process, record } = present(recorder.lastConcluded.get(this.spec.name), 'outcome');
      recorder.emit({ kind: 'transaction-left-open', process, record: recordName(record) });
    }
    // A real redelivery leaves a program time to reconnect in the background.
    if (turn.answer?.outcome === 'unknown' && turn.handlers.statements === 0)
      await this.#serveWhile(() => connections.isCutOff, bounds.reconnectMilliseconds, turn);
    // Between two turns, a transaction in the background would keep its locks.
    await this.#serveWhile(() => connections.otherTransactions().length > 0, bounds.otherTransactionMilliseconds, turn);
    for (const { current } of connections.otherTransactions()) current.staysOpen = true;
  }

  async #serveWhile(condition: () => boolean, milliseconds: number, turn: Turn): Promise<void> {
    turn.waitedMilliseconds = 0;
    while (condition() && turn.waitedMilliseconds < milliseconds) await this.#runNextTask(milliseconds);
  }

  /** Returns false if no task came in time. */
  async #runNextTask(milliseconds: number | null): Promise<boolean> {
    // A wait for another participant suspends the unit of work, so a statement blocked here waits for its own program.
    const { blocked } = this.connections;
    const turn = present(this.#turn, 'unit of work');
    const patience = blocked?.driver?.current.isHandlers ? bounds.selfBlockMilliseconds : bounds.answerMilliseconds;
    const limit = blocked ? patience : milliseconds;
    const start = platform.host.milliseconds();
    const task = await this.#tasks.next(limit === null ? null : Math.max(0, limit - turn.waitedMilliseconds));
    if (limit !== null) turn.waitedMilliseconds += platform.host.milliseconds() - start;
    if (!task && blocked?.pending) this.#fail({ kind: 'blocks-itself', statement: blocked.pending.statement });
    await task?.();
    this.world.lockWaits.recordResults();
    return task !== undefined;
  }

  #count({ role }: Triaged, { statement }: DriverRequest): void {
    const turn = present(this.#turn, 'unit of work');
    const [counts, factor] = role === 'hidden' ? [turn.hidden, bounds.hiddenFactor] : [turn.handlers, 1];
    const { statements, errors } = counts;
    if (statements >= factor * bounds.statements || errors >= factor * bounds.errors)
      this.#fail({ kind: 'endless', statements, statement });
    counts.statements++;
  }

  async #runHidden(session: QueuedSession, request: DriverRequest, triaged: Triaged, mayWait: boolean): Promise<void> {
    const { connection } = session.open();
    if (connection.lost) return request.reply({ kind: 'lost' });
    this.connections.nameSession(connection);
    await session.withLiveSession(async (driver) => {
      const call = new DriverCall(this, driver, request, triaged);
      try {
        call.executed = await (mayWait ? call.applyOrThrow() : call.apply());
      } catch (error) {
        if (!(error instanceof EngineRefusal)) throw error;
        if (this.postponeRefused(error, () => this.#runHidden(session, request, triaged, false))) return;
        call.executed = await call.refused(error);
      }
      const { blocked, failure, receive } = call.executed;
      if (triaged.operation && driver.usedBy === null) driver.usedBy = 'other';
      if (blocked) return void (await this.#send(call));
      if (triaged.operation) driver.current.held.push(call);
      if (!failure) return request.reply({ kind: 'done', value: receive() as SqlResult });
      present(this.#turn, 'unit of work').hidden.errors++;
      if (failure.code === undefinedTable) this.#missingTable = failure.message;
      call.errorFor(failure);
      request.reply(call.errorReply);
    });
  }

  async #runOperation(driver: DriverConnection, request: DriverRequest, triaged: Triaged): Promise<void> {
    if (driver.connection.lost) return request.reply({ kind: 'lost' });
    present(this.#turn, 'unit of work').waitedMilliseconds = 0;
    for (const other of this.connections.otherTransactions(driver)) {
      // After a BEGIN on one connection, the handler has gone on with another.
      if (other.current.isEmpty) await this.#adopt(other);
      else other.current.staysOpen = true;
    }
    const failed = await this.#adopt(driver);
    if (failed) return request.reply(failed.errorReply);
    await this.#send(new DriverCall(this, driver, request, triaged));
  }

  /** Makes the transaction the handler's, and traces what it has already run. Returns its BEGIN if a fault hits that. */
  async #adopt(driver: DriverConnection): Promise<ProgramCall | null> {
    const { current, connection } = driver;
    this.connections.nameSession(connection);
    this.connections.latest = connection;
    Object.assign(driver, { hasOperations: true, usedBy: 'handler' });
    if (current.isHandlers) return null;
    current.isHandlers = true;
    connection.inTransaction = driver.transaction !== 'none';
    for (const call of current.held.splice(0)) {
      call.isPassive = call.name !== 'begin';
      if (!(await this.#send(call)) && !call.isPassive) return call;
    }
    return null;
  }

  /** Returns false if the statement has failed. */
  async #send(call: ProgramCall): Promise<boolean> {
    const turn = present(this.#turn, 'unit of work');
    try {
      const value = (await turn.send(call)) as SqlResult;
      if (!call.waitsForSender) call.sent.reply({ kind: 'done', value });
      return true;
    } catch {
      turn.handlers.errors++;
      call.sent.reply(call.errorReply);
      return false;
    }
  }

  #connect(): QueuedSession {
    const session = new QueuedSession(this);
    this.connections.add(session);
    // Ends a wait for the program to reconnect.
    this.#tasks.push(async () => {});
    return session;
  }

  #fail(problem: ProgramProblem): never {
    // A refusal is the likely cause of the failure.
    this.world.driverSessions.throwRefusal();
    this.#hasFailed = true;
    const { command } = this.program;
    const log = [...(this.#running?.log() ?? [])];
    const missingTable = this.#triage.hasHandled ? undefined : this.#missingTable;
    const usedConnections = this.connections.drivers.filter(({ usedBy }) => usedBy === 'handler').length;
    const event = { kind: 'program-failed', process: this.spec.name, command, problem, log, usedConnections } as const;
    throw new ProgramStopped(missingTable ? { ...event, missingTable } : event);
  }
}

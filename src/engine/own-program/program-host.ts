import { platform } from '#platform';
import { present } from '../../base/assert.js';
import { limits } from '../../base/limits.js';
import type { SqlOperation } from '../../model/names.js';
import type { OwnProgram, ProgramAnswer, RunningProgram } from '../../model/own-program.js';
import { recordName } from '../../model/record.js';
import { sessionName } from '../../model/session-name.js';
import type { SqlResult } from '../../model/sql.js';
import type { Database, EngineRefusal } from '../../postgres/ports.js';
import type { ConsumedRecord, OwnHandler } from '../../programs/ports.js';
import { programOf } from '../../programs/registry.js';
import type { ProcessSpec } from '../../scenario/setup.js';
import type { ProgramProblem } from '../../trace/program-event.js';
import type { Connection } from '../clients/connection.js';
import type { ServerCall } from '../operations/server-call.js';
import type { SqlWorld } from '../operations/sql-call.js';
import { DriverCall, type DriverRequest } from './driver-call.js';
import type { DriverConnection } from './driver-sessions.js';
import { QueuedSession, type SessionHost } from './host-session.js';
import { operationNameOf } from './operation-name.js';
import { ProgramStopped } from './program-stopped.js';
import { type ErrorReply, refusalReply } from './refusal-reply.js';
import { TaskQueue } from './task-queue.js';

/** The current unit of work. */
interface Turn {
  send(call: ServerCall): Promise<unknown>;
  statements: number;
  errors: number;
  /** Time spent in limited waits since the last operation. A pool's pings do not reset it. */
  waitedMilliseconds: number;
  answer: ProgramAnswer | null;
}

/**
 * Runs an own program from its first record to a crash or a restart. The program's calls wait in one queue, which only
 * its unit of work reads. They therefore never overlap with each other or with anything else that the engine does.
 */
export class ProgramHost implements SessionHost {
  readonly #tasks = new TaskQueue<() => Promise<void>>();
  #sessions: QueuedSession[] = [];
  #running: RunningProgram | null = null;
  #turn: Turn | null = null;
  /** The connection of the latest operation. */
  #latest: Connection | null = null;
  #hasFailed = false;
  /** Once set, waiting for a clean-up would only slow down every record. */
  #leavesTransactionsOpen = false;

  constructor(
    readonly world: SqlWorld,
    readonly spec: ProcessSpec,
    readonly program: OwnProgram,
    readonly database: Database,
  ) {}

  /** The handler for one unit of work, whose operations go to `send`. */
  handler(send: Turn['send']): OwnHandler {
    const turn: Turn = { send, statements: 0, errors: 0, waitedMilliseconds: 0, answer: null };
    this.#turn = turn;
    return { handle: (record) => this.#handle(record, turn), cleanUp: () => this.#cleanUp() };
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

  async disconnectAll(): Promise<void> {
    const open = this.#connections();
    // Close the waiting sessions first: the end of the others would let their statements run.
    for (const connection of [...open.filter(({ blocked }) => blocked), ...open]) await connection.disconnect();
  }

  /** Ends the sessions in use, or else the one used last. The number of idle ones depends on the pool. */
  async killSessions(): Promise<void> {
    const busy = this.#busyConnections().sort((one, other) => Number(other.blocked) - Number(one.blocked));
    const idle = this.#latest ? [this.#latest] : [];
    for (const connection of busy.length > 0 ? busy : idle) if (!connection.sessionEnded) await connection.kill();
  }

  async interruptWaits(): Promise<void> {
    for (const session of this.#sessions) await session.interruptWait();
  }

  enqueue(task: () => Promise<void>): void {
    this.#tasks.push(task);
  }

  open(): DriverConnection {
    return this.world.driverSessions.open(this.database, this.spec.name);
  }

  holds(name: string): boolean {
    return this.#connections().some(({ session }) => session.name === name);
  }

  refuse(refusal: EngineRefusal): ErrorReply {
    this.world.driverSessions.noteRefusal(refusal);
    return refusalReply(refusal, this.program.language);
  }

  async serve(session: QueuedSession, request: DriverRequest): Promise<void> {
    const turn = present(this.#turn, 'unit of work');
    const driver = session.open();
    const { statements, errors } = turn;
    if (statements >= limits.ownProgram.statements || errors >= limits.ownProgram.errors) {
      this.#fail({ kind: 'endless', statements, statement: request.statement });
    }
    turn.statements++;
    if (driver.connection.lost) return request.reply({ kind: 'lost' });
    this.#nameSession(driver.connection);
    const name = this.#operationOf(request, driver);
    if (name === null) {
      return session.withLiveSession((live) => this.#runHousekeeping(new DriverCall(this, live, request, null), turn));
    }
    driver.hasOperations = true;
    turn.waitedMilliseconds = 0;
    this.#latest = driver.connection;
    await this.#send(new DriverCall(this, driver, request, name), turn);
  }

  async #handle({ topic, partition, offset, key, value }: ConsumedRecord, turn: Turn): Promise<ProgramAnswer> {
    this.#sessions = this.#sessions.filter(({ driver }) => !driver?.connection.lost);
    this.#running ??= this.program.start({ database: this.database.name, connect: () => this.#connect() });
    const answered = this.#running.handle({ topic, partition, offset, key, value });
    const queueAnswer = () =>
      this.#tasks.pushFirst(async () => {
        const result = await answered;
        turn.answer = result.kind === 'answer' ? result : this.#fail(result);
      });
    answered.then(queueAnswer, queueAnswer);
    while (!turn.answer) await this.#runNextTask(null);
    for (const { driver } of this.#sessions) if (driver?.transaction === 'none') driver.hasOperations = false;
    return turn.answer;
  }

  /** A program may answer first and roll back afterwards, as with `defer` or `finally`. */
  async #cleanUp(): Promise<void> {
    while (!this.#leavesTransactionsOpen && this.#busyConnections().length > 0) {
      if (await this.#runNextTask(limits.ownProgram.cleanUpMilliseconds)) continue;
      this.#leavesTransactionsOpen = true;
      const { recorder } = this.world;
      const { process, record } = present(recorder.lastConcluded.get(this.spec.name), 'outcome');
      recorder.emit({ kind: 'transaction-left-open', process, record: recordName(record) });
    }
  }

  /** Returns false if no task came in time. */
  async #runNextTask(milliseconds: number | null): Promise<boolean> {
    // A wait for another participant suspends the unit of work, so a statement blocked here waits for its own program.
    const blocked = this.#sessions.find(({ driver, pending }) => pending && driver?.connection.blocked)?.pending;
    const turn = present(this.#turn, 'unit of work');
    const limit = blocked ? limits.ownProgram.selfBlockMilliseconds : milliseconds;
    const start = platform.host.milliseconds();
    const task = await this.#tasks.next(limit === null ? null : Math.max(0, limit - turn.waitedMilliseconds));
    if (limit !== null) turn.waitedMilliseconds += platform.host.milliseconds() - start;
    if (!task && blocked) this.#fail({ kind: 'blocks-itself', statement: blocked.statement });
    await task?.();
    this.world.lockWaits.recordResults();
    return task !== undefined;
  }

  async #runHousekeeping(call: DriverCall, turn: Turn): Promise<void> {
    const result = await call.apply();
    if (result.blocked) {
      call.started = result;
      return this.#send(call, turn);
    }
    if (!result.failure) return call.sent.reply({ kind: 'done', value: result.receive() as SqlResult });
    turn.errors++;
    call.errorFor(result.failure);
    call.sent.reply(call.errorReply);
  }

  async #send(call: DriverCall, turn: Turn): Promise<void> {
    try {
      const value = (await turn.send(call)) as SqlResult;
      if (!call.waitsForSender) call.sent.reply({ kind: 'done', value });
    } catch {
      turn.errors++;
      call.sent.reply(call.errorReply);
    }
  }

  #operationOf({ statement, isDescribe, isImplicit }: DriverRequest, driver: DriverConnection): SqlOperation | null {
    if (isDescribe) return null;
    const tables = this.world.recorder.monitor.world.databases.get(this.database.name)?.values() ?? [];
    const infos = [...tables].map(({ info }) => info);
    const name = operationNameOf(statement, infos, programOf(this.spec).statements);
    if (isImplicit && name === 'begin') driver.hasOperations = false;
    // A batch of settings has an implicit transaction too, and a pool may roll back an idle connection.
    const mayBeHousekeeping = isImplicit || (name === 'rollback' && driver.transaction === 'none');
    return mayBeHousekeeping && !driver.hasOperations ? null : name;
  }

  /** A session has the name of its process, or `process.2` and so on while other connections are in use. */
  #nameSession(connection: Connection): void {
    if (connection.inTransaction) return;
    const taken = this.#busyConnections().map(({ name }) => name);
    connection.name = this.spec.name;
    for (let number = 2; taken.includes(connection.name); number++) {
      connection.name = sessionName(this.spec.name, String(number));
    }
  }

  #connect(): QueuedSession {
    const session = new QueuedSession(this);
    this.#sessions.push(session);
    return session;
  }

  #connections(): Connection[] {
    return this.#sessions.flatMap(({ driver }) => (driver && !driver.connection.lost ? [driver.connection] : []));
  }

  #busyConnections(): Connection[] {
    return this.#connections().filter(({ inTransaction, blocked }) => inTransaction || blocked);
  }

  #fail(problem: ProgramProblem): never {
    // A refusal is the likely cause of the failure.
    this.world.driverSessions.throwRefusal();
    this.#hasFailed = true;
    const { command } = this.program;
    const log = [...(this.#running?.log() ?? [])];
    throw new ProgramStopped({ kind: 'program-failed', process: this.spec.name, command, problem, log });
  }
}

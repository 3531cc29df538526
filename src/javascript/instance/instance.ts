import { EventEmitter } from 'node:events';
import { limits } from '../../common/base/limits.ts';
import type { Instant } from '../../common/base/time.ts';
import type { ModuleFailed } from '../../common/model/program-module.ts';
import type { ClientResult } from '../../simulator/engine/operations/pending-operation.ts';
import type { ServerCall } from '../../simulator/engine/operations/server-call.ts';
import type { ModuleChoice } from '../../simulator/engine/participants/module-runtime.ts';
import type { CallSignal } from '../../simulator/engine/participants/unit-of-work.ts';
import { locateCaller } from '../call-stack.ts';
import { type EntryLoadError, loadErrors, MissingModule } from '../entry/load-error.ts';
import type { EntryStart } from '../entry/loaded-entry.ts';
import { isClientTimer } from '../kafka/client-timers.ts';
import type { KafkaConnection, KafkaPeer, Seek } from '../kafka/peer.ts';
import { Checkouts } from '../postgres/checkouts.ts';
import { ConnectionGate } from '../postgres/connection-gate.ts';
import { describeIgnoredOption } from '../postgres/ignored-options.ts';
import { buildConnectionString } from '../postgres/pool.ts';
import { ProgramSession } from '../postgres/session.ts';
import { MemorySocket, type SocketOwner, simulatedHost } from '../postgres/socket.ts';
import { type Culprit, problems } from '../problems/problems.ts';
import { describeDivergence, describeRealResource } from '../problems/sandbox-problems.ts';
import { outsideSandbox, ProgramEnded, running, type Sandbox } from '../sandbox/sandbox.ts';
import { TimerQueue, type VirtualTimer } from '../sandbox/timers.ts';
import { runTurn } from '../sandbox/turn.ts';
import type { ObservedModule } from '../scope/observed-module.ts';
import { AmbientValues } from './ambient-values.ts';
import { watchSweep } from './idle-sweeps.ts';
import { InputHistory } from './input-history.ts';
import type { OperationRequest, OperationSource, ProgramProcess } from './operation-source.ts';
import { ProgramLog } from './program-log.ts';
import { handleUncaught } from './uncaught.ts';

/** An operation that the program has issued, and that has not been sent yet. */
export interface PendingCall {
  readonly signal: CallSignal;
  /** Identifies the call, and anything about it that the program has not seen yet. */
  readonly state: unknown;
  readonly codeLine?: number | undefined;
  /** For an implicit commit, the statement that it completes. */
  readonly statement?: PendingCall;
  /** The origin of the timer that led to the call, if any. */
  readonly timerOrigin?: string | null | undefined;
  readonly opening?: ModuleChoice['opening'];
}

interface Input {
  readonly input: unknown;
  readonly act: () => void;
  readonly timerOrigin: string | null;
  readonly timer?: VirtualTimer;
}

/** One start of a program. It runs the program's code, one input at a time, and collects what the program asks for. */
export class ProgramInstance implements OperationSource, Sandbox, SocketOwner {
  readonly process: ProgramProcess;
  readonly module: ObservedModule;
  readonly onTimer: (timer: VirtualTimer) => void;
  readonly timers = new TimerQueue(
    () => this.now(),
    () => this.turns,
  );
  /** In the order in which they were issued. */
  readonly calls: PendingCall[] = [];
  readonly sessions = new Map<number, ProgramSession>();
  readonly checkouts = new Checkouts(this);
  readonly gate = new ConnectionGate(this);
  readonly history: InputHistory;
  readonly log: ProgramLog;
  /** Null for a function. */
  readonly entryStart: EntryStart | null;
  readonly processEvents = new EventEmitter();
  /** The locations of the operations that caused errors. */
  readonly errorOrigins = new WeakMap<object, string | null>();
  /** Where the program issued its latest operation. */
  lastLocation: string | null = null;
  /** Set when the program calls `process.exit`. */
  exitedAt: Culprit | null = null;
  isStopping = false;
  /** How far the program's clock is ahead of the world's. Only a shutdown sets it. */
  clockSkew = 0;
  turns = 0;
  isListening = false;
  /** Set by its loop. Called when a restart of PostgreSQL ends one of its sessions, or refuses a connection. */
  noteRestart!: () => void;
  /** Set by the loop of an entry. */
  openKafka!: (peer: KafkaPeer) => KafkaConnection;
  /** Set by the loop of an entry. */
  noteSeek!: (seek: Seek) => void;
  /** Set by the loop of an entry. It changes what the program reads, but not when a timer is due. */
  findClockLead = () => 0;
  readonly #inputs: Input[] = [];
  readonly #deferred: (() => unknown)[] = [];
  readonly #ambient = new AmbientValues(this);
  #failure: ModuleFailed | EntryLoadError | null = null;
  #timerOrigin: string | null = null;
  #callCount = 0;
  #clockReadsInTurn = 0;

  constructor(process: ProgramProcess, module: ObservedModule, onTimer: (timer: VirtualTimer) => void) {
    this.process = process;
    this.module = module;
    this.onTimer = onTimer;
    this.log = new ProgramLog(process);
    const addresses = {
      DATABASE_URL: buildConnectionString(process.database.name),
      KAFKA_BROKERS: `${simulatedHost}:9092`,
    };
    this.entryStart = module.entry?.createStart(addresses, (error) => this.fail(error)) ?? null;
    this.history = new InputHistory(
      module.reactions,
      (source) => this.#ambient.captureInput(source),
      (first, second) =>
        this.defer(() => this.fail(describeDivergence(this.#lastCulprit, first, second, module.findChangedState()))),
    );
  }

  /** Whether the current turn is its last. */
  get hasEnded(): boolean {
    return this.#failure !== null || this.exitedAt !== null;
  }

  get hasFollowUp(): boolean {
    return this.#inputs.length + this.#deferred.length > 0;
  }

  get isEntry(): boolean {
    return this.entryStart !== null;
  }

  get isQuiet(): boolean {
    return this.module.isQuiet;
  }

  /** The process, and the code that is running. */
  get caller(): Culprit {
    return { name: this.process.name, location: locateCaller() };
  }

  now(): Instant {
    return this.process.world.now() + this.clockSkew;
  }

  post(input: unknown, act: () => void): void {
    this.#inputs.push({ input, act, timerOrigin: null });
  }

  defer(work: () => unknown): void {
    this.#deferred.push(work);
  }

  /** Runs `work` outside the sandbox, before any operation is sent. Its result must follow from the earlier inputs. */
  compute<Result>(work: () => Promise<Result>): Promise<Result> {
    const timerOrigin = this.#timerOrigin;
    return new Promise((resolve) => {
      this.defer(async () => {
        const result = await work();
        this.#inputs.push({ input: 'computed', act: () => resolve(result), timerOrigin });
      });
    });
  }

  /** Reads plain data from the broker without an operation. It becomes an input of the current turn. */
  readBroker<Result>(read: () => Result): Result {
    const { modules } = this.process.world;
    if (modules) modules.brokerReads++;
    const result = outsideSandbox(read);
    this.history.addInput(result);
    return result;
  }

  request<Call extends ServerCall, Reply>(request: OperationRequest<Call, Reply>): Promise<Reply> {
    const { content, summary } = request;
    if (!running.sandbox) this.reportRealResource('a callback from outside the simulation');
    const id = ++this.#callCount;
    const timerOrigin = this.#timerOrigin;
    this.history.addOutput(content, summary);
    return new Promise((resolve) => {
      if (this.exitedAt) return;
      this.defer(() => {
        const site = request.locate();
        this.lastLocation = site.location;
        const call = request.createCall();
        const settle = (result: ClientResult) => {
          const reply = request.toReply(result, call);
          this.#inputs.push({ input: [id, reply], act: () => resolve(reply), timerOrigin });
        };
        this.calls.push({
          signal: { kind: 'call', call, settle },
          state: id,
          timerOrigin,
          codeLine: this.module.numberSite(site),
          opening: request.opening,
        });
      });
    });
  }

  /**
   * Runs the program until it has handled all inputs and due timers.
   * @throws ModuleFailed
   */
  async settle(): Promise<void> {
    for (let turns = 0; !this.exitedAt; turns++) {
      for (const work of this.#deferred.splice(0)) await work();
      for (const session of this.sessions.values()) session.reportTermination();
      if (turns > limits.modules.operations) this.fail(problems.endless(this.#lastCulprit));
      if (this.#failure) throw this.#failure;
      const next = this.#takeImmediate() ?? this.#inputs.shift() ?? this.#takeTimer();
      if (this.calls.length > 1) this.module.behaviors.add('concurrent-operations');
      if (!next && this.#deferred.length === 0) return;
      if (!next) continue;
      this.turns++;
      this.#ambient.beginTurn();
      const endSweep = watchSweep(this, next.timer);
      this.history.addInput(next.input);
      this.#clockReadsInTurn = 0;
      this.#timerOrigin = next.timerOrigin;
      await runTurn(this, next.act);
      // The order in which they are due depends on the clock, which is not an input unless the program reads it.
      const timers = this.timers.pending.toSorted((one, other) => one.id - other.id);
      for (const { id, delay } of timers) this.history.addOutput([id, delay], `timer ${delay} ms`);
      this.history.checkReaction();
      endSweep();
      this.#noteBehaviors();
    }
    if (this.#failure) throw this.#failure;
  }

  fail(failure: ModuleFailed | EntryLoadError): void {
    this.#failure ??= failure;
  }

  readClock(): Instant {
    if (++this.#clockReadsInTurn <= limits.modules.clockReads) return this.#ambient.readClock() + this.findClockLead();
    this.fail(problems.endless(this.caller));
    throw new ProgramEnded();
  }

  openRandom(): () => number {
    return this.#ambient.openRandom();
  }

  enterTurn(): () => void {
    return this.entryStart?.enterTurn() ?? this.module.enterTurn(this);
  }

  createSocket(): MemorySocket {
    return new MemorySocket(this);
  }

  openSession(socket: MemorySocket): ProgramSession {
    let number = 1;
    while (this.sessions.has(number)) number++;
    if (number > limits.modules.sessions) this.fail(problems.tooManySessions(this.#lastCulprit));
    const session = new ProgramSession(this, socket, number, () => {
      if (this.sessions.get(number) === session) this.sessions.delete(number);
    });
    this.sessions.set(number, session);
    return session;
  }

  exit(): void {
    this.exitedAt ??= this.caller;
  }

  /** As in Node, a program may handle such an error with a listener on `process`. */
  reportUncaught(error: unknown, isRejection = false): void {
    if (error instanceof MissingModule) this.fail(loadErrors.missing(error));
    if (this.exitedAt) return;
    const events = isRejection ? ['unhandledRejection', 'uncaughtException'] : ['uncaughtException'];
    const event = events.find((name) => this.processEvents.listenerCount(name) > 0);
    if (!event) handleUncaught(this, error, isRejection);
    // An earlier error may have used up a listener that was added with `once`.
    else this.post('uncaught', () => this.processEvents.emit(event, error) || this.reportUncaught(error, isRejection));
  }

  reportRealResource(resource: string): void {
    if (!this.#failure) this.fail(describeRealResource(this.caller, resource));
  }

  reportUnsupported(feature: string): void {
    this.fail(problems.unsupportedProtocol(this.caller, feature));
  }

  reportIgnoredOption(name: string): void {
    this.module.warn(describeIgnoredOption(this.module.name, name));
  }

  get #lastCulprit(): Culprit {
    return { name: this.process.name, location: this.lastLocation };
  }

  #noteBehaviors(): void {
    const { module } = this;
    if (this.isListening) module.behaviors.add('listens');
    if (this.exitedAt && !this.isStopping) module.behaviors.add('exits');
    for (const timer of this.timers.pending.filter(({ origin }) => origin !== null)) {
      module.usesTimers = true;
      if (timer.delay > limits.modules.timerMilliseconds) module.behaviors.add('long-timer');
      if (!module.behaviors.has('own-timer') && !isClientTimer(timer)) module.behaviors.add('own-timer');
    }
  }

  #takeImmediate(): Input | undefined {
    const [immediate] = this.timers.immediates;
    if (!immediate) return undefined;
    this.timers.immediates.delete(immediate);
    return { input: immediate.id, act: immediate.callback, timerOrigin: this.#timerOrigin };
  }

  #takeTimer(): Input | undefined {
    const timer = this.timers.takeDue();
    if (!timer) return undefined;
    this.onTimer(timer);
    return { input: timer.id, act: timer.callback, timerOrigin: timer.origin, timer };
  }
}

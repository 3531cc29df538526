import { assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import { parseRowCount } from '../../common/model/sql.ts';
import { isTimeout } from '../../explore/free-run/failures.ts';
import { touchedRows } from '../../explore/free-run/run-state.ts';
import { type Database, UnsupportedError } from '../../servers/postgres/database.ts';
import type { ChannelNotification } from '../../servers/postgres/notifications.ts';
import type { Connection } from '../../simulator/engine/clients/connection.ts';
import type { StartOptions } from '../../simulator/engine/clients/consumer-session.ts';
import { canDeferCommit } from '../../simulator/engine/operations/autocommit-writes.ts';
import { FaultPlan } from '../../simulator/engine/operations/fault-plan.ts';
import type { ClientResult } from '../../simulator/engine/operations/pending-operation.ts';
import { sendWithFault } from '../../simulator/engine/operations/send-with-fault.ts';
import { SqlCall } from '../../simulator/engine/operations/sql-call.ts';
import { settleOrDeferCommit } from '../../simulator/engine/participants/implicit-commit.ts';
import type { ModuleChoice } from '../../simulator/engine/participants/module-runtime.ts';
import { type Pause, PauseCounter } from '../../simulator/engine/participants/pause.ts';
import { Process, type UnitRunResult } from '../../simulator/engine/participants/process.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';
import { isBaseline } from '../instance/disturbances.ts';
import { type PendingCall, ProgramInstance } from '../instance/instance.ts';
import { hasCrashed } from '../instance/uncaught.ts';
import { EntryLoop } from '../loops/entry-loop.ts';
import { FunctionLoop } from '../loops/function-loop.ts';
import { problems } from '../problems/problems.ts';
import type { ObservedModule } from '../scope/observed-module.ts';
import { expireIdleHandles, keepsNodeRunning, noteExit } from './handles.ts';
import { holdsSessionLock } from './leadership.ts';
import { isInHandler, type ModuleState } from './module-state.ts';
import { isQueuedBehind } from './request-order.ts';
import { shutDown } from './shutdown.ts';
import { TimerActivity } from './timer-activity.ts';

/** How far one `runUnit` call has got. */
interface UnitProgress {
  readonly plan: FaultPlan;
  readonly pause: PauseCounter | null;
  /** Moves the clock to the next timer, and returns false if there is none. */
  readonly passTime: (() => Promise<boolean>) | null;
  hasUnit: boolean;
  operations: number;
}

/** A process that runs a module. Unlike other programs, it can have several operations in progress. */
export class ModuleProcess extends Process {
  /** Whether the steps have yet to run it, or have paused it. Time then passes without it. */
  isPaused = true;
  /** Set while a `run` step may move the clock. */
  passTime: UnitProgress['passTime'] = null;
  #state: ModuleState | null = null;
  #unit = 0;

  get module(): ObservedModule {
    return this.spec.module as ObservedModule;
  }

  get database(): Database {
    return assertDefined(this.databases.get(''), `database of ${this.name}`);
  }

  /** Null if the process is dead. */
  get current(): ModuleState | null {
    return this.#state;
  }

  override get unit(): number {
    return this.#unit;
  }

  override get waiting(): boolean {
    if (!this.#state) return false;
    const { instance, waitingCalls, work } = this.#state;
    return waitingCalls.size > 0 && instance.calls.every((call) => this.#isQueued(call)) && !work.canStartUnit;
  }

  override get closesGracefully(): boolean {
    return super.closesGracefully || Boolean(this.#state?.work.hasShutdownHook);
  }

  /** Null for a function, and if the process is dead. */
  get entryLoop(): EntryLoop | null {
    return this.#state?.work instanceof EntryLoop ? this.#state.work : null;
  }

  override get isLeftRunning(): boolean {
    const { entryLoop } = this;
    if (entryLoop) return this.#dependsOnHandles && keepsNodeRunning(entryLoop);
    if (this.spec.program === 'poller') return true;
    if (this.state !== 'ready') return false;
    // After a failed operation, a function may rely on its restart, for example to get a new client.
    const work = this.#state?.work;
    return work?.failures.isStuck === true && !work.hasSeenError;
  }

  /** A consumer that works is restarted anyway. */
  get #dependsOnHandles(): boolean {
    return this.spec.program === 'poller' || (this.state === 'ready' && this.entryLoop?.isStalled === true);
  }

  override async expireIdleHandles(): Promise<void> {
    const { entryLoop, current } = this;
    if (!entryLoop || !current || !this.#dependsOnHandles || this.state === 'frozen') return;
    await expireIdleHandles(entryLoop, current);
    await this.settle();
  }

  get holdsSessionLock(): boolean {
    return this.#state !== null && holdsSessionLock(this.#state);
  }

  override get isInUnit(): boolean {
    return this.#state?.work.isBusy === true && this.#state.work.hasStarted;
  }

  /** An entry, and a function with a shutdown hook, decide themselves what to finish. A poller may never return. */
  override get hasAcceptedWork(): boolean {
    const work = this.#state?.work;
    if (!work || this.entryLoop || work.hasShutdownHook || work.role === 'poller') return false;
    return super.hasAcceptedWork;
  }

  /** The pending operations in the order in which they were issued, and then the start of the next unit of work. */
  get choices(): ModuleChoice[] {
    if (!this.#state) return [];
    const { instance, work, slow } = this.#state;
    const calls = instance.calls.map((pending) => {
      const retriedFaults = work.findRetriedFaults(pending);
      return {
        action: pending.signal.call.name,
        codeLine: pending.codeLine,
        ...(this.#isQueued(pending) && { isQueued: true }),
        ...(retriedFaults && { retriedFaults }),
        ...(slow?.includes(pending) && { isSlow: true as const }),
        ...(pending.opening && { opening: pending.opening }),
      };
    });
    return work.canStartUnit ? [...calls, ...work.unitChoices] : calls;
  }

  #isQueued(pending: PendingCall): boolean {
    const { instance, waitingCalls, work } = assertDefined(this.#state, `life of ${this.name}`);
    if (work.holdsBack(pending)) return true;
    const earlier = [...waitingCalls.keys(), ...instance.calls.slice(0, instance.calls.indexOf(pending))];
    return isQueuedBehind(
      pending.signal.call,
      earlier.map(({ signal }) => signal.call),
    );
  }

  countUnit(): void {
    this.#unit++;
  }

  override start(options?: StartOptions): void {
    super.start(options);
    this.countUnit();
    const timers = new TimerActivity();
    const instance = new ProgramInstance(this, this.module, (timer) => timers.countFiring(timer));
    const { program } = this.module;
    const work =
      typeof program === 'function'
        ? new FunctionLoop(instance, program)
        : new EntryLoop(instance, assertDefined(instance.entryStart, 'start of an entry'));
    this.#state = {
      instance,
      work,
      timers,
      waitingCalls: new Map(),
      isLoaded: false,
      hasTouchedRows: false,
      timeouts: 0,
      slow: null,
      resume: null,
      onResumed: null,
      pausedBefore: null,
    };
  }

  override async end(how: 'crashed' | 'stopped'): Promise<void> {
    const state = this.#state;
    if (!state) return;
    if (how === 'stopped' && this.entryLoop) noteExit(this.entryLoop);
    if (how === 'stopped' && this.state !== 'frozen') await shutDown(this, state);
    this.#state = null;
    await super.end(how);
    for (const { connection } of state.instance.sessions.values()) await connection?.disconnect();
  }

  override async killSession(): Promise<boolean> {
    const sessions = [...(this.#state?.instance.sessions.values() ?? [])];
    const open = sessions.flatMap(({ connection }) => (connection && !connection.sessionEnded ? connection : []));
    for (const connection of open) await connection.kill();
    return open.length > 0;
  }

  override keepPolling(): void {
    if (this.#state && this.#state.work.busyPolls > limits.modules.busyPolls) this.#state.work.busyPolls = 0;
  }

  override receiveNotifications(connection: Connection, notifications: readonly ChannelNotification[]): boolean {
    const { instance } = this.#state ?? {};
    const session = [...(instance?.sessions.values() ?? [])].find((open) => open.connection === connection);
    for (const notification of notifications)
      if (session) instance?.post([session.number, notification], () => session.socket.notify(notification));
    return false;
  }

  override whenResumed(onResumed: (end: UnitRunResult) => Promise<void>): void {
    assertDefined(this.#state, `life of ${this.name}`).onResumed = onResumed;
  }

  /** Lets the program handle its inputs. @throws ModuleFailed */
  async settle(): Promise<void> {
    const state = this.#state;
    if (!state || this.state === 'frozen' || this.isJoining) return;
    state.isLoaded = true;
    await state.work.settle();
    const { exitedAt } = state.instance;
    if (!exitedAt || state.instance.isStopping) return;
    if (!state.work.hasSeenError && !hasCrashed(state.instance) && isBaseline(state.instance))
      throw problems.exited(exitedAt, state.instance.log.lastLines);
    this.hasExited = true;
    await this.end('crashed');
  }

  /** Whether the choice is a statement that can be sent without its implicit commit. */
  canSplit(index: number): boolean {
    const call = this.#state?.instance.calls[index]?.signal.call;
    const isWrite = call instanceof SqlCall && canDeferCommit(call.request.statement, this.world.options.scenario);
    return isWrite && call.isAutocommit;
  }

  /** Takes one of `choices`. With `splits`, the implicit commit of the statement takes its place in the list. */
  async take(index: number, plan: FaultPlan, splits = false): Promise<void> {
    const state = assertDefined(this.#state, `life of ${this.name}`);
    const { calls } = state.instance;
    const position = Math.min(index, calls.length);
    if (position === calls.length) this.#beginUnit(state, index > position);
    const pending = calls[position];
    if (pending) await this.#send(state, pending, plan, splits && this.canSplit(index));
    await this.settle();
  }

  /** Sends the pending operations, and those that follow from them, without starting a unit of work. */
  async sendPending(isWanted = (_call: PendingCall) => true): Promise<void> {
    await this.settle();
    for (let count = 0; this.state === 'ready'; count++) {
      const index = this.#state?.instance.calls.findIndex((call) => isWanted(call) && !this.#isQueued(call)) ?? -1;
      if (index < 0) return;
      this.#checkLimit(count);
      await this.take(index, new FaultPlan([]));
    }
  }

  /** Sends operations in the order in which they were issued, until one unit of work is done and none is pending. */
  override async runUnit(plan: FaultPlan, until: Pause | null): Promise<UnitRunResult> {
    await this.settle();
    const state = this.#state;
    if (!state) return 'dead';
    const { work } = state;
    const pause = until && new PauseCounter(until);
    const hasUnit = work.isBusy && work.hasStarted;
    this.isPaused = false;
    work.busyLoop.wake();
    return this.#continueUnit(state, { plan, pause, passTime: this.passTime, hasUnit, operations: 0 });
  }

  async #continueUnit(state: ModuleState, progress: UnitProgress): Promise<UnitRunResult> {
    const { instance, work, waitingCalls } = state;
    while (this.#state === state) {
      this.#checkLimit(progress.operations);
      const pending = instance.calls.find((call) => !this.#isQueued(call));
      if (pending) {
        if (await this.#sendOrPause(state, pending, progress)) continue;
        this.isPaused = true;
        return 'paused';
      }
      if (this.waiting) {
        state.resume = () => this.#continueUnit(state, progress);
        return 'waiting';
      }
      if (!progress.hasUnit && work.canStartUnit) {
        progress.hasUnit = true;
        this.#beginUnit(state);
        await this.settle();
        continue;
      }
      const hasWorked = progress.operations > 0;
      const needsTime = work.hasOwnLoop ? !hasWorked || progress.pause !== null : work.isBusy;
      if (needsTime && waitingCalls.size === 0 && (await progress.passTime?.())) continue;
      return progress.hasUnit && !work.isBusy ? work.result : 'idle';
    }
    return 'dead';
  }

  /** Returns false if the process pauses before the call. */
  async #sendOrPause(state: ModuleState, pending: PendingCall, progress: UnitProgress): Promise<boolean> {
    const { plan, pause } = progress;
    const { name } = pending.signal.call;
    const index = state.instance.calls.indexOf(pending);
    const wasPaused = state.pausedBefore === pending;
    state.pausedBefore = pending;
    if (!wasPaused && pause && (pending.statement || pause.reaches(name))) return false;
    const splits = Boolean(pause?.awaitsImplicitCommit && this.canSplit(index) && pause.reaches(IMPLICIT_COMMIT));
    progress.operations++;
    await this.take(index, plan, splits);
    // One of the program's sessions may have released the lock for which another waits.
    if (state.waitingCalls.size > 0) await this.world.lockWaits.resumeSenders();
    return true;
  }

  #checkLimit(operations: number): void {
    const location = this.#state?.instance.lastLocation ?? null;
    if (operations > limits.modules.operations) throw problems.endless({ name: this.name, location });
  }

  #beginUnit({ instance, work }: ModuleState, isPartial = false): void {
    const fetch = work.beginNext(this.requireIncarnation().requests.take(), isPartial);
    if (fetch) instance.calls.push(fetch);
  }

  async #send(state: ModuleState, pending: PendingCall, plan: FaultPlan, splits: boolean): Promise<void> {
    const { world } = this;
    const { signal, codeLine } = pending;
    const { call } = signal;
    const { calls } = state.instance;
    const index = calls.indexOf(pending);
    calls.splice(index, 1);
    if (splits && call instanceof SqlCall) call.defersCommit = !plan.hasFaultFor(call.name);
    if (codeLine) this.reachedLines.add(codeLine);
    const source = this.module.sites[(codeLine ?? 0) - 1]?.location ?? undefined;
    const sender = {
      ...this.createSender(this.requireIncarnation(), { unit: this.#unit, codeLine }),
      source,
      ...(state.work.role === 'handler' && { isInHandler: isInHandler(state, pending) }),
    };
    const findEvent = () =>
      world.recorder.events.findLast((event): event is OperationDone => event.kind === 'operation' && event.id === id);
    const onLateResult = async (result: ClientResult) => {
      if (this.#state !== state) return;
      state.waitingCalls.delete(pending);
      const finalEvent = assertDefined(findEvent(), 'operation');
      await this.#deliver(state, pending, result, finalEvent, calls.length);
      await this.settle();
      // A long advance would otherwise run every round of a program that retries after each timeout.
      if (isTimeout(finalEvent) && ++state.timeouts > limits.modules.timeoutStops) state.resume = null;
      await this.#resumeStep(state);
    };
    const result = await sendWithFault(world, sender, call, plan, onLateResult).catch((error: unknown) => {
      throw this.#explainUnsupported(error, source ?? null);
    });
    const id = [...plan.operationIds].at(-1);
    if (result.kind === 'dead' || (await this.exitIfPollFailed(call, result))) return;
    const event = assertDefined(findEvent(), 'operation');
    if (result.kind !== 'waiting') await this.#deliver(state, pending, result, event, index);
    else state.waitingCalls.set(pending, [pending.state, splits, event.fault?.kind, event.result, event.error?.code]);
  }

  /** Passes a result to the program, or else inserts the implicit commit that must come first at `index`. */
  async #deliver(state: ModuleState, pending: PendingCall, result: ClientResult, event: OperationDone, index: number) {
    const hasWritten = this.#mayHaveWritten(event);
    state.work.observe(event, hasWritten);
    if (pending.timerOrigin) state.timers.countOperation(pending.timerOrigin, hasWritten);
    state.hasTouchedRows ||= event.client === 'ok' && touchedRows(event);
    state.timers.hadFault ||= event.fault !== null;
    const commit = await settleOrDeferCommit(pending.signal, result);
    if (!commit) return;
    const { codeLine } = pending;
    const committing = { signal: commit, state: [pending.state, event.result], codeLine, statement: pending };
    state.instance.calls.splice(index, 0, committing);
  }

  #mayHaveWritten({ name, sql, result, client }: OperationDone): boolean {
    if (client !== 'ok') return false;
    if (result?.kind !== 'sql') return name === 'produce' || name === 'effect';
    return parseRowCount(result.tag) !== 0 && canDeferCommit(sql?.text ?? '', this.world.options.scenario);
  }

  async #resumeStep(state: ModuleState): Promise<void> {
    const { resume, onResumed } = state;
    if (!resume) return;
    state.resume = null;
    state.onResumed = null;
    const end = await resume();
    if (this.#state !== state || !onResumed) return;
    if (end === 'waiting') state.onResumed = onResumed;
    else await onResumed(end);
  }

  #explainUnsupported(error: unknown, location: string | null): unknown {
    if (!(error instanceof UnsupportedError) || error.reason !== 'refused-sql') return error;
    const [, words = '', code = ''] = error.sessions;
    return problems.refusedSql({ name: this.name, location }, words, code);
  }
}

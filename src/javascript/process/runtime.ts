import { limits } from '../../common/base/limits.ts';
import { earliest } from '../../common/base/time.ts';
import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import { FaultPlan } from '../../simulator/engine/operations/fault-plan.ts';
import type { ModuleRuntime, RebalanceEffect, TickScope } from '../../simulator/engine/participants/module-runtime.ts';
import type { Process } from '../../simulator/engine/participants/process.ts';
import { isProgress } from '../../simulator/engine/recovery.ts';
import { runOneUnit, runUnits, runUntilIdle } from '../../simulator/engine/steps/run-process.ts';
import { type StepOrigin, skipStep } from '../../simulator/engine/steps/skip-step.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import type { Step } from '../../simulator/scenario/scenario.ts';
import { isClientTimer } from '../kafka/client-timers.ts';
import type { VirtualTimer } from '../sandbox/timers.ts';
import { awaitsLeadership } from './leadership.ts';
import { checkFinished, checkGivenUp } from './leftovers.ts';
import { ModuleProcess } from './module-process.ts';
import { awaitsClock, findSessionTimeout, type ModuleState } from './module-state.ts';
import { beginSlowStatements, extendSlowStatement } from './slow-statement.ts';
import { digestStoredData, type Firings, movesClock } from './timer-activity.ts';

type Phase = keyof typeof limits.modules.timers;
type RunStep = Step & { action: 'run' };

/** Runs the module processes of one world, and moves the clock for their timers. */
export class WorldModules implements ModuleRuntime {
  readonly world: World;
  isSearching = false;
  skipsSilentTimers = false;
  brokerReads = 0;
  readonly #processes: ModuleProcess[] = [];
  #isDraining = false;

  constructor(world: World) {
    this.world = world;
  }

  createProcess(...parameters: ConstructorParameters<typeof Process>): Process {
    const process = new ModuleProcess(...parameters);
    this.#processes.push(process);
    return process;
  }

  async settle(): Promise<void> {
    for (const process of this.#processes) if (!awaitsPartitions(process)) await process.settle();
  }

  async runStep(anyProcess: Process, step: RunStep, plan: FaultPlan, origin: StepOrigin): Promise<void> {
    const process = anyProcess as ModuleProcess;
    if (step.order) return this.#runInOrder(process, step, step.order, plan);
    const { until } = step;
    if (until === 'idle') return this.runWithTimers(process, () => runUntilIdle(process, plan, origin));
    return this.#withClock(process, () => runOneUnit(process, plan, until, origin));
  }

  runWithTimers<Result>(anyProcess: Process, work: () => Promise<Result>): Promise<Result> {
    const process = anyProcess as ModuleProcess;
    return this.#withClock(process, async () => {
      for (;;) {
        const result = await work();
        const hasTimerFired = process.state === 'ready' && (await this.#passTime(process));
        if (!hasTimerFired || process.state !== 'ready') return result;
      }
    });
  }

  /** Lets the process move the clock during `act`. */
  async #withClock<Result>(process: ModuleProcess, act: () => Promise<Result>): Promise<Result> {
    process.passTime = () => this.#passTime(process);
    try {
      return await act();
    } finally {
      process.passTime = null;
    }
  }

  async rebalance(name: string, effect: RebalanceEffect): Promise<void> {
    const process = this.#processes.find((candidate) => candidate.name === name);
    await process?.settle();
    process?.entryLoop?.rebalance(effect);
    await process?.settle();
  }

  isStandby(name: string): boolean {
    const state = this.#processes.find((candidate) => candidate.name === name)?.current;
    return (
      Boolean(state && awaitsLeadership(state)) && this.#processes.some(({ holdsSessionLock }) => holdsSessionLock)
    );
  }

  prepareForRestart(): void {
    for (const { current } of this.#processes) {
      for (const session of current?.instance.sessions.values() ?? []) {
        session.connect();
        current?.instance.gate.noteShutdown();
      }
    }
  }

  advanceEarly(milliseconds: number): Promise<void> {
    return beginSlowStatements(milliseconds, this.world, this.#processes);
  }

  extendSlowStatement(onAdvance: (milliseconds: number) => void): Promise<boolean> {
    return extendSlowStatement(this.world, this.#processes, onAdvance);
  }

  planTick(scope: TickScope): number | null {
    const states = this.#listUnfrozen();
    const drivers = scope === 'working' ? states.filter(hasUnfinishedInput) : states;
    return this.#findNextTimer(drivers, states, 'search', scope === 'any');
  }

  async runTimers(isRecovered?: () => Promise<boolean>): Promise<void> {
    const phase = isRecovered ? 'recovery' : 'run';
    if (!this.#isDraining) for (const { current } of this.#processes) current?.timers.reset();
    this.#isDraining = true;
    for (const process of this.#processes) process.isPaused = false;
    await this.settle();
    if (this.#processes.some(hasBackgroundWork)) await this.#runProcesses();
    if (await isRecovered?.()) return;
    for (let round = 0; isRecovered && round < limits.modules.busyLoop.recoveryRounds; round++) {
      if (!this.#processes.some((process) => hasCall(process, true))) break;
      await this.#runProcesses();
      if (await isRecovered()) return;
    }
    for (;;) {
      const states = this.#listUnfrozen();
      const milliseconds = this.#findNextTimer(states, states, phase);
      if (milliseconds === null) break;
      const units = this.#describeUnits();
      // A real timer is a little late, which code such as `now() - last_run > interval` relies on.
      await this.world.advance(isRecovered ? milliseconds + 1 : milliseconds);
      await this.world.lockWaits.resumeSenders();
      const isSilent = states.every(({ instance }) => instance.calls.length === 0) && units === this.#describeUnits();
      if (isSilent) continue;
      await this.#runProcesses();
      if (await isRecovered?.()) return;
    }
    if (isRecovered) for (const process of this.#processes) checkGivenUp(process);
  }

  #listUnfrozen(): ModuleState[] {
    return this.#processes.flatMap(({ current, state }) => (state === 'frozen' ? [] : (current ?? [])));
  }

  /** Changes when a unit of work ends. */
  #describeUnits(): string {
    return JSON.stringify(this.#processes.map(({ current }) => current?.work.progress));
  }

  async sendHeartbeats(): Promise<void> {
    for (const process of this.#processes)
      await process.sendPending(
        ({ timerOrigin = null }) => process.current?.timers.isHeartbeat({ origin: timerOrigin }) ?? false,
      );
  }

  checkFinished(): void {
    for (const process of this.#processes) checkFinished(process, this.world);
  }

  async #runInOrder(process: ModuleProcess, { until }: RunStep, order: readonly number[], plan: FaultPlan) {
    const { recorder, lockWaits } = this.world;
    const endsBeforeCommit = until !== 'idle' && until?.operation === IMPLICIT_COMMIT;
    process.isPaused = true;
    if (process.current) process.current.resume = null;
    for (const [index, position] of order.entries()) {
      if (position > process.choices.length) return skipStep(recorder, { why: 'never-came', subject: `#${position}` });
      await process.take(position - 1, plan, endsBeforeCommit && index === order.length - 1);
      await lockWaits.resumeSenders();
      await this.settle();
    }
  }

  /** Moves the clock for a step of `owner`. The other processes keep up their heartbeats, unless a step has paused them. */
  async #passTime(owner: ModuleProcess): Promise<boolean> {
    const running = this.#processes.filter(({ isPaused, state }) => !isPaused && state !== 'frozen');
    for (const process of running) if (process !== owner) await process.sendPending();
    await this.world.lockWaits.resumeSenders();
    const states = running.flatMap(({ current }) => current ?? []);
    const milliseconds = this.#findNextTimer(owner.current ? [owner.current] : [], states, 'run');
    if (milliseconds !== null) await this.world.advance(milliseconds);
    return milliseconds !== null;
  }

  async #runProcesses(): Promise<void> {
    const { processes, recorder, lockWaits } = this.world;
    for (let round = 0; round < limits.drainRounds; round++) {
      const firstEventIndex = recorder.events.length;
      await this.settle();
      for (const process of processes.values()) await runUnits(process, new FaultPlan([]));
      await lockWaits.resumeSenders();
      const hasPending = this.#processes.some((process) => hasCall(process, false));
      if (!hasPending && !recorder.events.slice(firstEventIndex).some(isProgress)) return;
    }
  }

  /** The time until the next stop of the clock; null unless one of `drivers` has an active timer. */
  #findNextTimer(
    drivers: readonly ModuleState[],
    states: readonly ModuleState[],
    phase: Phase,
    isEarly = false,
  ): number | null {
    if (!drivers.some(awaitsClock)) return null;
    const data = digestStoredData(this.world.recorder.monitor.world);
    let hasActiveTimer = false;
    const stops: number[] = [];
    for (const state of states) {
      state.timers.review(data);
      const skipsSilent = this.skipsSilentTimers && isRestingPoller(state);
      for (const timer of state.instance.timers.pending) {
        const max = { ...chooseLimits(phase, state, timer) };
        if (isClientTimer(timer)) max.silent = Math.min(max.silent, limits.modules.clientTimerFirings);
        if (skipsSilent) max.silent = limits.modules.timers.search.resting.silent;
        const isActive = isEarly ? movesClock(timer) : state.timers.isActive(timer, max);
        if (phase === 'search' && !isActive && movesClock(timer)) state.instance.module.behaviors.add('idle-timer');
        hasActiveTimer ||= isActive && drivers.includes(state);
        if (isActive || state.timers.isHeartbeat(timer)) stops.push(timer.dueAt);
      }
    }
    const timeouts = drivers.map(findSessionTimeout);
    const timeoutStops = timeouts.filter((instant) => instant !== null);
    const stop = hasActiveTimer || timeoutStops.length > 0 ? earliest([...stops, ...timeoutStops]) : null;
    for (const [index, { timers }] of drivers.entries())
      if (stop !== null && timeouts[index] === stop) timers.timeoutStops++;
    return stop === null ? null : Math.max(0, stop - this.world.now());
  }
}

/** Whether it is an entry that should not load yet. Its client would join without partitions, and sleep. */
function awaitsPartitions({ entryLoop, current, consumer }: ModuleProcess): boolean {
  return entryLoop !== null && !current?.isLoaded && consumer?.client.awaitsAssignment === true;
}

function hasCall({ current, state }: ModuleProcess, isHeld: boolean): boolean {
  return state === 'ready' && Boolean(current?.instance.calls.some((call) => current.work.holdsBack(call) === isHeld));
}

function hasBackgroundWork({ current }: ModuleProcess): boolean {
  if (!current) return false;
  const { instance, work, waitingCalls } = current;
  return work.hasOwnLoop || instance.calls.length + waitingCalls.size + instance.timers.pending.length > 0;
}

function hasUnfinishedInput({ work }: Pick<ModuleState, 'work'>): boolean {
  return Boolean(work.uncommittedRecord) || (work.isBusy && work.role !== 'poller');
}

/** A poller that holds a client or a transaction would seem to have leaked it if its timers stopped. */
function isRestingPoller({ instance, work }: ModuleState): boolean {
  const hasTransaction = [...instance.sessions.values()].some(({ transaction }) => transaction !== 'none');
  return work.role === 'poller' && !hasTransaction && !work.context?.pool.checkedOut.size;
}

function chooseLimits(phase: Phase, { instance, work, timers }: ModuleState, timer: VirtualTimer): Readonly<Firings> {
  const { leasedWork } = limits.modules;
  const { resting, working } = limits.modules.timers[phase];
  if (timers.isHeartbeat(timer)) return resting;
  if (hasUnfinishedInput({ work })) return working;
  const holdsLease = instance.timers.pending.some(
    (other) => timers.isHeartbeat(other) && other.delay <= leasedWork.heartbeatMilliseconds,
  );
  const mayBeWorking = holdsLease || (work.isBusy && !work.hasOwnLoop);
  return mayBeWorking && phase !== 'search' ? { ...resting, idle: leasedWork.idle } : resting;
}

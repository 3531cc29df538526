import { assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import type { Fault, FaultKind } from '../../common/model/fault.ts';
import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import type { ModuleLoop, OrderedStep } from '../../explore/free-run/module-loop.ts';
import { createFault, type Move } from '../../explore/free-run/move.ts';
import { ProcessLoop } from '../../explore/free-run/process-loop.ts';
import { FaultPlan } from '../../simulator/engine/operations/fault-plan.ts';
import type { ModuleChoice } from '../../simulator/engine/participants/module-runtime.ts';
import type { Request } from '../../simulator/programs/ports.ts';
import { nameSession } from '../postgres/session.ts';
import { describeDivergence } from '../problems/sandbox-problems.ts';
import type { ModuleProcess } from './module-process.ts';
import { awaitsClock } from './module-state.ts';

const sessionNumbers = Array.from({ length: limits.modules.sessions }, (_, index) => index + 1);

/** Runs a module in a free run. */
export class FreeModuleLoop extends ProcessLoop implements ModuleLoop {
  declare readonly process: ModuleProcess;
  #requests: readonly Request[];
  /** The poll whose result `isIdle` already reflects. */
  #reviewedUnit = 0;
  /** Whether `isIdle` was set for a loop that never sleeps. */
  #isHeld = false;
  /** The restarts of an entry, or of a function that exits, since its last fault. They end a crash loop, which may never repeat a state. */
  #restarts = 0;
  /** The fault of the last move, for `record`. */
  #lastFault: Fault | null = null;
  /** What the last move did with its statement's implicit commit. */
  #split: 'none' | 'paused' | 'waiting' = 'none';
  /** The operations of the step that is being recorded, and whether its last statement has yet to commit. */
  #recorded = { actions: [] as string[], split: this.#split };

  constructor(...parameters: ConstructorParameters<typeof ProcessLoop>) {
    super(...parameters);
    [, this.#requests] = parameters;
    assertDefined(this.process.world.modules, 'modules').isSearching = true;
  }

  get sessions(): string[] {
    return sessionNumbers.map((number) => nameSession(this.process.name, number));
  }

  get choices(): ModuleChoice[] {
    const { choices, current, state } = this.process;
    if (state === 'frozen' || this.#isInCrashLoop) return [];
    const givesUp = current?.work.failures.isExhausted;
    const lacksRequest = current?.work.role === 'endpoint' && this.#requests.length === 0;
    return givesUp || lacksRequest || this.isIdle ? choices.slice(0, current?.instance.calls.length) : choices;
  }

  get awaitsTimer(): boolean {
    const { current } = this.process;
    return !this.#isInCrashLoop && current !== null && awaitsClock(current);
  }

  get mayRebalance(): boolean {
    return this.process.state !== 'frozen' && this.process.entryLoop?.hasWorkInFlight === true;
  }

  get #isInCrashLoop(): boolean {
    return this.#restarts > limits.explore.failedAttempts;
  }

  get hasFoundWork(): boolean {
    const { current } = this.process;
    return current !== null && (current.work.role !== 'poller' || current.hasTouchedRows);
  }

  get awaitsServer(): boolean {
    const { current } = this.process;
    if (!current) return false;
    return (
      current.waitingCalls.size > 0 || [...current.instance.sessions.values()].some(({ isDedicated }) => isDedicated)
    );
  }

  override get fingerprint(): unknown {
    const { current, name, volatileState } = this.process;
    const outside = [this.#requests, this.isIdle, this.#restarts, this.replies.fingerprint(name, -1)];
    if (!current) return [outside, this.process.hasExited];
    const { instance, work, timers, waitingCalls } = current;
    return [
      outside,
      instance.history.memoryId,
      instance.calls.map(({ state }) => state),
      [...waitingCalls.values()],
      instance.timers.pending.map(({ id, dueAt }) => [id, dueAt]),
      work.fingerprint,
      timers.fingerprint,
      current.slow?.fingerprint(instance.calls) ?? null,
      volatileState?.producer?.keylessPositions,
    ];
  }

  override restart(): void {
    if (this.process.module.entry || this.process.hasExited) this.#restarts++;
    super.restart();
  }

  override shutDown(): Promise<void> {
    this.#restarts = 0;
    return super.shutDown();
  }

  override retry(): void {
    this.#restarts = 0;
    this.process.current?.work.failures.clear();
    this.process.keepPolling();
  }

  override async sendNextOperation(kind: FaultKind | null, move?: Move): Promise<void> {
    const { process } = this;
    const index = move?.choice ?? 0;
    const choice = this.choices[index];
    if (!choice) throw describeDivergence({ name: process.name, location: null }, `#${index + 1}`, '');
    const { action } = choice;
    const { instance, waitingCalls, work } = assertDefined(process.current, `life of ${process.name}`);
    if (action === 'start' && work.role === 'endpoint') {
      const [request = null, ...requests] = this.#requests;
      this.currentRequest = request;
      this.#requests = requests;
      process.submitRequest(request);
    }
    const retryPolicy = instance.calls[index]?.signal.call.retryPolicy;
    this.#lastFault = kind && createFault(kind, action, { form: move?.form, retryPolicy });
    const faults = this.#lastFault ? [{ line: 0, operation: action, fault: this.#lastFault, occurrence: 1 }] : [];
    if (kind !== null) this.#restarts = 0;
    const hasCompany = this.sharesDatabase || process.choices.length > 1 || waitingCalls.size > 0 || this.awaitsTimer;
    const splits = kind === null && hasCompany && !choice.opening && process.canSplit(index);
    const pending = instance.calls[index];
    await process.take(index, new FaultPlan(faults), splits);
    const isPaused = instance.calls[index]?.statement === pending;
    if (splits && pending && waitingCalls.has(pending)) this.#split = 'waiting';
    else this.#split = splits && isPaused ? 'paused' : 'none';
  }

  override async runToNextOperation(): Promise<void> {
    const { process } = this;
    await process.settle();
    this.#reviewBusyLoop();
    const { work } = process.current ?? {};
    if (work?.role !== 'poller' || work.isBusy || !work.hasPolled || this.#reviewedUnit === process.unit) return;
    this.#reviewedUnit = process.unit;
    this.isIdle = work.result === 'idle' && !work.hadFault;
  }

  /** The run clears `isIdle` when the data or the time changes. */
  #reviewBusyLoop(): void {
    const { current } = this.process;
    if (this.#isHeld && !this.isIdle) current?.work.busyLoop.wake();
    const isHeld = current?.instance.calls.some((call) => current.work.holdsBack(call)) ?? false;
    if (isHeld || this.#isHeld) this.isIdle = isHeld;
    this.#isHeld = isHeld;
  }

  record(move: Move, previous: OrderedStep | null): OrderedStep {
    const { actor, action, fault, choice = 0, firstPartition } = move;
    const { split } = this.#recorded;
    if (previous && split === 'paused' && action === IMPLICIT_COMMIT && previous.order.at(-1) === choice + 1) {
      // Nothing ran between the statement and its commit.
      delete previous.until;
      this.#recorded.split = 'none';
      return previous;
    }
    const continues = previous && split === 'none' && action !== 'fetch' && action !== 'start';
    const step: OrderedStep = continues ? previous : { run: actor, order: [], faults: [] };
    const actions = [...(continues ? this.#recorded.actions : []), action];
    this.#recorded = { actions, split: this.#split };
    step.order.push(choice + 1);
    if (this.#split !== 'none') step.until = { operation: IMPLICIT_COMMIT, occurrence: 1 };
    if (firstPartition !== undefined) step.firstPartition = firstPartition;
    if (action === 'start' && this.currentRequest) step.request = this.currentRequest;
    const occurrence = actions.filter((other) => other === action).length;
    if (fault && this.#lastFault) step.faults.push({ operation: action, occurrence, fault: this.#lastFault });
    return step;
  }
}

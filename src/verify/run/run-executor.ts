// Runs a schedule once, and checks any difference against the control runs.

import type { Baseline } from '../baseline/baseline.ts';
import { kindDefinitions } from '../kinds/kinds.ts';
import { columnNames } from '../model/aging.ts';
import { type Evidence, notTested } from '../model/evidence.ts';
import type { FollowUp, LastInput } from '../model/follow-up.ts';
import { isOverlapWorkload, type Schedule } from '../model/schedule.ts';
import { findFinalPlace, findImmediatePlace } from '../plan/follow-up-inputs.ts';
import { observe } from '../verdict/run-outcome.ts';
import { ControlRuns } from './controls.ts';
import type { InstancePool } from './instance-pool.ts';
import type { UnconfirmedFinding } from './recovery.ts';
import type { Priority, QueueOptions, RunPermit, RunQueue } from './run-queue.ts';
import { runSchedule, type ScheduleRun } from './run-schedule.ts';

export type TimedRun = ScheduleRun & { readonly milliseconds: number };

/** The options for one run. Only a run with `usual` priority may reuse a running instance. */
export interface ExecutionOptions extends QueueOptions {
  readonly priority: Priority;
  readonly waitsBeforeRestart?: boolean;
  readonly isExtended?: boolean;
  readonly failedAttempts?: number;
  /** Called as soon as the run shows a difference, before the recovery timeout and the control runs. */
  onUnconfirmed?(run: TimedRun): void;
  /** Called when the run starts to wait for the recovery timeout. */
  onLongWait?(): void;
}

/**
 * How many times a run may end early to request control runs. The orders that it needs depend on which of its requests
 * fail.
 */
const maxControlRounds = 4;

/** A run that is queued or in progress. */
export interface UnfinishedRun {
  readonly schedule: Schedule;
  /** Returns the deadline of its latest wait for recovery. */
  waitEnd?(): number;
}

export class RunExecutor {
  readonly baseline: Baseline;
  readonly queue: RunQueue;
  readonly pool: InstancePool;
  readonly runs = new Set<UnfinishedRun>();
  readonly #silentSignatures = new Set<string>();
  readonly #knownQuestions = new Set<string>();
  readonly controls: ControlRuns;
  readonly #startedRuns: Promise<unknown>[] = [];

  constructor(baseline: Baseline, queue: RunQueue, pool: InstancePool) {
    this.baseline = baseline;
    this.queue = queue;
    this.pool = pool;
    this.controls = new ControlRuns(baseline, queue, pool);
  }

  /**
   * Waits for all runs and closes the pool. Abort the signal first, because a control run may still be in progress for
   * a schedule that has since passed.
   */
  async end(): Promise<void> {
    await Promise.all([this.controls.close(), ...this.#startedRuns]);
    await this.pool.close();
  }

  async run(schedule: Schedule, options: ExecutionOptions): Promise<TimedRun> {
    const { workload } = schedule;
    const { checker } = this.baseline;
    // A run that already waited for a control run skips the queue.
    const prioritizedOptions: ExecutionOptions = {
      ...options,
      priority: options.priority === 'usual' ? 'first' : options.priority,
    };
    this.#startFollowUps(schedule, options);
    const control = kindDefinitions[schedule.kind].runControl?.(schedule, this.controls, options.priority);
    if (control) await control;
    let run = await this.#runOnce(schedule, control ? prioritizedOptions : options);
    for (let round = 1; run.end !== 'same' && run.end.neededControlRuns; round++) {
      const { neededControlRuns, state, finding } = run.end;
      const controlStates = await Promise.all(neededControlRuns.map((order) => this.controls.run(order)));
      const requiresInputOrder = isOverlapWorkload(workload) && workload.expectsOrder;
      const mayMatchControl = finding.diagnosis.name !== 'stuck' && !requiresInputOrder;
      if (mayMatchControl && controlStates.some((end) => checker.compare(end, state).length === 0))
        return { ...run, end: 'same' };
      if (round === maxControlRounds) return { ...run, end: 'same', evidence: notTested({ name: 'no-control-run' }) };
      run = await this.#runOnce(schedule, prioritizedOptions);
    }
    const { end, hasFired } = run;
    for (const { entry } of run.questions) this.#knownQuestions.add(entry);
    if (end === 'same') return this.#discountTimers(run);
    if (end.followUp && !(await this.#isRepeatable(end.followUp, end))) {
      this.controls.discardFollowUp(end.followUp);
      return this.run(schedule, prioritizedOptions);
    }
    const agingProblem = await this.#findAgingProblem(end);
    if (agingProblem) return { ...run, end: 'same', fixedByRestart: null, evidence: agingProblem };
    options.onUnconfirmed?.(run);
    if (end.finding.diagnosis.name === 'reordered' || (workload.way === 'long-backlog' && hasFired)) return run;
    const isHarmless = end.finding.diagnosis.name === 'stuck' ? !hasFired : await this.#occursWithoutFault(end);
    return isHarmless ? { ...run, end: 'same' } : run;
  }

  #startFollowUps(schedule: Schedule, { waitsBeforeRestart }: ExecutionOptions): void {
    const { service } = this.baseline.resources;
    const places = [findFinalPlace(schedule, service), waitsBeforeRestart && findImmediatePlace(schedule, service)];
    for (const place of places) if (place) this.controls.followUpAt(place).catch(() => {});
  }

  /** Whether a second fault-free run of the derived input agrees with the first, as the baseline's two runs do. */
  async #isRepeatable(followUp: FollowUp, { hasWaited }: UnconfirmedFinding): Promise<boolean> {
    const states = await this.controls.idleStatesAfter({ input: followUp.after, followUp }, { isLong: hasWaited });
    return states.some((state) => this.baseline.checker.compare(followUp.checkpoint.state, state).length === 0);
  }

  /** Behavior that fails the verification must pass the same control runs as a finding. */
  async #discountTimers(run: TimedRun): Promise<TimedRun> {
    const candidate = run.toleratedFinding;
    if (!candidate || observe(run, this.baseline.resources.service)?.outcome.kind !== 'policy') return run;
    const agingProblem = await this.#findAgingProblem(candidate);
    if (agingProblem) return { ...run, evidence: agingProblem };
    return (await this.#occursWithoutFault(candidate)) ? { ...run, evidence: { kind: 'tested' } } : run;
  }

  async #findAgingProblem({ aged, finding: { input }, followUp }: UnconfirmedFinding): Promise<Evidence | null> {
    if (!aged || !(await this.controls.isChangedByAging({ input, followUp }, aged))) return null;
    return notTested({ name: 'aging-interferes', columns: columnNames(aged.columns) });
  }

  #runOnce(schedule: Schedule, options: ExecutionOptions): Promise<TimedRun> {
    const { baseline, pool, queue } = this;
    const { resources } = baseline;
    const { priority, signal, waitsBeforeRestart = false, isExtended = false, failedAttempts = 0 } = options;
    const runResources = signal ? { ...resources, signal: AbortSignal.any([resources.signal, signal]) } : resources;
    const trackedRun: UnfinishedRun = { schedule };
    const runWithPermit = async (permit: RunPermit) => {
      const startedAt = resources.clock.now();
      const withDuration = (run: ScheduleRun) => ({ ...run, milliseconds: resources.clock.now() - startedAt });
      const waitingAt = (last: LastInput) => ({
        silentSignatures: this.#silentSignatures,
        onWaitStart: (end: () => number) => {
          trackedRun.waitEnd = end;
          if (queue.limits.live > 1 && !kindDefinitions[schedule.kind].hasOwnControl)
            this.controls.idleStatesAfter(last, { isLong: true }).catch(() => {});
          permit.markWaiting();
          options.onLongWait?.();
        },
      });
      const context = {
        baseline,
        definition: kindDefinitions[schedule.kind],
        pool,
        permit,
        waitsBeforeRestart,
        isExtended,
        maySendAhead: true,
        // With reuse, another schedule would have to start an instance instead of taking over this one.
        onWatching: () => {
          if (!pool.isReuseEnabled) permit.markWaiting();
        },
        onLongFault: () => {
          // A long fault needs little CPU, and must not hold up a run that waits to be alone.
          if (priority === 'usual') permit.markWaiting();
        },
        waitingAt,
        knownQuestions: this.#knownQuestions,
        freshResources: priority === 'usual' ? null : runResources,
        followUpAt: this.controls.followUpAt.bind(this.controls),
        failedAttempts,
        pacedControl: this.controls.pacedControl,
        finalStateFor: this.controls.finalStateFor.bind(this.controls),
        onUnconfirmed: (run: ScheduleRun) => options.onUnconfirmed?.(withDuration(run)),
      };
      return withDuration(await runSchedule(schedule, context));
    };
    this.runs.add(trackedRun);
    const run = queue.withPermit(priority, runWithPermit, options).finally(() => this.runs.delete(trackedRun));
    this.#startedRuns.push(run.then(() => {}).catch(() => {}));
    return run;
  }

  /**
   * Whether a fault-free run reaches this state after waiting equally long. A failed request may count as never sent.
   */
  async #occursWithoutFault({
    finding: { input },
    state,
    hasWaited,
    mayBeUndone,
    followUp,
  }: UnconfirmedFinding): Promise<boolean> {
    const controls = [
      this.controls.idleStatesAfter({ input, followUp }, { isLong: hasWaited }),
      ...(mayBeUndone
        ? [this.controls.idleStatesAfter({ input: followUp ? input : input - 1 }, { isLong: false })]
        : []),
    ];
    return (await Promise.all(controls))
      .flat()
      .some((controlState) => this.baseline.checker.compare(controlState, state).length === 0);
  }
}

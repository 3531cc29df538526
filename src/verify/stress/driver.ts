// Runs one stress plan against the service, lets it recover, and returns the state that it ends in.

import { assertDefined } from '../../common/base/assert.ts';
import type { Baseline } from '../baseline/baseline.ts';
import type { Difference } from '../compare/difference.ts';
import type { Harness } from '../harness/harness.ts';
import { NotTested } from '../model/evidence.ts';
import type { Finding } from '../model/result.ts';
import { type Fault, type SideEffect, serialWorkload } from '../model/schedule.ts';
import type { State } from '../model/state.ts';
import { StressUndecided } from '../model/stress.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import { timing, watchTimes } from '../model/timing.ts';
import { findDeferredWork } from '../plan/deferred-work.ts';
import { isBackground } from '../plan/fault-points.ts';
import { workQueues } from '../run/aging/waiting-times.ts';
import { ExpectedState } from '../run/expected-state.ts';
import type { RecoveryWait, UnconfirmedFinding } from '../run/recovery.ts';
import { isFinding } from '../run/recovery.ts';
import { runRecoveryStages } from '../run/recovery-stages.ts';
import { computeWaitLimits } from '../run/wait-limits.ts';
import { awaitQuiet } from '../run/waits.ts';
import { sendInOrder } from '../run/without-fault.ts';
import { hasNoExternalState } from '../service-file/external-state.ts';
import { checkStressState } from './checker.ts';
import type { StressControls } from './control.ts';
import { StressFaults } from './faults.ts';
import type { InputSource, StressInput } from './input-source.ts';
import { ObservedCommits } from './observed-order.ts';
import type { StressPlan } from './plan.ts';
import { StressSender } from './sender.ts';

export interface StressContext {
  readonly baseline: Baseline;
  readonly inputs: InputSource;
  readonly controls: StressControls;
  /** Whether a control run can start while this run's service is up. A fixed port rules that out. */
  readonly canRunControlsInParallel: boolean;
  /** Called when the faults have stopped. */
  onFaultsEnd(): void;
  readonly waiting: RecoveryWait;
}

/** How a stress run ended. Whether that is correct depends on the control runs. */
export interface StressEnd {
  readonly state: State;
  readonly applied: readonly StressInput[];
  readonly commits: ObservedCommits;
  /** The difference from the control run in the order of sending, if it outlasted the recovery. */
  readonly candidate: UnconfirmedFinding | null;
  readonly fixedByRestart: Finding | null;
}

/** How often the other orders are tried before the long wait, if the service keeps changing its state meanwhile. */
const maxEarlyChecks = 3;

export class StressDriver {
  private readonly harness: Harness;
  private readonly context: StressContext;
  readonly #faults: StressFaults;
  readonly #sender: StressSender;
  /** The baseline's expected state for its slowest input, which gives the waits their lengths. */
  readonly #slowestExpectedState: ExpectedState;
  hadSecondInstance = false;

  constructor(harness: Harness, context: StressContext) {
    this.harness = harness;
    this.context = context;
    const { baseline, inputs } = context;
    const expectedStates = inputs.sources.map((source) => new ExpectedState(harness, baseline, source));
    this.#slowestExpectedState = expectedStates.reduce((slowest, expectedState) =>
      expectedState.processingTime > slowest.processingTime ? expectedState : slowest,
    );
    this.#faults = new StressFaults({
      harness,
      baseline,
      limits: computeWaitLimits(expectedStates, harness.service),
      workload: serialWorkload,
      hasLag: () => this.#slowestExpectedState.lags().length > 0,
      isSending: () => false,
      onLongFault() {},
    });
    this.#sender = new StressSender(harness, baseline, this.#faults);
  }

  get firedFaults(): readonly Fault[] {
    return this.#faults.firedFaults;
  }

  get timeline(): readonly TimelineEvent[] {
    return [...this.harness.journal.timeline];
  }

  /** @throws StressUndecided */
  async run(plan: StressPlan): Promise<StressEnd> {
    const { harness, context } = this;
    const { journal, servers, service } = harness;
    await sendInOrder(harness, context.baseline, context.inputs.prelude);
    const before = await harness.state();
    if (plan.instances === 2) await this.#faults.startSecond();
    this.hadSecondInstance = this.#faults.hasSecondInstance;
    journal.faultLog.begin(harness.first.instance);
    servers.maxFetchBytes = plan.maxFetchBytes;
    for (const step of plan.steps) await this.#sender.send(step);
    // The last faults may still hit the work that is queued.
    await this.#awaitQuiet(this.#slowestExpectedState.processingTime);
    servers.disarmFaults();
    await harness.waitWhile(() => this.#faults.isBusy, 2 * service.startTimeout + timing.outage);
    context.onFaultsEnd();
    await this.#sender.retryIdempotent();
    await this.#awaitQuiet(this.#slowestExpectedState.processingTime);
    try {
      return await this.#awaitRecovery(before);
    } catch (error) {
      throw error instanceof NotTested ? new StressUndecided('stress-timers') : error;
    }
  }

  async #awaitQuiet(quietTime: number): Promise<void> {
    const { harness } = this;
    const timeout = quietTime + harness.service.startTimeout + harness.service.recoveryTimeout;
    await awaitQuiet(harness, quietTime, timeout, () => this.#faults.isBusy);
  }

  async #observe(): Promise<StressEnd> {
    const state = await this.harness.state();
    if (this.harness.journal.isFull) throw new StressUndecided('stress-unknown-request');
    const commits = new ObservedCommits(this.timeline, this.#sender.sent);
    const applied = commits.findApplied(({ source }) => findFirstCommit(this.context.baseline, source));
    return { state, applied, commits, candidate: null, fixedByRestart: null };
  }

  async #awaitRecovery(before: State): Promise<StressEnd> {
    const { harness, context } = this;
    const { baseline, controls } = context;
    const { applied } = await this.#observe();
    const watchTime = watchTimes(harness.service).schedule;
    if (!context.canRunControlsInParallel && !controls.has(applied)) {
      await this.#awaitQuiet(Math.max(watchTime, timing.tail));
      return this.#observe();
    }
    const expectedState = new StressExpectedState(
      harness,
      baseline,
      (await controls.run(applied)).state,
      this.#slowestExpectedState,
    );
    const hasRecovered = async () => {
      if ((await expectedState.reach(baseline.quietTime)) === 'stalled') return false;
      await this.#awaitQuiet(watchTime);
      return (await expectedState.match()) !== 'stalled';
    };
    for (let checks = 0; checks < maxEarlyChecks; checks++) {
      if (await hasRecovered()) return this.#observe();
      if (!context.canRunControlsInParallel) break;
      const mayBeWaiting = async () =>
        harness.journal.idleFor < timing.tail &&
        expectedState.hasPendingWork(expectedState.compare(await harness.state()).differences);
      await harness.waitWhile(mayBeWaiting, harness.service.recoveryTimeout);
      const end = await this.#observe();
      const { kind } = await checkStressState(baseline, controls, end);
      if (baseline.checker.compare(end.state, await harness.state()).length > 0) continue;
      if (kind === 'differs' || kind === 'suspect') break;
      expectedState.alsoAccept((state) => baseline.checker.compare(end.state, state).length === 0);
    }
    if (await hasRecovered()) return this.#observe();
    return this.#runRecoveryStages(expectedState, before, applied);
  }

  async #runRecoveryStages(
    expectedState: ExpectedState,
    before: State,
    applied: readonly StressInput[],
  ): Promise<StressEnd> {
    let fixedByRestart: Finding | null = null;
    const result = await runRecoveryStages(expectedState, before, {
      waiting: this.context.waiting,
      waitsBeforeRestart: true,
      hasFired: () => true,
      lastFaultAt: () => this.#faults.lastHitAt,
      onRecoveryWait() {},
      onFixedByRestart: (finding) => {
        fixedByRestart = finding;
      },
    });
    const end = await this.#observe();
    // The service finished a failed request only now, so the run was compared with the wrong control run.
    if (end.applied.length !== applied.length) return end;
    return isFinding(result) ? { ...end, state: result.state, candidate: result } : { ...end, fixedByRestart };
  }
}

function findFirstCommit(baseline: Baseline, source: number): SideEffect | null {
  const sideEffects = baseline.runs[0].checkpoints[source + 1]?.sideEffects.map(({ effect }) => effect) ?? [];
  return sideEffects.find((effect) => effect.kind === 'commit' && !isBackground(effect, baseline)) ?? null;
}

/** The state of a control run, in place of the baseline's last checkpoint. */
class StressExpectedState extends ExpectedState {
  constructor(harness: Harness, baseline: Baseline, state: State, slowest: ExpectedState) {
    const [first, second] = baseline.runs;
    const last = assertDefined(first.checkpoints.at(-1), 'checkpoint');
    const checkpoints = first.checkpoints.with(-1, { ...last, state, milliseconds: slowest.after.milliseconds });
    const lastInput = checkpoints.length - 2;
    super(harness, { ...baseline, runs: [{ ...first, checkpoints }, second] }, lastInput);
  }

  hasPendingWork(differences: readonly Difference[]): boolean {
    const queues = [...workQueues(this.baseline.checker.roles), ...findDeferredWork(this.baseline).queues];
    return (
      this.lags().length > 0 || differences.some(({ sink }) => sink.kind === 'table' && queues.includes(sink.name))
    );
  }

  /** A balance is also too high while a withdrawal is still queued. */
  override isSurplusFinal(differences: readonly Difference[]): boolean {
    return hasNoExternalState(this.harness.service) && !this.hasPendingWork(differences);
  }
}

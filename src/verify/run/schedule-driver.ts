import type { Baseline } from '../baseline/baseline.ts';
import type { Question } from '../compare/difference.ts';
import type { Harness } from '../harness/harness.ts';
import type { PacedControl } from '../kinds/long-backlog/paced-control.ts';
import type { FollowUp, FollowUpPlace, LastInput } from '../model/follow-up.ts';
import { mayRepeat } from '../model/inputs.ts';
import type { PolicyWarning } from '../model/policy.ts';
import type { Finding, PoisonHandling } from '../model/result.ts';
import { faultedInput, isOverlapWorkload, type Schedule } from '../model/schedule.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { State } from '../model/state.ts';
import { outageAttempts, timing, watchTimes } from '../model/timing.ts';
import type { InputOrder } from './control-run.ts';
import { ExpectedState, type StateMatch, succeeded } from './expected-state.ts';
import { FaultSequence } from './faults/faults.ts';
import type { InjectionContext } from './faults/injection.ts';
import { sendFollowUp } from './follow-up.ts';
import { partialCommandQuestions } from './partial-command.ts';
import {
  buildFinding,
  isFinding,
  type RecoveryResult,
  type RecoveryWait,
  type UnconfirmedFinding,
} from './recovery.ts';
import { runRecoveryStages } from './recovery-stages.ts';
import { computeWaitLimits, type WaitLimits } from './wait-limits.ts';
import { reachWithRecoveryTimeout } from './without-fault.ts';

/** An outcome for a state that differs from the baseline, but is not a finding. */
export type ToleratedDifference = PolicyWarning | PoisonHandling;

export interface ToleranceContext {
  readonly candidate: UnconfirmedFinding;
  readonly schedule: Schedule;
  readonly baseline: Baseline;
}

/** The parts of a `KindDefinition` that change how its driver works. */
export interface DriverOptions {
  /** Set if clients reconnect with their own backoff, so that they get the recovery timeout before we restart them. */
  readonly waitsBeforeRestart?: true;
  /** Set if a request that failed without any effect is sent again, to check that the service recovered. */
  readonly retriesFailedRequest?: true;
  /** Set if the fault closes idle connections before its input is sent. */
  readonly dropsConnections?: true;
  /** Set if the fault can make a consumer drop records, which shows only when it commits a later offset. */
  readonly mayDropRecords?: true;
  /** Returns the outcome of a difference that a correct service may have after this kind of fault. */
  tolerate?(context: ToleranceContext): ToleratedDifference | null;
}

export interface DriverContext {
  readonly baseline: Baseline;
  readonly definition: DriverOptions & { readonly inject: FaultSequence['inject'] };
  /** Whether to also wait for the recovery timeout before restarting a service that missed its expected state. */
  readonly waitsBeforeRestart: boolean;
  /** Whether this is a rerun with longer limits. */
  readonly isExtended: boolean;
  /** Whether a stalled consumer may get another record, to see whether it commits past the unfinished one. */
  readonly maySendAhead: boolean;
  /** Called when the run starts to watch for late work, which needs no CPU. */
  onWatching(): void;
  readonly onLongFault: InjectionContext['onLongFault'];
  /** Returns the recovery wait hooks for the input whose expected state the service missed. */
  waitingAt(last: LastInput): RecoveryWait;
  /** Returns the final state of the control run with this order, or undefined if it has not run yet. */
  finalStateFor(order: InputOrder): State | undefined;
  /** Returns the derived input for this place, or null if it does not work without faults. */
  followUpAt(place: FollowUpPlace): Promise<FollowUp | null>;
  /** How many earlier runs of the schedule could not apply its fault. */
  readonly failedAttempts: number;
  /** The control run of a long backlog, once it has finished. */
  readonly pacedControl: PacedControl | null;
}

/** Thrown when an input that was sent ahead changes the result, so that the run must be repeated without it. */
export class SentTooEarly extends Error {}

/** The base class for drivers, which send a schedule's inputs, arm its faults and check the resulting state. */
export abstract class ScheduleDriver {
  readonly harness: Harness;
  readonly schedule: Schedule;
  readonly context: DriverContext;
  fixedByRestart: Finding | null = null;
  tolerated: ToleratedDifference | null = null;
  /** The missing work behind `tolerated`, if that fails the schedule. */
  toleratedFinding: UnconfirmedFinding | null = null;
  readonly questions = new Map<string, Question>();
  faults: FaultSequence | null = null;
  onUnconfirmed: (candidate: UnconfirmedFinding) => void = () => {};
  protected reorderingFinding: UnconfirmedFinding | null = null;
  /** Set once the input has been sent differently than in the baseline. */
  protected hasVariedInput = false;
  protected isSending = false;

  constructor(harness: Harness, schedule: Schedule, context: DriverContext) {
    this.harness = harness;
    this.schedule = schedule;
    this.context = context;
  }

  abstract run(): Promise<'same' | UnconfirmedFinding>;

  get hasFired(): boolean {
    return this.hasVariedInput || (this.faults?.firedCount ?? 0) > 0;
  }

  /** The limits for the inputs that the schedule targets. */
  protected get limits(): WaitLimits {
    const { harness, context } = this;
    const { workload, faults } = this.schedule;
    const inputs = isOverlapWorkload(workload) ? workload.inputs : faults.map(faultedInput);
    const expectedStates = inputs.map((input) => new ExpectedState(harness, context.baseline, input));
    return computeWaitLimits(expectedStates, harness.service, context.isExtended);
  }

  protected arm(expectedState: ExpectedState, onFired = () => {}): Promise<void> {
    this.faults = new FaultSequence(this.schedule.faults, this.context.definition.inject, {
      harness: expectedState.harness,
      baseline: expectedState.baseline,
      limits: this.limits,
      onFired,
      onLongFault: this.context.onLongFault,
      workload: this.schedule.workload,
      hasLag: () => expectedState.lags().length > 0,
      isSending: () => this.isSending,
    });
    return this.faults.arm();
  }

  /**
   * Watches the idle service, because an in-memory timer is invisible and an armed fault may fire late. Returns the new
   * result if either happens, and otherwise null.
   */
  protected async watchForLateWork(expectedState: ExpectedState): Promise<StateMatch | null> {
    const { harness } = this;
    const countFired = () => this.faults?.firedCount ?? 0;
    const firedBefore = countFired();
    const match = await expectedState.match();
    const faultTimeout = firedBefore < this.schedule.faults.length ? this.limits.stallTimeout : 0;
    const duration = Math.max(watchTimes(harness.service).schedule, faultTimeout);
    const hasChanged = async () =>
      (await expectedState.match()) !== match || countFired() !== firedBefore || expectedState.isRewriting;
    if (faultTimeout === 0 && match !== 'stalled') this.context.onWatching();
    await harness.waitWhile(async () => !(await hasChanged()) && harness.journal.idleFor < duration, 2 * duration);
    return (await hasChanged()) ? this.reach(expectedState) : null;
  }

  protected reach(expectedState: ExpectedState, { waitsForQuiet = true } = {}): Promise<StateMatch> {
    const reach = () =>
      expectedState.reach(waitsForQuiet ? expectedState.baseline.quietTime : 0, () => this.faults?.isBusy ?? false);
    return reachWithRecoveryTimeout(expectedState, reach, () => this.hasFired);
  }

  protected get waitsBeforeRestart(): boolean {
    return this.context.waitsBeforeRestart || this.context.definition.waitsBeforeRestart === true;
  }

  /**
   * Gives a stalled service a last chance to recover. `failedInputs` lists the failed inputs. If a partially completed
   * command among them explains the difference, the result is `undone`.
   */
  protected async attemptRecovery(
    expectedState: ExpectedState,
    before: State,
    failedInputs: readonly number[],
  ): Promise<RecoveryResult> {
    const findQuestions = ({ finding }: UnconfirmedFinding) =>
      this.hasFired ? partialCommandQuestions(this.harness, expectedState.baseline, failedInputs, finding) : null;
    const result = await this.#restartAndWait(expectedState, before, (finding) => findQuestions(finding) !== null);
    const questions = isFinding(result) ? findQuestions(result) : null;
    this.addQuestions(questions ?? []);
    return questions ? 'undone' : result;
  }

  async #restartAndWait(
    expectedState: ExpectedState,
    before: State,
    isTolerated: (finding: UnconfirmedFinding) => boolean,
  ): Promise<RecoveryResult> {
    const { harness, context } = this;
    const result = await runRecoveryStages(expectedState, before, {
      waiting: context.waitingAt(expectedState),
      waitsBeforeRestart: this.waitsBeforeRestart,
      hasFired: () => this.hasFired,
      lastFaultAt: () => this.faults?.lastHitAt ?? 0,
      onRecoveryWait: (finding) => {
        if (this.hasFired && !isTolerated(finding)) this.onUnconfirmed(this.refineDiagnosis(finding));
      },
      onLeftovers: (questions) => this.addQuestions(questions),
      onFixedByRestart: (finding) => {
        this.fixedByRestart ??= finding;
      },
    });
    if (!isFinding(result)) return result;
    const failsToStart = result.finding.diagnosis.name === 'stuck' && (await harness.readinessProblem()) !== null;
    if (failsToStart && (await harness.hasExposedTriggers())) throw new CannotVerify({ kind: 'sees-triggers' });
    const { followUp } = expectedState;
    return this.refineDiagnosis(followUp ? { ...result, followUp } : result);
  }

  /** A hook that lets a subclass provide a more specific diagnosis. */
  protected refineDiagnosis(candidate: UnconfirmedFinding): UnconfirmedFinding {
    return candidate;
  }

  /** Checks an otherwise correct state for questions and reordered events. */
  protected async checkQuestionsAndOrder(
    expectedState: ExpectedState,
    expected: State,
    { checksOrder = true } = {},
  ): Promise<void> {
    const { harness } = this;
    const { checker } = expectedState.baseline;
    const state = await harness.state();
    if (checker.compare(expected, state).length > 0) return;
    this.addQuestions(checker.questions(expected, state));
    const differences = this.reorderingFinding || !checksOrder ? [] : checker.reorderings(expected, state);
    if (differences.length === 0) return;
    const diagnosis = {
      name: 'reordered',
      isForbidden: differences.some(({ sink }) => harness.service.ordered.includes(sink.name)),
    } as const;
    const finding = { ...buildFinding(expectedState, expectedState.before.state, state), diagnosis, differences };
    this.reorderingFinding = { finding, state, hasWaited: false, mayBeUndone: false };
  }

  protected addQuestions(questions: readonly Question[]): void {
    for (const question of questions)
      if (!this.questions.has(question.entry)) this.questions.set(question.entry, question);
  }

  /** Sends the input that leads to this state, and returns whether it succeeded as it does without faults. */
  protected async send(expectedState: ExpectedState, { isRepeat = false } = {}): Promise<boolean> {
    const { harness } = this;
    const { input, followUp } = expectedState;
    const reply = await (followUp ? sendFollowUp(harness, followUp, isRepeat) : harness.sendInput(input, { isRepeat }));
    return succeeded(reply, expectedState);
  }

  /**
   * Retries an idempotent request as a client would, and returns whether it succeeded. Other requests are not retried.
   */
  protected async retryIfIdempotent(expectedState: ExpectedState): Promise<boolean> {
    const input = expectedState.followUp?.input ?? this.harness.service.input[expectedState.input];
    if (!input || !mayRepeat(input)) return false;
    for (let attempt = 0; attempt < outageAttempts && this.harness.client.canSend(input); attempt++) {
      await this.awaitService();
      if (await this.send(expectedState, { isRepeat: true })) return true;
    }
    return false;
  }

  /** Waits until the service is ready. It does not wait for an outage to end, because that takes further attempts. */
  protected async awaitService(): Promise<void> {
    const { harness } = this;
    const isOutage = this.schedule.faults[0]?.kind === 'outage';
    const isRestarting = async () => (!isOutage && this.faults?.isBusy) || (await harness.readinessProblem()) !== null;
    await harness.pause(100);
    await harness.waitWhile(
      async () => (await isRestarting()) && !harness.detectCrashLoop(),
      timing.hold + harness.service.startTimeout,
    );
  }
}

import { cannotApply } from '../kinds/requirements.ts';
import type { Outcome, PipelineOptions, ScheduleResult } from '../model/result.ts';
import { formatStressId, type StressSummary } from '../model/stress.ts';
import type { PlanningContext } from '../plan/planning.ts';
import type { RunExecutor } from '../run/run-executor.ts';
import { notRunResult } from '../run/schedule-runner.ts';
import { isCoveredBy, toKnownBug } from '../verdict/known.ts';
import { type Attempt, AttemptRunner } from './attempt.ts';
import { findChoices, findExposingTriggers, fitToSpeed, isBug } from './choices.ts';
import { type CountedAttempt, findingOf, isFailure, StressConfirmation } from './confirmation.ts';
import { StressControls } from './control.ts';
import { InputSource } from './input-source.ts';
import { planStress, type StressChoices, type StressPlan, withoutTriggers } from './plan.ts';
import { decodeParts, encodeParts, listInputs } from './plan-parts.ts';
import { createStressSchedule, nextSeed, type StressSchedule } from './selection.ts';

/** The other schedules of the verification. */
export interface OtherSchedules {
  readonly finished: Promise<void>;
  /** Aborted when one of them shows a difference. */
  readonly bugFound: AbortSignal;
  results(): readonly ScheduleResult[];
}

export interface StressListener {
  onAdded(schedule: StressSchedule): void;
  onResult(result: ScheduleResult): void;
}

/** An attempt needs room for two instances and several control runs. */
const attemptLimits = { permits: 4, concurrency: 4 };

/** Runs the stress schedules of a verification. */
export class StressRunner {
  private readonly planning: PlanningContext;
  private readonly executor: RunExecutor;
  private readonly others: OtherSchedules;
  private readonly options: PipelineOptions;
  private readonly listener: StressListener;
  readonly #inputs: InputSource;
  readonly #attempts: AttemptRunner;
  /** How many attempts may run at once. */
  readonly #concurrency: number;
  #choices: Promise<StressChoices> | null = null;
  #confirmations: Promise<unknown> = Promise.resolve();
  #hasFailed = false;
  /** When no more seeds are started. */
  #endsAt = 0;

  constructor(
    planning: PlanningContext,
    executor: RunExecutor,
    others: OtherSchedules,
    options: PipelineOptions,
    listener: StressListener,
  ) {
    this.planning = planning;
    this.executor = executor;
    this.others = others;
    this.options = options;
    this.listener = listener;
    this.#inputs = new InputSource(planning.baseline);
    this.#attempts = new AttemptRunner(executor, this.#inputs, new StressControls(executor, this.#inputs));
    const attemptsThatFit = Math.floor(executor.queue.limits.live / attemptLimits.permits);
    this.#concurrency = planning.baseline.runs[0].readsSnapshots
      ? 1
      : Math.max(1, Math.min(attemptLimits.concurrency, attemptsThatFit));
  }

  /** Runs the schedules, and then new seeds until the requested time is over or one of them fails. */
  async run(schedules: readonly StressSchedule[]): Promise<void> {
    const { baseline, queue } = this.executor;
    const { clock } = baseline.resources;
    const last = schedules.at(-1);
    if (!last) return;
    // A stall would hold back the snapshots of the other schedules, and a fixed port allows only one run.
    if (baseline.runs[0].readsSnapshots || queue.limits.live < attemptLimits.permits) await this.others.finished;
    const duration = this.options.stress ?? 0;
    this.#endsAt = clock.now() + duration;
    const runSelected = async () => {
      for (const schedule of schedules) await this.#runAndReport(schedule);
    };
    let { seed } = last.workload;
    const runMore = async () => {
      while (clock.now() < this.#endsAt && !this.#hasFailed && this.#inputs.sources.length > 0) {
        seed = nextSeed(seed, this.options);
        const schedule = createStressSchedule(seed);
        this.listener.onAdded(schedule);
        await this.#runAndReport(schedule);
      }
    };
    const extraWorkers = Array.from({ length: this.#concurrency - 1 }, () => this.others.finished.then(runMore));
    await Promise.all([runSelected().then(runMore), ...extraWorkers]);
  }

  /** Abort the verification's signal first. */
  close(): Promise<void> {
    return this.#attempts.close();
  }

  async #runAndReport(schedule: StressSchedule): Promise<void> {
    const { clock } = this.executor.baseline.resources;
    if (this.#inputs.sources.length === 0)
      return this.listener.onResult(notRunResult(schedule, cannotApply('stress-no-inputs')));
    const startedAt = clock.now();
    this.#choices ??= this.#findChoices();
    const choices = await this.#choices;
    const fullPlan = planStress(schedule.workload.seed, choices);
    const toResult = (attempt: CountedAttempt) =>
      toStressResult(schedule, attempt, { fullPlan, canUseCopies: choices.canUseCopies });
    const attempt = await this.#runSeed(schedule, fullPlan, toResult);
    this.listener.onResult({ ...toResult(attempt), milliseconds: clock.now() - startedAt });
  }

  async #findChoices(): Promise<StressChoices> {
    const { controls } = this.#attempts;
    const choices = findChoices(this.planning, this.#inputs);
    const [canUseCopies, allowsTransactions] = await Promise.all([
      controls.doCopiesWork(),
      choices.allowsTransactions && controls.ignoresMarkers(),
    ]);
    return { ...choices, canUseCopies, allowsTransactions };
  }

  async #runSeed(
    schedule: StressSchedule,
    fullPlan: StressPlan,
    toResult: (attempt: Attempt) => ScheduleResult,
  ): Promise<CountedAttempt> {
    const { baseline, service } = this.planning;
    const confirmation = new StressConfirmation(this.#attempts, schedule, this.#concurrency);
    if (schedule.workload.parts !== null) {
      await this.others.finished;
      return confirmation.replay(decodeParts(schedule.workload.parts, fullPlan));
    }
    const findTriggers = () => findExposingTriggers(this.others.results(), service);
    const run = (signal?: AbortSignal) =>
      this.#attempts.run(
        schedule,
        withoutTriggers(fitToSpeed(fullPlan, baseline), findTriggers()),
        signal && { signal },
      );
    // Most services pass, so the run starts at once. It is repeated if the other schedules rule out some of its faults.
    const triggers = findTriggers();
    const earlyAttempt = this.others.bugFound.aborted ? null : await run(this.others.bugFound);
    if (earlyAttempt?.verdict.kind === 'same') return earlyAttempt;
    const wasStopped =
      !earlyAttempt ||
      (earlyAttempt.verdict.kind === 'undecided' && earlyAttempt.verdict.problem === 'stress-out-of-time');
    if (!wasStopped && !findingOf(earlyAttempt)) return earlyAttempt;
    await this.others.finished;
    const attempt = wasStopped || findTriggers().size > triggers.size ? await run() : earlyAttempt;
    if (!findingOf(attempt)) return attempt;
    const failure = isFailure(attempt) ? toResult(attempt) : null;
    if (failure && service.known.some((item) => isCoveredBy(item, failure))) return attempt;
    const confirmedBy = failure && this.#findSameBug(failure);
    if (confirmedBy) return { ...attempt, confirmedBy };
    return this.#enqueueConfirmation(confirmation, attempt);
  }

  /**
   * Only one seed is shrunk at a time. Once one has failed, the others are left undecided. A result that depends on the
   * order is usually correct, so it is shrunk only within the time that the user gave.
   */
  #enqueueConfirmation(confirmation: StressConfirmation, attempt: Attempt): Promise<CountedAttempt> {
    const confirmationResult = this.#confirmations.then(async (): Promise<CountedAttempt> => {
      const isLate =
        attempt.verdict.kind === 'order-dependent' && this.executor.baseline.resources.clock.now() > this.#endsAt;
      if (isLate) return attempt;
      if (this.#hasFailed) return { ...attempt, verdict: { kind: 'undecided', problem: 'stress-out-of-time' } };
      const result = await confirmation.confirm(attempt);
      this.#hasFailed ||= isFailure(result);
      return result;
    });
    this.#confirmations = confirmationResult.catch(() => {});
    return confirmationResult;
  }

  /** Returns the id of a confirmed schedule with the same bug. The finding then needs no second run, because it is one. */
  #findSameBug(result: ScheduleResult): string | undefined {
    const sameBug = this.others.results().find((other) => {
      const item = isBug(other) ? toKnownBug([other]) : null;
      return item && isCoveredBy(item, result);
    });
    return sameBug?.confirmedBy ?? sameBug?.schedule.id;
  }
}

export function toStressResult(
  schedule: StressSchedule,
  { plan, verdict, firedFaults, hadSecondInstance, start, timeline, warning, reproduced, confirmedBy }: CountedAttempt,
  { fullPlan, canUseCopies }: { fullPlan: StressPlan; canUseCopies: boolean },
): ScheduleResult {
  const summary: StressSummary = {
    inputs: listInputs(plan).length,
    canUseCopies,
    instances: hadSecondInstance ? 2 : 1,
    hasTransactions: plan.steps.some(({ sending, inputs }) => sending === 'transaction' && inputs.length > 0),
    hasSmallFetches: plan.maxFetchBytes !== null,
    replayId: formatStressId(schedule.workload.seed, encodeParts(plan, fullPlan)),
    ...(reproduced && { reproduced }),
  };
  const executedSchedule = { ...schedule, workload: { ...schedule.workload, summary }, faults: firedFaults };
  const outcome = toOutcome(verdict, warning);
  // A shrunk run may consist of inputs alone, and then its replay needs no fault to pass.
  const lacksFaults = firedFaults.length === 0 && schedule.workload.parts === null;
  return {
    schedule: executedSchedule,
    outcome: outcome.kind === 'same' && lacksFaults ? cannotApply('stress-no-faults') : outcome,
    questions: [],
    start,
    timeline,
    milliseconds: 0,
    ...(confirmedBy && { confirmedBy }),
  };
}

function toOutcome(verdict: Attempt['verdict'], warning: Attempt['warning']): Outcome {
  switch (verdict.kind) {
    case 'same':
      return warning ? { kind: 'policy', warning, isAccepted: false } : verdict;
    case 'undecided':
      return cannotApply(verdict.problem);
    case 'differs':
      return { kind: 'finding', finding: verdict.finding };
    case 'needs-restart':
      return { kind: 'needs-restart', finding: verdict.finding };
    case 'suspect':
    case 'order-dependent':
      return cannotApply('stress-order');
  }
}

import type { Baseline } from '../baseline/baseline.ts';
import { baselineMismatchError } from '../baseline/baseline-checks.ts';
import { kindDefinitions } from '../kinds/kinds.ts';
import { mayRecover } from '../kinds/recovery/plan.ts';
import { tolerateIfOptional } from '../kinds/requirements.ts';
import { notTested } from '../model/evidence.ts';
import { isPoisonHandlingAccepted } from '../model/policy.ts';
import type { Outcome, ScheduleResult } from '../model/result.ts';
import { firstFaultPoint, isPoison, isRefusedSend, type Schedule, scheduleTrigger } from '../model/schedule.ts';
import { CannotVerify } from '../model/setup-error.ts';
import { isSend, sideEffectKey } from '../model/side-effect.ts';
import { selectStressSchedules } from '../stress/selection.ts';
import { BlockedConfirmations, isBlocked } from '../verdict/blocked-confirmations.ts';
import { Confirmations, type KeyedObservation } from '../verdict/confirmations.ts';
import { RepeatedFindings } from '../verdict/repeated-findings.ts';
import { observe, outcomeWithoutFinding } from '../verdict/run-outcome.ts';
import { orderByWait } from './durations.ts';
import { planRerun, type RunConditions } from './reruns.ts';
import type { ExecutionOptions, RunExecutor, TimedRun } from './run-executor.ts';
import type { ScheduleRun } from './run-schedule.ts';

function toScheduleResult(schedule: Schedule, run: TimedRun, outcome: Outcome): ScheduleResult {
  const { start, timeline, milliseconds, questions } = run;
  // A backlog run can diverge from the baseline before its fault fires. Report only faults that fired.
  const faults = 'finding' in outcome && run.hasFired ? schedule.faults.slice(0, run.firedCount) : schedule.faults;
  return { schedule: { ...schedule, faults }, outcome, questions, start, timeline, milliseconds };
}

const refutesFinding = ({ end, evidence }: ScheduleRun): boolean => end === 'same' && evidence.kind === 'tested';

export function notRunResult(schedule: Schedule, outcome: Outcome): ScheduleResult {
  return { schedule, outcome, questions: [], start: null, timeline: [], milliseconds: 0 };
}

/** A stress seed that only fills the remaining time may stay undecided, but not one that the user replays. */
export function outOfTimeResult(schedule: Schedule, replay: readonly string[] | null): ScheduleResult {
  const isReplayed =
    replay !== null && selectStressSchedules({ replay, shard: null }).some(({ id }) => id === schedule.id);
  if (isReplayed) return notRunResult(schedule, { kind: 'out-of-time' });
  return notRunResult(schedule, kindDefinitions[schedule.kind].whenOutOfTime ?? { kind: 'out-of-time' });
}

export interface RunnerListener {
  /** Returns a key that differs for results that the report would put into different entries. */
  entryKey(result: ScheduleResult): string;
  onResult(result: ScheduleResult): void;
  onSuspected(result: ScheduleResult): void;
  /** Must abort `resources.signal`. */
  fail(error: unknown): void;
}

/** The recovery schedules depend on the results of the others. */
export interface RecoveryPlan {
  /** Returns those that follow from the results so far. They may start early, but count only if they are final. */
  predict(): readonly Schedule[];
  /** Called once, when all schedules that can lead to a recovery schedule have finished. */
  finalize(): readonly Schedule[];
}

/** Returns a key that is equal for schedules that inject the same kind of fault at the same side effect. */
function faultTargetKey(schedule: Schedule): string {
  const faultPoint = firstFaultPoint(schedule);
  return faultPoint ? `${scheduleTrigger(schedule)} ${sideEffectKey(faultPoint.change)}` : schedule.id;
}

/**
 * Whether the schedule may keep a transaction open for many seconds. A relay that locks its rows keeps its
 * transaction open while a send is delayed or keeps failing.
 */
function mayKeepTransactionOpen({ faults }: Schedule): boolean {
  return faults.some((fault) => {
    if (fault.kind === 'outage') return isSend(fault.faultPoint.change);
    const isLateReply = fault.kind === 'lost-reply' && fault.answer === 'late-reply';
    const isHold = ['hold', 'takeover', 'delay', 'stall', 'join', 'leave'].includes(fault.kind);
    return isHold || isLateReply || isRefusedSend(fault);
  });
}

/**
 * An open transaction holds back `pg_snapshot_xmin` in every database on the server, which would stall the relays of
 * all other schedules.
 */
const needsSerialRun = (schedule: Schedule, { runs }: Baseline): boolean =>
  runs[0].readsSnapshots && mayKeepTransactionOpen(schedule);

/** Runs schedules in parallel, and reports a difference as a finding only after it is confirmed. */
export class ScheduleRunner {
  readonly executor: RunExecutor;
  readonly listener: RunnerListener;
  /** Provisional results by schedule id, reported if the verification ends before a difference is confirmed. */
  readonly unconfirmed = new Map<string, ScheduleResult>();
  readonly #confirmations: Confirmations<TimedRun>;
  readonly #blockedConfirmations: BlockedConfirmations<TimedRun>;
  readonly #repeats: RepeatedFindings;
  readonly #reportedIds = new Set<string>();
  /** The conditions of each schedule's latest rerun, which its confirmation run must share. */
  readonly #conditions = new Map<Schedule, RunConditions>();
  /** The first run of each schedule, by id. */
  readonly #firstRuns = new Map<string, Promise<TimedRun>>();
  /** The fault targets that already have a confirmed finding. */
  readonly #confirmedTargets = new Set<string>();

  constructor(executor: RunExecutor, listener: RunnerListener) {
    this.executor = executor;
    this.listener = listener;
    this.#repeats = new RepeatedFindings(executor.baseline.resources);
    this.#blockedConfirmations = new BlockedConfirmations((schedule, signal) =>
      executor.run(schedule, { ...this.#conditions.get(schedule), priority: 'alone', signal }),
    );
    this.#confirmations = new Confirmations(
      this.#service,
      async (schedule, priority, signal) => {
        const run = await executor.run(schedule, { ...this.#conditions.get(schedule), priority, signal });
        return this.#rerunUntilConclusive(schedule, run, { priority, signal });
      },
      (schedule, run) => this.#observe(schedule, run),
    );
  }

  /** Resolves when every schedule and recovery schedule has an outcome, or after a failure. `leading` ones start first. */
  async run(
    schedules: readonly Schedule[],
    recoveryPlan?: RecoveryPlan,
    leading: readonly Schedule[] = [],
  ): Promise<void> {
    const { baseline, queue } = this.executor;
    const isSerial = (schedule: Schedule) => needsSerialRun(schedule, baseline);
    const firstStage = schedules.filter((schedule) => leading.includes(schedule));
    const secondStage = schedules.filter((schedule) => !leading.includes(schedule));
    // A serial schedule waits for all parallel ones, so the stages cannot overlap.
    if (firstStage.some(isSerial)) {
      await this.run(firstStage);
      return this.run(secondStage, recoveryPlan);
    }
    const stages = [firstStage, secondStage].map((stage) => stage.filter((schedule) => !isSerial(schedule)));
    const parallelSchedules = orderByWait(stages, baseline, queue.limits.live);
    const completions = new Map(parallelSchedules.map((schedule) => [schedule, this.#runToOutcome(schedule)]));
    const serialSchedules = secondStage.filter(isSerial);
    const prerequisites = parallelSchedules.filter((schedule) => serialSchedules.length > 0 || mayRecover(schedule));
    const startLikelyRecoveries = () => {
      if (queue.hasRoom && !baseline.runs[0].readsSnapshots)
        for (const schedule of recoveryPlan?.predict() ?? []) this.#startFirstRun(schedule).catch(() => {});
    };
    for (const completion of completions.values()) completion.then(startLikelyRecoveries).catch(this.listener.fail);
    const recoveries = Promise.all(prerequisites.map((schedule) => completions.get(schedule)))
      .then(async () => {
        for (const schedule of serialSchedules) await this.#runToOutcome(schedule);
        const recoverySchedules = recoveryPlan?.finalize() ?? [];
        await Promise.all(
          recoverySchedules.filter((schedule) => !isSerial(schedule)).map((schedule) => this.#runToOutcome(schedule)),
        );
        for (const schedule of recoverySchedules.filter(isSerial)) await this.#runToOutcome(schedule);
      })
      .catch(this.listener.fail);
    await Promise.all([...completions.values(), recoveries]);
  }

  async #runToOutcome(schedule: Schedule): Promise<void> {
    const conclude = async () => {
      const firstRun = await this.#runFirst(schedule);
      if (firstRun) await this.#conclude(schedule, firstRun);
    };
    const reportRepeat = async () => {
      const { result, finding, confirmedBy } = await this.#repeats.whenOverdue(schedule);
      this.#reportResult({ ...result, outcome: { kind: 'finding', finding }, confirmedBy });
    };
    try {
      await Promise.race([conclude(), reportRepeat()]);
      this.#confirmations.cancel(schedule);
    } catch (error) {
      this.listener.fail(error);
    }
  }

  get #service() {
    return this.executor.baseline.resources.service;
  }

  #observe(schedule: Schedule, run: TimedRun): KeyedObservation | null {
    const observation = observe(run, this.#service);
    if (!observation) return null;
    return { ...observation, entryKey: this.listener.entryKey(toScheduleResult(schedule, run, observation.outcome)) };
  }

  #reportSuspected(schedule: Schedule, run: TimedRun, observation: KeyedObservation): void {
    if (this.#reportedIds.has(schedule.id)) return;
    const result = toScheduleResult(schedule, run, { kind: 'out-of-time', unconfirmed: observation.finding });
    const isNew = !this.unconfirmed.has(schedule.id);
    this.unconfirmed.set(schedule.id, result);
    if (run.end !== 'same') this.#repeats.onSuspected({ ...observation, result });
    if (isNew) this.listener.onSuspected(result);
    if (this.executor.queue.limits.live > 1) this.#confirmations.startEarly(schedule, observation);
  }

  #startFirstRun(schedule: Schedule, options: Partial<ExecutionOptions> = {}): Promise<TimedRun> {
    const run = this.#firstRuns.get(schedule.id) ?? this.executor.run(schedule, { ...options, priority: 'usual' });
    this.#firstRuns.set(schedule.id, run);
    return run;
  }

  /** Performs the first run. Returns null if the outcome was already reported. */
  async #runFirst(schedule: Schedule): Promise<TimedRun | null> {
    const inapplicableOutcome = kindDefinitions[schedule.kind].checkService?.(this.#service);
    if (inapplicableOutcome) {
      this.listener.onResult(notRunResult(schedule, tolerateIfOptional(schedule, inapplicableOutcome)));
      return null;
    }
    const options = {
      onUnconfirmed: (timedRun: TimedRun) => {
        const observation = timedRun.end === 'same' ? null : this.#observe(schedule, timedRun);
        if (observation) this.#reportSuspected(schedule, timedRun, observation);
      },
      onLongWait: () => {
        if (this.#mayNeedBlockedConfirmation(schedule) && this.executor.queue.limits.live > 1)
          this.#blockedConfirmations.startEarly(schedule);
      },
      canBeDeferred: () => this.#confirmedTargets.has(faultTargetKey(schedule)),
    };
    // If the service fails while other schedules run, perhaps because of an undeclared port, retry it alone.
    const firstRun = await this.#startFirstRun(schedule, options).catch((error: unknown) => {
      if (error instanceof CannotVerify && this.executor.queue.limits.live > 1) return null;
      throw error;
    });
    const firstMismatch = firstRun && this.#mismatchBeforeFault(firstRun);
    const run =
      firstRun && !firstMismatch ? firstRun : await this.executor.run(schedule, { ...options, priority: 'alone' });
    const secondMismatch = this.#mismatchBeforeFault(run);
    if (secondMismatch) throw secondMismatch;
    const hasVaried = firstMismatch?.setupError.kind === 'work-varies';
    if (!hasVaried || !firstRun || firstRun.end === 'same') return run;
    const passesAlone = refutesFinding(run) && !run.fixedByRestart;
    if (!passesAlone) return run;
    this.#report(schedule, firstRun, { kind: 'not-confirmed', finding: firstRun.end.finding });
    return null;
  }

  async #conclude(schedule: Schedule, firstRun: TimedRun): Promise<void> {
    if (firstRun.end === 'same') {
      this.#confirmations.cancel(schedule);
      this.#repeats.forget(schedule);
    }
    const conclusiveRun = await this.#rerunUntilConclusive(schedule, firstRun, { priority: 'first' });
    const mayBeSlow = isBlocked(conclusiveRun) && this.#mayNeedBlockedConfirmation(schedule);
    const similarId = mayBeSlow ? await this.#blockedConfirmations.findConfirmedSimilar(schedule) : null;
    const run = mayBeSlow && !similarId ? await this.#blockedConfirmations.confirm(schedule) : conclusiveRun;
    this.#blockedConfirmations.cancel(schedule);
    const observation = this.#observe(schedule, run);
    if (observation) {
      this.#reportSuspected(schedule, run, observation);
      return this.#confirm(schedule, run, observation);
    }
    const outcome = run.end === 'same' ? outcomeWithoutFinding(run, this.#service) : notTested({ name: 'not-fired' });
    this.#report(schedule, run, outcome, similarId === schedule.id ? null : similarId);
  }

  #mayNeedBlockedConfirmation({ faults: [fault] }: Schedule): boolean {
    return isPoison(fault) && !isPoisonHandlingAccepted(this.#service, 'blocks');
  }

  /** A run with a `signal` is a confirmation run, which may overlap the schedule's own runs and must not affect them. */
  async #rerunUntilConclusive(schedule: Schedule, firstRun: TimedRun, options: ExecutionOptions): Promise<TimedRun> {
    let run = firstRun;
    let conditions = planRerun(schedule, run, this.#conditions.get(schedule) ?? {});
    while (conditions) {
      if (!options.signal) this.#conditions.set(schedule, conditions);
      const priority = conditions.isExtended ? 'alone' : options.priority;
      run = await this.executor.run(schedule, { ...options, ...conditions, priority });
      conditions = planRerun(schedule, run, conditions);
    }
    return run;
  }

  /**
   * Returns an error if the state differed before the fault fired. Such a difference is never attributed to the fault.
   */
  #mismatchBeforeFault({ end, hasFired }: ScheduleRun): CannotVerify | null {
    if (end === 'same' || hasFired) return null;
    const { checker, runs: baselineRuns } = this.executor.baseline;
    const [before, after] = baselineRuns[0].checkpoints.slice(end.finding.input);
    return baselineMismatchError(
      checker,
      { before: before?.state, expected: after?.state ?? end.state, found: end.state },
      end.finding.log,
    );
  }

  async #confirm(schedule: Schedule, firstRun: TimedRun, observation: KeyedObservation): Promise<void> {
    const confirmation = await this.#confirmations.confirm(schedule, observation);
    if ('confirmedBy' in confirmation) {
      this.#confirmedTargets.add(faultTargetKey(schedule));
      return this.#report(schedule, firstRun, observation.outcome, confirmation.confirmedBy);
    }
    const secondRun = confirmation.run;
    const reproduced = this.#observe(schedule, secondRun);
    if (reproduced) {
      this.#confirmedTargets.add(faultTargetKey(schedule));
      if (secondRun.end !== 'same') this.#repeats.onConfirmed(schedule, reproduced);
      this.#report(schedule, secondRun, reproduced.outcome);
    } else if (refutesFinding(secondRun))
      this.#report(schedule, firstRun, { kind: 'not-confirmed', finding: observation.finding });
    else this.#report(schedule, firstRun, notTested({ name: 'not-refuted' }));
  }

  #report(schedule: Schedule, run: TimedRun, outcome: Outcome, confirmedBy: string | null = null): void {
    const result = toScheduleResult(schedule, run, tolerateIfOptional(schedule, outcome));
    this.#reportResult(confirmedBy ? { ...result, confirmedBy } : result);
  }

  #reportResult(result: ScheduleResult): void {
    const { schedule } = result;
    if (this.#reportedIds.has(schedule.id)) return;
    this.#reportedIds.add(schedule.id);
    this.unconfirmed.delete(schedule.id);
    this.#repeats.forget(schedule);
    this.listener.onResult(result);
  }
}

import { baselineMismatchError } from '../baseline/baseline-checks.js';
import { notTested } from '../model/evidence.js';
import { CannotVerify, type Finding, type Outcome, type ScheduleResult } from '../model/result.js';
import { firstFaultPoint, type Schedule, scheduleTrigger } from '../model/schedule.js';
import { sideEffectKey } from '../model/side-effect.js';
import { mayRecover } from '../plan/recoveries.js';
import { instancesSharePort } from '../service-file/fixed-ports.js';
import { Confirmations } from '../verdict/confirmations.js';
import type { RunExecutor, TimedRun } from './run-executor.js';
import type { ScheduleRun } from './run-schedule.js';

function toScheduleResult(schedule: Schedule, run: TimedRun, outcome: Outcome): ScheduleResult {
  const { start, timeline, milliseconds, questions } = run;
  // A backlog run can diverge from the baseline before its fault fires. Report only faults that fired.
  const faults = 'finding' in outcome && run.hasFired ? schedule.faults.slice(0, run.faults) : schedule.faults;
  return { schedule: { ...schedule, faults }, outcome, questions, start, timeline, milliseconds };
}

/**
 * The schedule kinds whose fault must fire: they send the input as the baseline does, and target a side effect seen in
 * both baseline runs.
 */
const mustFireKinds: readonly Schedule['kind'][] = [
  'kill',
  'lost-request',
  'lost-reply',
  'error',
  'hold',
  'outage',
  'two-copies',
];

/** At or below this concurrency, the slow poison-record schedules run last, so that the first finding is not delayed. */
const lowConcurrencyLimit = 4;

export function notRunResult(schedule: Schedule, outcome: Outcome): ScheduleResult {
  return { schedule, outcome, questions: [], start: null, timeline: [], milliseconds: 0 };
}

export interface RunnerListener {
  onResult(result: ScheduleResult): void;
  onSuspected(result: ScheduleResult): void;
  /** Must abort `resources.signal`. */
  fail(error: unknown): void;
}

/** Returns a key that is equal for schedules that inject the same kind of fault at the same side effect. */
function faultTargetKey(schedule: Schedule): string {
  const site = firstFaultPoint(schedule);
  return site ? `${scheduleTrigger(schedule)} ${sideEffectKey(site.change)}` : schedule.id;
}

/**
 * Whether the schedule may keep a transaction open for many seconds. A relay that locks its rows keeps its
 * transaction open while a send is delayed or keeps failing.
 */
function mayKeepTransactionOpen({ faults }: Schedule): boolean {
  return faults.some((fault) =>
    fault.kind === 'outage'
      ? fault.site.change.kind === 'produce' || fault.site.change.kind === 'call'
      : ['hold', 'takeover', 'delay', 'join', 'leave'].includes(fault.kind),
  );
}

/** Runs schedules in parallel, and reports a difference as a finding only after it is confirmed. */
export class ScheduleRunner {
  /** Provisional results by schedule id, reported if the verification ends before a difference is confirmed. */
  readonly unconfirmed = new Map<string, ScheduleResult>();
  readonly #confirmations: Confirmations<TimedRun>;
  /** The fault targets that already have a confirmed finding. */
  readonly #confirmedTargets = new Set<string>();

  constructor(
    readonly executor: RunExecutor,
    readonly listener: RunnerListener,
  ) {
    this.#confirmations = new Confirmations(
      executor.baseline.resources.service.known.length > 0,
      (schedule, priority, signal) => executor.run(schedule, { priority, signal }),
    );
  }

  /**
   * Starts the schedules in order. Calls `getRecoveries` once all schedules that can lead to a recovery schedule have
   * finished. Resolves when every schedule has an outcome, or after a failure.
   */
  async run(schedules: readonly Schedule[], getRecoveries: () => readonly Schedule[] = () => []): Promise<void> {
    const { baseline, queue } = this.executor;
    // An open transaction holds back `pg_snapshot_xmin` in every database on the server, which would stall the relays
    // of all other schedules.
    const needsSerialRun = (each: Schedule) => baseline.runs[0].readsSnapshots && mayKeepTransactionOpen(each);
    // A blocking poison record takes the full recovery timeout. Start those schedules early if others can run
    // meanwhile, and otherwise last.
    const kinds = new Set(schedules.map(({ kind }) => kind)).size;
    const queuePosition = (each: Schedule) =>
      each.kind !== 'poison'
        ? schedules.indexOf(each)
        : queue.limits.live > lowConcurrencyLimit
          ? kinds - 1.5
          : schedules.length;
    const parallelSchedules = schedules
      .filter((each) => !needsSerialRun(each))
      .sort((one, other) => queuePosition(one) - queuePosition(other));
    const completions = new Map(parallelSchedules.map((schedule) => [schedule, this.#runToOutcome(schedule)]));
    const serialSchedules = schedules.filter(needsSerialRun);
    const before = parallelSchedules.filter((each) => serialSchedules.length > 0 || mayRecover(each));
    const recoveries = Promise.all(before.map((each) => completions.get(each)))
      .then(async () => {
        for (const each of serialSchedules) await this.#runToOutcome(each);
        const found = getRecoveries();
        await Promise.all(found.filter((each) => !needsSerialRun(each)).map((each) => this.#runToOutcome(each)));
        for (const each of found.filter(needsSerialRun)) await this.#runToOutcome(each);
      })
      .catch(this.listener.fail);
    await Promise.all([...completions.values(), recoveries]);
  }

  async #runToOutcome(schedule: Schedule): Promise<void> {
    try {
      const first = await this.#runFirst(schedule);
      if (first && first.end !== 'same') await this.#confirm(schedule, first, first.end.finding);
      this.#confirmations.cancel(schedule);
      if (first?.end === 'same') await this.#rerunWithDelayedRestart(schedule, first);
    } catch (error) {
      this.listener.fail(error);
    }
  }

  #reportSuspected(schedule: Schedule, run: TimedRun): void {
    if (run.end === 'same' || !run.hasFired) return;
    const result = toScheduleResult(schedule, run, { kind: 'out-of-time', unconfirmed: run.end.finding });
    const isNew = !this.unconfirmed.has(schedule.id);
    this.unconfirmed.set(schedule.id, result);
    if (isNew) this.listener.onSuspected(result);
    if (this.executor.queue.limits.live > 1) this.#confirmations.startEarly(schedule, run.end.finding);
  }

  /** Performs the first run. Returns it if another run is needed, or null if the outcome was already reported. */
  async #runFirst(schedule: Schedule): Promise<TimedRun | null> {
    if (schedule.kind === 'two-copies' && instancesSharePort(this.executor.baseline.resources.service)) {
      this.listener.onResult(notRunResult(schedule, { kind: 'impossible', why: 'fixed-port' }));
      return null;
    }
    const options = {
      onUnconfirmed: (each: TimedRun) => this.#reportSuspected(schedule, each),
      canBeDeferred: () => this.#confirmedTargets.has(faultTargetKey(schedule)),
    };
    // If the service fails while other schedules run, perhaps because of an undeclared port, retry it alone.
    const first = await this.executor.run(schedule, { ...options, priority: 'usual' }).catch((error: unknown) => {
      if (error instanceof CannotVerify && this.executor.queue.limits.live > 1) return null;
      throw error;
    });
    const firstMismatch = first && this.#mismatchBeforeFault(first);
    const run = first && !firstMismatch ? first : await this.executor.run(schedule, { ...options, priority: 'alone' });
    const secondMismatch = this.#mismatchBeforeFault(run);
    if (secondMismatch) throw secondMismatch;
    if (run.end !== 'same') return run;
    if (first && first.end !== 'same' && firstMismatch?.setupError.kind === 'work-varies')
      this.#report(schedule, first, { kind: 'not-confirmed', finding: first.end.finding });
    else if (run.fixedByRestart) return run;
    else this.#report(schedule, run, this.#passingOutcome(schedule, run));
    return null;
  }

  /** Returns the outcome of a run whose final state is correct. */
  #passingOutcome({ kind, faults }: Schedule, { evidence, hasFired, faults: fired, fate }: ScheduleRun): Outcome {
    if (evidence.kind !== 'tested') return evidence;
    if (!hasFired || fired < faults.length)
      return mustFireKinds.includes(kind) || kind === 'twice'
        ? notTested({ name: 'not-fired' })
        : { kind: 'no-occasion', reason: 'batched' };
    if (!fate) return { kind: 'same' };
    return {
      kind: 'poison',
      fate,
      isMeant: fate.name === 'parks' || fate.name === this.executor.baseline.resources.service.poison,
    };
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

  async #confirm(schedule: Schedule, first: TimedRun, finding: Finding): Promise<void> {
    const secondRun = (await this.#confirmations.confirm(schedule, finding)) ?? first;
    const found = secondRun.end !== 'same' && secondRun.hasFired ? secondRun.end.finding : null;
    if (found) this.#confirmedTargets.add(faultTargetKey(schedule));
    if (found) this.#report(schedule, secondRun, { kind: 'finding', finding: found });
    else this.#report(schedule, first, { kind: 'not-confirmed', finding });
  }

  /**
   * The service recovered after our restart, but perhaps only because a lease or a backoff expired. Runs the schedule
   * again with the restart delayed to find out.
   */
  async #rerunWithDelayedRestart(schedule: Schedule, first: TimedRun): Promise<void> {
    const secondRun = await this.executor.run(schedule, { priority: 'first', waitsBeforeRestart: true });
    if (secondRun.end !== 'same')
      this.#report(schedule, secondRun, { kind: 'not-confirmed', finding: secondRun.end.finding });
    else if (secondRun.fixedByRestart)
      this.#report(schedule, secondRun, { kind: 'needs-restart', finding: secondRun.fixedByRestart });
    else
      this.#report(schedule, secondRun.faults < first.faults || !secondRun.hasFired ? first : secondRun, {
        kind: 'same',
      });
  }

  #report(schedule: Schedule, run: TimedRun, outcome: Outcome): void {
    this.unconfirmed.delete(schedule.id);
    this.listener.onResult(toScheduleResult(schedule, run, outcome));
  }
}

// Turns a stress run's difference into a result: shrinks the plan, and counts how often the smaller plan fails.

import { sinkKey } from '../compare/entries.ts';
import type { Finding } from '../model/result.ts';
import type { Schedule } from '../model/schedule.ts';
import type { StressSummary } from '../model/stress.ts';
import type { Attempt, AttemptRunner } from './attempt.ts';
import type { StressPlan } from './plan.ts';
import { shrinkPlan } from './shrink.ts';

const shrinkLimits = {
  milliseconds: 90_000,
  /** The search only needs a hint. The plan that it finds is run again with the full recovery timeout. */
  recoveryTimeout: 5000,
};

/** How often a shrunk plan runs to confirm it, and how often `--replay` runs it. */
const runCounts = { confirmation: 3, replay: 5 };

export type CountedAttempt = Attempt & Pick<StressSummary, 'reproduced'> & { readonly confirmedBy?: string };

export const findingOf = ({ verdict }: Attempt): Finding | null => ('finding' in verdict ? verdict.finding : null);

export const isFailure = ({ verdict }: Attempt): boolean =>
  verdict.kind === 'differs' || verdict.kind === 'needs-restart';

export class StressConfirmation {
  private readonly attempts: AttemptRunner;
  private readonly schedule: Schedule;
  /** How many attempts may run at once. */
  private readonly concurrency: number;

  constructor(attempts: AttemptRunner, schedule: Schedule, concurrency: number) {
    this.attempts = attempts;
    this.schedule = schedule;
    this.concurrency = concurrency;
  }

  /** A failure must occur twice. If the shrunk plan does not confirm the first run, the first run's plan gets a chance. */
  async confirm(firstAttempt: Attempt): Promise<CountedAttempt> {
    const timerSinks = this.#findTimerSinks();
    const shrunkPlan = await this.#shrink(firstAttempt);
    const earlierFailures = isFailure(firstAttempt) ? 1 : 0;
    const isConfirmed = ({ reproduced }: CountedAttempt) => (reproduced?.times ?? 0) + earlierFailures >= 2;
    let repeatedAttempt = await this.#repeat(shrunkPlan, runCounts.confirmation);
    if (!isConfirmed(repeatedAttempt) && isFailure(firstAttempt) && shrunkPlan !== firstAttempt.plan)
      repeatedAttempt = await this.#repeat(firstAttempt.plan, runCounts.confirmation);
    if (isConfirmed(repeatedAttempt)) return discountTimerEffects(repeatedAttempt, await timerSinks);
    return {
      ...firstAttempt,
      verdict: { kind: 'undecided', problem: isFailure(firstAttempt) ? 'stress-not-reproduced' : 'stress-order' },
    };
  }

  async replay(plan: StressPlan): Promise<CountedAttempt> {
    const repeatedAttempt = await this.#repeat(plan, runCounts.replay);
    const times = repeatedAttempt.reproduced?.times ?? 0;
    if (times >= 2) return discountTimerEffects(repeatedAttempt, await this.#findTimerSinks());
    if (!findingOf(repeatedAttempt)) return repeatedAttempt;
    return {
      ...repeatedAttempt,
      verdict: { kind: 'undecided', problem: times > 0 ? 'stress-not-reproduced' : 'stress-order' },
    };
  }

  /** Returns a failed attempt if there is one, and otherwise one that did not pass if there is one. */
  async #repeat(plan: StressPlan, runs: number): Promise<CountedAttempt> {
    const finishedAttempts: Attempt[] = [];
    while (finishedAttempts.length < runs) {
      const length = Math.min(this.concurrency, runs - finishedAttempts.length);
      finishedAttempts.push(
        ...(await Promise.all(Array.from({ length }, () => this.attempts.run(this.schedule, plan)))),
      );
    }
    const failures = finishedAttempts.filter(isFailure);
    const firstNotPassed = finishedAttempts.find(({ verdict }) => verdict.kind !== 'same');
    const representative = failures[0] ?? firstNotPassed ?? (finishedAttempts[0] as Attempt);
    return { ...representative, reproduced: { times: failures.length, runs } };
  }

  async #shrink(firstAttempt: Attempt): Promise<StressPlan> {
    const signal = AbortSignal.timeout(shrinkLimits.milliseconds);
    const { recoveryTimeout } = shrinkLimits;
    const failsTheSameWay = (attempt: Attempt) => {
      const { kind } = attempt.verdict;
      const firstKind = firstAttempt.verdict.kind;
      const hasSameDiagnosis = findingOf(attempt)?.diagnosis.name === findingOf(firstAttempt)?.diagnosis.name;
      const agreesOnRestart = (kind === 'needs-restart') === (firstKind === 'needs-restart');
      const hasBecomeOrderDependent = kind === 'order-dependent' && firstKind !== 'order-dependent';
      return hasSameDiagnosis && agreesOnRestart && !hasBecomeOrderDependent;
    };
    return shrinkPlan(withFiredFaults(firstAttempt), {
      concurrency: this.concurrency,
      hasTime: () => !signal.aborted,
      reproduce: async (plan) => {
        const attempt = await this.attempts.run(this.schedule, plan, { signal, recoveryTimeout });
        return failsTheSameWay(attempt) ? withFiredFaults(attempt) : null;
      },
    });
  }

  /** Returns the tables, topics and stubs that the service changes by itself after a while, as a cleanup job does. */
  #findTimerSinks(): Promise<Set<string>> {
    const { baseline, controls } = this.attempts.executor;
    const { checkpoints, end } = baseline.runs[0];
    // The first checkpoint precedes the first input.
    const lastInput = checkpoints.length - 2;
    const sinks = controls.idleStatesAfter({ input: lastInput }, { isLong: true }).then((states) => {
      const differences = states.flatMap((state) => baseline.checker.compare(end, state));
      return new Set(differences.map(({ sink }) => sinkKey(sink)));
    });
    sinks.catch(() => {});
    return sinks;
  }
}

function withFiredFaults({ plan, firedFaults }: Attempt): StressPlan {
  if (plan.steps.every(({ fault }) => !fault || firedFaults.includes(fault))) return plan;
  const steps = plan.steps.map((step) =>
    step.fault && !firedFaults.includes(step.fault) ? { ...step, fault: null } : step,
  );
  return { ...plan, steps };
}

function discountTimerEffects(attempt: CountedAttempt, timerSinks: ReadonlySet<string>): CountedAttempt {
  const { differences = [] } = findingOf(attempt) ?? {};
  const isExplained = differences.length > 0 && differences.every(({ sink }) => timerSinks.has(sinkKey(sink)));
  return isExplained ? { ...attempt, verdict: { kind: 'undecided', problem: 'stress-timers' } } : attempt;
}

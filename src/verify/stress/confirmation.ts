// Turns a stress run's difference into a result: shrinks the plan, and counts how often the smaller plan fails.

import { placeKey } from '../compare/entries.js';
import type { Finding } from '../model/result.js';
import type { Schedule } from '../model/schedule.js';
import type { StressSummary } from '../model/stress.js';
import type { Attempt, AttemptRunner } from './attempt.js';
import type { StressPlan } from './plan.js';
import { shrinkPlan } from './shrink.js';

const shrinking = {
  milliseconds: 90_000,
  /** The search only needs a hint. The plan that it finds is run again with the full recovery timeout. */
  recoveryTimeout: 5000,
};

/** How often a shrunk plan runs to confirm it, and how often `--replay` runs it. */
const runCounts = { confirmation: 3, replay: 5 };

export type CountedAttempt = Attempt & Pick<StressSummary, 'reproduced'>;

export const findingOf = ({ verdict }: Attempt): Finding | null => ('finding' in verdict ? verdict.finding : null);

export const isFailure = ({ verdict }: Attempt): boolean =>
  verdict.kind === 'differs' || verdict.kind === 'needs-restart';

export class StressConfirmation {
  constructor(
    private readonly attempts: AttemptRunner,
    private readonly schedule: Schedule,
    /** How many attempts may run at once. */
    private readonly width: number,
  ) {}

  /** A failure must occur twice. If the shrunk plan does not confirm the first run, the first run's plan gets a chance. */
  async confirm(first: Attempt): Promise<CountedAttempt> {
    const timerPlaces = this.#findTimerPlaces();
    const small = await this.#shrink(first);
    const earlier = Number(isFailure(first));
    const isConfirmed = ({ reproduced }: CountedAttempt) => (reproduced?.times ?? 0) + earlier >= 2;
    let counted = await this.#repeat(small, runCounts.confirmation);
    if (!isConfirmed(counted) && isFailure(first) && small !== first.plan)
      counted = await this.#repeat(first.plan, runCounts.confirmation);
    if (isConfirmed(counted)) return excuseTimers(counted, await timerPlaces);
    return {
      ...first,
      verdict: { kind: 'undecided', problem: isFailure(first) ? 'stress-not-reproduced' : 'stress-order' },
    };
  }

  async replay(plan: StressPlan): Promise<CountedAttempt> {
    const counted = await this.#repeat(plan, runCounts.replay);
    const times = counted.reproduced?.times ?? 0;
    if (times >= 2) return excuseTimers(counted, await this.#findTimerPlaces());
    if (!findingOf(counted)) return counted;
    return {
      ...counted,
      verdict: { kind: 'undecided', problem: times > 0 ? 'stress-not-reproduced' : 'stress-order' },
    };
  }

  /** Returns a failed attempt if there is one, and otherwise one that did not pass if there is one. */
  async #repeat(plan: StressPlan, runs: number): Promise<CountedAttempt> {
    const done: Attempt[] = [];
    while (done.length < runs) {
      const length = Math.min(this.width, runs - done.length);
      done.push(...(await Promise.all(Array.from({ length }, () => this.attempts.run(this.schedule, plan)))));
    }
    const failures = done.filter(isFailure);
    const shown = failures[0] ?? done.find(({ verdict }) => verdict.kind !== 'same') ?? (done[0] as Attempt);
    return { ...shown, reproduced: { times: failures.length, runs } };
  }

  async #shrink(first: Attempt): Promise<StressPlan> {
    const signal = AbortSignal.timeout(shrinking.milliseconds);
    const { recoveryTimeout } = shrinking;
    const isAlike = (attempt: Attempt) =>
      findingOf(attempt)?.diagnosis.name === findingOf(first)?.diagnosis.name &&
      (attempt.verdict.kind === 'needs-restart') === (first.verdict.kind === 'needs-restart') &&
      (attempt.verdict.kind !== 'order-dependent' || first.verdict.kind === 'order-dependent');
    return shrinkPlan(withFiredFaults(first), {
      width: this.width,
      hasTime: () => !signal.aborted,
      fails: async (plan) => {
        const attempt = await this.attempts.run(this.schedule, plan, { signal, recoveryTimeout });
        return isAlike(attempt) ? withFiredFaults(attempt) : null;
      },
    });
  }

  /** Returns the tables, topics and stubs that the service changes by itself after a while, as a cleanup job does. */
  #findTimerPlaces(): Promise<Set<string>> {
    const { baseline, controls } = this.attempts.executor;
    const { checkpoints, end } = baseline.runs[0];
    const places = controls.idleStatesAfter(checkpoints.length - 2, true).then((states) => {
      const differences = states.flatMap((state) => baseline.checker.compare(end, state));
      return new Set(differences.map(({ place }) => placeKey(place)));
    });
    places.catch(() => {});
    return places;
  }
}

function withFiredFaults({ plan, firedFaults }: Attempt): StressPlan {
  if (plan.steps.every(({ fault }) => !fault || firedFaults.includes(fault))) return plan;
  const steps = plan.steps.map((step) =>
    step.fault && !firedFaults.includes(step.fault) ? { ...step, fault: null } : step,
  );
  return { ...plan, steps };
}

function excuseTimers(attempt: CountedAttempt, timerPlaces: ReadonlySet<string>): CountedAttempt {
  const { differences = [] } = findingOf(attempt) ?? {};
  const isExplained = differences.length > 0 && differences.every(({ place }) => timerPlaces.has(placeKey(place)));
  return isExplained ? { ...attempt, verdict: { kind: 'undecided', problem: 'stress-timers' } } : attempt;
}

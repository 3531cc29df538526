import { matchesCall } from '../model/call-paths.ts';
import { notTested, tested } from '../model/evidence.ts';
import type { RunRecord } from '../model/observations.ts';
import { firstFaultPoint, type SideEffect, type SideEffectFault } from '../model/schedule.ts';
import { isSameSideEffect, toSideEffect } from '../model/side-effect.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import { outageAttempts, timing, watchTimes } from '../model/timing.ts';
import { planAtFurtherPaths, targetsOnePath } from '../plan/call-targets.ts';
import { isBackground } from '../plan/fault-points.ts';
import { assignIds, planAtSideEffects } from '../plan/planning.ts';
import { SideEffectInjection } from '../run/faults/at-side-effect.ts';
import type { InjectionContext } from '../run/faults/injection.ts';
import type { KindDefinition } from './definition.ts';
import { requireFaults } from './requirements.ts';

const acknowledgements: readonly SideEffect['kind'][] = ['offset-commit', 'send-offsets', 'confirm'];

/** The range of the factor by which a backoff is assumed to grow. */
const backoffGrowth = { min: 2, max: 5 };
const pauseMargin = 1.5;

/** Rejects a side effect until the service gives up or has used all the attempts. */
export const outageKind: KindDefinition<SideEffectFault> = {
  plan: (planning) =>
    assignIds('outage', [
      ...planAtSideEffects(planning, 'outage', ({ faultPoint }) => !acknowledgements.includes(faultPoint.change.kind)),
      ...planAtFurtherPaths(planning, 'outage'),
    ]),
  isLowPriority: targetsOnePath,
  inject: (fault, context) => new OutageInjection(fault, context),
  checkEvidence(run) {
    const { outage } = run.observations;
    if (!outage) return requireFaults(run) ?? notTested({ name: 'not-fired' });
    const { end, attempts, milliseconds, eventCount } = outage;
    if (end === 'attempts-used') return tested;
    const hasRetried = hasRetriedAfter(run, eventCount);
    if (end === 'gave-up' && !hasRetried) return tested;
    if (end !== 'timeout' && hasRetried && !run.isExtended) return notTested({ name: 'outage-too-short' });
    // A correct service may retry forever.
    return { kind: 'tested', bound: { name: 'outage', milliseconds, attempts } };
  },
  isLikelyToExposeBug: ({ change }, isRequest) => change.kind === 'commit' && !isRequest,
  estimateWait(schedule, { checker, quietTime }) {
    const change = firstFaultPoint(schedule)?.change;
    const queues = checker.roles.tablesWithRole('outbox', 'inbox');
    const isPolled =
      change?.kind !== 'commit' || change.writes.some(({ table, kind }) => kind !== 'insert' && queues.includes(table));
    // A relay makes one attempt per poll, and the quiet time is a little longer than its interval.
    return isPolled ? Math.min(timing.outage, outageAttempts * quietTime) : timing.stall;
  },
  getsSecondFault: true,
};

function isAttempt(event: TimelineEvent, { faultPoint: { change } }: SideEffectFault): boolean {
  return event.kind === 'call' ? matchesCall(change, event.call) : isSameSideEffect(toSideEffect(event), change);
}

/** Whether the service repeated the rejected side effect by itself, before we sent an input, aged a row or restarted it. */
function hasRetriedAfter({ schedule, timeline }: RunRecord, eventCount: number): boolean {
  const [fault] = schedule.faults;
  for (const event of timeline.slice(eventCount)) {
    if (['input', 'aged', 'service'].includes(event.kind)) break;
    if (fault && 'faultPoint' in fault && isAttempt(event, fault)) return true;
  }
  return false;
}

/** Returns an upper estimate of the pause after the last of these attempts. */
export function estimateNextBackoff(attemptTimes: readonly number[]): number {
  const pauses = attemptTimes.slice(1).map((time, index) => time - (attemptTimes[index] ?? time));
  const [longest = 0, secondLongest = longest] = pauses.sort((one, other) => other - one);
  const growth = Math.min(backoffGrowth.max, Math.max(backoffGrowth.min, longest / Math.max(1, secondLongest)));
  return pauseMargin * growth * longest;
}

/** Returns how long an outage must last to fail all these attempts. A poller makes the first up to one interval late. */
export function measureRetryPeriod(attemptTimes: readonly number[]): number {
  const [first = 0, second = first] = attemptTimes;
  const last = attemptTimes.at(-1) ?? first;
  const pollInterval = second - first;
  return last - first + pollInterval;
}

class OutageInjection extends SideEffectInjection {
  /** When each attempt failed, in the journal's observed time. */
  readonly #attemptTimes: number[] = [];
  /** The same moments on the service's clock, which its retry timers follow. */
  readonly #attemptClockTimes: number[] = [];
  #hasEnded = false;

  constructor(fault: SideEffectFault, context: InjectionContext) {
    super(fault, context, { wireFault: 'error', isPersistent: true });
  }

  /** Once a database outage has begun, every commit fails, except background commits. */
  protected override shouldHit(effect: SideEffect): boolean {
    if (this.#hasEnded) return false;
    if (!this.hasFired) return super.shouldHit(effect);
    return this.isTarget(effect) || (effect.kind === 'commit' && !isBackground(effect, this.context.baseline));
  }

  protected override onHit(effect: SideEffect): void {
    const { journal, sessionExpiry } = this.context.harness;
    if (this.isTarget(effect)) {
      this.#attemptTimes.push(journal.observedTime);
      this.#attemptClockTimes.push(this.context.harness.now);
    }
    if (this.#attemptTimes.length >= outageAttempts) this.#hasEnded = true;
    if (this.recordHit()) this.runInBackground(sessionExpiry.disableDuring(() => this.#keepFailing()));
  }

  get #sinceLastAttempt(): number {
    return this.context.harness.journal.observedTime - (this.#attemptTimes.at(-1) ?? 0);
  }

  async #keepFailing(): Promise<void> {
    const { harness, limits } = this.context;
    const { journal, service } = harness;
    const startedAt = harness.now;
    const timelineLength = journal.timeline.length;
    const isPending = () => this.context.hasLag() || this.context.isSending();
    const wasPending = isPending();
    // Even after it acknowledges the input, a service may retry from memory or from a table.
    const maxSilence = () =>
      Math.max(
        limits.isExtended ? limits.evidenceTimeout : Math.max(limits.stallTimeout, timing.tail),
        isPending() ? service.recoveryTimeout : watchTimes(service).schedule,
        estimateNextBackoff(this.#attemptTimes),
      );
    const mayRetry = () => !this.#hasEnded && this.#sinceLastAttempt < maxSilence();
    const timeout = Math.max(service.recoveryTimeout, timing.outage);
    const waitEnd = await harness.waitWhile(() => {
      if (harness.now - startedAt >= timing.stall) this.context.onLongFault();
      return mayRetry();
    }, timeout);
    const describeEnd = () => {
      if (this.#hasEnded) return 'attempts-used';
      if (waitEnd === 'timeout' || this.#sinceLastAttempt >= timing.outage) return 'timeout';
      return wasPending && !isPending() ? 'gave-up' : 'silence';
    };
    journal.observations.outage = {
      end: describeEnd(),
      attempts: this.#attemptTimes.length,
      milliseconds: harness.now - startedAt,
      retryMilliseconds: measureRetryPeriod(this.#attemptClockTimes),
      eventCount: journal.timeline.length,
    };
    this.#hasEnded = true;
    // The outage may have stretched an exponential backoff past the recovery timeout, so that timeout starts later.
    const isBackingOff = () => !journal.timeline.slice(timelineLength).some((event) => isAttempt(event, this.fault));
    await harness.waitWhile(isBackingOff, estimateNextBackoff(this.#attemptTimes) - this.#sinceLastAttempt);
  }
}

import { assertDefined } from '../../common/base/assert.ts';
import type { Baseline } from '../baseline/baseline.ts';
import type { Difference } from '../compare/difference.ts';
import type { Harness } from '../harness/harness.ts';
import type { Lag } from '../harness/kafka-view.ts';
import { hasSuccessStatus, isSuccess, type Reply } from '../harness/reply.ts';
import { type Checkpoint, isBaselineLag, pausedAfter } from '../model/checkpoint.ts';
import type { FollowUp } from '../model/follow-up.ts';
import type { State } from '../model/state.ts';
import { timing } from '../model/timing.ts';
import { diagnoseRewrites, findOngoingRewrites } from './endless-work.ts';

/**
 * `handled` (the input took effect) and `undone` (a failed request had no effect) are both correct. `stalled` means
 * that the service has reached neither state yet.
 */
export type StateMatch = 'handled' | 'undone' | 'stalled';

/**
 * Thrown when a reused instance misses its expected state. Reuse may be the cause, so the schedule must run again on a
 * fresh instance.
 */
export class NeedsFreshStart extends Error {}

const processingMargin = 1.5;

/** The state that the service must reach after an input. */
export class ExpectedState {
  readonly harness: Harness;
  readonly baseline: Baseline;
  readonly input: number;
  readonly followUp: FollowUp | null;
  readonly after: Checkpoint;
  readonly before: Checkpoint;
  /** The baseline's processing time for the input, with a margin. */
  readonly processingTime: number;
  /** How long the service may be idle without reaching this expected state before it counts as stalled. */
  readonly stallTimeout: number;
  /** Set if the input is a request that failed. The state before the input is then correct too. */
  mayBeUndone = false;
  /** For overlapping inputs, the final states of their other orders, which are also correct. */
  alternativeStates: readonly State[] = [];
  #isAlsoCorrect: ((state: State) => boolean) | null = null;
  #lastComparison: {
    readonly state: State;
    readonly mayBeUndone: boolean;
    readonly match: StateMatch;
    readonly at: number;
  } | null = null;

  /** `input` is `beforeFirstInput` for the state before the first input. A `followUp` is sent after the input. */
  constructor(harness: Harness, baseline: Baseline, input: number, followUp: FollowUp | null = null) {
    this.harness = harness;
    this.baseline = baseline;
    this.input = input;
    const { checkpoints } = baseline.runs[0];
    this.followUp = followUp;
    this.after = followUp?.checkpoint ?? assertDefined(checkpoints[input + 1], 'checkpoint');
    this.before = checkpoints[followUp ? input + 1 : input] ?? this.after;
    const minTimeout = Math.min(timing.stall, harness.service.recoveryTimeout);
    this.processingTime = processingMargin * this.after.milliseconds + baseline.quietTime;
    this.stallTimeout = Math.max(minTimeout, this.processingTime);
  }

  /** Whether a surplus in these differences is permanent, rather than the effect of work that is still to come. */
  isSurplusFinal(_differences: readonly Difference[]): boolean {
    return true;
  }

  /** Whether the service keeps updating a row, which it does not do in the baseline. */
  get isRewriting(): boolean {
    return findOngoingRewrites(this.harness, this.baseline) !== undefined;
  }

  alsoAccept(isCorrect: (state: State) => boolean): void {
    this.#isAlsoCorrect = isCorrect;
    this.#lastComparison = null;
  }

  /** Returns the closest correct state, and the differences from it. */
  compare(found: State): { expected: State; differences: Difference[] } {
    return [this.after.state, ...this.alternativeStates]
      .map((expected) => ({ expected, differences: this.baseline.checker.compare(expected, found) }))
      .reduce((closest, candidate) =>
        candidate.differences.length < closest.differences.length ? candidate : closest,
      );
  }

  /** Compares only the state. Unlike {@link reach}, it checks neither offsets nor readiness. */
  async match(): Promise<StateMatch> {
    const state = await this.harness.state();
    const { mayBeUndone } = this;
    const last = this.#lastComparison;
    // What a driver also accepts may depend on more than the state.
    const isOutdated = this.#isAlsoCorrect !== null && this.harness.now - (last?.at ?? 0) >= timing.reread;
    if (last?.state === state && last.mayBeUndone === mayBeUndone && !isOutdated) return last.match;
    const matchesState = (expected: State) =>
      expected.tables.every(({ name }) => state.tables.some((table) => table.name === name)) &&
      this.baseline.checker.compare(expected, state).length === 0;
    const isCorrect = [this.after.state, ...this.alternativeStates].some(matchesState) || this.#isAlsoCorrect?.(state);
    let match: StateMatch = 'stalled';
    if (isCorrect) match = 'handled';
    else if (mayBeUndone && matchesState(this.before.state)) match = 'undone';
    this.#lastComparison = { state, mayBeUndone, match, at: this.harness.now };
    return match;
  }

  /**
   * Returns the consumer lags that do not occur in the baseline. Those records may still be processed or redelivered.
   */
  lags(): Lag[] {
    const isPaused = ({ topic }: Lag) => pausedAfter(this.baseline, this.input).includes(topic);
    return this.harness.journal.lags().filter((lag) => !isBaselineLag(lag, this.after.lagging) && !isPaused(lag));
  }

  /**
   * Waits until the state is correct, the service is ready, every record is committed, and there has been no activity
   * for `quietTime` milliseconds. Gives up after `stallTimeout` without progress, counted only while the service is
   * ready.
   */
  async reach(quietTime: number, isBusy: () => boolean = () => false): Promise<StateMatch> {
    const { harness } = this;
    const { journal, service } = harness;
    let startedAt = journal.observedTime;
    let readySince = journal.observedTime;
    for (; ; await harness.pause()) {
      const match = await this.match();
      const readinessProblem = await harness.readinessProblem();
      const now = journal.observedTime;
      if (isBusy()) startedAt = now;
      if (readinessProblem || isBusy()) readySince = now;
      const idleTime = Math.min(journal.idleFor, now - readySince);
      const isCommitted = this.lags().length === 0 && !journal.kafka.hasOpenTransaction;
      // If the consumer commits no offset, only a quiet period shows that it has handled the record.
      // Nor does the state show when a pause has taken effect.
      const hasHiddenWork = journal.lags().length > 0 || Boolean(this.baseline.subscriptions.pausedTopics?.length);
      const requiredIdleTime = hasHiddenWork ? Math.max(quietTime, this.baseline.quietTime) : quietTime;
      if (isBusy()) continue;
      const isSettled = isCommitted && !readinessProblem && idleTime >= requiredIdleTime;
      if (match !== 'stalled' && isSettled && !this.isRewriting) return match;
      const hasTimedOut = now - startedAt > service.startTimeout + service.recoveryTimeout;
      const isIdleTooLong = idleTime > this.stallTimeout || journal.idleFor > service.startTimeout;
      const isLooping = harness.detectCrashLoop() !== null || diagnoseRewrites(harness, this.baseline) !== null;
      const hasStalled = isIdleTooLong || isLooping || hasTimedOut;
      if (!hasStalled) continue;
      if (harness.isReused) throw new NeedsFreshStart();
      return 'stalled';
    }
  }
}

/**
 * Whether the reply is as successful as in the baseline. All 2xx statuses are equivalent, because a repeated request
 * often gets 200 instead of 201.
 */
export function succeeded(reply: Reply | null, { after: { status, hasError } }: ExpectedState): boolean {
  if (reply === null) return true;
  if (hasError) return hasSuccessStatus(reply);
  const succeedsInBaseline = status === null || hasSuccessStatus({ status });
  return succeedsInBaseline ? isSuccess(reply) : reply.status === status;
}

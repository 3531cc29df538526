import { present } from '../../common/base/assert.js';
import { type Checkpoint, isUsualLag } from '../checkpoint.js';
import type { Harness } from '../harness/harness.js';
import type { Lag } from '../harness/kafka-view.js';
import { hasGoodStatus, isSuccess, type Reply } from '../harness/reply.js';
import type { Reference } from '../reference.js';
import type { State } from '../state.js';
import { timing } from '../timing.js';

/**
 * `handled` (the input took effect) and `undone` (a failed request had no effect) are both correct. `stalled` means
 * that the service has reached neither state yet.
 */
export type Arrival = 'handled' | 'undone' | 'stalled';

/**
 * Thrown when a reused instance misses its goal. Reuse may be the cause, so the schedule must run again on a fresh
 * instance.
 */
export class NeedsFreshStart extends Error {}

/** The state that the service must reach after an input. */
export class Goal {
  readonly after: Checkpoint;
  readonly before: Checkpoint;
  /** How long the service may be idle without reaching this goal before it counts as stalled. */
  readonly stall: number;
  /** Set if the input is a request that failed. The state before the input is then correct too. */
  mayBeUndone = false;
  /** For overlapping inputs, the final states of their other orders, which are also correct. */
  otherEnds: readonly State[] = [];
  #accepts: (state: State) => boolean = () => false;
  #judged: { readonly state: State; readonly match: Arrival } | null = null;

  /** `input` is -1 for the state before the first input. */
  constructor(
    readonly harness: Harness,
    readonly reference: Reference,
    readonly input: number,
  ) {
    const { checkpoints } = reference.plays[0];
    this.after = present(checkpoints[input + 1], 'checkpoint');
    this.before = checkpoints[input] ?? this.after;
    const least = Math.min(timing.stall, harness.service.patience);
    this.stall = Math.max(least, 1.5 * this.after.milliseconds + reference.quietTime);
  }

  alsoAccept(isRight: (state: State) => boolean): void {
    [this.#accepts, this.#judged] = [isRight, null];
  }

  /** Compares only the state. Unlike {@link reach}, it checks neither offsets nor readiness. */
  async match(): Promise<Arrival> {
    const state = await this.harness.state();
    if (this.#judged?.state !== state) {
      const equals = (expected: State) =>
        expected.tables.every(({ name }) => state.tables.some((table) => table.name === name)) &&
        this.reference.judge.compare(expected, state).length === 0;
      const isRight = [this.after.state, ...this.otherEnds].some(equals) || this.#accepts(state);
      this.#judged = { state, match: isRight ? 'handled' : equals(this.before.state) ? 'undone' : 'stalled' };
    }
    return this.#judged.match === 'undone' && !this.mayBeUndone ? 'stalled' : this.#judged.match;
  }

  /** The records that may still be handled, or handled again. */
  lags(): Lag[] {
    return this.harness.journal.lags().filter((lag) => !isUsualLag(lag, this.after.lagging));
  }

  /**
   * Waits until the state is correct, the service is ready, every record is committed, and there has been no activity
   * for `quiet` milliseconds. Gives up after `stallTimeout` without progress, counted only while the service is ready.
   */
  async reach(quiet: number, isBusy: () => boolean = () => false): Promise<Arrival> {
    const { harness } = this;
    const { journal, service } = harness;
    let [begun, upSince] = [journal.watched, journal.watched];
    for (; ; await harness.pause()) {
      const [match, notReady, now] = [await this.match(), await harness.notReady(), journal.watched];
      if (isBusy()) begun = now;
      if (notReady || isBusy()) upSince = now;
      const idle = Math.min(journal.idleFor, now - upSince);
      const isCommitted = this.lags().length === 0 && !journal.kafka.hasOpenTransaction;
      // If the consumer commits no offset, only a quiet period shows that it has handled the record.
      const needed = journal.lags().length > 0 ? Math.max(quiet, this.reference.quietTime) : quiet;
      if (isBusy()) continue;
      if (match !== 'stalled' && isCommitted && !notReady && idle >= needed) return match;
      const isRestless = now - begun > service.startTimeout + service.patience;
      if (idle <= this.stall && journal.idleFor <= service.startTimeout && !harness.crashLoop() && !isRestless)
        continue;
      if (harness.isReused) throw new NeedsFreshStart();
      return 'stalled';
    }
  }
}

/**
 * Whether the reply is as successful as in the baseline. All 2xx statuses are equivalent, because a repeated request
 * often gets 200 instead of 201.
 */
export function succeeded(reply: Reply | null, { after: { status, hasError } }: Goal): boolean {
  if (reply === null) return true;
  if (hasError) return hasGoodStatus(reply);
  return status === null || hasGoodStatus({ status }) ? isSuccess(reply) : reply.status === status;
}

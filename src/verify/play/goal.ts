import { present } from '../../common/base/assert.js';
import { type Checkpoint, isUsualLag } from '../checkpoint.js';
import type { Harness } from '../harness/harness.js';
import type { Lag } from '../harness/kafka-view.js';
import { isSuccess, type Reply } from '../harness/reply.js';
import type { Reference } from '../reference.js';
import type { State } from '../state.js';
import { timing } from '../timing.js';

/** `handled` and `undone` are right ends. `stalled` is none yet. */
export type Arrival = 'handled' | 'undone' | 'stalled';

/** A copy that has served an earlier schedule has not gone straight to its goal, so only a fresh one can tell why. */
export class NeedsFreshStart extends Error {}

/** Where the service must be after an input. */
export class Goal {
  readonly after: Checkpoint;
  readonly before: Checkpoint;
  /** How long the service may be idle, away from this goal, before we do something about it. */
  readonly stall: number;
  /** Set for a request without a success, which may also have done nothing at all. */
  mayBeUndone = false;
  /** For inputs that overlap: where their other orders end. */
  otherEnds: readonly State[] = [];
  #accepts: (state: State) => boolean = () => false;
  #judged: { readonly state: State; readonly match: Arrival } | null = null;

  /** `input` is -1 for the state before the first. */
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

  /** By the state alone. */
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
   * Waits for evidence: the right state, a service that is up, every record committed, and then `quiet` without any
   * progress. Gives up after `stall` without progress, which counts only while the service is up.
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
      // Without a commit, only time shows that a record has been handled.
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

/** Any 2xx is as good as another: a repeated request often gets 200 in place of 201. */
export function succeeded(reply: Reply | null, { after: { status } }: Goal): boolean {
  if (reply === null) return true;
  return status === null || isSuccess({ status, body: '' }) ? isSuccess(reply) : reply.status === status;
}

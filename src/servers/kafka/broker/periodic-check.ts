import type { Instant } from '../../../common/base/time.ts';

/** A check that Kafka runs at a fixed interval after startup. It needs a tick only when it has work to do. */
export class PeriodicCheck {
  readonly startedAt: Instant;
  readonly interval: number;
  /** Returns the earliest time at which the check has work, possibly in the past; null for never. */
  readonly dueAt: () => Instant | null;
  readonly run: (now: Instant) => void;
  #checkedUntil: Instant;

  constructor(startedAt: Instant, interval: number, dueAt: () => Instant | null, run: (now: Instant) => void) {
    this.startedAt = startedAt;
    this.interval = interval;
    this.dueAt = dueAt;
    this.run = run;
    this.#checkedUntil = startedAt;
  }

  nextInstant(): Instant | null {
    const { startedAt, interval } = this;
    const due = this.dueAt();
    if (due === null) return null;
    const checksDone = Math.floor((this.#checkedUntil - startedAt) / interval);
    const firstCheckWithWork = Math.ceil((due - startedAt) / interval);
    return startedAt + Math.max(checksDone + 1, firstCheckWithWork) * interval;
  }

  tick(now: Instant): void {
    const nextRunAt = this.nextInstant();
    if (nextRunAt !== null && nextRunAt <= now) this.run(now);
    this.#checkedUntil = Math.max(this.#checkedUntil, now);
  }
}

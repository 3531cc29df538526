import type { Instant } from '../../../common/base/time.js';

/** Computes when a member's background thread sends its heartbeats. */
export class HeartbeatTimer {
  /** Heartbeats are due at multiples of the interval from this time. */
  #since: Instant = 0;
  #frozenSince: Instant = 0;
  /** A heartbeat fell due while the client was frozen and has not been sent yet. */
  #overdue = false;

  constructor(
    /** `heartbeat.interval.ms`. */
    readonly interval: number,
  ) {}

  get since(): Instant {
    return this.#since;
  }

  restart(now: Instant): void {
    this.#since = now;
    this.#overdue = false;
  }

  markSent(): void {
    this.#overdue = false;
  }

  freeze(now: Instant): void {
    this.#frozenSince = now;
  }

  /** If a heartbeat was missed, it is due now and the timer restarts. */
  thaw(now: Instant): void {
    if (now < this.#beatAfter(this.#frozenSince)) return;
    this.#since = now;
    this.#overdue = true;
  }

  /** When the next heartbeat is due, given that the thread has run up to `ranUntil`. */
  nextAfter(ranUntil: Instant): Instant {
    return this.#overdue ? ranUntil : this.#beatAfter(ranUntil);
  }

  #beatAfter(instant: Instant): Instant {
    return this.#since + (Math.floor((instant - this.#since) / this.interval) + 1) * this.interval;
  }
}

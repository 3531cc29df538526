import type { Clock } from '../model/clock.ts';

/** A process may stay stopped forever, so the clock resumes after this long. */
const maxSuspension = 60_000;

/** A clock that stops while the service is suspended, so that a service that cannot run never counts as idle. */
export class ServiceClock implements Clock {
  readonly source: Clock;
  #suspendedTime = 0;
  #suspendedAt: number | null = null;

  constructor(source: Clock) {
    this.source = source;
  }

  now(): number {
    const now = this.source.now();
    return now - this.#suspendedTime - this.#currentSuspension(now);
  }

  sleep(milliseconds: number): Promise<void> {
    return this.source.sleep(milliseconds);
  }

  setSuspended(isSuspended: boolean): void {
    const now = this.source.now();
    if (!isSuspended) this.#suspendedTime += this.#currentSuspension(now);
    this.#suspendedAt = isSuspended ? (this.#suspendedAt ?? now) : null;
  }

  #currentSuspension(now: number): number {
    return Math.min(now - (this.#suspendedAt ?? now), maxSuspension);
  }
}

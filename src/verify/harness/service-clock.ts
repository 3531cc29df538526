import type { Clock } from '../model/clock.js';

/** A process may stay stopped forever, so the clock resumes after this long. */
const maxSuspension = 60_000;

/** A clock that stops while the service is suspended, so that a service that cannot run never counts as idle. */
export class ServiceClock implements Clock {
  #excluded = 0;
  #suspendedAt: number | null = null;

  constructor(readonly source: Clock) {}

  now(): number {
    const now = this.source.now();
    return now - this.#excluded - this.#suspensionAt(now);
  }

  sleep(milliseconds: number): Promise<void> {
    return this.source.sleep(milliseconds);
  }

  setSuspended(isSuspended: boolean): void {
    const now = this.source.now();
    if (!isSuspended) this.#excluded += this.#suspensionAt(now);
    this.#suspendedAt = isSuspended ? (this.#suspendedAt ?? now) : null;
  }

  #suspensionAt(now: number): number {
    return Math.min(now - (this.#suspendedAt ?? now), maxSuspension);
  }
}

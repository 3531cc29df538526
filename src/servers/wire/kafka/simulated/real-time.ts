import type { Instant } from '../../../../common/base/time.ts';
import type { Broker } from '../../../kafka/broker/broker.ts';

/** Caps the sleep, because Node fires very long timers immediately, and the system clock may be changed. */
const maxSleepMilliseconds = 60_000;

/** The pause after a tick is `factor` times the tick's duration, clamped to these bounds in milliseconds. */
const tickPause = { factor: 10, min: 2, max: 100 };

/**
 * Drives the broker's timers from the system clock with a single Node timer. A tick scans every partition and group, so
 * ticks are throttled rather than run for every request. Timers may therefore fire slightly late, as on a real broker.
 */
export class RealTimeTicker {
  readonly broker: Pick<Broker, 'tick' | 'nextInstant'>;
  /** Called after anything that may have made the broker emit events. */
  readonly afterWork: () => void;
  #timer: NodeJS.Timeout | undefined;
  /** Measured on the monotonic `performance` clock. */
  #pausedUntil = 0;
  #wakesAt = Number.POSITIVE_INFINITY;

  constructor(broker: Pick<Broker, 'tick' | 'nextInstant'>, afterWork: () => void) {
    this.broker = broker;
    this.afterWork = afterWork;
  }

  start(): void {
    this.#scheduleWakeUp(0);
  }

  /** Runs `work` against the broker, passing the current time. */
  run(work: (now: Instant) => void): void {
    if (performance.now() >= this.#pausedUntil) this.#tick();
    try {
      work(Date.now());
    } finally {
      this.#scheduleWakeUp(this.#pausedUntil);
      this.afterWork();
    }
  }

  stop(): void {
    clearTimeout(this.#timer);
    // This makes `#scheduleWakeUp` ignore all later calls.
    this.#wakesAt = Number.NEGATIVE_INFINITY;
  }

  #wake(): void {
    this.#wakesAt = Number.POSITIVE_INFINITY;
    const nextTickAt = this.#tick();
    if (nextTickAt !== null)
      this.#scheduleWakeUp(Math.max(performance.now() + nextTickAt - Date.now(), this.#pausedUntil));
    this.afterWork();
  }

  #tick(): Instant | null {
    const startedAt = performance.now();
    this.broker.tick(Date.now());
    const nextTickAt = this.broker.nextInstant();
    const endedAt = performance.now();
    const pause = (endedAt - startedAt) * tickPause.factor;
    this.#pausedUntil = endedAt + Math.min(Math.max(pause, tickPause.min), tickPause.max);
    return nextTickAt;
  }

  #scheduleWakeUp(time: number): void {
    if (this.#wakesAt <= time) return;
    clearTimeout(this.#timer);
    this.#wakesAt = time;
    const delay = Math.min(Math.max(0, Math.ceil(time - performance.now())), maxSleepMilliseconds);
    this.#timer = setTimeout(() => this.#wake(), delay);
  }
}

import type { Instant } from '../../../../common/base/time.js';
import type { Broker } from '../../../kafka/broker/broker.js';

/** Node fires a longer timer at once, and the system's clock may be set meanwhile. */
const longestSleep = 60_000;

/** After a tick, the next one waits this many times as long as it took, within these bounds in milliseconds. */
const rest = { factor: 10, least: 2, most: 100 };

/**
 * Runs the broker's timers on the system's clock, with one timer of Node. A tick looks at every partition and group,
 * so it does not follow each request: the broker's timers may fire a rest late, as a real broker's may.
 */
export class RealTime {
  #timer: NodeJS.Timeout | undefined;
  /** On the clock of `performance`, which is never set back. */
  #restsUntil = 0;
  #wakesAt = Number.POSITIVE_INFINITY;

  constructor(
    readonly broker: Pick<Broker, 'tick' | 'nextInstant'>,
    /** Called after anything that may have made the broker emit events. */
    readonly afterWork: () => void,
  ) {}

  start(): void {
    this.#wakeBy(0);
  }

  /** Lets `work` use the broker at the current time. */
  run(work: (now: Instant) => void): void {
    if (performance.now() >= this.#restsUntil) this.#tick();
    try {
      work(Date.now());
    } finally {
      this.#wakeBy(this.#restsUntil);
      this.afterWork();
    }
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#wakesAt = Number.NEGATIVE_INFINITY;
  }

  #wake(): void {
    this.#wakesAt = Number.POSITIVE_INFINITY;
    const next = this.#tick();
    if (next !== null) this.#wakeBy(Math.max(performance.now() + next - Date.now(), this.#restsUntil));
    this.afterWork();
  }

  #tick(): Instant | null {
    const began = performance.now();
    this.broker.tick(Date.now());
    const next = this.broker.nextInstant();
    const ended = performance.now();
    this.#restsUntil = ended + Math.min(Math.max((ended - began) * rest.factor, rest.least), rest.most);
    return next;
  }

  #wakeBy(time: number): void {
    if (this.#wakesAt <= time) return;
    clearTimeout(this.#timer);
    this.#wakesAt = time;
    const delay = Math.min(Math.max(0, Math.ceil(time - performance.now())), longestSleep);
    this.#timer = setTimeout(() => this.#wake(), delay);
  }
}

import { unlessAborted } from './abort.ts';

/** Delays our timer slightly, so that the verification's own budget timer fires first. */
const marginMilliseconds = 50;

/**
 * Signals the end of a run when the time budget expires or the caller interrupts it. The budget starts at construction.
 */
export class TimeLimit {
  private readonly interruptSignal: AbortSignal;
  readonly #controller = new AbortController();
  readonly #deadline: number;
  readonly #timer: NodeJS.Timeout;
  #reachedAt = Number.POSITIVE_INFINITY;
  readonly #expire = () => {
    this.#reachedAt = Math.min(this.#reachedAt, performance.now());
    this.#controller.abort();
  };

  constructor(budget: number, interruptSignal: AbortSignal) {
    this.interruptSignal = interruptSignal;
    this.#deadline = performance.now() + budget;
    this.#timer = setTimeout(this.#expire, budget + marginMilliseconds);
    if (interruptSignal.aborted) this.#expire();
    interruptSignal.addEventListener('abort', this.#expire);
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** The remaining budget, in milliseconds. */
  get remainingMilliseconds(): number {
    return Math.max(0, this.#deadline - performance.now());
  }

  /** Returns null if `work` is still running `graceMilliseconds` after the limit is reached. */
  async awaitWork<Result>(work: Promise<Result>, graceMilliseconds: number): Promise<Result | null> {
    const result = await unlessAborted(work, this.signal);
    if (result !== null) return result;
    const remainingGrace = Math.max(0, this.#reachedAt + graceMilliseconds - performance.now());
    return awaitWithin(work, remainingGrace);
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.interruptSignal.removeEventListener('abort', this.#expire);
  }
}

/** Returns null if `work` times out. The work is not canceled, and a later failure is ignored. */
export async function awaitWithin<Result>(work: Promise<Result>, milliseconds: number): Promise<Result | null> {
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), milliseconds);
  return unlessAborted(work, timeout.signal).finally(() => clearTimeout(timer));
}

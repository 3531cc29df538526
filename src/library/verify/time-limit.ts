import { unlessAborted } from '../abort.js';

/** Delays our timer slightly, so that the verification's own budget timer fires first. */
const marginMilliseconds = 50;

/**
 * Signals the end of a run when the time budget expires or the caller interrupts it. The budget starts at construction.
 */
export class TimeLimit {
  readonly #reached = new AbortController();
  readonly #end: number;
  readonly #timer: NodeJS.Timeout;
  #reachedAt = Number.POSITIVE_INFINITY;
  readonly #reach = () => {
    this.#reachedAt = Math.min(this.#reachedAt, performance.now());
    this.#reached.abort();
  };

  constructor(
    budget: number,
    private readonly interrupt: AbortSignal,
  ) {
    this.#end = performance.now() + budget;
    this.#timer = setTimeout(this.#reach, budget + marginMilliseconds);
    if (interrupt.aborted) this.#reach();
    interrupt.addEventListener('abort', this.#reach);
  }

  get signal(): AbortSignal {
    return this.#reached.signal;
  }

  /** The remaining budget, in milliseconds. */
  get remaining(): number {
    return Math.max(0, this.#end - performance.now());
  }

  /** Returns null if `work` is still running `grace` milliseconds after the limit is reached. */
  async awaitWork<Result>(work: Promise<Result>, grace: number): Promise<Result | null> {
    const result = await unlessAborted(work, this.signal);
    return result === null ? awaitWithin(work, Math.max(0, this.#reachedAt + grace - performance.now())) : result;
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.interrupt.removeEventListener('abort', this.#reach);
  }
}

/** Returns null if `work` times out. The work is not canceled, and a later failure is ignored. */
export async function awaitWithin<Result>(work: Promise<Result>, milliseconds: number): Promise<Result | null> {
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), milliseconds);
  return unlessAborted(work, late.signal).finally(() => clearTimeout(timer));
}

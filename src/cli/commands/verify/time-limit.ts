import { unlessAborted } from '../../interrupt.js';

/** So that the verification, whose own timer has the same end, is the first to learn that its budget has ended. */
const marginMilliseconds = 50;

/** The end of a run, by its budget or by Ctrl-C. The budget counts from now. */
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
    interrupt.addEventListener('abort', this.#reach);
  }

  get signal(): AbortSignal {
    return this.#reached.signal;
  }

  /** The rest of the budget. */
  get left(): number {
    return Math.max(0, this.#end - performance.now());
  }

  /** Null if `work` is still going `grace` milliseconds after the end. */
  async awaitWork<Result>(work: Promise<Result>, grace: number): Promise<Result | null> {
    const result = await unlessAborted(work, this.signal);
    return result === null ? within(work, Math.max(0, this.#reachedAt + grace - performance.now())) : result;
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.interrupt.removeEventListener('abort', this.#reach);
  }
}

/** Null if `work` takes longer. It then goes on, and its failure is ignored. */
export async function within<Result>(work: Promise<Result>, milliseconds: number): Promise<Result | null> {
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), milliseconds);
  return unlessAborted(work, late.signal).finally(() => clearTimeout(timer));
}

export interface Turn {
  /** No other schedule exists beside it, as with a fixed port. */
  readonly isSole: boolean;
  /** The schedule only waits from now on, so another may work. */
  rest(): void;
  /** Runs a start of the service, which is what takes the processor. */
  starting(start: () => Promise<void>): Promise<void>;
}

export interface TurnLimits {
  /** Schedules that exist at one time: each has processes and connections. */
  readonly live: number;
  /** Those among them that do not rest. */
  readonly working: number;
  /** Those among them whose service starts for the first time. */
  readonly starting: number;
}

/** `first` goes before the queue. `alone` does too, and no other schedule works beside it. */
export type Priority = 'usual' | 'first' | 'alone';

export interface Wish {
  /** Takes it out of the queue. */
  readonly signal?: AbortSignal;
  /** Whether all others may go first by now. */
  mayWait?(): boolean;
}

interface Queued extends Wish {
  readonly priority: Priority;
  admit(): void;
}

/** Decides which schedules run side by side. */
export class Turns {
  readonly #queue: Queued[] = [];
  readonly #counts = { live: 0, working: 0, starting: 0 };
  #isAlone = false;
  #isBusy = false;
  /** So many may work beyond the limit. */
  #extra = 0;

  constructor(readonly limits: TurnLimits) {}

  get working(): number {
    return this.#counts.working;
  }

  /** All traffic of all services passes this process. While it cannot keep up, a further schedule would slow them all. */
  setBusy(isBusy: boolean): void {
    this.#isBusy = isBusy;
    this.#admit();
  }

  /** A service that mostly sleeps leaves room for one more schedule, and a full processor takes that room back. */
  setSpare(hasSpare: boolean): void {
    const isFull = this.#counts.working >= this.limits.working + this.#extra;
    this.#extra = hasSpare ? this.#extra + Number(isFull) : Math.max(0, this.#extra - 1);
    this.#admit();
  }

  async take<Result>(priority: Priority, use: (turn: Turn) => Promise<Result>, wish: Wish = {}): Promise<Result> {
    await this.#wait(priority, wish);
    const held = new Set(['live', 'working', 'starting'] as const);
    const release = (...names: (keyof TurnLimits)[]) => {
      for (const name of names.filter((each) => held.delete(each))) {
        this.#counts[name]--;
        if (name === 'working' && priority === 'alone') this.#isAlone = false;
      }
      this.#admit();
    };
    try {
      return await use({
        isSole: this.limits.live === 1,
        rest: () => release('starting', 'working'),
        starting: (start) => start().finally(() => release('starting')),
      });
    } finally {
      release(...held);
    }
  }

  #wait(priority: Priority, wish: Wish): Promise<void> {
    return new Promise<void>((admit, reject) => {
      const queued = { ...wish, priority, admit };
      wish.signal?.throwIfAborted();
      wish.signal?.addEventListener('abort', () => {
        if (!this.#queue.includes(queued)) return;
        this.#queue.splice(this.#queue.indexOf(queued), 1);
        reject(wish.signal?.reason);
        this.#admit();
      });
      this.#queue.push(queued);
      this.#admit();
    });
  }

  #next(): Queued | undefined {
    const queue = this.#queue;
    return queue.find(({ priority }) => priority !== 'usual') ?? queue.find((each) => !each.mayWait?.()) ?? queue[0];
  }

  #admit(): void {
    const [counts, names] = [this.#counts, ['live', 'working', 'starting'] as const];
    const limits = { ...this.limits, working: this.limits.working + this.#extra };
    for (let next = this.#next(); next && !this.#isAlone; next = this.#next()) {
      if (names.some((name) => counts[name] >= limits[name])) return;
      if ((next.priority === 'alone' || this.#isBusy) && counts.working > 0) return;
      for (const name of names) counts[name]++;
      this.#isAlone = next.priority === 'alone';
      this.#queue.splice(this.#queue.indexOf(next), 1);
      next.admit();
    }
  }
}

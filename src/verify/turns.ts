export interface Turn {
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

/** Decides which schedules run side by side. */
export class Turns {
  readonly #queue: { readonly priority: Priority; readonly admit: () => void }[] = [];
  readonly #counts = { live: 0, working: 0, starting: 0 };
  #isAlone = false;
  #isBusy = false;

  constructor(readonly limits: TurnLimits) {}

  /** All traffic of all services passes this process. While it cannot keep up, a further schedule would slow them all. */
  setBusy(isBusy: boolean): void {
    this.#isBusy = isBusy;
    this.#admit();
  }

  async take<Result>(priority: Priority, use: (turn: Turn) => Promise<Result>): Promise<Result> {
    await new Promise<void>((admit) => {
      const usual = this.#queue.findIndex((each) => each.priority === 'usual');
      this.#queue.splice(priority === 'usual' || usual < 0 ? this.#queue.length : usual, 0, { priority, admit });
      this.#admit();
    });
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
        rest: () => release('starting', 'working'),
        starting: (start) => start().finally(() => release('starting')),
      });
    } finally {
      release(...held);
    }
  }

  #admit(): void {
    const [counts, names] = [this.#counts, ['live', 'working', 'starting'] as const];
    for (let next = this.#queue[0]; next && !this.#isAlone; next = this.#queue[0]) {
      if (names.some((name) => counts[name] >= this.limits[name])) return;
      if ((next.priority === 'alone' || this.#isBusy) && counts.working > 0) return;
      for (const name of names) counts[name]++;
      this.#isAlone = next.priority === 'alone';
      this.#queue.shift()?.admit();
    }
  }
}

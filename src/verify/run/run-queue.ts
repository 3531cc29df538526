export interface RunPermit {
  /** Whether only one schedule can run at a time, for example because of a fixed port. */
  readonly isExclusive: boolean;
  /** Declares that the schedule will only wait from now on, so that another can become active. */
  markWaiting(): void;
  /** Runs the service's CPU-intensive startup, and then lets another schedule start up. */
  starting(start: () => Promise<void>): Promise<void>;
}

export interface ConcurrencyLimits {
  /** The maximum number of schedules in progress, each of which holds processes and connections. */
  readonly live: number;
  /** The maximum number of schedules that are active rather than just waiting. */
  readonly working: number;
  /** The maximum number of schedules whose service is in its initial startup. */
  readonly starting: number;
}

/** `first` skips the queue. `alone` also skips it, and runs while no other schedule is active. */
export type Priority = 'usual' | 'first' | 'alone';

export interface QueueOptions {
  /** Aborting removes the run from the queue. */
  readonly signal?: AbortSignal;
  /** Whether all other queued runs may now go ahead of this one. */
  canBeDeferred?(): boolean;
}

interface QueuedRun extends QueueOptions {
  readonly priority: Priority;
  admit(): void;
}

/** A priority queue that limits how many schedules run in parallel. */
export class RunQueue {
  readonly limits: ConcurrencyLimits;
  readonly #queue: QueuedRun[] = [];
  readonly #counts = { live: 0, working: 0, starting: 0 };
  #isAlone = false;
  #isBusy = false;
  /** How many schedules may currently be active beyond the `working` limit. */
  #extraSlots = 0;

  constructor(limits: ConcurrencyLimits) {
    this.limits = limits;
  }

  /** Whether no run is queued, although there is room for more. */
  get hasRoom(): boolean {
    return this.#queue.length === 0 && this.#counts.live < this.limits.live / 2;
  }

  /**
   * Holds back new runs while this process is overloaded. It proxies all service traffic, so another schedule would
   * slow down the rest.
   */
  setBusy(isBusy: boolean): void {
    this.#isBusy = isBusy;
    this.#admitQueued();
  }

  /** Adjusts concurrency: adds an extra slot while the CPU has spare capacity, and removes one otherwise. */
  setSpareCapacity(hasSpareCapacity: boolean): void {
    const isFull = this.#counts.working >= this.limits.working + this.#extraSlots;
    if (!hasSpareCapacity) this.#extraSlots = Math.max(0, this.#extraSlots - 1);
    else if (isFull) this.#extraSlots++;
    this.#admitQueued();
  }

  async withPermit<Result>(
    priority: Priority,
    use: (permit: RunPermit) => Promise<Result>,
    options: QueueOptions = {},
  ): Promise<Result> {
    await this.#waitForAdmission(priority, options);
    const heldSlots = new Set(['live', 'working', 'starting'] as const);
    const release = (...names: (keyof ConcurrencyLimits)[]) => {
      for (const name of names) {
        if (!heldSlots.has(name)) continue;
        heldSlots.delete(name);
        this.#counts[name]--;
        if (name === 'working' && priority === 'alone') this.#isAlone = false;
      }
      this.#admitQueued();
    };
    try {
      return await use({
        isExclusive: this.limits.live === 1,
        markWaiting: () => release('starting', 'working'),
        starting: (start) => start().finally(() => release('starting')),
      });
    } finally {
      release(...heldSlots);
    }
  }

  #waitForAdmission(priority: Priority, options: QueueOptions): Promise<void> {
    return new Promise<void>((admit, reject) => {
      const queued = { ...options, priority, admit };
      options.signal?.throwIfAborted();
      options.signal?.addEventListener('abort', () => {
        if (!this.#queue.includes(queued)) return;
        this.#queue.splice(this.#queue.indexOf(queued), 1);
        reject(options.signal?.reason);
        this.#admitQueued();
      });
      this.#queue.push(queued);
      this.#admitQueued();
    });
  }

  #peekNext(): QueuedRun | undefined {
    const queue = this.#queue;
    const urgentRun = queue.find(({ priority }) => priority !== 'usual');
    if (urgentRun) return urgentRun;
    return queue.find((run) => !run.canBeDeferred?.()) ?? queue[0];
  }

  #admitQueued(): void {
    const activeCounts = this.#counts;
    const names = ['live', 'working', 'starting'] as const;
    const limits = { ...this.limits, working: this.limits.working + this.#extraSlots };
    for (let next = this.#peekNext(); next && !this.#isAlone; next = this.#peekNext()) {
      if (names.some((name) => activeCounts[name] >= limits[name])) return;
      if ((next.priority === 'alone' || this.#isBusy) && activeCounts.working > 0) return;
      for (const name of names) activeCounts[name]++;
      this.#isAlone = next.priority === 'alone';
      this.#queue.splice(this.#queue.indexOf(next), 1);
      next.admit();
    }
  }
}

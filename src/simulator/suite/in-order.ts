/**
 * Runs `work` on the items in parallel, one per worker, and delivers the results in item order. Returns the number
 * delivered.
 * - No new work starts once `deliver` returns false or `signal` is aborted.
 * - Work in flight is not canceled, and is not awaited after an abort.
 * - An item for which `mustRunAlone` is true runs alone, on the first worker.
 */
export async function runInOrder<Item, Worker, Result>(
  items: readonly Item[],
  workers: readonly Worker[],
  work: (item: Item, worker: Worker) => Promise<Result>,
  deliver: (result: Result) => boolean,
  signal: AbortSignal,
  mustRunAlone: (item: Item) => boolean = () => false,
): Promise<number> {
  const queue = new OrderedQueue(items, work, deliver);
  const aborted = new Promise<void>((resolve) => {
    signal.addEventListener('abort', () => {
      queue.stopAt(0);
      resolve();
    });
  });
  const runAll = async () => {
    const exclusiveIndexes = items.flatMap((item, index) => (mustRunAlone(item) ? [index] : []));
    for (const end of [...exclusiveIndexes, items.length]) {
      await Promise.all(workers.map((worker) => queue.serve(worker, end)));
      if (end < items.length) await queue.serve(workers[0] as Worker, end + 1);
    }
  };
  if (!signal.aborted) await Promise.race([runAll(), aborted]);
  return queue.deliveredCount;
}

/** Hands items to the workers that serve it, and delivers their results in item order until `deliver` returns false. */
export class OrderedQueue<Item, Worker, Result> {
  private readonly items: readonly Item[];
  private readonly work: (item: Item, worker: Worker) => Promise<Result>;
  private readonly deliver: (result: Result) => boolean;
  deliveredCount = 0;
  readonly #undelivered = new Map<number, Result>();
  #nextIndex = 0;
  #neededCount: number;

  constructor(
    items: readonly Item[],
    work: (item: Item, worker: Worker) => Promise<Result>,
    deliver: (result: Result) => boolean,
  ) {
    this.items = items;
    this.work = work;
    this.deliver = deliver;
    this.#neededCount = items.length;
  }

  get waitingCount(): number {
    return this.#neededCount - this.#nextIndex;
  }

  /** No item from this index on is started or delivered any more. */
  stopAt(index: number): void {
    this.#neededCount = Math.min(this.#neededCount, index);
  }

  /** Runs one waiting item after another, up to the index `end`. */
  async serve(worker: Worker, end = this.items.length): Promise<void> {
    while (this.#nextIndex < Math.min(end, this.#neededCount)) {
      const index = this.#nextIndex++;
      this.#undelivered.set(index, await this.work(this.items[index] as Item, worker));
      while (this.deliveredCount < this.#neededCount && this.#undelivered.has(this.deliveredCount)) {
        if (!this.deliver(this.#undelivered.get(this.deliveredCount) as Result)) this.stopAt(0);
        this.#undelivered.delete(this.deliveredCount++);
      }
    }
  }
}

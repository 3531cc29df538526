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
  const undelivered = new Map<number, Result>();
  let nextIndex = 0;
  let deliveredCount = 0;
  let isRunning = !signal.aborted;
  const aborted = new Promise<void>((resolve) => {
    signal.addEventListener('abort', () => {
      isRunning = false;
      resolve();
    });
  });
  const runUpTo = async (end: number, worker: Worker) => {
    while (isRunning && nextIndex < end) {
      const index = nextIndex++;
      undelivered.set(index, await work(items[index] as Item, worker));
      while (isRunning && undelivered.has(deliveredCount)) {
        isRunning = deliver(undelivered.get(deliveredCount) as Result);
        undelivered.delete(deliveredCount);
        deliveredCount++;
      }
    }
  };
  const runAll = async () => {
    const exclusiveIndexes = items.flatMap((item, index) => (mustRunAlone(item) ? [index] : []));
    for (const end of [...exclusiveIndexes, items.length]) {
      await Promise.all(workers.map((worker) => runUpTo(end, worker)));
      if (end < items.length) await runUpTo(end + 1, workers[0] as Worker);
    }
  };
  if (isRunning) await Promise.race([runAll(), aborted]);
  return deliveredCount;
}

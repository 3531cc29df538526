/**
 * Runs `work` on the items in parallel, one per worker, and delivers the results in item order. Returns the number
 * delivered.
 * - No new work starts once `deliver` returns false or `signal` is aborted.
 * - Work in flight is not canceled, and is not awaited after an abort.
 * - An item for which `needsAll` is true runs alone, on the first worker.
 */
export async function runInOrder<Item, Worker, Result>(
  items: readonly Item[],
  workers: readonly Worker[],
  work: (item: Item, worker: Worker) => Promise<Result>,
  deliver: (result: Result) => boolean,
  signal: AbortSignal,
  needsAll: (item: Item) => boolean = () => false,
): Promise<number> {
  const ready = new Map<number, Result>();
  let next = 0;
  let delivered = 0;
  let isRunning = !signal.aborted;
  const aborted = new Promise<void>((resolve) => {
    signal.addEventListener('abort', () => {
      isRunning = false;
      resolve();
    });
  });
  const runUpTo = async (end: number, worker: Worker) => {
    while (isRunning && next < end) {
      const index = next++;
      ready.set(index, await work(items[index] as Item, worker));
      for (; isRunning && ready.has(delivered); delivered++) {
        isRunning = deliver(ready.get(delivered) as Result);
        ready.delete(delivered);
      }
    }
  };
  const runAll = async () => {
    const alone = items.flatMap((item, index) => (needsAll(item) ? [index] : []));
    for (const end of [...alone, items.length]) {
      await Promise.all(workers.map((worker) => runUpTo(end, worker)));
      if (end < items.length) await runUpTo(end + 1, workers[0] as Worker);
    }
  };
  if (isRunning) await Promise.race([runAll(), aborted]);
  return delivered;
}

/**
 * Runs `work` on the items concurrently, one per worker, and delivers the results in item order. Starts no more work
 * once `deliver` returns false or `signal` is aborted. Work in flight is not cancelled, and after an abort it is not
 * awaited. Returns the number of results delivered.
 */
export async function runInOrder<Item, Worker, Result>(
  items: readonly Item[],
  workers: readonly Worker[],
  work: (item: Item, worker: Worker) => Promise<Result>,
  deliver: (result: Result) => boolean,
  signal: AbortSignal,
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
  const runWorker = async (worker: Worker) => {
    while (isRunning && next < items.length) {
      const index = next++;
      ready.set(index, await work(items[index] as Item, worker));
      for (; isRunning && ready.has(delivered); delivered++) {
        isRunning = deliver(ready.get(delivered) as Result);
        ready.delete(delivered);
      }
    }
  };
  if (isRunning) await Promise.race([Promise.all(workers.map(runWorker)), aborted]);
  return delivered;
}

import type { Host } from '../../base/host.ts';

// Captured at load: a user's test may install fake timers, but the limits of PostgreSQL need real time.
const { clearTimeout, setImmediate, setTimeout } = globalThis;
const now = performance.now.bind(performance);

/** V8 compacts its heap over several collections, and unmaps the pages in another thread. */
const collections = 3;
const unmapMilliseconds = 50;

async function releaseMemory(): Promise<void> {
  const { setFlagsFromString } = await import('node:v8');
  const { runInNewContext } = await import('node:vm');
  // The flag affects only new contexts.
  setFlagsFromString('--expose-gc');
  const collectGarbage: () => void = runInNewContext('gc');
  if (!globalThis.gc) setFlagsFromString('--no-expose-gc');
  for (let count = 0; count < collections; count++) {
    collectGarbage();
    await new Promise((resolve) => setTimeout(resolve, unmapMilliseconds));
  }
}

export const nodeHost: Host = {
  milliseconds: () => now(),
  cpuMilliseconds: () => {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1000;
  },
  setTimer: (milliseconds, callback) => {
    const timer = setTimeout(callback, milliseconds).unref();
    return () => clearTimeout(timer);
  },
  residentBytes: () => process.memoryUsage.rss(),
  releaseMemory,
  nextTurn: () => new Promise((resolve) => setImmediate(resolve)),
};

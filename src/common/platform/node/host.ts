import type { Host } from '../../base/host.js';

// Captured at load: a user's test may install fake timers, but the limits of PostgreSQL need real time.
const { clearTimeout, setImmediate, setTimeout } = globalThis;
const now = performance.now.bind(performance);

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
  nextTurn: () => new Promise((resolve) => setImmediate(resolve)),
};

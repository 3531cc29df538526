import type { Host } from '../../../common/base/host.ts';

/**
 * Browsers throttle timers in a hidden tab to about one per second. A longer gap means that the tab was frozen or the
 * computer slept.
 */
const longestGapMilliseconds = 1000;

let lastReading = 0;
let awakeTime = 0;

/** A clock that skips the time in which the tab slept. Read it at least once a second while you measure. */
function awakeMilliseconds(): number {
  const now = self.performance.now();
  awakeTime += Math.min(now - lastReading, longestGapMilliseconds);
  lastReading = now;
  return awakeTime;
}

export const browserHost: Host = {
  milliseconds: awakeMilliseconds,
  cpuMilliseconds: awakeMilliseconds,
  setTimer: (milliseconds, callback) => {
    const timer = self.setTimeout(callback, milliseconds);
    return () => self.clearTimeout(timer);
  },
  // Browsers do not report memory use. The PostgreSQL worker enforces its own limit instead.
  residentBytes: () => 0,
  // Browsers delay timers, but not messages.
  nextTurn: () =>
    new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        port1.close();
        resolve();
      };
      port2.postMessage(null);
    }),
};

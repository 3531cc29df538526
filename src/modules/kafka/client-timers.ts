// The timers that kafkajs sets for itself.

import type { TimerQueue, VirtualTimer } from '../sandbox/timers.js';

/** kafkajs checks a connection's requests at least this often. The housekeeping of a pool has longer timers. */
const requestCheckMilliseconds = 100;

/** An origin begins with the frame that has set the timer. */
const clientOrigin = /^(?:(?!:\d+:\d+,).)*node_modules[\\/]kafkajs[\\/]/;

/** Limits how long a request waits for an earlier one, whose own timeout would end that wait first. */
const lockOrigin = /node_modules[\\/]kafkajs[\\/]src[\\/]utils[\\/]lock\.js/;

function isRequestTimeout({ origin, delay }: VirtualTimer): boolean {
  return origin === null ? delay <= requestCheckMilliseconds : lockOrigin.test(origin);
}

/** A request then fails only through a fault, and never because the clock has jumped. */
export function clearRequestTimeouts(timers: TimerQueue): void {
  for (const timer of timers.pending) if (isRequestTimeout(timer)) timers.clear(timer);
}

/** Whether it is a backoff, or the sleep of a paused consumer. Both can repeat forever. */
export function isClientTimer({ origin }: VirtualTimer): boolean {
  return origin !== null && clientOrigin.test(origin);
}

// The timers that kafkajs sets for itself.

import type { TimerQueue, VirtualTimer } from '../sandbox/timers.ts';
import { isKafkajsFile } from './kafkajs-files.ts';

/** kafkajs checks a connection's requests at least this often. The housekeeping of a pool has longer timers. */
const requestCheckMilliseconds = 100;

/** An origin begins with the frame that has set the timer. */
function findTimerFile({ origin }: VirtualTimer): string {
  return origin?.split(/:\d+:\d+,/, 1)[0] ?? '';
}

/** A request that waits for the lock of an earlier one has a timeout too, which the earlier one's would precede. */
function isRequestTimeout({ origin, delay }: VirtualTimer): boolean {
  return origin === null ? delay <= requestCheckMilliseconds : isKafkajsFile(origin, 'lock');
}

/** A request then fails only through a fault, and never because the clock has jumped. */
export function clearRequestTimeouts(timers: TimerQueue): void {
  for (const timer of timers.pending) if (isRequestTimeout(timer)) timers.clear(timer);
}

/** Whether it is a backoff, or the sleep of a paused consumer. Both can repeat forever. */
export function isClientTimer(timer: VirtualTimer): boolean {
  return isKafkajsFile(findTimerFile(timer), 'any');
}

export function isBackoff(timer: VirtualTimer): boolean {
  return isKafkajsFile(findTimerFile(timer), 'retry');
}

import type { Host } from './host.ts';

/** Short enough that Ctrl-C feels instant, long enough that yielding costs nothing. */
const yieldIntervalMilliseconds = 50;

type EventLoop = Pick<Host, 'milliseconds' | 'nextTurn'>;

let eventLoop: EventLoop | null = null;
let lastYield = 0;

/** Enables {@link yieldIfDue} for the whole process; null disables it. */
export function enableYielding(host: EventLoop | null): void {
  eventLoop = host;
}

/**
 * Yields to the event loop if the last yield was a while ago. Call it in long loops: without a query to await, they
 * would block signals and timers until they end.
 */
export async function yieldIfDue(): Promise<void> {
  if (!eventLoop || eventLoop.milliseconds() - lastYield < yieldIntervalMilliseconds) return;
  await eventLoop.nextTurn();
  lastYield = eventLoop?.milliseconds() ?? 0;
}

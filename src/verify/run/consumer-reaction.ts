import type { Difference } from '../compare/difference.ts';
import { type ConsumerFault, outOfRangePattern } from '../model/consumer-fault.ts';
import { eventsAfterConsumerFault, hasResumed } from '../model/resumption.ts';
import type { TimelineEvent } from '../model/timeline.ts';

/** What is known about a service that did not process the record after a consumer fault. */
export interface StalledConsumer {
  readonly fault: ConsumerFault;
  readonly timeline: readonly TimelineEvent[];
  /** Whether the service has asked for the offset after the topic's last record. */
  readonly isAtEnd: boolean;
  /** Whether the topic has an uncommitted record that the baseline commits. */
  readonly hasLag: boolean;
  /** The log lines since the fault that the baseline does not have. */
  readonly newLogLines: readonly string[];
}

export type ConsumerReaction =
  /** `process` is the one that exits, or null if the service only logs the reason. */
  | { readonly name: 'stops'; readonly process: string | null }
  /** With `continues`, the consumer did its part, so the difference has another cause. */
  | { readonly name: 'skips' | 'hangs' | 'continues' };

export function classifyReaction({ fault, timeline, isAtEnd, hasLag, newLogLines }: StalledConsumer): ConsumerReaction {
  const events = eventsAfterConsumerFault(timeline);
  const isDelivered = hasResumed(timeline, fault.topic);
  if (isDelivered && !hasLag) return { name: 'continues' };
  if (!isDelivered && isAtEnd) return { name: 'skips' };
  const exit = events.findLast((event) => event.kind === 'exited');
  // A fetch fails only once, so it is no reason to exit again and again.
  if (fault.kind === 'fetch') return { name: exit ? 'continues' : 'hangs' };
  if (exit) return { name: 'stops', process: exit.process };
  // At startup, the same line comes from a client that resets its position and reads on.
  const isLogged = fault.startupTopic === undefined && newLogLines.some((line) => outOfRangePattern.test(line));
  if (isLogged && !isDelivered) return { name: 'stops', process: null };
  return { name: isDelivered ? 'continues' : 'hangs' };
}

/** Whether every table, topic and stub still has the expected number of items. */
export function differsOnlyInValues(differences: readonly Difference[]): boolean {
  return differences.every(({ count }) => count.found === count.expected);
}

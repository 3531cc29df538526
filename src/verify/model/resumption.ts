import type { TimelineEvent } from './timeline.js';

/** Returns the events after the consumer fault, or none if it did not occur. */
export function eventsAfterConsumerFault(timeline: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const at = timeline.findIndex(({ kind }) => kind === 'fetch-fault' || kind === 'retention');
  return at < 0 ? [] : timeline.slice(at + 1);
}

/** Whether the service received records of the topic after the consumer fault. */
export function hasResumed(timeline: readonly TimelineEvent[], topic: string): boolean {
  return eventsAfterConsumerFault(timeline).some((event) => event.kind === 'fetched' && event.topic === topic);
}

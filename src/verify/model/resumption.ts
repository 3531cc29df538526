import type { TimelineEvent } from './timeline.js';

/** Returns the events after the consumer fault, or none if it did not occur. */
export function eventsAfterConsumerFault(timeline: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const faultIndex = timeline.findIndex(({ kind }) => kind === 'fetch-fault' || kind === 'retention');
  return faultIndex < 0 ? [] : timeline.slice(faultIndex + 1);
}

/** Whether the service received records of the topic after the consumer fault. */
export function hasResumed(timeline: readonly TimelineEvent[], topic: string): boolean {
  return eventsAfterConsumerFault(timeline).some((event) => event.kind === 'fetched' && event.topic === topic);
}

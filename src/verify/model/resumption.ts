import type { TimelineEvent } from './timeline.ts';

/** A consumer group resumed past a record whose offset it had not committed, and never returned to it. */
export interface OffsetJump {
  readonly group: string;
  readonly topic: string;
  readonly partition: number;
  /** The offset of the record. */
  readonly offset: number;
  readonly resumedAt: number;
  /** The group's committed offset when it resumed, or null if it had no valid one. */
  readonly committed: number | null;
  /** Whether the group committed an offset of the partition at any time. */
  readonly commitsOffsets: boolean;
  /** Whether a process received the record before it stopped. */
  readonly isDelivered: boolean;
  /** Whether a side effect followed the delivery. A consumer that stores its own offsets then jumps rightly. */
  readonly mayBeProcessed: boolean;
}

/** Returns the events after the consumer fault, or none if it did not occur. */
export function eventsAfterConsumerFault(timeline: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const faultIndex = timeline.findIndex(({ kind }) => kind === 'fetch-fault' || kind === 'retention');
  return faultIndex < 0 ? [] : timeline.slice(faultIndex + 1);
}

/** Whether the service received records of the topic after the consumer fault. */
export function hasResumed(timeline: readonly TimelineEvent[], topic: string): boolean {
  return eventsAfterConsumerFault(timeline).some((event) => event.kind === 'fetched' && event.topic === topic);
}

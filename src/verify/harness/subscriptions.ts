import type { Journal } from './journal.ts';
import type { GroupSubscription } from './kafka-view.ts';

/** The topics and slots that a ready service consumes, as observed in the baseline. */
export interface Subscriptions {
  readonly readers: readonly GroupSubscription[];
  /** All consumed topics, including those read without a consumer group. */
  readonly topics: readonly string[];
  /** The source of each replication slot that the service reads. */
  readonly slots: readonly string[];
  /** The topics that an input pauses. The pause may outlast a restart, so joining the group is then enough. */
  readonly pausedTopics?: readonly string[];
}

/** Returns the first subscription that the service has not established since startup, or null. */
export function missingSubscription(
  { readers, topics, slots, pausedTopics = [] }: Subscriptions,
  inputTopics: readonly string[],
  journal: Journal,
): { what: 'topic' | 'group' | 'slot'; name: string } | null {
  const hasHadInput = journal.timeline.length > 0;
  const readyTopics = [...journal.kafka.fetchedTopics(), ...(hasHadInput ? pausedTopics : [])];
  const topic = [...inputTopics, ...topics].find((candidate) => !readyTopics.includes(candidate));
  if (topic !== undefined) return { what: 'topic', name: topic };
  const reader = readers.find(({ group }) => !journal.kafka.isStable(group));
  if (reader) return { what: 'group', name: reader.group };
  const slot = journal.slots.findUnread(slots);
  return slot === undefined ? null : { what: 'slot', name: slot };
}

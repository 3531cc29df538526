import type { Journal } from './journal.js';
import type { Reader } from './kafka-view.js';

/** What a service does once it is up, beyond what its input demands. The clean run learns it. */
export interface Subscriptions {
  readonly readers: readonly Reader[];
  /** Also the topics that it reads without a group. */
  readonly topics: readonly string[];
  /** The source of each replication slot that it reads. */
  readonly slots: readonly string[];
}

/** The first that the service has not begun since its start; null if none. `sent` are the topics of the input. */
export function missingSubscription(
  { readers, topics, slots }: Subscriptions,
  sent: readonly string[],
  journal: Journal,
): { what: 'topic' | 'group' | 'slot'; name: string } | null {
  const fetched = journal.kafka.fetchedTopics();
  const topic = [...sent, ...topics].find((each) => !fetched.includes(each));
  if (topic !== undefined) return { what: 'topic', name: topic };
  const reader = readers.find(({ group }) => !journal.kafka.isStable(group));
  if (reader) return { what: 'group', name: reader.group };
  const slot = journal.slots.unread(slots);
  return slot === undefined ? null : { what: 'slot', name: slot };
}

import type { Instant } from '../../../common/base/time.ts';
import type { CommittedOffset } from './committed-offset.ts';
import type { AnyGroup } from './group-coordinator.ts';
import { PendingOffsets } from './transactions/pending-offsets.ts';

/** The clients that keep a group's offsets from expiring, although they are not members. */
export interface OffsetKeepers {
  readonly count: number;
  /** When the last one left; null while one is there. */
  readonly leftAt: Instant | null;
}

/** The committed offsets of all groups, like Kafka's `__consumer_offsets` topic. */
export class OffsetStore {
  readonly pending = new PendingOffsets();
  readonly keepers = new Map<string, OffsetKeepers>();
  readonly #groups = new Map<string, Map<string, CommittedOffset>>();

  get(group: string, topic: string, partition: number): CommittedOffset | null {
    return this.#groups.get(group)?.get(keyOf(topic, partition)) ?? null;
  }

  set(group: string, committed: CommittedOffset): void {
    const offsets = this.#groups.get(group) ?? new Map<string, CommittedOffset>();
    this.#groups.set(group, offsets.set(keyOf(committed.topic, committed.partition), committed));
  }

  delete(group: string, { topic, partition }: CommittedOffset): void {
    const offsets = this.#groups.get(group);
    offsets?.delete(keyOf(topic, partition));
    if (offsets?.size === 0) this.#groups.delete(group);
  }

  deleteTopics(topics: ReadonlySet<string>): void {
    this.pending.deleteWhere(({ topic }) => topics.has(topic));
    for (const group of this.#groups.keys())
      for (const committed of this.forGroup(group)) if (topics.has(committed.topic)) this.delete(group, committed);
  }

  deleteGroup(groupId: string): void {
    this.pending.deleteWhere(({ group }) => group === groupId);
    this.#groups.delete(groupId);
  }

  /** The group's offsets, ordered by each partition's first commit. */
  forGroup(group: string): readonly CommittedOffset[] {
    return [...(this.#groups.get(group)?.values() ?? [])];
  }
}

function keyOf(topic: string, partition: number): string {
  return JSON.stringify([topic, partition]);
}

/**
 * The start of an offset's retention period; null if the offset cannot expire in the group's current state (rule C14,
 * `ClassicGroup.offsetExpirationCondition`).
 */
export function unusedSince(group: AnyGroup, { topic, committedAt }: CommittedOffset): Instant | null {
  if (group.type === 'consumer')
    return [...group.members.values()].some(({ topics }) => topics.includes(topic)) ? null : committedAt;
  if (group.protocolType === null) return committedAt;
  if (group.state === 'Empty') return group.stateSince;
  const isKnownToBeUnsubscribed = group.state === 'Stable' && group.subscribedTopics?.has(topic) === false;
  return isKnownToBeUnsubscribed ? committedAt : null;
}

import type { Instant } from '../../../common/base/time.ts';
import { KafkaRejection } from '../errors.ts';
import { type BrokerLink, singleEntry } from './broker-link.ts';

/** Fetches the topic's partition count from the broker. Returns 0 if the topic does not exist. */
function fetchPartitionCount(link: BrokerLink, name: string): number {
  return singleEntry(link.request('Metadata', { topics: [{ name }] }).topics).partitions.length;
}

/** @throws KafkaRejection UNKNOWN_TOPIC_OR_PARTITION */
export function requireTopic(link: BrokerLink, topic: string): number {
  const count = fetchPartitionCount(link, topic);
  if (count === 0) throw new KafkaRejection('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic ${topic}`);
  return count;
}

/** A client's cached partition count for a topic, valid for `metadata.max.age.ms` (rule L11). */
export class TopicMetadata {
  readonly link: BrokerLink;
  readonly topic: string;
  /** The maximum age in milliseconds. */
  readonly maxAge: number;
  #cached: { readonly partitions: number; readonly at: Instant } | null = null;

  constructor(link: BrokerLink, topic: string, maxAge: number) {
    this.link = link;
    this.topic = topic;
    this.maxAge = maxAge;
  }

  /** 0 before the first refresh. */
  get partitions(): number {
    return this.#cached?.partitions ?? 0;
  }

  /** Whether the cached count differs from the real one. */
  isOutdated(): boolean {
    return this.#cached?.partitions !== fetchPartitionCount(this.link, this.topic);
  }

  /** Refreshes an expired partition count, and returns whether it changed. */
  refreshIfExpired(now: Instant): boolean {
    const isFresh = this.#cached !== null && now < this.#cached.at + this.maxAge;
    return isFresh ? false : this.refresh(now);
  }

  /**
   * Returns whether the count changed.
   * @throws KafkaRejection UNKNOWN_TOPIC_OR_PARTITION
   */
  refresh(now: Instant): boolean {
    const partitions = requireTopic(this.link, this.topic);
    const hasChanged = partitions !== this.#cached?.partitions;
    this.#cached = { partitions, at: now };
    return hasChanged;
  }

  /** The time of the first periodic refresh after `now`. */
  nextRefresh(now: Instant): Instant {
    const interval = Math.max(1, this.maxAge);
    const refreshedAt = this.#cached?.at ?? now;
    const elapsedIntervals = Math.floor(Math.max(0, now - refreshedAt) / interval);
    return refreshedAt + (elapsedIntervals + 1) * interval;
  }
}

/** The cached partition counts of a subscription. One request refreshes them all. */
export class SubscribedTopics {
  readonly link: BrokerLink;
  readonly #topics: readonly TopicMetadata[];

  constructor(link: BrokerLink, topics: readonly string[], maxAge: number) {
    this.link = link;
    this.#topics = topics.map((topic) => new TopicMetadata(link, topic, maxAge));
  }

  /** Returns a topic's partition count: from the cache if the topic is subscribed, and otherwise from the broker. */
  partitionsOf(name: string): number {
    return this.#topics.find(({ topic }) => topic === name)?.partitions ?? fetchPartitionCount(this.link, name);
  }

  isOutdated(): boolean {
    return this.#topics.some((metadata) => metadata.isOutdated());
  }

  /** Refreshes expired partition counts, and returns whether any changed. */
  refreshIfExpired(now: Instant): boolean {
    return this.#topics.map((metadata) => metadata.refreshIfExpired(now)).includes(true);
  }

  nextRefresh(now: Instant): Instant {
    return singleEntry(this.#topics).nextRefresh(now);
  }
}

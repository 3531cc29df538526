import { assertDefined } from '../../../common/base/assert.ts';
import type { Instant } from '../../../common/base/time.ts';
import type { LogRecord } from '../../../common/model/record.ts';
import { BrokerLink, type ClientNetwork, singleEntry } from '../client/broker-link.ts';
import { partitionNumbers, type TopicPartition } from '../client/topic-partition.ts';
import { type ConsumerConfig, configureConsumer } from '../config/client-config.ts';
import { KafkaRejection } from '../errors.ts';
import { isolationLevels } from '../protocol/fetch.ts';
import type { EmptyPartitionReason } from './assigned-partition.ts';
import { Assignment } from './assignment.ts';
import type { ConsumerEvent } from './consumer-event.ts';
import type { ConsumerOptions } from './consumer-options.ts';
import { Fetcher } from './fetcher.ts';
import { parseOffsetReset } from './offset-reset.ts';

/**
 * The part of `Consumer` that reads records from the assigned partitions. A `topic` parameter defaults to the
 * consumer's first topic.
 */
export abstract class RecordReader {
  readonly network: ClientNetwork;
  readonly options: ConsumerOptions;
  readonly config: ConsumerConfig;
  protected readonly link: BrokerLink;
  protected readonly partitions: Assignment;
  protected readonly firstTopic: string;
  protected readonly emit = (event: ConsumerEvent): void => void this.#events.push(event);
  #events: ConsumerEvent[] = [];
  /** The partition that the last record came from; the next fetch begins with the one after it. */
  #lastRead: TopicPartition;

  /** @throws KafkaRejection ConfigException */
  constructor(network: ClientNetwork, options: ConsumerOptions) {
    this.network = network;
    this.options = options;
    const { group, topics } = options;
    this.config = configureConsumer(options.config ?? {});
    this.link = new BrokerLink(network, this.config['client.id'] ?? `consumer-${group}-1`);
    const isolationLevel = isolationLevels[this.config['isolation.level']];
    const fetchers = new Map(topics.map((topic) => [topic, new Fetcher(this.link, group, topic, isolationLevel)]));
    this.partitions = new Assignment(fetchers, parseOffsetReset(options.reset), this.emit);
    this.firstTopic = singleEntry(topics);
    this.#lastRead = { topic: this.firstTopic, partition: -1 };
  }

  /** The partitions that the consumer believes it owns. A zombie still lists the ones it has lost. */
  assigned(): TopicPartition[] {
    return this.partitions.all.map(({ topic, partition }) => ({ topic, partition }));
  }

  /** Returns the assigned partition numbers in one topic. */
  assignment(topic = this.firstTopic): readonly number[] {
    return partitionNumbers(this.partitions.all, topic);
  }

  /** The next offset to fetch; null if the partition is not assigned or has no position yet. */
  position(partition: number, topic = this.firstTopic): number | null {
    return this.partitions.find({ topic, partition })?.position?.offset ?? null;
  }

  /**
   * The offset at which the consumer started looking for its next record. The position may have skipped a gap since
   * then.
   */
  gapStart(partition: number, topic = this.firstTopic): number | undefined {
    return this.partitions.find({ topic, partition })?.gapStart;
  }

  /** The group's committed offset; null if there is none. */
  committed(partition: number, topic = this.firstTopic): number | null {
    return this.#fetcherOf(topic).committed(partition);
  }

  logStart(partition: number, topic = this.firstTopic): number {
    return this.#fetcherOf(topic).logStart(partition);
  }

  /**
   * Resets missing or invalid positions, and returns the partitions that have a record to read. The list starts after
   * the partition read last and wraps around, so that no partition starves.
   * @throws KafkaRejection NoOffsetForPartitionException, OffsetOutOfRangeException or LogTruncationException if the
   * policy is `none` (rules C5, L12).
   */
  readyPartitions(now: Instant): TopicPartition[] {
    const { topics } = this.options;
    const last = this.#lastRead;
    const isAfterLastRead = ({ topic, partition }: TopicPartition) => {
      const topicOrder = topics.indexOf(topic) - topics.indexOf(last.topic);
      return topicOrder === 0 ? partition > last.partition : topicOrder > 0;
    };
    const ready = this.partitions.all.filter((partition) => partition.isReady(now));
    const rotated = [...ready.filter(isAfterLastRead), ...ready.filter((partition) => !isAfterLastRead(partition))];
    return rotated.map(({ topic, partition }) => ({ topic, partition }));
  }

  /** Returns why a partition that is not ready yields no records; null if it has none or is not assigned. */
  emptyFetchReason(partition: number, topic = this.firstTopic): EmptyPartitionReason | null {
    return this.partitions.find({ topic, partition })?.emptyFetchReason ?? null;
  }

  /** Returns up to `max` records without advancing the position. */
  peek(partition: number, max: number, topic = this.firstTopic): LogRecord[] {
    return this.partitions.find({ topic, partition })?.peek(max) ?? [];
  }

  /** Returns the next record and moves the position past it; null at the end of the partition. */
  read(partition: number, topic = this.firstTopic): LogRecord | null {
    const record = this.partitions.find({ topic, partition })?.read() ?? null;
    if (record) this.#lastRead = { topic, partition };
    return record;
  }

  /**
   * Advances the positions past trailing transaction markers. Call it at the end of a poll that is not full (rule L7).
   */
  skipUnreadable(): void {
    for (const partition of this.partitions.all) partition.skipUnreadable();
  }

  /**
   * Sets the position for the next fetch. Commits nothing (rule C12).
   * @throws KafkaRejection IllegalArgumentException below 0, IllegalStateException if the partition is not assigned.
   */
  seek(partition: number, offset: number, topic = this.firstTopic): void {
    if (offset < 0) throw new KafkaRejection('IllegalArgumentException', 'seek offset must not be a negative number');
    this.partitions.require({ topic, partition }).seek(offset);
  }

  /**
   * Stops polls from returning records from these partitions (rule G13).
   * @throws KafkaRejection IllegalStateException if a partition is not assigned.
   */
  pause(partitions: readonly TopicPartition[]): void {
    this.partitions.setPaused(partitions, true);
  }

  /** Throws like `pause`. */
  resume(partitions: readonly TopicPartition[]): void {
    this.partitions.setPaused(partitions, false);
  }

  paused(topic = this.firstTopic): readonly number[] {
    return this.partitions.paused(topic);
  }

  /** Returns the events since the last call, in order. */
  takeEvents(): ConsumerEvent[] {
    const events = this.#events;
    this.#events = [];
    return events;
  }

  /** The partition state that is not in the trace, as plain data. */
  protected get readerFingerprint(): unknown[] {
    const { topic } = this.#lastRead;
    const partitions = this.partitions.all.map(({ fingerprint }) => fingerprint);
    return [...partitions, topic === this.firstTopic ? null : topic].filter((part) => part !== null);
  }

  #fetcherOf(topic: string): Fetcher {
    return assertDefined(this.partitions.fetchers.get(topic), topic);
  }
}

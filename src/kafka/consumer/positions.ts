import { earliest, type Instant } from '../../base/time.js';
import type { LogRecord } from '../../model/record.js';
import { TopicMetadata } from '../client/topic-metadata.js';
import { KafkaRefusal } from '../errors.js';
import { specialTimestamps } from '../protocol/list-offsets.js';
import type { ConsumerEvent, PositionCause } from './consumer-event.js';
import type { Fetcher } from './fetcher.js';
import type { ParsedReset } from './offset-reset.js';

/** `request.timeout.ms`: how long the client waits before it retries an offset lookup that found nothing. */
const requestTimeout = 30_000;

/**
 * The next offset to fetch from each assigned partition, held in the client's memory (rule C2). A position starts at
 * the committed offset (rule C3). The reset policy applies only if there is none or the position is out of range (rule
 * C4), and it commits nothing (rule C6).
 */
export class Positions {
  #assigned: readonly number[] = [];
  readonly #positions = new Map<number, number>();
  /** Partitions whose position the first poll must look up again. */
  #provisional: readonly number[] = [];
  /** Partitions without a position because `by_duration` found no recent record, with the time of the last lookup. */
  readonly #failedLookups = new Map<number, Instant>();
  /** The partition that the last record came from; the next fetch begins with the one after it. */
  #lastRead = -1;
  /** Null unless the consumer discovers partitions. */
  #metadata: TopicMetadata | null = null;

  constructor(
    readonly fetcher: Fetcher,
    readonly reset: ParsedReset,
    readonly emit: (event: ConsumerEvent) => void,
  ) {}

  get assigned(): readonly number[] {
    return this.#assigned;
  }

  of(partition: number): number | null {
    return this.#positions.get(partition) ?? null;
  }

  /** All positions except the provisional ones. */
  list(): readonly { readonly partition: number; readonly offset: number }[] {
    return this.#assigned.flatMap((partition) => {
      const offset = this.of(partition);
      return offset === null || this.#provisional.includes(partition) ? [] : [{ partition, offset }];
    });
  }

  /** Starts each partition at its committed offset, or else applies the reset policy (rules C3, C4). */
  assign(partitions: readonly number[], now: Instant): void {
    this.clear();
    this.#assigned = partitions;
    for (const partition of partitions) this.#initPosition(partition, now);
  }

  /** Assigns before the first poll, so that a report can show where the consumer would start. */
  assignProvisionally(partitions: readonly number[], now: Instant): void {
    this.assign(partitions, now);
    this.#discover(now);
    this.#provisional = this.#assigned;
  }

  /** Extends a manual assignment to each partition that a metadata refresh shows (rule L11). */
  discoverEvery(milliseconds: number): void {
    this.#metadata = new TopicMetadata(this.fetcher.link, this.fetcher.topic, milliseconds);
  }

  clear(): void {
    this.#assigned = [];
    this.#provisional = [];
    this.#positions.clear();
    this.#failedLookups.clear();
  }

  /** Replaces provisional positions with real ones. */
  poll(now: Instant): void {
    const provisional = this.#provisional;
    this.#provisional = [];
    for (const partition of provisional) this.#initPosition(partition, now);
    this.#discover(now);
  }

  /** See `Consumer.readyPartitions`. */
  readyPartitions(now: Instant): readonly number[] {
    const { topic } = this.fetcher;
    const partitions = this.#assigned.filter((partition) => {
      this.#retryLookupIfDue(partition, now);
      if (this.#failedLookups.has(partition)) return false;
      const position = this.of(partition) ?? this.#moveToCommitted(partition);
      if (position === null) {
        throw new KafkaRefusal(
          'NoOffsetForPartitionException',
          `nothing is committed for ${topic}-${partition} and auto.offset.reset is none`,
        );
      }
      try {
        return this.peek(partition, 1).length > 0;
      } catch (error) {
        if (!(error instanceof KafkaRefusal) || error.code !== 'OFFSET_OUT_OF_RANGE') throw error;
      }
      this.#resetOutOfRange(partition, position, now);
      return this.peek(partition, 1).length > 0;
    });
    const after = partitions.filter((partition) => partition > this.#lastRead);
    return [...after, ...partitions.filter((partition) => !after.includes(partition))];
  }

  /** See `Consumer.peek`. */
  peek(partition: number, max: number): LogRecord[] {
    const position = this.of(partition);
    return position === null ? [] : this.fetcher.records(partition, position, max);
  }

  /** See `Consumer.read`. */
  read(partition: number): LogRecord | null {
    const [record = null] = this.peek(partition, 1);
    if (record) {
      this.#positions.set(partition, record.offset + 1);
      this.#lastRead = partition;
    }
    return record;
  }

  /** See `Consumer.seek`. */
  seek(partition: number, offset: number): void {
    if (offset < 0) throw new KafkaRefusal('IllegalArgumentException', 'seek offset must not be a negative number');
    if (!this.#assigned.includes(partition)) {
      throw new KafkaRefusal(
        'IllegalStateException',
        `No current assignment for partition ${this.fetcher.topic}-${partition}`,
      );
    }
    this.#provisional = this.#provisional.filter((provisional) => provisional !== partition);
    this.#failedLookups.delete(partition);
    this.#positions.delete(partition);
    this.#move(partition, offset, 'seek');
  }

  /** When a consumer waiting in poll next discovers a partition or retries a lookup with success; null if never. */
  nextInstant(now: Instant): Instant | null {
    const found = [...this.#failedLookups].flatMap(([partition, since]) => {
      const at = since + Math.max(1, Math.ceil((now - since) / requestTimeout)) * requestTimeout;
      return this.#offsetForReset(partition, at) === null ? [] : [at];
    });
    if (this.#metadata?.isOutdated()) found.push(this.#metadata.nextRefresh(now));
    return earliest(found);
  }

  /** Accounts for the refreshes and lookups that the consumer made while it waited in poll until `now`. */
  catchUp(now: Instant): void {
    this.#discover(now);
    for (const [partition, since] of this.#failedLookups) {
      const last = since + Math.floor((now - since) / requestTimeout) * requestTimeout;
      if (last === now && last > since) this.#resetPosition(partition, now);
      else this.#failedLookups.set(partition, last);
    }
  }

  /** The old partitions keep their positions, as with a second call of Java's `assign`. */
  #discover(now: Instant): void {
    const known = this.#assigned.length;
    if (!this.#metadata?.refreshIfExpired(now) || this.#metadata.partitions === known) return;
    this.#assigned = Array.from({ length: this.#metadata.partitions }, (_, partition) => partition);
    this.emit({ kind: 'partitions-discovered', partitions: this.#assigned });
    for (const partition of this.#assigned.slice(known)) this.#initPosition(partition, now);
  }

  #retryLookupIfDue(partition: number, now: Instant): void {
    const since = this.#failedLookups.get(partition);
    if (since !== undefined && now >= since + requestTimeout) this.#resetPosition(partition, now);
  }

  #initPosition(partition: number, now: Instant): void {
    if (this.#moveToCommitted(partition) !== null) return;
    if (this.reset.to === 'none') this.#positions.delete(partition);
    else this.#resetPosition(partition, now);
  }

  /** Moves to the committed offset, if any. A partition without a position tries this on every fetch. */
  #moveToCommitted(partition: number): number | null {
    const committed = this.fetcher.committed(partition);
    if (committed !== null) this.#move(partition, committed, 'committed');
    return committed;
  }

  #resetOutOfRange(partition: number, position: number, now: Instant): void {
    if (this.reset.to === 'none') {
      throw new KafkaRefusal(
        'OffsetOutOfRangeException',
        `position ${position} of ${this.fetcher.topic}-${partition} is outside the log and auto.offset.reset is none`,
      );
    }
    this.#resetPosition(partition, now);
  }

  /** If `by_duration` finds no recent record, the partition has no position until a retry finds one (rule C5). */
  #resetPosition(partition: number, now: Instant): void {
    const offset = this.#offsetForReset(partition, now);
    if (offset === null) {
      this.#positions.delete(partition);
      this.#failedLookups.set(partition, now);
    } else {
      this.#failedLookups.delete(partition);
      this.#move(partition, offset, 'reset');
    }
  }

  #offsetForReset(partition: number, now: Instant): number | null {
    const { reset, fetcher } = this;
    if (reset.to === 'none') return null;
    const timestamp = reset.to === 'by_duration' ? Math.max(0, now - reset.duration) : specialTimestamps[reset.to];
    return fetcher.offsetFor(partition, timestamp);
  }

  #move(partition: number, offset: number, cause: PositionCause): void {
    if (this.of(partition) === offset) return;
    this.#positions.set(partition, offset);
    this.emit({ kind: 'position-moved', partition, offset, cause });
  }
}

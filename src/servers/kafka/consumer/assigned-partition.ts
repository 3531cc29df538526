import type { Instant } from '../../../common/base/time.ts';
import type { LogRecord } from '../../../common/model/record.ts';
import { partitionName, type TopicPartition } from '../client/topic-partition.ts';
import { KafkaRejection } from '../errors.ts';
import { specialTimestamps } from '../protocol/list-offsets.ts';
import type { ConsumerEvent, PositionCause } from './consumer-event.ts';
import type { Fetcher, FetchResult, Position } from './fetcher.ts';
import type { ParsedReset } from './offset-reset.ts';

/** `request.timeout.ms`: how long the client waits before it retries an offset lookup that found nothing. */
const requestTimeout = 30_000;

/** Why a fetch returns no records from a partition that may have some. */
export type EmptyPartitionReason = 'paused' | 'pending-offset' | 'transaction' | 'no-leader';

function hasNoLeader(error: unknown): boolean {
  return error instanceof KafkaRejection && ['NOT_LEADER_OR_FOLLOWER', 'OFFSET_NOT_AVAILABLE'].includes(error.code);
}

/**
 * A consumer's state for one assigned partition (rule C2). The position starts at the committed offset (rule C3). The
 * reset policy applies only if there is no committed offset or the position is out of range (rule C4), and it commits
 * nothing (rule C6).
 */
export class AssignedPartition implements TopicPartition {
  readonly fetcher: Fetcher;
  readonly partition: number;
  readonly reset: ParsedReset;
  readonly emit: (event: ConsumerEvent) => void;
  readonly topic: string;
  isPaused = false;
  /** The first poll must look the position up again. */
  isProvisional = false;
  /** What is blocking the position lookup. */
  waitsFor: 'pending-offset' | 'no-leader' | null = null;
  /** The start of the gap before the next record. The gap contains no records visible to this consumer. */
  gapStart = 0;
  #position: Position | null = null;
  /** The leader epoch in which the position was last validated. */
  #leaderEpoch = 0;
  /** The time of the last lookup, if `by_duration` found no recent record. */
  #lookupFailedAt: Instant | null = null;

  constructor(fetcher: Fetcher, partition: number, reset: ParsedReset, emit: (event: ConsumerEvent) => void) {
    this.fetcher = fetcher;
    this.partition = partition;
    this.reset = reset;
    this.emit = emit;
    this.topic = fetcher.topic;
  }

  get position(): Position | null {
    return this.#position;
  }

  /** The partition state that is not in the trace; null if there is none. */
  get fingerprint(): unknown {
    const epoch = Math.max(0, this.#position?.epoch ?? 0);
    const hasEpoch = this.#leaderEpoch > 0 || epoch > 0;
    if (!this.isPaused && !this.waitsFor && !hasEpoch) return null;
    return [partitionName(this), this.isPaused, this.waitsFor, this.#leaderEpoch, this.#position?.epoch];
  }

  /** Starts at the committed offset, or else applies the reset policy, unless `resetOffset` is its result. */
  start(committed: Position | null, now: Instant, resetOffset?: number): void {
    this.waitsFor = null;
    if (committed) this.#move(committed, 'committed');
    else if (resetOffset !== undefined) this.#move({ offset: resetOffset, epoch: -1 }, 'reset');
    else if (this.reset.to === 'none') this.#position = null;
    else this.#resetPosition(now);
  }

  waitForOffset(): void {
    this.waitsFor = 'pending-offset';
    this.#position = null;
  }

  /**
   * Resets the position if it is missing or invalid, and returns whether there is a record to read.
   * @throws KafkaRejection NoOffsetForPartitionException, OffsetOutOfRangeException, LogTruncationException
   */
  isReady(now: Instant): boolean {
    const isLookupDue = this.#lookupFailedAt !== null && now >= this.#lookupFailedAt + requestTimeout;
    if (isLookupDue || this.waitsFor === 'no-leader') this.#resetPosition(now);
    if (this.#lookupFailedAt !== null || this.waitsFor) return false;
    if (!this.#position) this.#moveToCommitted();
    if (this.isPaused) return false;
    try {
      return this.#hasRecord();
    } catch (error) {
      if (!(error instanceof KafkaRejection)) throw error;
      if (error.code === 'FENCED_LEADER_EPOCH') this.#validatePosition(now);
      else if (error.code === 'OFFSET_OUT_OF_RANGE') this.#resetOutOfRange(now);
      else throw error;
      return error.code === 'FENCED_LEADER_EPOCH' ? this.isReady(now) : this.#hasRecord();
    }
  }

  get emptyFetchReason(): EmptyPartitionReason | null {
    if (this.isPaused) return 'paused';
    if (this.waitsFor) return this.waitsFor;
    if (!this.#position) return null;
    const fetched = this.#fetch(1);
    if (!fetched) return 'no-leader';
    return fetched.isHeldBack ? 'transaction' : null;
  }

  peek(maxRecords: number): LogRecord[] {
    return this.#fetch(maxRecords)?.records ?? [];
  }

  read(): LogRecord | null {
    const fetched = this.#fetch(1);
    const record = fetched?.records[0];
    if (!fetched || !record) return null;
    this.#position = fetched.next;
    this.gapStart = record.offset + 1;
    return record;
  }

  /** Moves past markers and aborted records, if nothing else follows. */
  skipUnreadable(): void {
    if (this.isPaused) return;
    try {
      this.#hasRecord();
    } catch (error) {
      // The next poll will hit the same error and handle it.
      if (!(error instanceof KafkaRejection)) throw error;
    }
  }

  seek(offset: number): void {
    this.isProvisional = false;
    this.waitsFor = null;
    this.#lookupFailedAt = null;
    this.#position = null;
    this.#move({ offset, epoch: -1 }, 'seek');
  }

  /** Returns when an offset lookup will next succeed for a consumer waiting in poll; null if never. */
  nextLookup(now: Instant): Instant | null {
    const failedAt = this.#lookupFailedAt;
    if (failedAt === null && this.waitsFor !== 'no-leader') return null;
    const lookupAt = failedAt === null ? now : nextRetryAt(failedAt, now);
    const findsOffset = typeof this.#offsetForReset(lookupAt) === 'number';
    return findsOffset ? lookupAt : null;
  }

  /** Accounts for the lookups that the consumer made while it waited in poll until `now`. */
  catchUp(now: Instant): void {
    if (this.waitsFor === 'no-leader') this.#resetPosition(now);
    const failedAt = this.#lookupFailedAt;
    if (failedAt === null) return;
    const retryCount = Math.floor((now - failedAt) / requestTimeout);
    const lastRetryAt = failedAt + retryCount * requestTimeout;
    if (lastRetryAt === now && lastRetryAt > failedAt) this.#resetPosition(now);
    else this.#lookupFailedAt = lastRetryAt;
  }

  /** Fetches from the current position. Returns null if the partition has no position or no leader. */
  #fetch(maxRecords: number, leaderEpoch = -1): FetchResult | null {
    try {
      return this.#position && this.fetcher.fetch(this.partition, this.#position, maxRecords, leaderEpoch);
    } catch (error) {
      if (hasNoLeader(error)) return null;
      throw error;
    }
  }

  #hasRecord(): boolean {
    const fetched = this.#fetch(1, this.#leaderEpoch);
    if (fetched?.records.length === 0) this.#move(fetched.next, 'skipped');
    return fetched !== null && fetched.records.length > 0;
  }

  /**
   * Looks up the committed offset. With the reset policy `none`, this is retried on every fetch until the partition has
   * a position.
   */
  #moveToCommitted(): void {
    const committed = this.fetcher.startingPoint(this.partition);
    if (committed === 'pending') this.waitForOffset();
    else if (committed) this.#move(committed, 'committed');
    else {
      throw new KafkaRejection(
        'NoOffsetForPartitionException',
        `nothing is committed for ${partitionName(this)} and auto.offset.reset is none`,
      );
    }
  }

  /**
   * Validates the position after a leader change. If the new leader lacks records that were already read, the consumer
   * rewinds to where the logs diverge (rule L12).
   */
  #validatePosition(now: Instant): void {
    const { offset = 0, epoch = -1 } = this.#position ?? {};
    const end = epoch < 0 ? null : this.fetcher.endOfEpoch(this.partition, epoch);
    if (end && end.endOffset < offset) {
      if (this.reset.to === 'none') {
        throw new KafkaRejection(
          'LogTruncationException',
          `the new leader of ${partitionName(this)} lacks records below position ${offset} and auto.offset.reset is none`,
        );
      }
      if (end.endOffset < 0) this.#resetPosition(now);
      else this.#move({ offset: end.endOffset, epoch: end.leaderEpoch }, 'truncated');
    }
    this.#leaderEpoch = this.fetcher.leaderEpoch(this.partition);
  }

  #resetOutOfRange(now: Instant): void {
    if (this.reset.to === 'none') {
      throw new KafkaRejection(
        'OffsetOutOfRangeException',
        `position ${this.#position?.offset} of ${partitionName(this)} is outside the log and auto.offset.reset is none`,
      );
    }
    this.#resetPosition(now);
  }

  /** If `by_duration` finds no recent record, the partition has no position until a retry finds one (rule C5). */
  #resetPosition(now: Instant): void {
    const offset = this.#offsetForReset(now);
    this.#lookupFailedAt = offset === null ? now : null;
    this.waitsFor = offset === 'no-leader' ? offset : null;
    if (typeof offset === 'number') this.#move({ offset, epoch: -1 }, 'reset');
    else this.#position = null;
  }

  #offsetForReset(now: Instant): number | 'no-leader' | null {
    const { reset } = this;
    if (reset.to === 'none') return null;
    const timestamp = reset.to === 'by_duration' ? Math.max(0, now - reset.duration) : specialTimestamps[reset.to];
    try {
      return this.fetcher.offsetFor(this.partition, timestamp);
    } catch (error) {
      if (hasNoLeader(error)) return 'no-leader';
      throw error;
    }
  }

  #move(position: Position, cause: PositionCause): void {
    const { topic, partition } = this;
    const { offset } = position;
    if (this.#position?.offset !== offset) this.emit({ kind: 'position-moved', topic, partition, offset, cause });
    this.#position = position;
    if (cause !== 'skipped') this.gapStart = offset;
  }
}

/** A failed lookup is retried after each `requestTimeout`. Returns the first retry that is not before `now`. */
function nextRetryAt(failedAt: Instant, now: Instant): Instant {
  const retries = Math.max(1, Math.ceil((now - failedAt) / requestTimeout));
  return failedAt + retries * requestTimeout;
}

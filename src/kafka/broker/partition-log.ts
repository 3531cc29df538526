import type { Instant } from '../../base/time.js';
import type { LogRecord, NewRecord } from '../../model/record.js';
import { type TopicConfig, topicSettings } from '../config/broker-config.js';
import { configure } from '../config/settings.js';
import { KafkaRefusal } from '../errors.js';
import { recordBatchBytes } from '../record-size.js';
import { type BatchIdentity, ProducerState } from './producer-state.js';
import { type RetentionCause, type Segment, Segments } from './segments.js';

export interface AppendOptions {
  /** The producer's timestamp. A topic with LogAppendTime ignores it (rule L10). */
  readonly createTime: Instant;
  readonly now: Instant;
  /** Null if the producer is not idempotent. */
  readonly identity: BatchIdentity | null;
}

/** If `duplicate` is true, the batch was a retry and `record` has the original offset (rule P5). */
export interface AppendResult {
  readonly record: LogRecord;
  readonly duplicate: boolean;
}

/**
 * The records of one partition, in append order. Offsets never change and are not reused (rule L1), except after a
 * failover (rule P3). The high watermark equals the log end unless replication is paused (rule L4).
 */
export class PartitionLog {
  #records: LogRecord[] = [];
  #start = 0;
  /** The follower's log end while replication is paused; otherwise null. */
  #followerEnd: number | null = null;
  readonly #producers = new ProducerState();
  readonly #segments: Segments;

  constructor(
    readonly topic: string,
    readonly partition: number,
    readonly config: TopicConfig = configure(topicSettings, {}),
    created: Instant = 0,
  ) {
    this.#segments = new Segments(config, created);
  }

  /** The earliest offset that can be read (rule L3). */
  get start(): number {
    return this.#start;
  }

  /** The offset that the next record will get (rule L4). */
  get end(): number {
    return this.#start + this.#records.length;
  }

  /** One past the last record that consumers may read. */
  get highWatermark(): number {
    return this.#followerEnd ?? this.end;
  }

  /** Oldest first. */
  segments(): readonly Segment[] {
    return this.#segments.list();
  }

  append(record: NewRecord, timestamp: Instant): LogRecord {
    return this.appendBatch(record, { createTime: timestamp, now: timestamp, identity: null }).record;
  }

  /**
   * Appends a batch of one record.
   * @throws KafkaRefusal INVALID_TIMESTAMP for a CreateTime too far in the future, RECORD_LIST_TOO_LARGE above
   * `segment.bytes`, or an error of `ProducerState.checkSequence`.
   */
  appendBatch(record: NewRecord, { createTime, now, identity }: AppendOptions): AppendResult {
    const timestamp = this.#timestamp(createTime, now);
    const bytes = recordBatchBytes(record);
    if (bytes > this.config['segment.bytes']) {
      throw new KafkaRefusal(
        'RECORD_LIST_TOO_LARGE',
        `a batch of ${bytes} bytes does not fit into segment.bytes=${this.config['segment.bytes']} of ${this.#name}`,
      );
    }
    const originalOffset = identity && this.#producers.checkSequence(identity);
    const appended: LogRecord = {
      topic: this.topic,
      partition: this.partition,
      offset: originalOffset ?? this.end,
      key: record.key,
      value: record.value,
      headers: record.headers,
      timestamp,
    };
    if (originalOffset !== null)
      return { record: this.#records[originalOffset - this.#start] ?? appended, duplicate: true };
    this.#segments.write({ offset: appended.offset, bytes, timestamp }, now);
    this.#records.push(appended);
    if (identity) this.#producers.addBatch(identity, appended.offset);
    return { record: appended, duplicate: false };
  }

  /**
   * The record at `offset`; null at or above the high watermark (rule L6).
   * @throws KafkaRefusal OFFSET_OUT_OF_RANGE below the log start or above the log end.
   */
  read(offset: number): LogRecord | null {
    if (offset < this.#start || offset > this.end) {
      throw new KafkaRefusal(
        'OFFSET_OUT_OF_RANGE',
        `offset ${offset} of ${this.#name} is outside the log, which holds ${this.#start} to ${this.end}`,
      );
    }
    return offset < this.highWatermark ? (this.#records[offset - this.#start] ?? null) : null;
  }

  /** The first readable offset whose timestamp is at least `timestamp`, or null (rule L8). */
  offsetForTimestamp(timestamp: Instant): number | null {
    const found = this.#records.find((record) => record.timestamp >= timestamp);
    return found && found.offset < this.highWatermark ? found.offset : null;
  }

  /**
   * Advances the log start to `offset`; never moves it back. The remaining records keep their offsets (rules L1, L3).
   * @throws KafkaRefusal OFFSET_OUT_OF_RANGE above the high watermark.
   */
  deleteBefore(offset: number): void {
    if (offset > this.highWatermark) {
      throw new KafkaRefusal(
        'OFFSET_OUT_OF_RANGE',
        `${this.#name} ends at ${this.highWatermark}; records before ${offset} cannot be deleted`,
      );
    }
    if (offset <= this.#start) return;
    this.#records.splice(0, offset - this.#start);
    this.#start = offset;
    this.#segments.dropBelow(offset);
  }

  /** Applies retention (rules R1 to R5) and returns each move of the log start. */
  deleteOldSegments(now: Instant): { readonly from: number; readonly to: number; readonly cause: RetentionCause }[] {
    return this.#segments.deleteOld(this, now).flatMap(([base, cause]) => {
      const from = this.#start;
      this.deleteBefore(base);
      return from === this.#start ? [] : [{ from, to: this.#start, cause }];
    });
  }

  /** See `Segments.nextDeletion`. */
  nextDeletion(): Instant | null {
    return this.#segments.nextDeletion(this);
  }

  /** The follower stops fetching: the high watermark stays where it is, and acks=all waits (rule P3). */
  pauseReplication(): void {
    this.#followerEnd ??= this.end;
  }

  /** The follower catches up at once. */
  resumeReplication(): void {
    this.#followerEnd = null;
  }

  /**
   * Promotes the follower to leader. Unreplicated records are lost, and their offsets will be reused.
   * @returns the number of lost records.
   */
  failOver(): number {
    const end = this.highWatermark;
    const lost = this.#records.slice(end - this.#start);
    const size = (records: readonly LogRecord[]) => records.reduce((sum, record) => sum + recordBatchBytes(record), 0);
    this.#records = this.#records.slice(0, end - this.#start);
    this.#segments.truncate(
      end,
      // Later segments are dropped whole, so subtract only the lost records of this segment.
      ({ base }) => size(lost.filter(({ offset }) => offset < this.#segmentEnd(base))),
      ({ base }) =>
        this.#records
          .filter(({ offset }) => offset >= base)
          .map((record) => ({ offset: record.offset, timestamp: record.timestamp, bytes: 0 })),
    );
    this.#producers.truncate(end);
    this.#followerEnd = null;
    return lost.length;
  }

  /** The records from the log start to the log end. */
  records(): readonly LogRecord[] {
    return this.#records;
  }

  get #name(): string {
    return `${this.topic}-${this.partition}`;
  }

  #segmentEnd(base: number): number {
    const next = this.segments().find((segment) => segment.base > base);
    return next?.base ?? Number.POSITIVE_INFINITY;
  }

  #timestamp(createTime: Instant, now: Instant): Instant {
    if (this.config['message.timestamp.type'] === 'LogAppendTime') return now;
    const maxAhead = this.config['message.timestamp.after.max.ms'];
    if (createTime - now > maxAhead)
      throw new KafkaRefusal(
        'INVALID_TIMESTAMP',
        `a CreateTime may lie at most ${maxAhead} ms after the broker's clock`,
      );
    return createTime;
  }
}

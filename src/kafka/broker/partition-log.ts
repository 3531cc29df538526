import type { Instant } from '../../base/time.js';
import { OffsetLog } from '../../model/offset-log.js';
import { type TopicConfig, topicSettings } from '../config/broker-config.js';
import { configure } from '../config/settings.js';
import { KafkaRefusal } from '../errors.js';
import { batchBytes } from '../protocol/batch-size.js';
import { lastOffsetOf, maxTimestampOf, type RecordBatch } from '../protocol/record-batch.js';
import { type BatchPlace, ProducerState } from './producer-state.js';
import { type RetentionCause, type Segment, type SegmentEntry, Segments } from './segments.js';

export interface AppendResult extends BatchPlace {
  /** The batch as the log holds it. Null for a retry, which gets the place of the original (rule P5). */
  readonly stored: RecordBatch | null;
}

/**
 * The batches of one partition, in append order. Offsets never change and are not reused (rule L1), except after a
 * failover (rule P3), and they may have gaps. The high watermark equals the log end unless replication is
 * paused (rule L4).
 */
export class PartitionLog {
  readonly producers = new ProducerState();
  readonly #log = new OffsetLog<RecordBatch>(({ baseOffset }) => baseOffset, lastOffsetOf);
  readonly #segments: Segments;
  #leaderEpoch = 0;

  constructor(
    readonly topic: string,
    readonly partition: number,
    readonly config: TopicConfig = configure(topicSettings, {}),
    created: Instant = 0,
  ) {
    this.#segments = new Segments(config, created);
  }

  /** The earliest offset that a consumer may ask for (rule L3). */
  get start(): number {
    return this.#log.start;
  }

  /** The offset that the next record will get (rule L4). */
  get end(): number {
    return this.#log.end;
  }

  /** Consumers read only below this offset. */
  get highWatermark(): number {
    return this.#log.highWatermark;
  }

  /** The follower's log end while replication is paused; otherwise null. */
  get followerEnd(): number | null {
    return this.#log.followerEnd;
  }

  /** The number of failovers. */
  get leaderEpoch(): number {
    return this.#leaderEpoch;
  }

  /** Oldest first. The first batch may have records below the log start. */
  batches(): readonly RecordBatch[] {
    return this.#log.entries;
  }

  /** Oldest first. */
  segments(): readonly Segment[] {
    return this.#segments.list();
  }

  /**
   * Gives the batch its offsets and, under LogAppendTime, its timestamps (rule L10).
   * @throws KafkaRefusal INVALID_TIMESTAMP for a CreateTime too far in the future, RECORD_LIST_TOO_LARGE above
   * `segment.bytes`, or an error of `ProducerState.checkSequence`.
   */
  append(batch: RecordBatch, now: Instant, clientId = ''): AppendResult {
    const stored: RecordBatch = { ...this.#withTimestamps(batch, now), baseOffset: this.end };
    const entry = segmentEntryOf(stored);
    const limit = this.config['segment.bytes'];
    if (entry.bytes > limit) {
      const message = `a batch of ${entry.bytes} bytes does not fit into segment.bytes=${limit} of ${this.#name}`;
      throw new KafkaRefusal('RECORD_LIST_TOO_LARGE', message);
    }
    const original = this.producers.checkSequence(stored);
    if (original) return { ...original, stored: null };
    this.#segments.write(entry, now);
    this.#log.append(stored);
    this.producers.addBatch(stored, clientId);
    return { baseOffset: stored.baseOffset, lastOffset: lastOffsetOf(stored), timestamp: entry.timestamp, stored };
  }

  /** The batch that spans `offset`, or else the next one; undefined if it is not below the high watermark. */
  readableFrom(offset: number): RecordBatch | undefined {
    const batch = this.#log.firstFrom(offset);
    return batch && lastOffsetOf(batch) < this.highWatermark ? batch : undefined;
  }

  /** The records that consumers can read, without their content. */
  *readableRecords(): Generator<{ readonly offset: number; readonly timestamp: Instant }> {
    for (const { baseOffset, records } of this.#log.entries) {
      for (const { offsetDelta, timestamp } of records) {
        const offset = baseOffset + offsetDelta;
        if (offset >= this.start && offset < this.highWatermark) yield { offset, timestamp };
      }
    }
  }

  /** Advances the log start to `offset`, at most to the high watermark, and never moves it back (rule L3). */
  deleteBefore(offset: number): void {
    const start = Math.min(offset, this.highWatermark);
    if (start <= this.start) return;
    this.#log.deleteBefore(start);
    this.#segments.dropBelow(start);
  }

  /** Applies retention (rules R1 to R5) and returns each move of the log start. */
  deleteOldSegments(now: Instant): { readonly from: number; readonly to: number; readonly cause: RetentionCause }[] {
    return this.#segments.deleteOld(this, now).flatMap(([base, cause]) => {
      const from = this.start;
      this.deleteBefore(base);
      return from === this.start ? [] : [{ from, to: this.start, cause }];
    });
  }

  /** See `Segments.nextDeletion`. */
  nextDeletion(): Instant | null {
    return this.#segments.nextDeletion(this);
  }

  /** The follower stops fetching: the high watermark stays where it is, and acks=all waits (rule P3). */
  pauseReplication(): void {
    this.#log.pauseReplication();
  }

  /** The follower catches up at once. */
  resumeReplication(): void {
    this.#log.resumeReplication();
  }

  /** Promotes the follower to leader. Unreplicated records are lost, and their offsets will be reused. */
  failOver(): void {
    const end = this.highWatermark;
    const lost = this.#log.truncate(end).map(segmentEntryOf);
    this.#segments.truncate(end, lost, (base) => this.#log.between(base).map(maxTimestampOf));
    this.producers.truncate(end);
    this.#log.resumeReplication();
    this.#leaderEpoch++;
  }

  get #name(): string {
    return `${this.topic}-${this.partition}`;
  }

  #withTimestamps(batch: RecordBatch, now: Instant): RecordBatch {
    if (this.config['message.timestamp.type'] === 'LogAppendTime') {
      const records = batch.records.map((record) => ({ ...record, timestamp: now }));
      return { ...batch, timestampType: 'LogAppendTime', records };
    }
    const maxAhead = this.config['message.timestamp.after.max.ms'];
    if (maxTimestampOf(batch) - now <= maxAhead) return batch;
    throw new KafkaRefusal('INVALID_TIMESTAMP', `a CreateTime may lie at most ${maxAhead} ms after the broker's clock`);
  }
}

function segmentEntryOf(batch: RecordBatch): SegmentEntry {
  return { offset: batch.baseOffset, bytes: batchBytes(batch), timestamp: maxTimestampOf(batch) };
}

import type { Instant } from '../../base/time.js';
import { OffsetLog } from '../../model/offset-log.js';
import { type TopicConfig, topicSettings } from '../config/broker-config.js';
import { configure } from '../config/settings.js';
import { KafkaRefusal } from '../errors.js';
import { batchBytes } from '../protocol/batch-size.js';
import { LazyBatch, lastOffsetOf, maxTimestampOf, type RecordBatch } from '../protocol/record-batch.js';
import { LeaderEpochs } from './leader-epochs.js';
import { type BatchPlace, ProducerState } from './producer-state.js';
import { type RetentionCause, type Segment, type SegmentEntry, Segments } from './segments.js';

export interface AppendResult extends BatchPlace {
  /** The batch as the log holds it. Null for a retry, which gets the place of the original (rule P5). */
  readonly stored: RecordBatch | null;
}

export interface RecordPlace {
  readonly offset: number;
  readonly timestamp: Instant;
}

/** A batch with what a lookup needs, so that none has to read records or walk the log. */
interface Entry extends SegmentEntry {
  readonly batch: RecordBatch;
  /** The bytes of the batches before it, from any origin. */
  readonly position: number;
  /** No timestamp up to here is larger. */
  readonly newest: Instant;
}

/**
 * The batches of one partition, in append order. Offsets never change and are not reused (rule L1), except after a
 * failover (rule P3), and they may have gaps. The high watermark equals the log end unless replication is
 * paused (rule L4).
 */
export class PartitionLog {
  readonly producers = new ProducerState();
  readonly epochs = new LeaderEpochs();
  /** Called after each change that a waiting request may see. */
  readonly watchers = new Set<() => void>();
  readonly #log = new OffsetLog<Entry>(firstOffsetIn, lastOffsetIn);
  readonly #segments: Segments;
  #isClosed = false;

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

  /** `read_committed` consumers read only below this offset (rule L5). */
  get lastStableOffset(): number {
    return this.highWatermark;
  }

  /** The follower's log end while replication is paused; otherwise null. */
  get followerEnd(): number | null {
    return this.#log.followerEnd;
  }

  /** Whether the topic has been deleted. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  get size(): { readonly batches: number; readonly bytes: number } {
    const { entries } = this.#log;
    return { batches: entries.length, bytes: endPositionOf(entries.at(-1)) - (entries[0]?.position ?? 0) };
  }

  /** Oldest first. The first batch may have records below the log start. */
  batches(): readonly RecordBatch[] {
    return this.#log.entries.map(({ batch }) => batch);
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
    const leaderEpoch = this.epochs.current;
    const stored = {
      ...this.#withTimestamps(batch, now),
      baseOffset: this.end,
      ...(leaderEpoch > 0 && { leaderEpoch }),
    };
    const entry = entryOf(stored, this.#log.entries.at(-1));
    const limit = this.config['segment.bytes'];
    if (entry.bytes > limit) {
      const message = `a batch of ${entry.bytes} bytes does not fit into segment.bytes=${limit} of ${this.#name}`;
      throw new KafkaRefusal('RECORD_LIST_TOO_LARGE', message);
    }
    const original = this.producers.checkSequence(stored);
    if (original) return { ...original, stored: null };
    // Records without a timestamp age from their append (`LogSegment.largestTimestamp`).
    this.#segments.write(entry.timestamp === -1 ? { ...entry, timestamp: now } : entry, now);
    this.#log.append(entry);
    this.producers.addBatch(entry.batch, clientId);
    this.#changed();
    return { baseOffset: stored.baseOffset, lastOffset: lastOffsetOf(stored), timestamp: entry.timestamp, stored };
  }

  /** The whole batches from `offset` to the high watermark that fit in `maxBytes`. */
  read(offset: number, maxBytes: number, firstAlwaysFits: boolean): { batches: RecordBatch[]; bytes: number } {
    const batches: RecordBatch[] = [];
    let bytes = 0;
    for (let entry = this.#readableFrom(offset); entry; entry = this.#readableFrom(lastOffsetIn(entry) + 1)) {
      if (bytes + entry.bytes > maxBytes && !(firstAlwaysFits && bytes === 0)) break;
      batches.push(entry.batch);
      bytes += entry.bytes;
    }
    return { batches, bytes };
  }

  /** The size of the batches from `offset` to the high watermark, up to `maxBytes` or the size of the first. */
  readableBytes(offset: number, maxBytes: number): number {
    const first = this.#readableFrom(offset);
    if (!first) return 0;
    const end = this.#log.firstFrom(this.highWatermark)?.position ?? endPositionOf(this.#log.entries.at(-1));
    return Math.min(end - first.position, Math.max(maxBytes, first.bytes));
  }

  /** The first readable record with this timestamp or a later one. */
  firstRecordSince(timestamp: Instant): RecordPlace | null {
    const { entries } = this.#log;
    for (let index = this.#log.countBelow(timestamp, ({ newest }) => newest); index < entries.length; index++) {
      const entry = entries[index] as Entry;
      if (entry.timestamp < timestamp) continue;
      const record = this.#readableRecords(entry).find((each) => each.timestamp >= timestamp);
      if (record) return record;
    }
    return null;
  }

  /** The first of the readable records with the largest timestamp. */
  newestRecord(): RecordPlace | null {
    const { entries } = this.#log;
    const known = this.firstRecordSince(Math.max(0, entries.at(-1)?.newest ?? 0));
    if (known) return known;
    // That record is deleted or not replicated.
    let newest = -1;
    for (const entry of entries) {
      const isWhole = entry.offset >= this.start && lastOffsetIn(entry) < this.highWatermark;
      for (const { timestamp } of isWhole ? [entry] : this.#readableRecords(entry))
        newest = Math.max(newest, timestamp);
    }
    return newest < 0 ? null : this.firstRecordSince(newest);
  }

  /** Advances the log start to `offset`, at most to the high watermark, and never moves it back (rule L3). */
  deleteBefore(offset: number): void {
    const start = Math.min(offset, this.highWatermark);
    if (start <= this.start) return;
    this.#log.deleteBefore(start);
    this.#segments.dropBelow(start);
    this.#changed();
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
    this.#changed();
  }

  /** Promotes the follower to leader. Unreplicated records are lost, and their offsets will be reused. */
  failOver(): void {
    const end = this.highWatermark;
    const lost = this.#log.truncate(end);
    this.#segments.truncate(end, lost, (base) => this.#log.between(base).map(({ timestamp }) => timestamp));
    this.producers.truncate(end);
    this.#log.resumeReplication();
    this.epochs.begin(end);
    this.#changed();
  }

  close(): void {
    this.#isClosed = true;
    this.#changed();
  }

  #changed(): void {
    for (const watcher of this.watchers) watcher();
  }

  /** The entry that spans `offset`, or else the next one; undefined if it is not below the high watermark. */
  #readableFrom(offset: number): Entry | undefined {
    const entry = this.#log.firstFrom(offset);
    return entry && lastOffsetIn(entry) < this.highWatermark ? entry : undefined;
  }

  #readableRecords({ batch: { baseOffset, records } }: Entry): RecordPlace[] {
    return records
      .map(({ offsetDelta, timestamp }) => ({ offset: baseOffset + offsetDelta, timestamp }))
      .filter(({ offset }) => offset >= this.start && offset < this.highWatermark);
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
    if (maxTimestampOf(batch) - now <= maxAhead) return { ...batch, timestampType: 'CreateTime' };
    throw new KafkaRefusal('INVALID_TIMESTAMP', `a CreateTime may lie at most ${maxAhead} ms after the broker's clock`);
  }
}

function entryOf(stored: RecordBatch, previous: Entry | undefined): Entry {
  const batch = stored.encoded ? new LazyBatch(stored, stored.encoded) : stored;
  const timestamp = maxTimestampOf(batch);
  const newest = Math.max(previous?.newest ?? timestamp, timestamp);
  return {
    batch,
    offset: batch.baseOffset,
    bytes: batchBytes(batch),
    timestamp,
    position: endPositionOf(previous),
    newest,
  };
}

function firstOffsetIn({ offset }: Entry): number {
  return offset;
}

function lastOffsetIn({ batch }: Entry): number {
  return lastOffsetOf(batch);
}

function endPositionOf(entry: Entry | undefined): number {
  return entry ? entry.position + entry.bytes : 0;
}

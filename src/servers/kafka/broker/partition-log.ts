import type { Instant } from '../../../common/base/time.ts';
import { type TopicConfig, topicSettings } from '../config/broker-config.ts';
import { configure } from '../config/settings.ts';
import { KafkaRejection } from '../errors.ts';
import { lastOffsetOf, maxTimestampOf, type RecordBatch } from '../protocol/record-batch.ts';
import { type BatchEntry, BatchLog, type OffsetAndTimestamp, type StoredBatch } from './batch-log.ts';
import type { TransactionName } from './broker-event.ts';
import { LeaderEpochs } from './leader-epochs.ts';
import { type BatchMetadata, ProducerState } from './producer-state.ts';
import type { ReplicaSet } from './replicas/replica-set.ts';
import { type RetentionCause, type Segment, Segments } from './segments.ts';
import { TransactionIndex } from './transactions/transaction-index.ts';

export interface AppendResult extends BatchMetadata {
  /** The stored batch. Null for a retry, which gets the offsets of the original (rule P5). */
  readonly stored: RecordBatch | null;
}

/**
 * The batches of one partition, in append order. Offsets never change and are not reused (rule L1), except after a
 * failover (rule P3), and they may have gaps. The high watermark equals the log end unless replication holds
 * it back (rule L4). With several replicas, this is the leader's log.
 */
export class PartitionLog {
  readonly topic: string;
  readonly partition: number;
  readonly producers = new ProducerState();
  readonly epochs = new LeaderEpochs();
  readonly transactions = new TransactionIndex();
  /** Null unless the topic declares its replicas. */
  replicas: ReplicaSet | null = null;
  /** Everything below this offset has been compacted. */
  cleanedUntil = 0;
  /** Called after each change that could complete a delayed request. */
  readonly watchers = new Set<() => void>();
  readonly #log = new BatchLog();
  readonly #segments: Segments;
  #isClosed = false;

  constructor(
    topic: string,
    partition: number,
    config: TopicConfig = configure(topicSettings, {}),
    created: Instant = 0,
  ) {
    this.topic = topic;
    this.partition = partition;
    this.#segments = new Segments(config, created);
  }

  get config(): TopicConfig {
    return this.#segments.config;
  }

  set config(config: TopicConfig) {
    this.#segments.config = config;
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
    return Math.min(this.firstUnstableOffset ?? Number.POSITIVE_INFINITY, this.highWatermark);
  }

  /** The first offset of the oldest transaction that is open or has an unreplicated marker; null if there is none. */
  get firstUnstableOffset(): number | null {
    const first = this.transactions.firstUnstableOffset(this.highWatermark);
    return first === null ? null : Math.max(first, this.#log.at(this.start)?.offset ?? this.start);
  }

  /** Whether the partition has no leader. */
  get isOffline(): boolean {
    return this.replicas?.leader === null;
  }

  /** Where replication holds the high watermark; null while it follows the log end. */
  get followerEnd(): number | null {
    return this.#log.followerEnd;
  }

  /** Whether the topic has been deleted. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  get size(): { readonly batches: number; readonly bytes: number } {
    return this.#log.size;
  }

  /** Returns the batches, oldest first. The first batch may have records below the log start. */
  batches(): readonly RecordBatch[] {
    return this.#log.entries.map(({ batch }) => batch);
  }

  /** Returns the batches that overlap the offset range [from, to). */
  between(from: number, to?: number): readonly BatchEntry[] {
    return this.#log.between(from, to);
  }

  /** Returns the segments, oldest first. */
  segments(): readonly Segment[] {
    return this.#segments.list();
  }

  /**
   * Gives the batch its offsets and, under LogAppendTime, its timestamps (rule L10).
   * @throws KafkaRejection INVALID_TIMESTAMP for a CreateTime too far in the future, RECORD_LIST_TOO_LARGE above
   * `segment.bytes`, or an error of `ProducerState.checkSequence`.
   */
  append(batch: RecordBatch, now: Instant, clientId = '', transaction?: TransactionName): AppendResult {
    const leaderEpoch = this.epochs.current;
    const stored = {
      ...this.#withTimestamps(batch, now),
      baseOffset: this.end,
      ...(leaderEpoch > 0 && { leaderEpoch }),
    };
    const entry = this.#log.nextEntry({ batch: stored, transaction });
    const limit = this.config['segment.bytes'];
    if (entry.bytes > limit && !batch.marker) {
      const message = `a batch of ${entry.bytes} bytes does not fit into segment.bytes=${limit} of ${this.#name}`;
      throw new KafkaRejection('RECORD_LIST_TOO_LARGE', message);
    }
    const original = batch.marker ? null : this.producers.checkSequence(stored);
    if (original) return { ...original, stored: null };
    if (!batch.isTransactional && this.transactions.isOpen(batch.producerId))
      throw new KafkaRejection('INVALID_TXN_STATE', 'the producer has an open transaction in this partition');
    this.#write(entry, clientId, now);
    return { baseOffset: stored.baseOffset, lastOffset: lastOffsetOf(stored), timestamp: entry.timestamp, stored };
  }

  /** Returns the complete batches in [offset, limit) that fit in `maxBytes`. */
  read(offset: number, maxBytes: number, allowsOversizedFirst: boolean, limit = this.highWatermark) {
    return this.#log.read(offset, limit, maxBytes, allowsOversizedFirst);
  }

  /** See `BatchLog.readableBytes`. */
  readableBytes(offset: number, maxBytes: number, limit = this.highWatermark): number {
    return this.#log.readableBytes(offset, limit, maxBytes);
  }

  firstRecordSince(timestamp: Instant): OffsetAndTimestamp | null {
    return this.#log.firstRecordSince(timestamp);
  }

  newestRecord(): OffsetAndTimestamp | null {
    return this.#log.newestRecord();
  }

  /** Advances the log start to `offset`, at most to the high watermark, and never moves it back (rule L3). */
  deleteBefore(offset: number): void {
    const start = Math.min(offset, this.highWatermark);
    if (start <= this.start) return;
    this.#log.deleteBefore(start);
    this.#segments.dropBelow(start);
    this.transactions.forgetBelow(start);
    this.#notifyWatchers();
  }

  /** Applies retention (rules R1 to R5) and returns each move of the log start. */
  deleteOldSegments(now: Instant): { readonly from: number; readonly to: number; readonly cause: RetentionCause }[] {
    return this.#segments.deleteOld(this, now).flatMap(({ base, cause }) => {
      const from = this.start;
      this.deleteBefore(base);
      return from === this.start ? [] : [{ from, to: this.start, cause }];
    });
  }

  /** See `Segments.nextDeletion`. */
  nextDeletion(): Instant | null {
    return this.#segments.nextDeletion(this);
  }

  /** Replaces the segments below `offset` with the batches that survived compaction. */
  replaceBelow(offset: number, keptBatches: readonly StoredBatch[]): void {
    this.#log.replaceBelow(offset, keptBatches);
    this.#segments.mergeBelow(offset, (from, to) => this.#log.between(from, to));
    this.cleanedUntil = offset;
  }

  /** Pins the high watermark. Pass null to let it follow the log end. */
  holdHighWatermark(offset: number | null): void {
    this.#log.pinHighWatermark(offset);
    this.#notifyWatchers();
  }

  /** The follower stops fetching: the high watermark stays where it is, and acks=all waits (rule P3). */
  pauseReplication(): void {
    this.#log.pauseReplication();
  }

  get isReplicationPaused(): boolean {
    return this.#log.followerEnd !== null;
  }

  /** The follower catches up at once. */
  resumeReplication(): void {
    this.holdHighWatermark(null);
  }

  /** Promotes the follower to leader. Unreplicated records are lost, and their offsets will be reused. */
  failOver(): void {
    this.truncate(this.highWatermark);
    this.epochs.begin(this.end);
    this.holdHighWatermark(null);
  }

  /** Truncates the log at `end`, and returns the lost batches. */
  truncate(end: number): readonly StoredBatch[] {
    const lost = this.#log.truncate(end);
    this.#segments.truncate(end, lost, (base) => this.#log.between(base).map(({ timestamp }) => timestamp));
    this.cleanedUntil = Math.min(this.cleanedUntil, end);
    this.epochs.truncate(end);
    const batches = this.batches();
    const batchesToReplay = this.replicas ? batches : batches.filter((batch) => batch.isTransactional);
    this.producers.truncate(end, batchesToReplay);
    if (lost.some(({ batch }) => batch.isTransactional)) this.transactions.truncate(end, batches);
    return lost;
  }

  /** Appends a batch that a new leader retained from an earlier epoch, at its original offsets. */
  restore(stored: StoredBatch, now: Instant): void {
    this.epochs.restore(stored.batch.leaderEpoch ?? 0, stored.batch.baseOffset);
    const unknownClientId = '';
    this.#write(this.#log.nextEntry(stored), unknownClientId, now);
  }

  close(): void {
    this.#isClosed = true;
    this.#notifyWatchers();
  }

  #notifyWatchers(): void {
    for (const watcher of this.watchers) watcher();
  }

  #write(entry: BatchEntry, clientId: string, now: Instant): void {
    // Records without a timestamp use their append time for retention (`LogSegment.largestTimestamp`).
    const hasNoTimestamp = entry.timestamp === -1;
    this.#segments.write(hasNoTimestamp ? { ...entry, timestamp: now } : entry, now);
    this.#log.append(entry);
    this.producers.addBatch(entry.batch, clientId);
    this.transactions.add(entry.batch);
    this.#notifyWatchers();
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
    throw new KafkaRejection(
      'INVALID_TIMESTAMP',
      `a CreateTime may lie at most ${maxAhead} ms after the broker's clock`,
    );
  }
}

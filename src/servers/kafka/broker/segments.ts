import type { Instant } from '../../../common/base/time.js';
import type { TopicConfig } from '../config/broker-config.js';

/** One file of a partition's log. Retention deletes whole segments (rule R1). */
export interface Segment {
  readonly base: number;
  readonly created: Instant;
  readonly bytes: number;
  /** Null while the segment is empty. */
  readonly firstTimestamp: Instant | null;
  readonly largestTimestamp: Instant | null;
}

/** A batch: its base offset, its size and its largest timestamp. */
export interface SegmentEntry {
  readonly offset: number;
  readonly bytes: number;
  readonly timestamp: Instant;
}

export type RetentionCause = 'retention-time' | 'retention-size';

/** The segments of one partition, oldest first. There is always at least one, and the last is the active segment. */
export class Segments {
  #list: Segment[];

  constructor(
    readonly config: TopicConfig,
    created: Instant,
  ) {
    this.#list = [emptySegment(0, created)];
  }

  list(): readonly Segment[] {
    return this.#list;
  }

  /** The total size. Records below the log start count until their segment is dropped. */
  get bytes(): number {
    return this.#list.reduce((sum, segment) => sum + segment.bytes, 0);
  }

  /** Appends to the active segment, after rolling it if it is too full or too old (`LogSegment.shouldRoll`). */
  write(entry: SegmentEntry, now: Instant): void {
    if (this.#shouldRoll(entry, now)) this.#roll(entry.offset, now);
    this.#list[this.#list.length - 1] = withEntry(this.#activeSegment(), entry);
  }

  /** Drops the segments that are entirely below `start`. */
  dropBelow(start: number): void {
    const first = this.#list.findLastIndex(({ base }) => base <= start);
    if (first > 0) this.#list = this.#list.slice(first);
  }

  /**
   * Truncates the log at `end`. `timestampsFrom` returns the timestamps of the remaining batches, starting at an
   * offset.
   */
  truncate(end: number, lost: readonly SegmentEntry[], timestampsFrom: (base: number) => readonly Instant[]): void {
    const remaining = this.#list.filter(({ base }, index) => base < end || index === 0);
    const last = remaining.at(-1);
    if (!last) return;
    // Later segments are dropped whole, so subtract only the lost batches of this one.
    const nextBase = this.#list[remaining.length]?.base ?? Number.POSITIVE_INFINITY;
    const timestamps = timestampsFrom(last.base);
    this.#list = remaining.with(-1, {
      ...last,
      base: Math.min(last.base, end),
      bytes: lost.reduce((rest, { offset, bytes }) => (offset < nextBase ? rest - bytes : rest), last.bytes),
      firstTimestamp: timestamps[0] ?? null,
      largestTimestamp: timestamps.length > 0 ? timestamps.reduce((one, other) => Math.max(one, other)) : null,
    });
  }

  /**
   * After compaction, merges adjacent segments below `end` whose combined size before compaction fit in one segment
   * (`Cleaner.groupSegmentsBySize`). `entriesIn` returns the remaining batches between two offsets.
   */
  mergeBelow(end: number, entriesIn: (from: number, to: number) => readonly SegmentEntry[]): void {
    const firsts: Segment[] = [];
    let bytes = Number.POSITIVE_INFINITY;
    for (const segment of this.#list.filter(({ base }) => base < end)) {
      bytes += segment.bytes;
      if (bytes <= this.config['segment.bytes']) continue;
      firsts.push(segment);
      bytes = segment.bytes;
    }
    const merged = firsts.map(({ base, created }, index) =>
      entriesIn(base, firsts[index + 1]?.base ?? end).reduce(withEntry, emptySegment(base, created)),
    );
    this.#list = [...merged, ...this.#list.filter(({ base }) => base >= end)];
  }

  /**
   * Applies retention by size, then by time (`UnifiedLog.deleteOldSegments`). Deletes from the oldest segment up to the
   * first that must stay, and nothing at or above the high watermark. A deleted active segment is replaced with an
   * empty one (rule R4).
   * @returns the log's new base offset and the cause, for each deletion.
   */
  deleteOld(log: { readonly end: number; readonly highWatermark: number }, now: Instant): [number, RetentionCause][] {
    if (!this.#hasDeletePolicy) return [];
    const causes = ['retention-size', 'retention-time'] as const;
    return causes.flatMap((cause): [number, RetentionCause][] => {
      const count = this.#countDeletable(log, cause === 'retention-size' ? this.#tooLarge() : this.#tooOld(now));
      if (count === 0) return [];
      if (count === this.#list.length) this.#roll(log.end, now);
      this.#list = this.#list.slice(count);
      return [[this.#list[0]?.base ?? log.end, cause]];
    });
  }

  /** The earliest time at which `deleteOld` would delete a segment, possibly in the past; null for never. */
  nextDeletion(log: { readonly end: number; readonly highWatermark: number }): Instant | null {
    if (!this.#hasDeletePolicy) return null;
    if (this.#countDeletable(log, this.#tooLarge()) > 0) return Number.NEGATIVE_INFINITY;
    // Compaction can leave a segment without batches.
    const oldest = this.#list[0]?.largestTimestamp ?? (this.#list.length > 1 ? this.#list[0]?.created : null) ?? null;
    const retention = this.config['retention.ms'];
    if (oldest === null || retention < 0 || log.highWatermark < (this.#list[1]?.base ?? log.end)) return null;
    return oldest + retention + 1;
  }

  get #hasDeletePolicy(): boolean {
    return this.config['cleanup.policy'] !== 'compact';
  }

  #countDeletable(
    log: { readonly end: number; readonly highWatermark: number },
    shouldDelete: (segment: Segment) => boolean,
  ): number {
    let count = 0;
    for (const [index, segment] of this.#list.entries()) {
      const next = this.#list[index + 1];
      const isLastAndEmpty = !next && segment.bytes === 0;
      if (log.highWatermark < (next?.base ?? log.end) || isLastAndEmpty || !shouldDelete(segment)) break;
      count++;
    }
    return count;
  }

  /** Age counts from the segment's largest record timestamp, not from the time of the append (rule R2). */
  #tooOld(now: Instant): (segment: Segment) => boolean {
    const retention = this.config['retention.ms'];
    return ({ largestTimestamp, created }) => retention >= 0 && now - (largestTimestamp ?? created) > retention;
  }

  /** Matches while at least `retention.bytes` would remain (rule R3). Call the predicate once per segment, in order. */
  #tooLarge(): (segment: Segment) => boolean {
    const limit = this.config['retention.bytes'];
    if (limit < 0) return () => false;
    let excess = this.bytes - limit;
    return ({ bytes }) => {
      if (excess - bytes < 0) return false;
      excess -= bytes;
      return true;
    };
  }

  #shouldRoll({ bytes, timestamp }: SegmentEntry, now: Instant): boolean {
    const { bytes: size, firstTimestamp, created } = this.#activeSegment();
    const age = firstTimestamp === null ? now - created : timestamp - firstTimestamp;
    const { 'segment.ms': longest, 'max.compaction.lag.ms': lag, 'cleanup.policy': policy } = this.config;
    const maxAge = policy === 'delete' ? longest : Math.min(longest, lag);
    return size > this.config['segment.bytes'] - bytes || (size > 0 && age > maxAge);
  }

  /** Starts a new segment, unless the active one already starts at `base` and so is empty. */
  #roll(base: number, now: Instant): void {
    if (this.#activeSegment().base !== base) this.#list.push(emptySegment(base, now));
  }

  #activeSegment(): Segment {
    return this.#list.at(-1) ?? emptySegment(0, 0);
  }
}

function emptySegment(base: number, created: Instant): Segment {
  return { base, created, bytes: 0, firstTimestamp: null, largestTimestamp: null };
}

function withEntry(segment: Segment, { bytes, timestamp }: SegmentEntry): Segment {
  return {
    ...segment,
    bytes: segment.bytes + bytes,
    firstTimestamp: segment.firstTimestamp ?? timestamp,
    largestTimestamp: Math.max(segment.largestTimestamp ?? timestamp, timestamp),
  };
}

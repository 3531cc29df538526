import type { Instant } from '../../../common/base/time.ts';
import type { TopicConfig } from '../config/broker-config.ts';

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

interface Deletion {
  /** The log's base offset after the deletion. */
  readonly base: number;
  readonly cause: RetentionCause;
}

/** The segments of one partition, oldest first. There is always at least one, and the last is the active segment. */
export class Segments {
  config: TopicConfig;
  #segments: Segment[];

  constructor(config: TopicConfig, created: Instant) {
    this.config = config;
    this.#segments = [emptySegment(0, created)];
  }

  list(): readonly Segment[] {
    return this.#segments;
  }

  /** The total size. Records below the log start count until their segment is dropped. */
  get bytes(): number {
    return this.#segments.reduce((sum, segment) => sum + segment.bytes, 0);
  }

  /** Appends to the active segment, after rolling it if it is too full or too old (`LogSegment.shouldRoll`). */
  write(entry: SegmentEntry, now: Instant): void {
    if (this.#shouldRoll(entry, now)) this.#roll(entry.offset, now);
    this.#segments[this.#segments.length - 1] = withEntry(this.#activeSegment(), entry);
  }

  /** Drops the segments that are entirely below `start`. */
  dropBelow(start: number): void {
    const first = this.#segments.findLastIndex(({ base }) => base <= start);
    if (first > 0) this.#segments = this.#segments.slice(first);
  }

  /**
   * Truncates the log at `end`. `timestampsFrom` returns the timestamps of the remaining batches, starting at an
   * offset.
   */
  truncate(end: number, lost: readonly SegmentEntry[], timestampsFrom: (base: number) => readonly Instant[]): void {
    const remaining = this.#segments.filter(({ base }, index) => base < end || index === 0);
    const last = remaining.at(-1);
    if (!last) return;
    // Later segments are dropped whole, so subtract only the lost batches of this one.
    const nextBase = this.#segments[remaining.length]?.base ?? Number.POSITIVE_INFINITY;
    const lostBytes = lost.filter(({ offset }) => offset < nextBase).reduce((sum, { bytes }) => sum + bytes, 0);
    const timestamps = timestampsFrom(last.base);
    this.#segments = remaining.with(-1, {
      ...last,
      base: Math.min(last.base, end),
      bytes: last.bytes - lostBytes,
      firstTimestamp: timestamps[0] ?? null,
      largestTimestamp: timestamps.length > 0 ? timestamps.reduce((one, other) => Math.max(one, other)) : null,
    });
  }

  /**
   * After compaction, merges adjacent segments below `end` whose combined size before compaction fit in one segment
   * (`Cleaner.groupSegmentsBySize`). `entriesIn` returns the remaining batches between two offsets.
   */
  mergeBelow(end: number, entriesIn: (from: number, to: number) => readonly SegmentEntry[]): void {
    const groupStarts: Segment[] = [];
    // Infinity makes the first segment start a group.
    let bytes = Number.POSITIVE_INFINITY;
    for (const segment of this.#segments.filter(({ base }) => base < end)) {
      bytes += segment.bytes;
      if (bytes <= this.config['segment.bytes']) continue;
      groupStarts.push(segment);
      bytes = segment.bytes;
    }
    const merged = groupStarts.map(({ base, created }, index) =>
      entriesIn(base, groupStarts[index + 1]?.base ?? end).reduce(withEntry, emptySegment(base, created)),
    );
    this.#segments = [...merged, ...this.#segments.filter(({ base }) => base >= end)];
  }

  /**
   * Applies retention by size, then by time (`UnifiedLog.deleteOldSegments`). Deletes from the oldest segment up to the
   * first that must stay, and nothing at or above the high watermark. A deleted active segment is replaced with an
   * empty one (rule R4).
   */
  deleteOld(log: { readonly end: number; readonly highWatermark: number }, now: Instant): Deletion[] {
    if (!this.#hasDeletePolicy) return [];
    const causes = ['retention-size', 'retention-time'] as const;
    return causes.flatMap((cause): Deletion[] => {
      const count = this.#countDeletable(
        log,
        cause === 'retention-size' ? this.#createSizeCheck() : this.#createAgeCheck(now),
      );
      if (count === 0) return [];
      if (count === this.#segments.length) this.#roll(log.end, now);
      this.#segments = this.#segments.slice(count);
      return [{ base: this.#segments[0]?.base ?? log.end, cause }];
    });
  }

  /** The earliest time at which `deleteOld` would delete a segment, possibly in the past; null for never. */
  nextDeletion(log: { readonly end: number; readonly highWatermark: number }): Instant | null {
    if (!this.#hasDeletePolicy) return null;
    if (this.#countDeletable(log, this.#createSizeCheck()) > 0) return Number.NEGATIVE_INFINITY;
    const [first, second] = this.#segments;
    if (!first) return null;
    // Compaction can leave a closed segment without batches. An empty active segment is never deleted.
    const closedSegmentCreatedAt = second ? first.created : null;
    const ageStartsAt = first.largestTimestamp ?? closedSegmentCreatedAt;
    const retention = this.config['retention.ms'];
    const isReplicated = log.highWatermark >= (second?.base ?? log.end);
    if (ageStartsAt === null || retention < 0 || !isReplicated) return null;
    return ageStartsAt + retention + 1;
  }

  get #hasDeletePolicy(): boolean {
    return this.config['cleanup.policy'] !== 'compact';
  }

  #countDeletable(
    log: { readonly end: number; readonly highWatermark: number },
    shouldDelete: (segment: Segment) => boolean,
  ): number {
    let count = 0;
    for (const [index, segment] of this.#segments.entries()) {
      const next = this.#segments[index + 1];
      const isLastAndEmpty = !next && segment.bytes === 0;
      const isReplicated = log.highWatermark >= (next?.base ?? log.end);
      if (!isReplicated || isLastAndEmpty || !shouldDelete(segment)) break;
      count++;
    }
    return count;
  }

  /** Age counts from the segment's largest record timestamp, not from the time of the append (rule R2). */
  #createAgeCheck(now: Instant): (segment: Segment) => boolean {
    const retention = this.config['retention.ms'];
    return ({ largestTimestamp, created }) => retention >= 0 && now - (largestTimestamp ?? created) > retention;
  }

  /** Matches while at least `retention.bytes` would remain (rule R3). Call the predicate once per segment, in order. */
  #createSizeCheck(): (segment: Segment) => boolean {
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
    const {
      'segment.ms': segmentMs,
      'max.compaction.lag.ms': maxCompactionLag,
      'cleanup.policy': policy,
    } = this.config;
    const maxAge = policy === 'delete' ? segmentMs : Math.min(segmentMs, maxCompactionLag);
    const isFull = size > this.config['segment.bytes'] - bytes;
    const isTooOld = size > 0 && age > maxAge;
    return isFull || isTooOld;
  }

  /** Starts a new segment, unless the active one already starts at `base` and so is empty. */
  #roll(base: number, now: Instant): void {
    if (this.#activeSegment().base !== base) this.#segments.push(emptySegment(base, now));
  }

  #activeSegment(): Segment {
    return this.#segments.at(-1) ?? emptySegment(0, 0);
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

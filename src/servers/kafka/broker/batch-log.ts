import type { Instant } from '../../../common/base/time.ts';
import { OffsetLog } from '../../../common/model/offset-log.ts';
import { batchBytes } from '../protocol/batch-size.ts';
import { LazyBatch, lastOffsetOf, maxTimestampOf, type RecordBatch } from '../protocol/record-batch.ts';
import type { TransactionName } from './broker-event.ts';
import type { SegmentEntry } from './segments.ts';

export interface OffsetAndTimestamp {
  readonly offset: number;
  readonly timestamp: Instant;
}

export interface StoredBatch {
  readonly batch: RecordBatch;
  readonly transaction?: TransactionName | undefined;
}

/** A batch with precomputed index fields, so that lookups do not have to read records or scan the log. */
export interface BatchEntry extends StoredBatch, SegmentEntry {
  /** The total size of the preceding batches. The origin is arbitrary, so only differences are meaningful. */
  readonly position: number;
  /** An upper bound for all timestamps up to and including this batch. */
  readonly maxTimestampSoFar: Instant;
}

/** Stores a partition's batches, with lookups by offset and timestamp. */
export class BatchLog extends OffsetLog<BatchEntry> {
  constructor() {
    super(({ offset }) => offset, lastOffsetIn);
  }

  get size(): { readonly batches: number; readonly bytes: number } {
    const { entries } = this;
    return { batches: entries.length, bytes: endPositionOf(entries.at(-1)) - (entries[0]?.position ?? 0) };
  }

  /** Builds the entry for appending `stored` to the log. */
  nextEntry(stored: StoredBatch): BatchEntry {
    return buildEntry(stored, this.entries.at(-1));
  }

  /** Replaces the batches below `offset` with `keptBatches`. */
  replaceBelow(offset: number, keptBatches: readonly StoredBatch[]): void {
    const entries: BatchEntry[] = [];
    for (const stored of [...keptBatches, ...this.between(offset)]) entries.push(buildEntry(stored, entries.at(-1)));
    this.replace(entries);
  }

  /** Returns the complete batches in [offset, limit) that fit in `maxBytes`. */
  read(offset: number, limit: number, maxBytes: number, allowsOversizedFirst: boolean) {
    const batches: RecordBatch[] = [];
    let bytes = 0;
    let entry = this.#findFirstEntry(offset, limit);
    while (entry) {
      const fits = bytes + entry.bytes <= maxBytes || (allowsOversizedFirst && bytes === 0);
      if (!fits) break;
      batches.push(entry.batch);
      bytes += entry.bytes;
      entry = this.#findFirstEntry(lastOffsetIn(entry) + 1, limit);
    }
    return { batches, bytes };
  }

  /**
   * Returns the size of the batches in [offset, limit), capped at `maxBytes` or the first batch's size, whichever is
   * larger.
   */
  readableBytes(offset: number, limit: number, maxBytes: number): number {
    const first = this.#findFirstEntry(offset, limit);
    if (!first) return 0;
    const end = this.firstFrom(limit)?.position ?? endPositionOf(this.entries.at(-1));
    return Math.min(end - first.position, Math.max(maxBytes, first.bytes));
  }

  /** The first readable record with this timestamp or a later one. A marker counts as a record. */
  firstRecordSince(timestamp: Instant): OffsetAndTimestamp | null {
    const { entries } = this;
    const firstIndex = this.countBelow(timestamp, ({ maxTimestampSoFar }) => maxTimestampSoFar);
    for (let index = firstIndex; index < entries.length; index++) {
      const entry = entries[index] as BatchEntry;
      if (entry.timestamp < timestamp) continue;
      const record = this.#readableRecords(entry).find((record) => record.timestamp >= timestamp);
      if (record) return record;
    }
    return null;
  }

  /** The first of the readable records with the largest timestamp. */
  newestRecord(): OffsetAndTimestamp | null {
    const { entries } = this;
    const largestTimestamp = Math.max(0, entries.at(-1)?.maxTimestampSoFar ?? 0);
    const indexedNewest = this.firstRecordSince(largestTimestamp);
    if (indexedNewest) return indexedNewest;
    // The record with the largest timestamp is deleted or not replicated, so scan the readable ones.
    let newest = -1;
    for (const entry of entries) {
      const isFullyReadable = entry.offset >= this.start && lastOffsetIn(entry) < this.highWatermark;
      const isEmptied = !entry.batch.encoded && entry.batch.records.length === 0;
      const candidates = isFullyReadable && !isEmptied ? [entry] : this.#readableRecords(entry);
      for (const { timestamp } of candidates) newest = Math.max(newest, timestamp);
    }
    return newest < 0 ? null : this.firstRecordSince(newest);
  }

  /** The entry that spans `offset`, or else the next one; undefined if it is not below `limit`. */
  #findFirstEntry(offset: number, limit: number): BatchEntry | undefined {
    const entry = this.firstFrom(offset);
    return entry && lastOffsetIn(entry) < limit ? entry : undefined;
  }

  #readableRecords({ batch }: BatchEntry): OffsetAndTimestamp[] {
    const records = batch.marker ? [{ offsetDelta: 0, timestamp: batch.marker.timestamp }] : batch.records;
    return records
      .map(({ offsetDelta, timestamp }) => ({ offset: batch.baseOffset + offsetDelta, timestamp }))
      .filter(({ offset }) => offset >= this.start && offset < this.highWatermark);
  }
}

function buildEntry({ batch: inputBatch, transaction }: StoredBatch, previous: BatchEntry | undefined): BatchEntry {
  const batch =
    inputBatch.encoded && !(inputBatch instanceof LazyBatch)
      ? new LazyBatch(inputBatch, inputBatch.encoded)
      : inputBatch;
  const timestamp = maxTimestampOf(batch);
  const maxTimestampSoFar = Math.max(previous?.maxTimestampSoFar ?? timestamp, timestamp);
  const position = endPositionOf(previous);
  return {
    batch,
    transaction,
    offset: batch.baseOffset,
    bytes: batchBytes(batch),
    timestamp,
    position,
    maxTimestampSoFar,
  };
}

function lastOffsetIn({ batch }: BatchEntry): number {
  return lastOffsetOf(batch);
}

function endPositionOf(entry: BatchEntry | undefined): number {
  return entry ? entry.position + entry.bytes : 0;
}

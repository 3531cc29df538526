import type { Instant } from '../../../common/base/time.ts';
import type { TransactionOutcome } from './transactions.ts';

export interface BatchRecord {
  /** The record's offset minus the batch's `baseOffset`. */
  readonly offsetDelta: number;
  readonly timestamp: Instant;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | null }[];
}

/** The fields that an idempotent producer sets. Any other producer leaves them at -1. */
export interface BatchIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
}

export const noProducer: BatchIdentity = { producerId: -1, producerEpoch: -1, baseSequence: -1 };

/** A batch as a real client encoded it, possibly compressed. */
export interface EncodedBatch {
  readonly bytes: Uint8Array;
  readRecords(): readonly BatchRecord[];
  /** Encodes the part of this batch that survived compaction. */
  rewrite(batch: RecordBatch): EncodedBatch;
}

/** The control record that ends a producer's transaction in one partition. */
interface TransactionMarker {
  readonly outcome: TransactionOutcome;
  readonly timestamp: Instant;
}

/** A batch of message format v2. Compaction removes records from it but keeps `lastOffsetDelta`. */
export interface RecordBatch extends BatchIdentity {
  /** Assigned by the broker. */
  readonly baseOffset: number;
  readonly lastOffsetDelta: number;
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  readonly records: readonly BatchRecord[];
  readonly isTransactional?: boolean;
  /** A batch with a marker takes one offset and has no `records`. */
  readonly marker?: TransactionMarker;
  /** Set by compaction: from this time on, it may remove the batch's tombstones or its marker (rule R8). */
  readonly deleteHorizon?: Instant | undefined;
  /** The header data that remains after compaction removes all records. */
  readonly emptied?: { readonly timestamp: Instant; readonly wasMarker: boolean };
  /** The leader epoch in which the broker appended it; absent for 0. */
  readonly leaderEpoch?: number;
  /** The log stores these bytes instead of `records`, which would use many times more memory. */
  readonly encoded?: EncodedBatch;
}

export function lastOffsetOf({ baseOffset, lastOffsetDelta }: RecordBatch): number {
  return baseOffset + lastOffsetDelta;
}

/** Whether the batch is a marker, or was one before compaction. */
export function isControl({ marker, emptied }: RecordBatch): boolean {
  return marker !== undefined || emptied?.wasMarker === true;
}

/** The timestamp to which the records' timestamp deltas are relative. */
export function baseTimestampOf(batch: RecordBatch): Instant {
  // Kafka stores the delete horizon in the base timestamp field.
  if (batch.deleteHorizon !== undefined) return batch.deleteHorizon;
  const firstRecord = batch.marker ?? batch.records[0];
  return firstRecord?.timestamp ?? -1;
}

/**
 * Returns the records as encoded on the wire. A marker's key holds its type, and its value holds the coordinator epoch,
 * which is always 0 here.
 */
export function toWireRecords({ marker, records }: RecordBatch): readonly BatchRecord[] {
  if (!marker) return records;
  // Both start with an int16 version. The type is an int16, and the epoch an int32.
  const key = Uint8Array.of(0, 0, 0, marker.outcome === 'commit' ? 1 : 0);
  return [{ offsetDelta: 0, timestamp: marker.timestamp, key, value: new Uint8Array(6), headers: [] }];
}

/** Returns the batch's largest timestamp, or -1 if it has no records. */
export function maxTimestampOf(batch: RecordBatch): Instant {
  if (batch instanceof LazyBatch) return batch.maxTimestamp;
  const header = batch.marker ?? batch.emptied;
  if (header) return header.timestamp;
  const { records } = batch;
  return records.reduce((max, { timestamp }) => Math.max(max, timestamp), records[0]?.timestamp ?? -1);
}

/** A stored batch that decodes its records on every access. */
export class LazyBatch implements RecordBatch {
  readonly encoded: EncodedBatch;
  readonly baseOffset: number;
  readonly lastOffsetDelta: number;
  readonly timestampType: RecordBatch['timestampType'];
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly isTransactional: boolean;
  readonly deleteHorizon: Instant | undefined;
  readonly leaderEpoch: number;
  readonly maxTimestamp: Instant;

  constructor(batch: RecordBatch, encoded: EncodedBatch) {
    this.encoded = encoded;
    this.baseOffset = batch.baseOffset;
    this.lastOffsetDelta = batch.lastOffsetDelta;
    this.timestampType = batch.timestampType;
    this.producerId = batch.producerId;
    this.producerEpoch = batch.producerEpoch;
    this.baseSequence = batch.baseSequence;
    this.isTransactional = batch.isTransactional ?? false;
    this.deleteHorizon = batch.deleteHorizon;
    this.leaderEpoch = batch.leaderEpoch ?? 0;
    this.maxTimestamp = maxTimestampOf(batch);
  }

  get records(): readonly BatchRecord[] {
    const records = this.encoded.readRecords();
    if (this.timestampType === 'CreateTime') return records;
    return records.map((record) => ({ ...record, timestamp: this.maxTimestamp }));
  }
}

import type { Instant } from '../../base/time.js';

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

/** An uncompressed batch of message format v2. Compaction removes records from it but keeps `lastOffsetDelta`. */
export interface RecordBatch extends BatchIdentity {
  /** The broker sets it. */
  readonly baseOffset: number;
  readonly lastOffsetDelta: number;
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  readonly records: readonly BatchRecord[];
}

export function lastOffsetOf({ baseOffset, lastOffsetDelta }: RecordBatch): number {
  return baseOffset + lastOffsetDelta;
}

/** -1 for a batch without records. */
export function maxTimestampOf({ records }: RecordBatch): Instant {
  return records.reduce((max, { timestamp }) => Math.max(max, timestamp), records[0]?.timestamp ?? -1);
}

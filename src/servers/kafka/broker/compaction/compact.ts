// One round of compaction (rules R7, R8, R11, `Cleaner.cleanInto`).

import type { Instant } from '../../../../common/base/time.js';
import {
  type BatchRecord,
  isControl,
  lastOffsetOf,
  maxTimestampOf,
  type RecordBatch,
} from '../../protocol/record-batch.js';
import type { StoredBatch } from '../batch-log.js';
import type { CompactionCause } from '../broker-event.js';
import type { PartitionLog } from '../partition-log.js';

interface Removal {
  readonly offset: number;
  readonly cause: CompactionCause;
}

/** `spent` is a marker whose transaction had no batches left when the round started. */
type BatchStatus = 'plain' | 'aborted' | 'spent';

/** Maps each byte to a distinct character, so that binary keys can be compared as strings. */
const keyDecoder = new TextDecoder('latin1');

/** Compacts the segments below `end`, and returns the removed entries. */
export function compact(log: PartitionLog, end: number, now: Instant): Removal[] {
  const entries = log.between(log.start, end);
  const statuses = classifyBatches(log, entries, end);
  const latest = new Map<string, number>();
  for (const [index, { batch }] of entries.entries()) {
    if (statuses[index] === 'aborted' || lastOffsetOf(batch) < log.cleanedUntil) continue;
    for (const { key, offsetDelta } of batch.records)
      if (key) latest.set(keyDecoder.decode(key), batch.baseOffset + offsetDelta);
  }
  const removed: Removal[] = [];
  const horizon = now + log.config['delete.retention.ms'];
  const kept = entries.flatMap(({ batch, transaction }, index): StoredBatch[] => {
    const round = { latest, removed, now, horizon, status: statuses[index] ?? 'plain' };
    const rest = batch.marker ? cleanMarker(batch, round) : cleanRecords(batch, round);
    // An empty batch is kept if it holds a producer's last sequence number, or marks the end of the cleaned range for
    // consumers.
    if (!rest && !log.producers.isLast(batch) && lastOffsetOf(batch) + 1 !== end) return [];
    return [{ batch: rest ?? toEmptyBatch(batch), transaction }];
  });
  log.transactions.forget(new Set(entries.flatMap(({ offset }, index) => (statuses[index] === 'spent' ? offset : []))));
  log.replaceBelow(end, kept);
  return removed.filter(({ offset }) => offset >= log.start);
}

/**
 * Classifies batches by tracking transactions through the log, like a `read_committed` consumer
 * (`CleanedTransactionMetadata`).
 */
function classifyBatches(log: PartitionLog, entries: readonly StoredBatch[], end: number): BatchStatus[] {
  const ahead = log.transactions.abortedIn(log.start, end).sort((one, other) => other.firstOffset - one.firstOffset);
  const aborting = new Set<number>();
  const withBatches = new Set<number>();
  return entries.map(({ batch }) => {
    for (let next = ahead.at(-1); next && next.firstOffset <= lastOffsetOf(batch); next = ahead.at(-1)) {
      aborting.add(next.producerId);
      ahead.pop();
    }
    const { producerId } = batch;
    if (!batch.isTransactional) return 'plain';
    if (isControl(batch)) {
      aborting.delete(producerId);
      return withBatches.delete(producerId) ? 'plain' : 'spent';
    }
    withBatches.add(producerId);
    return aborting.has(producerId) ? 'aborted' : 'plain';
  });
}

interface CompactionRound {
  /** The last offset of each key in the dirty part. */
  readonly latest: ReadonlyMap<string, number>;
  readonly removed: Removal[];
  readonly now: Instant;
  /** The delete horizon for batches that do not have one yet. */
  readonly horizon: Instant;
  readonly status: BatchStatus;
}

function cleanMarker(batch: RecordBatch, { status, removed, now, horizon }: CompactionRound): RecordBatch | null {
  if (status !== 'spent') return batch;
  if (batch.deleteHorizon === undefined) return { ...batch, deleteHorizon: horizon };
  if (now < batch.deleteHorizon) return batch;
  removed.push({ offset: batch.baseOffset, cause: 'marker' });
  return null;
}

/** Compacts a batch's records. Returns null if none remain. */
function cleanRecords(
  batch: RecordBatch,
  { latest, status, removed, now, horizon }: CompactionRound,
): RecordBatch | null {
  const findRemovalCause = ({ key, value }: BatchRecord, offset: number): CompactionCause | null => {
    if (status === 'aborted') return 'aborted';
    if (key && offset < (latest.get(keyDecoder.decode(key)) ?? offset)) return 'superseded';
    return value === null && now >= (batch.deleteHorizon ?? Number.POSITIVE_INFINITY) ? 'tombstone' : null;
  };
  const all = batch.records;
  const records = all.filter((record) => {
    const offset = batch.baseOffset + record.offsetDelta;
    const cause = findRemovalCause(record, offset);
    if (cause) removed.push({ offset, cause });
    return cause === null;
  });
  if (records.length === 0) return null;
  const deleteHorizon = batch.deleteHorizon ?? (records.some(({ value }) => value === null) ? horizon : undefined);
  if (records.length === all.length && deleteHorizon === batch.deleteHorizon) return batch;
  const rest = { ...copyHeader(batch), deleteHorizon, records };
  return batch.encoded ? { ...rest, encoded: batch.encoded.rewrite(rest) } : rest;
}

function toEmptyBatch(batch: RecordBatch): RecordBatch {
  return {
    ...copyHeader(batch),
    records: [],
    emptied: { timestamp: maxTimestampOf(batch), wasMarker: isControl(batch) },
  };
}

function copyHeader(batch: RecordBatch): Omit<RecordBatch, 'records'> {
  const { baseOffset, lastOffsetDelta, timestampType, producerId, producerEpoch, baseSequence } = batch;
  const { isTransactional = false, leaderEpoch = 0 } = batch;
  return {
    baseOffset,
    lastOffsetDelta,
    timestampType,
    producerId,
    producerEpoch,
    baseSequence,
    isTransactional,
    leaderEpoch,
  };
}

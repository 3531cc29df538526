// One round of compaction (rules R7, R8, R11, `Cleaner.cleanInto`).

import type { Instant } from '../../../../common/base/time.ts';
import {
  type BatchRecord,
  isControl,
  lastOffsetOf,
  maxTimestampOf,
  type RecordBatch,
} from '../../protocol/record-batch.ts';
import type { StoredBatch } from '../batch-log.ts';
import type { CompactionCause } from '../broker-event.ts';
import type { PartitionLog } from '../partition-log.ts';

interface Removal {
  readonly offset: number;
  readonly cause: CompactionCause;
}

/** An `orphaned-marker` is one whose transaction had no batches left when the round started. */
type BatchStatus = 'plain' | 'aborted' | 'orphaned-marker';

/** Maps each byte to a distinct character, so that binary keys can be compared as strings. */
const keyDecoder = new TextDecoder('latin1');

/** Compacts the segments below `end`, and returns the removed entries. */
export function compact(log: PartitionLog, end: number, now: Instant): Removal[] {
  const entries = log.between(log.start, end);
  const statuses = classifyBatches(log, entries, end);
  const lastOffsetByKey = new Map<string, number>();
  for (const [index, { batch }] of entries.entries()) {
    if (statuses[index] === 'aborted' || lastOffsetOf(batch) < log.cleanedUntil) continue;
    for (const { key, offsetDelta } of batch.records)
      if (key) lastOffsetByKey.set(keyDecoder.decode(key), batch.baseOffset + offsetDelta);
  }
  const removed: Removal[] = [];
  const horizon = now + log.config['delete.retention.ms'];
  const keptBatches = entries.flatMap(({ batch, transaction }, index): StoredBatch[] => {
    const round = { lastOffsetByKey, removed, now, horizon, status: statuses[index] ?? 'plain' };
    const cleanedBatch = batch.marker ? cleanMarker(batch, round) : cleanRecords(batch, round);
    if (cleanedBatch) return [{ batch: cleanedBatch, transaction }];
    // An empty batch is kept if it holds a producer's last sequence number, or marks the end of the cleaned range for
    // consumers.
    const keepsEmptyBatch = log.producers.isLatestOfProducer(batch) || lastOffsetOf(batch) + 1 === end;
    return keepsEmptyBatch ? [{ batch: toEmptyBatch(batch), transaction }] : [];
  });
  const orphanedMarkers = entries.filter((_, index) => statuses[index] === 'orphaned-marker');
  log.transactions.forget(new Set(orphanedMarkers.map(({ offset }) => offset)));
  log.replaceBelow(end, keptBatches);
  return removed.filter(({ offset }) => offset >= log.start);
}

/**
 * Classifies batches by tracking transactions through the log, like a `read_committed` consumer
 * (`CleanedTransactionMetadata`).
 */
function classifyBatches(log: PartitionLog, entries: readonly StoredBatch[], end: number): BatchStatus[] {
  // A stack, with the transaction that starts first on top.
  const upcomingAborts = log.transactions
    .abortedIn(log.start, end)
    .sort((one, other) => other.firstOffset - one.firstOffset);
  const abortedProducers = new Set<number>();
  const producersWithBatches = new Set<number>();
  return entries.map(({ batch }) => {
    let nextAbort = upcomingAborts.at(-1);
    while (nextAbort && nextAbort.firstOffset <= lastOffsetOf(batch)) {
      abortedProducers.add(nextAbort.producerId);
      upcomingAborts.pop();
      nextAbort = upcomingAborts.at(-1);
    }
    const { producerId } = batch;
    if (!batch.isTransactional) return 'plain';
    if (isControl(batch)) {
      abortedProducers.delete(producerId);
      const hadBatches = producersWithBatches.delete(producerId);
      return hadBatches ? 'plain' : 'orphaned-marker';
    }
    producersWithBatches.add(producerId);
    return abortedProducers.has(producerId) ? 'aborted' : 'plain';
  });
}

interface CompactionRound {
  /** The last offset of each key in the dirty part. */
  readonly lastOffsetByKey: ReadonlyMap<string, number>;
  readonly removed: Removal[];
  readonly now: Instant;
  /** The delete horizon for batches that do not have one yet. */
  readonly horizon: Instant;
  readonly status: BatchStatus;
}

function cleanMarker(batch: RecordBatch, { status, removed, now, horizon }: CompactionRound): RecordBatch | null {
  if (status !== 'orphaned-marker') return batch;
  if (batch.deleteHorizon === undefined) return { ...batch, deleteHorizon: horizon };
  if (now < batch.deleteHorizon) return batch;
  removed.push({ offset: batch.baseOffset, cause: 'marker' });
  return null;
}

/** Compacts a batch's records. Returns null if none remain. */
function cleanRecords(
  batch: RecordBatch,
  { lastOffsetByKey, status, removed, now, horizon }: CompactionRound,
): RecordBatch | null {
  const findRemovalCause = ({ key, value }: BatchRecord, offset: number): CompactionCause | null => {
    if (status === 'aborted') return 'aborted';
    const lastOffsetOfKey = key ? lastOffsetByKey.get(keyDecoder.decode(key)) : undefined;
    if (lastOffsetOfKey !== undefined && offset < lastOffsetOfKey) return 'superseded';
    const isPastHorizon = batch.deleteHorizon !== undefined && now >= batch.deleteHorizon;
    return value === null && isPastHorizon ? 'tombstone' : null;
  };
  const originalRecords = batch.records;
  const records = originalRecords.filter((record) => {
    const offset = batch.baseOffset + record.offsetDelta;
    const cause = findRemovalCause(record, offset);
    if (cause) removed.push({ offset, cause });
    return cause === null;
  });
  if (records.length === 0) return null;
  const hasTombstone = records.some(({ value }) => value === null);
  const deleteHorizon = batch.deleteHorizon ?? (hasTombstone ? horizon : undefined);
  if (records.length === originalRecords.length && deleteHorizon === batch.deleteHorizon) return batch;
  const cleanedBatch = { ...copyHeader(batch), deleteHorizon, records };
  return batch.encoded ? { ...cleanedBatch, encoded: batch.encoded.rewrite(cleanedBatch) } : cleanedBatch;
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

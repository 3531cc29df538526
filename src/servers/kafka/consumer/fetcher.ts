import type { Instant } from '../../../common/base/time.ts';
import type { LogRecord } from '../../../common/model/record.ts';
import { type BrokerLink, singleEntry } from '../client/broker-link.ts';
import { KafkaRejection } from '../errors.ts';
import { batchHeaderBytes } from '../protocol/batch-size.ts';
import { type FetchedPartition, isolationLevels } from '../protocol/fetch.ts';
import { specialTimestamps } from '../protocol/list-offsets.ts';
import type { EpochEnd } from '../protocol/offset-for-leader-epoch.ts';
import { lastOffsetOf, type RecordBatch } from '../protocol/record-batch.ts';
import { toLogRecord } from '../protocol/record-text.ts';

/** The next offset to read, and the leader epoch of the batch before it; -1 if the client has not seen that batch. */
export interface Position {
  readonly offset: number;
  readonly epoch: number;
}

export interface FetchResult {
  readonly records: LogRecord[];
  /**
   * The position after the last record if `maxRecords` records were returned; otherwise the position after all readable
   * data.
   */
  readonly next: Position;
  /** Whether an open transaction hides more records. */
  readonly isHeldBack: boolean;
}

/** Reads the records and offsets of one topic from the broker. It keeps no state and never waits. */
export class Fetcher {
  readonly link: BrokerLink;
  readonly group: string;
  readonly topic: string;
  readonly isolationLevel: number;

  constructor(
    link: BrokerLink,
    group: string,
    topic: string,
    isolationLevel: number = isolationLevels.read_uncommitted,
  ) {
    this.link = link;
    this.group = group;
    this.topic = topic;
    this.isolationLevel = isolationLevel;
  }

  /** The group's committed offset; null if there is none. */
  committed(partition: number): number | null {
    const { committedOffset } = this.#fetchOffset(partition, { requireStable: false });
    return committedOffset < 0 ? null : committedOffset;
  }

  /** Where a consumer starts. It is `pending` while an open transaction has an offset for the partition (rule X7). */
  startingPoint(partition: number): Position | 'pending' | null {
    const { committedOffset, committedLeaderEpoch, errorCode } = this.#fetchOffset(partition, { requireStable: true });
    if (errorCode === 'UNSTABLE_OFFSET_COMMIT') return 'pending';
    return committedOffset < 0 ? null : { offset: committedOffset, epoch: committedLeaderEpoch };
  }

  /**
   * Looks up the offset for a timestamp. Returns null if all records are older (rule L8).
   * @throws KafkaRejection UNKNOWN_TOPIC_OR_PARTITION, or another error if the partition has no leader.
   */
  offsetFor(partitionIndex: number, timestamp: Instant): number | null {
    const topics = [{ name: this.topic, partitions: [{ partitionIndex, timestamp }] }];
    const reply = this.link.request('ListOffsets', { isolationLevel: this.isolationLevel, topics });
    const { errorCode, offset } = singleEntry(singleEntry(reply.topics).partitions);
    if (errorCode) throw new KafkaRejection(errorCode, `${this.topic} has no partition ${partitionIndex}`);
    return offset < 0 ? null : offset;
  }

  logStart(partition: number): number {
    return this.offsetFor(partition, specialTimestamps.earliest) ?? 0;
  }

  /** Returns an epoch's end offset in the leader's log (rule L12). */
  endOfEpoch(partition: number, leaderEpoch: number): EpochEnd {
    const topics = [{ topic: this.topic, partitions: [{ partition, leaderEpoch, currentLeaderEpoch: -1 }] }];
    return singleEntry(singleEntry(this.link.request('OffsetForLeaderEpoch', { topics }).topics).partitions);
  }

  leaderEpoch(partition: number): number {
    const { topics } = this.link.request('Metadata', { topics: [{ name: this.topic }] });
    return singleEntry(topics).partitions[partition]?.leaderEpoch ?? 0;
  }

  /**
   * Up to `maxRecords` records from a position on, without markers and, for `read_committed`, aborted records (rules
   * L5, L7).
   * @throws KafkaRejection OFFSET_OUT_OF_RANGE, FENCED_LEADER_EPOCH, or an error of a partition without a leader.
   */
  fetch(partition: number, from: Position, maxRecords: number, leaderEpoch = -1): FetchResult {
    const records: LogRecord[] = [];
    let position = from;
    while (records.length < maxRecords) {
      // Every batch is larger than its header, so this limit never returns more batches than the number of records
      // needed.
      const maxBytes = (maxRecords - records.length) * batchHeaderBytes;
      const reply = this.#fetch(partition, position.offset, maxBytes, leaderEpoch);
      if (reply.errorCode)
        throw new KafkaRejection(
          reply.errorCode,
          `cannot fetch offset ${position.offset} of ${this.topic}-${partition}`,
        );
      if (reply.records.length === 0) {
        const readsCommitted = this.isolationLevel === isolationLevels.read_committed;
        const isHeldBack = readsCommitted && Math.max(position.offset, reply.lastStableOffset) < reply.highWatermark;
        return { records, next: position, isHeldBack };
      }
      for (const batch of reply.records) {
        const epoch = batch.leaderEpoch ?? 0;
        const visibleRecords = isAborted(batch, reply) ? [] : batch.records;
        for (const record of visibleRecords) {
          const offset = batch.baseOffset + record.offsetDelta;
          if (offset < from.offset) continue;
          records.push(toLogRecord(this.topic, partition, batch, record));
          if (records.length === maxRecords) return { records, next: { offset: offset + 1, epoch }, isHeldBack: false };
        }
        position = { offset: lastOffsetOf(batch) + 1, epoch };
      }
    }
    return { records, next: position, isHeldBack: false };
  }

  #fetchOffset(partition: number, { requireStable }: { readonly requireStable: boolean }) {
    const topics = [{ name: this.topic, partitionIndexes: [partition] }];
    const { groups } = this.link.request('OffsetFetch', { requireStable, groups: [{ groupId: this.group, topics }] });
    const group = singleEntry(groups);
    return singleEntry(singleEntry(group.topics).partitions);
  }

  #fetch(partition: number, fetchOffset: number, maxBytes: number, currentLeaderEpoch: number): FetchedPartition {
    const { topic, isolationLevel } = this;
    const topics = [
      { topic, partitions: [{ partition, currentLeaderEpoch, fetchOffset, partitionMaxBytes: maxBytes }] },
    ];
    const { responses } = this.link.request('Fetch', { maxWaitMs: 0, minBytes: 1, maxBytes, isolationLevel, topics });
    return singleEntry(singleEntry(responses).partitions);
  }
}

/** An aborted transaction spans from its first offset to its producer's next marker. */
function isAborted(batch: RecordBatch, { abortedTransactions, records: batches }: FetchedPartition): boolean {
  if (!batch.isTransactional || !abortedTransactions?.length) return false;
  const { producerId, baseOffset } = batch;
  const previousMarker = batches.findLast(
    (candidate) => candidate.marker && candidate.producerId === producerId && candidate.baseOffset < baseOffset,
  );
  const previousMarkerOffset = previousMarker?.baseOffset ?? -1;
  return abortedTransactions.some(
    ({ producerId: id, firstOffset }) =>
      id === producerId && firstOffset > previousMarkerOffset && firstOffset <= baseOffset,
  );
}

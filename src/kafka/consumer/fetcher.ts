import type { Instant } from '../../base/time.js';
import type { LogRecord } from '../../model/record.js';
import { type BrokerLink, only } from '../client/broker-link.js';
import { KafkaRefusal } from '../errors.js';
import { batchHeaderBytes } from '../protocol/batch-size.js';
import type { FetchedPartition } from '../protocol/fetch.js';
import { specialTimestamps } from '../protocol/list-offsets.js';
import { lastOffsetOf } from '../protocol/record-batch.js';
import { logRecordOf } from '../protocol/record-text.js';

/** Reads the records and offsets of a consumer's topic from the broker. It keeps no state and never waits. */
export class Fetcher {
  constructor(
    readonly link: BrokerLink,
    readonly group: string,
    readonly topic: string,
  ) {}

  /** The group's committed offset; null if there is none. */
  committed(partition: number): number | null {
    const topics = [{ name: this.topic, partitionIndexes: [partition] }];
    const { groups } = this.link.ask('OffsetFetch', { groups: [{ groupId: this.group, topics }] });
    const { committedOffset } = only(only(only(groups).topics).partitions);
    return committedOffset < 0 ? null : committedOffset;
  }

  /**
   * Null if all records are older than the timestamp (rule L8).
   * @throws KafkaRefusal UNKNOWN_TOPIC_OR_PARTITION
   */
  offsetFor(partitionIndex: number, timestamp: Instant): number | null {
    const request = { topics: [{ name: this.topic, partitions: [{ partitionIndex, timestamp }] }] };
    const { errorCode, offset } = only(only(this.link.ask('ListOffsets', request).topics).partitions);
    if (errorCode) throw new KafkaRefusal(errorCode, `${this.topic} has no partition ${partitionIndex}`);
    return offset < 0 ? null : offset;
  }

  logStart(partition: number): number {
    return this.offsetFor(partition, specialTimestamps.earliest) ?? 0;
  }

  /**
   * Up to `max` records from `offset` on.
   * @throws KafkaRefusal OFFSET_OUT_OF_RANGE, UNKNOWN_TOPIC_OR_PARTITION
   */
  records(partition: number, offset: number, max: number): LogRecord[] {
    const found: LogRecord[] = [];
    for (let next = offset; found.length < max; ) {
      // Each batch is larger than its header, so this limit brings no more batches than records are wanted.
      const { errorCode, records: batches } = this.#fetch(partition, next, (max - found.length) * batchHeaderBytes);
      if (errorCode) throw new KafkaRefusal(errorCode, `cannot fetch offset ${next} of ${this.topic}-${partition}`);
      if (batches.length === 0) break;
      for (const batch of batches) {
        for (const record of batch.records) {
          const isWanted = found.length < max && batch.baseOffset + record.offsetDelta >= offset;
          if (isWanted) found.push(logRecordOf(this.topic, partition, batch, record));
        }
        next = lastOffsetOf(batch) + 1;
      }
    }
    return found;
  }

  #fetch(partition: number, fetchOffset: number, maxBytes: number): FetchedPartition {
    const topics = [{ topic: this.topic, partitions: [{ partition, fetchOffset, partitionMaxBytes: maxBytes }] }];
    return only(only(this.link.ask('Fetch', { maxWaitMs: 0, minBytes: 1, maxBytes, topics }).responses).partitions);
  }
}

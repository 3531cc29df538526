import type { BrokerErrorName } from '../../errors.js';
import type { Request, Respond } from '../../protocol/api.js';
import { batchBytes } from '../../protocol/batch-size.js';
import type { FetchedPartition, FetchReply, FetchRequest } from '../../protocol/fetch.js';
import { lastOffsetOf, type RecordBatch } from '../../protocol/record-batch.js';
import type { BrokerState } from '../broker-state.js';
import type { Topics } from '../topics.js';

/** Replies once there are `minBytes` to read or a partition has an error, or else after `maxWaitMs` (rule L6). */
export function fetch(
  { topics, replies }: BrokerState,
  { body, now }: Request<'Fetch'>,
  respond: Respond<'Fetch'>,
): void {
  const isReady = () => {
    const { reply, bytes } = read(topics, body);
    const partitions = reply.responses.flatMap((each) => each.partitions);
    return bytes >= body.minBytes || partitions.length === 0 || partitions.some(({ errorCode }) => errorCode !== null);
  };
  replies.wait(
    { deadline: now + body.maxWaitMs, isReady, respond: (at) => respond(read(topics, body).reply, at) },
    now,
  );
}

function read(topics: Topics, request: FetchRequest): { readonly reply: FetchReply; readonly bytes: number } {
  let bytes = 0;
  const responses = request.topics.map(({ topic, partitions }) => ({
    topic,
    partitions: partitions.map(({ partition, fetchOffset, partitionMaxBytes }): FetchedPartition => {
      const log = topics.partition(topic, partition);
      if (!log) return failure(partition, 'UNKNOWN_TOPIC_OR_PARTITION');
      const { start, end, highWatermark } = log;
      if (fetchOffset < start || fetchOffset > end) return failure(partition, 'OFFSET_OUT_OF_RANGE');
      const limit = Math.min(request.maxBytes, bytes + partitionMaxBytes);
      const records: RecordBatch[] = [];
      for (let batch = log.readableFrom(fetchOffset); batch; batch = log.readableFrom(lastOffsetOf(batch) + 1)) {
        const total = bytes + batchBytes(batch);
        // The first batch always fits, or a large one would block its consumer.
        if (bytes > 0 && total > limit) break;
        records.push(batch);
        bytes = total;
      }
      return {
        partitionIndex: partition,
        errorCode: null,
        highWatermark,
        lastStableOffset: highWatermark,
        logStartOffset: start,
        records,
      };
    }),
  }));
  return { reply: { responses }, bytes };
}

function failure(partitionIndex: number, errorCode: BrokerErrorName): FetchedPartition {
  return { partitionIndex, errorCode, highWatermark: -1, lastStableOffset: -1, logStartOffset: -1, records: [] };
}

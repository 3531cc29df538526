import type { ErrorCode } from '../../errors.js';
import type { Reply, Request } from '../../protocol/api.js';
import { mapPartitions } from '../../protocol/by-topic.js';
import { specialTimestamps } from '../../protocol/list-offsets.js';
import type { BrokerState } from '../broker-state.js';
import type { PartitionLog } from '../partition-log.js';

const notFound = { timestamp: -1, offset: -1 };

/** Looks up an offset in each partition (rule L8). */
export function listOffsets(state: BrokerState, { body }: Request<'ListOffsets'>): Reply<'ListOffsets'> {
  const topics = mapPartitions(body.topics, (topic, { partitionIndex, timestamp }) => {
    const log = state.topics.partition(topic, partitionIndex);
    const errorCode: ErrorCode = log ? null : 'UNKNOWN_TOPIC_OR_PARTITION';
    return { errorCode, ...(log ? lookUp(log, timestamp) : notFound) };
  });
  return { topics };
}

function lookUp(log: PartitionLog, timestamp: number): typeof notFound {
  if (timestamp === specialTimestamps.earliest) return { timestamp: -1, offset: log.start };
  if (timestamp === specialTimestamps.latest) return { timestamp: -1, offset: log.highWatermark };
  let newest = notFound;
  for (const record of log.readableRecords()) {
    if (timestamp !== specialTimestamps.max && record.timestamp >= timestamp) return record;
    if (record.timestamp > newest.timestamp) newest = record;
  }
  return timestamp === specialTimestamps.max ? newest : notFound;
}

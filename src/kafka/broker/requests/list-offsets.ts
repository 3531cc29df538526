import type { ErrorCode } from '../../errors.js';
import type { Reply, Request } from '../../protocol/api.js';
import { mapPartitions } from '../../protocol/by-topic.js';
import { specialTimestamps } from '../../protocol/list-offsets.js';
import type { BrokerState } from '../broker-state.js';
import type { PartitionLog, RecordPlace } from '../partition-log.js';
import { distinct } from './distinct.js';

/** The version from which a request may use each special timestamp. */
const firstVersions = new Map<number, number>([
  [specialTimestamps.latest, 0],
  [specialTimestamps.earliest, 0],
  [specialTimestamps.max, 7],
  [specialTimestamps.earliestLocal, 8],
  [specialTimestamps.latestTiered, 9],
  [specialTimestamps.earliestPendingUpload, 11],
]);

/** Looks up an offset in each partition (rule L8). */
export function listOffsets(state: BrokerState, request: Request<'ListOffsets'>): Reply<'ListOffsets'> {
  const { body, apiVersion = Number.MAX_SAFE_INTEGER } = request;
  const keys = body.topics.flatMap(({ name, partitions }) =>
    partitions.map((each) => `${each.partitionIndex} ${name}`),
  );
  const repeated = new Set(distinct(keys, (key) => key).flatMap(({ entry, isRepeated }) => (isRepeated ? entry : [])));
  const asked = body.topics.map(({ name, partitions }) => ({
    name,
    partitions: distinct(partitions, ({ partitionIndex }) => String(partitionIndex)).map(({ entry }) => entry),
  }));
  const failure = (errorCode: ErrorCode) => ({ errorCode, timestamp: -1, offset: -1, leaderEpoch: -1 });
  const topics = mapPartitions(asked, (topic, { partitionIndex, timestamp, currentLeaderEpoch }) => {
    const log = state.topics.partition(topic, partitionIndex);
    if (!log) return failure('UNKNOWN_TOPIC_OR_PARTITION');
    if (repeated.has(`${partitionIndex} ${topic}`)) return failure('INVALID_REQUEST');
    if (timestamp < 0 && apiVersion < (firstVersions.get(timestamp) ?? Number.POSITIVE_INFINITY))
      return failure('UNSUPPORTED_VERSION');
    const errorCode = log.epochs.errorFor(currentLeaderEpoch);
    const place = errorCode ? null : lookUp(log, timestamp);
    return place ? { errorCode, ...place, leaderEpoch: log.epochs.at(place.offset) } : failure(errorCode);
  });
  return { topics };
}

function lookUp(log: PartitionLog, timestamp: number): RecordPlace | null {
  switch (timestamp) {
    case specialTimestamps.earliest:
    case specialTimestamps.earliestLocal:
      return { timestamp: -1, offset: log.start };
    case specialTimestamps.latest:
      return { timestamp: -1, offset: log.highWatermark };
    case specialTimestamps.max:
      return log.newestRecord();
    case specialTimestamps.latestTiered:
    case specialTimestamps.earliestPendingUpload:
      return null;
    default:
      return log.firstRecordSince(timestamp);
  }
}

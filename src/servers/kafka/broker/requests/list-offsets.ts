import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import { mapPartitions } from '../../protocol/by-topic.ts';
import { isolationLevels } from '../../protocol/fetch.ts';
import { specialTimestamps } from '../../protocol/list-offsets.ts';
import type { OffsetAndTimestamp } from '../batch-log.ts';
import type { BrokerState } from '../broker-state.ts';
import type { PartitionLog } from '../partition-log.ts';
import { distinct } from './distinct.ts';

/** The version from which a request may use each special timestamp. */
const firstVersionByTimestamp = new Map<number, number>([
  [specialTimestamps.latest, 0],
  [specialTimestamps.earliest, 0],
  [specialTimestamps.max, 7],
  [specialTimestamps.earliestLocal, 8],
  [specialTimestamps.latestTiered, 9],
  [specialTimestamps.earliestPendingUpload, 11],
]);

/** The first version that supports OFFSET_NOT_AVAILABLE. */
const offsetNotAvailableVersion = 5;

/** Looks up an offset in each partition (rule L8). */
export function listOffsets(state: BrokerState, request: Request<'ListOffsets'>): Reply<'ListOffsets'> {
  const { body, apiVersion = Number.MAX_SAFE_INTEGER } = request;
  const keys = body.topics.flatMap(({ name, partitions }) =>
    partitions.map((partition) => `${partition.partitionIndex} ${name}`),
  );
  const repeatedKeys = new Set(
    distinct(keys, (key) => key)
      .filter(({ isRepeated }) => isRepeated)
      .map(({ entry }) => entry),
  );
  const requestedTopics = body.topics.map(({ name, partitions }) => ({
    name,
    partitions: distinct(partitions, ({ partitionIndex }) => String(partitionIndex)).map(({ entry }) => entry),
  }));
  const noPosition = { timestamp: -1, offset: -1, leaderEpoch: -1 };
  const failure = (errorCode: ErrorCode) => ({ errorCode, ...noPosition });
  const topics = mapPartitions(requestedTopics, (topic, { partitionIndex, timestamp, currentLeaderEpoch }) => {
    const log = state.topics.partition(topic, partitionIndex);
    if (!log) return failure('UNKNOWN_TOPIC_OR_PARTITION');
    if (repeatedKeys.has(`${partitionIndex} ${topic}`)) return failure('INVALID_REQUEST');
    const isSpecialTimestamp = timestamp < 0;
    const requiredVersion = firstVersionByTimestamp.get(timestamp) ?? Number.POSITIVE_INFINITY;
    if (isSpecialTimestamp && apiVersion < requiredVersion) return failure('UNSUPPORTED_VERSION');
    const errorCode = log.isOffline ? 'NOT_LEADER_OR_FOLLOWER' : log.epochs.validateClientEpoch(currentLeaderEpoch);
    if (errorCode) return failure(errorCode);
    const end = body.isolationLevel === isolationLevels.read_committed ? log.lastStableOffset : log.highWatermark;
    const position = lookUp(log, timestamp, end);
    const dependsOnLogEnd = timestamp === specialTimestamps.latest || !position;
    // A new leader's high watermark may be lower than the one that clients have seen (KIP-207).
    if (log.replicas?.isHighWatermarkBelowEpochStart && dependsOnLogEnd)
      return failure(apiVersion < offsetNotAvailableVersion ? 'LEADER_NOT_AVAILABLE' : 'OFFSET_NOT_AVAILABLE');
    if (!position) return { errorCode: null, ...noPosition };
    const leaderEpoch =
      timestamp === specialTimestamps.latest ? log.epochs.current : log.epochs.epochAt(position.offset);
    return { errorCode, ...position, leaderEpoch };
  });
  return { topics };
}

function lookUp(log: PartitionLog, timestamp: number, end: number): OffsetAndTimestamp | null {
  const ifReadable = (position: OffsetAndTimestamp | null) => (position && position.offset < end ? position : null);
  switch (timestamp) {
    case specialTimestamps.earliest:
    case specialTimestamps.earliestLocal:
      return { timestamp: -1, offset: log.start };
    case specialTimestamps.latest:
      return { timestamp: -1, offset: end };
    case specialTimestamps.max:
      return ifReadable(log.newestRecord());
    case specialTimestamps.latestTiered:
    case specialTimestamps.earliestPendingUpload:
      return null;
    default:
      return ifReadable(log.firstRecordSince(timestamp));
  }
}

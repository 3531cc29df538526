import type { ErrorCode } from '../errors.ts';
import type { ByTopic } from './by-topic.ts';

/**
 * The values of `timestamp` that are not times. `max` asks for the record with the largest timestamp, and the last
 * three are about tiered storage.
 */
export const specialTimestamps = {
  latest: -1,
  earliest: -2,
  max: -3,
  earliestLocal: -4,
  latestTiered: -5,
  earliestPendingUpload: -6,
} as const;

export interface ListOffsetsRequest {
  /** One of `isolationLevels`. For `read_committed` the log ends at the last stable offset. */
  readonly isolationLevel?: number;
  readonly topics: ByTopic<{ readonly timestamp: number; readonly currentLeaderEpoch?: number }>;
}

export interface ListOffsetsReply {
  /** `offset` is -1 if no record matches. `timestamp` is the record's, or else -1. */
  readonly topics: ByTopic<{
    readonly errorCode: ErrorCode;
    readonly timestamp: number;
    readonly offset: number;
    readonly leaderEpoch: number;
  }>;
}

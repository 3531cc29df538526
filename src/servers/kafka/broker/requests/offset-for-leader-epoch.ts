import type { ErrorCode } from '../../errors.js';
import type { Reply, Request } from '../../protocol/api.js';
import type { BrokerState } from '../broker-state.js';
import { unknownEpoch } from '../leader-epochs.js';

/** Returns an epoch's end offset, so that a client can detect log truncation after a failover (rule L12). */
export function offsetForLeaderEpoch(
  state: BrokerState,
  { body }: Request<'OffsetForLeaderEpoch'>,
): Reply<'OffsetForLeaderEpoch'> {
  const topics = body.topics.map(({ topic, partitions }) => ({
    topic,
    partitions: partitions.map(({ partition, currentLeaderEpoch, leaderEpoch }) => {
      const log = state.topics.partition(topic, partition);
      const logError = log?.isOffline ? 'NOT_LEADER_OR_FOLLOWER' : (log?.epochs.errorFor(currentLeaderEpoch) ?? null);
      const errorCode: ErrorCode = log ? logError : 'UNKNOWN_TOPIC_OR_PARTITION';
      return {
        partition,
        errorCode,
        ...(log && !errorCode ? log.epochs.endOffsetFor(leaderEpoch, log) : unknownEpoch),
      };
    }),
  }));
  return { topics };
}

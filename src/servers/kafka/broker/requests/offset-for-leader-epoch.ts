import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import type { BrokerState } from '../broker-state.ts';
import { unknownEpoch } from '../leader-epochs.ts';

/** Returns an epoch's end offset, so that a client can detect log truncation after a failover (rule L12). */
export function offsetForLeaderEpoch(
  state: BrokerState,
  { body }: Request<'OffsetForLeaderEpoch'>,
): Reply<'OffsetForLeaderEpoch'> {
  const topics = body.topics.map(({ topic, partitions }) => ({
    topic,
    partitions: partitions.map(({ partition, currentLeaderEpoch, leaderEpoch }) => {
      const log = state.topics.partition(topic, partition);
      const failure = (errorCode: ErrorCode) => ({ partition, errorCode, ...unknownEpoch });
      if (!log) return failure('UNKNOWN_TOPIC_OR_PARTITION');
      if (log.isOffline) return failure('NOT_LEADER_OR_FOLLOWER');
      const epochError = log.epochs.validateClientEpoch(currentLeaderEpoch);
      if (epochError) return failure(epochError);
      return { partition, errorCode: null, ...log.epochs.endOffsetFor(leaderEpoch, log) };
    }),
  }));
  return { topics };
}

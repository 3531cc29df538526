import type { ErrorCode } from '../../errors.ts';
import type { Reply, Request } from '../../protocol/api.ts';
import { mapPartitions } from '../../protocol/by-topic.ts';
import type { BrokerState } from '../broker-state.ts';

/** The offset that stands for the high watermark. */
const upToHighWatermark = -1;

/** Advances the log start of each partition (rule R6). */
export function deleteRecords(state: BrokerState, { body, now }: Request<'DeleteRecords'>): Reply<'DeleteRecords'> {
  const failure = (errorCode: ErrorCode) => ({ lowWatermark: -1, errorCode });
  const topics = mapPartitions(body.topics, (topic, { partitionIndex: partition, offset }) => {
    const log = state.topics.partition(topic, partition);
    if (!log) return failure('UNKNOWN_TOPIC_OR_PARTITION');
    if (log.isOffline) return failure('NOT_LEADER_OR_FOLLOWER');
    const { isCompacted, hasDeletePolicy } = state.topics.findByName(topic)?.setup ?? {};
    if (isCompacted && !hasDeletePolicy) return failure('POLICY_VIOLATION');
    if (offset < upToHighWatermark || offset > log.highWatermark) return failure('OFFSET_OUT_OF_RANGE');
    const from = log.start;
    log.deleteBefore(offset === upToHighWatermark ? log.highWatermark : offset);
    if (log.start !== from)
      state.emit({ kind: 'log-start-moved', topic, partition, from, to: log.start, cause: 'delete-records' }, now);
    return { lowWatermark: log.start, errorCode: null };
  });
  return { topics };
}

import type { Reply, Request } from '../../protocol/api.js';
import type { BrokerState } from '../broker-state.js';

/** Lists the partitions of topics. It creates no topic. */
export function metadata({ topics }: BrokerState, { body }: Request<'Metadata'>): Reply<'Metadata'> {
  const names = body.topics?.map(({ name }) => name) ?? topics.names();
  return {
    topics: names.map((name) => {
      const partitions = topics
        .partitions(name)
        .map(({ partition }) => ({ errorCode: null, partitionIndex: partition }));
      return { errorCode: partitions.length > 0 ? null : 'UNKNOWN_TOPIC_OR_PARTITION', name, partitions };
    }),
  };
}

import type { BrokerErrorName } from '../../errors.js';
import type { Reply, Request } from '../../protocol/api.js';
import type { BrokerState } from '../broker-state.js';

/** Grows topics. Existing records do not move (rule L11). */
export function createPartitions(
  { topics, emit }: BrokerState,
  { body, now }: Request<'CreatePartitions'>,
): Reply<'CreatePartitions'> {
  const results = body.topics.map(({ name, count }) => {
    const failure = (errorCode: BrokerErrorName, errorMessage: string) => ({ name, errorCode, errorMessage });
    const { 0: first, length } = topics.partitions(name);
    if (!first) return failure('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic ${name}`);
    if (count <= length)
      return failure('INVALID_PARTITIONS', `topic ${name} has ${length} partitions; ${count} would not be an increase`);
    if (!body.validateOnly) {
      topics.growTo(name, count, first.config, now);
      emit({ kind: 'partitions-added', topic: name, from: length, to: count }, now);
    }
    return { name, errorCode: null, errorMessage: null };
  });
  return { results };
}

import type { Reply, Request } from '../../protocol/api.js';
import type { BrokerState } from '../broker-state.js';

/**
 * Each producer session gets a new id (rule P7), also one that asks for the next epoch of its old id: Kafka raises
 * only the epoch of a transactional producer. Such a producer gets an error that it does not retry.
 */
export function initProducerId(state: BrokerState, { body }: Request<'InitProducerId'>): Reply<'InitProducerId'> {
  const { transactionalId, producerId = -1, producerEpoch = -1 } = body;
  if (transactionalId !== null || (producerId === -1) !== (producerEpoch === -1))
    return { errorCode: 'INVALID_REQUEST', producerId: -1, producerEpoch: -1 };
  return { errorCode: null, producerId: ++state.lastProducerId, producerEpoch: 0 };
}

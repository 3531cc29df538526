import type { Reply, Request } from '../../protocol/api.js';
import type { BrokerState } from '../broker-state.js';

/** Each producer session gets a new id (rule P7). A transactional producer gets an error that it does not retry. */
export function initProducerId(state: BrokerState, { body }: Request<'InitProducerId'>): Reply<'InitProducerId'> {
  if (body.transactionalId !== null) return { errorCode: 'INVALID_REQUEST', producerId: -1, producerEpoch: -1 };
  return { errorCode: null, producerId: ++state.lastProducerId, producerEpoch: 0 };
}

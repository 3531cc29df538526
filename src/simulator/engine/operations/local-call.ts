import { Bug } from '../../../common/base/assert.ts';
import type { LocalCall } from '../../../common/model/names.ts';
import { KafkaRejection } from '../../../servers/kafka/errors.ts';
import type { ProducerState } from '../../trace/transaction-event.ts';
import type { ProducerSession } from '../clients/producer-session.ts';
import { clientWithPrepare } from './kafka-call.ts';
import type { ServerCall } from './server-call.ts';

/** Makes a call that sends no request. Returns a failing operation if the client rejects the call, otherwise null. */
export function tryLocalCall(name: LocalCall, call: () => void, producerState?: ProducerState): ServerCall | null {
  try {
    call();
    return null;
  } catch (error) {
    if (!(error instanceof KafkaRejection)) throw error;
    const rethrow = () => {
      throw error;
    };
    return { ...localCall(name, rethrow, call), producerState };
  }
}

/** `begin-transaction` as an operation, so that a crash can hit it. */
export function beginCall(producer: ProducerSession): ServerCall {
  const check = () => producer.client.transactions.checkReady();
  const call = localCall('begin-transaction', check, () => producer.beginTransaction());
  return { ...call, producerState: producer.transactionState };
}

function localCall(name: LocalCall, check: () => void, act: () => void): ServerCall {
  const throwNeverSent = () => {
    throw new Bug(`${name} reaches no server`);
  };
  return {
    name,
    subject: null,
    client: clientWithPrepare(check),
    isServerDown: () => false,
    async apply() {
      act();
      return { failure: null, summary: null, isLocal: true };
    },
    refuse: throwNeverSent,
    loseConnection: throwNeverSent,
    setInFlight: throwNeverSent,
  };
}

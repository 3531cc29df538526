import { Bug } from '../../base/assert.js';
import { KafkaRefusal } from '../../kafka/errors.js';
import type { LocalCall } from '../../model/names.js';
import type { ProducerState } from '../../trace/transaction-event.js';
import { preparing } from './kafka-call.js';
import type { ServerCall } from './server-call.js';

/** Makes a call that sends nothing. Returns it as a failing operation if the client refuses it, and otherwise null. */
export function refusedLocalCall(name: LocalCall, call: () => void, producerState?: ProducerState): ServerCall | null {
  try {
    call();
    return null;
  } catch (error) {
    if (!(error instanceof KafkaRefusal)) throw error;
    const neverSent = () => {
      throw new Bug(`${name} reaches no server`);
    };
    return {
      name,
      subject: null,
      producerState,
      client: preparing(() => {
        throw error;
      }),
      isServerDown: neverSent,
      apply: neverSent,
      refuse: neverSent,
      loseConnection: neverSent,
      setInFlight: neverSent,
    };
  }
}

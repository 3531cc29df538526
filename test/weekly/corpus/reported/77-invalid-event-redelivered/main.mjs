// https://github.com/ethpandaops/xatu/pull/861
// A sink flattens events into rows, and has no dead-letter topic. An event that can never be flattened fails like a
// write that may succeed later, so it is delivered again forever and its partition stops.
import { decode, FIXED, keepConsumer, log, transaction } from '../lib.mjs';

class InvalidEvent extends Error {}

const isName = (value) => typeof value === 'string' && /^[\w.-]{1,200}$/.test(value);

function flatten({ event_id, node, block }) {
  if (!isName(event_id) || !isName(node) || !Number.isSafeInteger(block?.slot) || !isName(block.root)) {
    throw new InvalidEvent(`event ${event_id} cannot be stored`);
  }
  return [event_id, node, block.slot, block.root];
}

const write = (row) =>
  transaction((db) => db.query('INSERT INTO blocks VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING', row));

keepConsumer('sink', 'observations', (consumer) =>
  consumer.run({
    eachMessage: async ({ message }) => {
      const event = decode(message);
      if (!event) return;
      try {
        await write(flatten(event));
      } catch (error) {
        if (!(FIXED && error instanceof InvalidEvent)) throw error;
        log(error);
      }
    },
  }),
);

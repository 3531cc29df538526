// https://github.com/Graylog2/graylog2-server/issues/1584
// An empty payload raises an error before the decoder, which skips unreadable records, can see it. The error ends the
// reader, and the process keeps running.
import { decode, FIXED, keepConsumer, log, retry, transaction } from '../lib.mjs';

function read(message) {
  if (message.value?.length) return decode(message);
  if (!FIXED) throw new RangeError('the payload is empty');
  log(`skipping the empty record at offset ${message.offset}`);
}

const store = ({ event_id, source, line }) =>
  transaction((db) =>
    db.query('INSERT INTO log_lines VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [event_id, source, line]),
  );

keepConsumer('indexer', 'logs', (consumer) =>
  consumer.run({
    eachMessage: async ({ topic, message, heartbeat }) => {
      let entry;
      try {
        entry = read(message);
      } catch (error) {
        // The pause stands in for a thread that an uncaught exception has ended.
        consumer.pause([{ topic }]);
        throw error;
      }
      if (entry) await retry(() => store(entry), heartbeat);
    },
  }),
);

// https://github.com/deephaven/deephaven-core/issues/4147
// The parser appends each field to its column, and tolerates a bad record. If it fails halfway through one, the first
// columns keep its fields, and the later rows of the batch are put together from different records.
import { FIXED, keepConsumer, log, retry, transaction } from '../lib.mjs';

const FIELDS = Object.entries({ event_id: 'string', symbol: 'string', price: 'number', shares: 'number' });

function parse(messages) {
  const columns = FIELDS.map(() => []);
  let rowCount = 0;
  for (const message of messages) {
    try {
      const event = JSON.parse(message.value);
      for (const [index, [name, type]] of FIELDS.entries()) {
        if (typeof event[name] !== type) throw new Error(`${name} is not a ${type}`);
        columns[index].push(event[name]);
      }
      rowCount++;
    } catch (error) {
      log(`skipping the record at offset ${message.offset}: ${error.message}`);
      if (FIXED) for (const column of columns) column.length = rowCount;
    }
  }
  return columns.map((column) => column.slice(0, rowCount));
}

const store = (db, columns) =>
  db.query(
    'INSERT INTO trades SELECT * FROM unnest($1::text[], $2::text[], $3::numeric[], $4::numeric[]) ON CONFLICT DO NOTHING',
    columns,
  );

keepConsumer('ingester', 'trades', (consumer) =>
  consumer.run({
    eachBatch: async ({ batch, heartbeat }) => {
      const columns = parse(batch.messages);
      await retry(() => transaction((db) => store(db, columns)), heartbeat);
    },
  }),
);

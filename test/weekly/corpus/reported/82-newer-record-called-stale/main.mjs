// https://github.com/confluentinc/kafka-connect-hdfs/issues/69
// A sink stores the offset that it expects next, and discards a record with any other offset as stale. Once retention
// has deleted the expected record, all later records are discarded.
import { decode, FIXED, keepConsumer, log, retry, transaction } from '../lib.mjs';

const isText = (value) => typeof value === 'string' && value.length <= 500 && !value.includes('\0');

async function archive(db, partition, message) {
  const offset = Number(message.offset);
  await db.query('INSERT INTO positions VALUES ($1, $2) ON CONFLICT DO NOTHING', [partition, offset]);
  const { rows } = await db.query('SELECT next_offset FROM positions WHERE partition = $1 FOR UPDATE', [partition]);
  const expected = Number(rows[0].next_offset);
  if (FIXED ? offset < expected : offset !== expected) return log(`offset ${offset} is stale, expected ${expected}`);
  const event = decode(message);
  const view = [event?.event_id, event?.visitor, event?.page];
  if (view.every(isText)) await db.query('INSERT INTO page_views VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', view);
  else log(`skipping the invalid record at offset ${offset}`);
  await db.query('UPDATE positions SET next_offset = $2 WHERE partition = $1', [partition, offset + 1]);
}

keepConsumer('archive', 'page-views', (consumer) =>
  consumer.run({
    eachMessage: ({ partition, message, heartbeat }) =>
      retry(() => transaction((db) => archive(db, partition, message)), heartbeat),
  }),
);

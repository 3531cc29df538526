// A correct relay, which marks a row after it is published.
import { pool, transaction } from '../database.mjs';
import { connectProducer, publish } from '../kafka.mjs';
import { every, retrying } from '../loops.mjs';

const nextRow = 'SELECT id, topic, payload FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE';

await retrying(() => pool.query('SELECT 1'));
await retrying(connectProducer);
void every(100, () =>
  transaction(async (db) => {
    for (const { id, topic, payload } of (await db.query(nextRow)).rows) {
      await publish(topic, payload.customer, payload);
      await db.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [id]);
    }
  }),
);

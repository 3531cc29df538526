import { startKafka, startPostgres } from 'inbox-sim/servers';
import { Pool } from 'pg';
import { expect, test } from 'vitest';
import { schema, startConsumer } from './consumer.js';

test('an order is paid once, even if the reply to COMMIT is lost', async () => {
  await using kafka = await startKafka({ topics: { orders: { partitions: 3 } } });
  await using postgres = await startPostgres();
  // Closing the server closes the pool's idle connections, which pg reports as an error.
  const pool = new Pool({ connectionString: postgres.url }).on('error', () => {});
  await pool.query(schema);
  await using _consumer = await startConsumer(kafka.brokers, pool);

  const fault = postgres.inject('commit to payments: lost-reply');
  await kafka.produce('orders', { key: 'anna', value: '{"id":"e1","amount":900}' });
  await fault.fired();
  await kafka.waitUntilCaughtUp('billing', 'orders');

  const { rows } = await pool.query('SELECT * FROM payments');
  expect(rows).toEqual([{ event_id: 'e1', amount: 900 }]);
});

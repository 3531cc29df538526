import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka } from 'kafkajs';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', console.error);
const consumer = new Kafka({ brokers: [process.env.KAFKA_BROKERS] }).consumer({ groupId: 'sink' });
consumer.on(consumer.events.CRASH, (e) => {
  if (!e.payload.restart) process.exit(1);
});
http.createServer((_, res) => res.end('ok')).listen(8080);

const done = new Map();
await consumer.connect();
await consumer.subscribe({ topic: 'readings', fromBeginning: true });
await consumer.run({
  autoCommit: false,
  eachMessage: async ({ topic, partition, message }) => {
    await pool.query('INSERT INTO readings VALUES ($1) ON CONFLICT DO NOTHING', [JSON.parse(message.value).event_id]);
    done.set(partition, { topic, partition, offset: String(Number(message.offset) + 1) });
  },
});

for (;;) {
  await sleep(1000);
  const offsets = [...done.values()];
  if (offsets.length === 0) continue;
  try {
    await consumer.commitOffsets(offsets);
    for (const o of offsets) if (done.get(o.partition) === o) done.delete(o.partition);
  } catch (error) {
    console.error('commit failed', error.message);
  }
}

// An outbox relay. DESIGN chooses its producer, or the order of its writes.

const { setTimeout: sleep } = require('node:timers/promises');
const { Kafka, Partitioners, logLevel } = require('kafkajs');
const { Pool } = require('pg');

const { DESIGN = 'correct', TOPIC = 'orders', RETRIES, SENDS = '1' } = process.env;
const kafka = new Kafka({ brokers: ['kafka.invalid:9092'], logLevel: logLevel.NOTHING });
const producer = kafka.producer({
  createPartitioner: Partitioners.DefaultPartitioner,
  ...(RETRIES && { retry: { retries: Number(RETRIES) } }),
  idempotent: ['idempotent', 'concurrent', 'transactional'].includes(DESIGN),
  transactionalId: DESIGN === 'transactional' ? 'relay' : undefined,
});
const pool = new Pool({ host: 'postgres.invalid' });
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

async function sendOrGiveUp(send) {
  for (let attempt = 0; attempt < Number(SENDS); attempt++) {
    try {
      return await send();
    } catch (error) {
      console.error(`${error.name} after ${error.retryCount} retries`);
    }
  }
}

async function publish() {
  const { rows } = await pool.query('SELECT event_id FROM outbox WHERE NOT sent ORDER BY event_id');
  if (rows.length === 0) return;
  const ids = rows.map((row) => row.event_id);
  const markSent = () => pool.query('UPDATE outbox SET sent = true WHERE event_id = ANY($1)', [ids]);
  if (DESIGN === 'transactional') await producer.transaction();
  if (DESIGN === 'marks-first') await markSent();
  const messages = rows.map((row) => ({ key: 'anna', value: JSON.stringify(row) }));
  const send = async (batch) =>
    await producer.send({ topic: TOPIC, messages: batch, acks: DESIGN === 'no-acks' ? 0 : -1 });
  if (DESIGN === 'concurrent') await Promise.all(messages.map((message) => send([message])));
  else if (DESIGN === 'gives-up') await sendOrGiveUp(() => send(messages));
  else await send(messages);
  if (DESIGN !== 'marks-first') await markSent();
}

async function main() {
  await producer.connect();
  for (;;) {
    await publish().catch(() => {});
    await sleep(1000);
  }
}
main();

// https://github.com/a0x8o/kafka/pull/65
// When the retries of a conversion run out, the retry helper returns null. The caller takes null for a record that was
// filtered out, and its offset is committed.
import { decode, FIXED, keepConsumer, log, retry, sleep, transaction } from '../lib.mjs';

const RETRY_TIMEOUT_MS = 2000;

async function withRetries(work, heartbeat) {
  const deadline = Date.now() + RETRY_TIMEOUT_MS;
  for (;;) {
    try {
      return await work();
    } catch (error) {
      log(error);
      if (Date.now() >= deadline) {
        if (FIXED) throw error;
        return null;
      }
    }
    await sleep(200);
    await heartbeat();
  }
}

async function convert(message) {
  const event = decode(message);
  if (!event) return null;
  const response = await fetch(`${process.env.REGISTRY_URL}/formats/${event.format}`, {
    signal: AbortSignal.timeout(3000),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`the registry answered ${response.status}`);
  return [event.event_id, event.meter, event.amount, JSON.parse(text).unit];
}

const store = (row) =>
  transaction((db) => db.query('INSERT INTO readings VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING', row));

keepConsumer('sink', 'readings', (consumer) =>
  consumer.run({
    eachMessage: async ({ message, heartbeat }) => {
      const row = await withRetries(() => convert(message), heartbeat);
      if (row) await retry(() => store(row), heartbeat);
    },
  }),
);

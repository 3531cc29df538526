// https://github.com/JasperFx/wolverine/pull/3695
// While the circuit breaker is open, records that were already fetched are only saved in the inbox. That path leaves
// their status at its default, which the recovery query does not select.
import { decode, FIXED, keepConsumer, log, poll, post, retry, sleep, transaction } from '../lib.mjs';

const PARCELS = [{ topic: 'parcels' }];
const FAILURES_TO_OPEN = 3;
const OPEN_MS = 2000;

let failures = 0;
let isOpen = false;
let running;

async function openBreaker() {
  isOpen = true;
  try {
    running?.pause(PARCELS);
  } finally {
    await sleep(OPEN_MS);
    failures = 0;
    isOpen = false;
    running?.resume(PARCELS);
  }
}

async function handleNext(db) {
  const { rows } = await db.query("SELECT * FROM inbox WHERE status = 'incoming' LIMIT 1 FOR UPDATE SKIP LOCKED");
  if (rows.length === 0) return false;
  const { event_id, payload } = rows[0];
  await post(`${process.env.CARRIER_URL}/pickups`, event_id, { parcel: payload.parcel, city: payload.city });
  await db.query("UPDATE inbox SET status = 'handled' WHERE event_id = $1", [event_id]);
  return true;
}

/** Handles the incoming rows until none is left or the breaker opens. */
async function drain(heartbeat = () => {}) {
  while (!isOpen) {
    try {
      if (!(await transaction(handleNext))) return;
      failures = 0;
    } catch (error) {
      log(error);
      if (++failures >= FAILURES_TO_OPEN && !isOpen) openBreaker().catch(log);
      await sleep(100);
    }
    await heartbeat();
  }
}

const save = ({ event, status }) =>
  transaction((db) =>
    db.query('INSERT INTO inbox VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [event.event_id, event, status]),
  );

async function receive(event, heartbeat) {
  const envelope = { event, status: 'outgoing' };
  if (FIXED || !isOpen) envelope.status = 'incoming';
  await retry(() => save(envelope), heartbeat);
  await drain(heartbeat);
}

keepConsumer('shipping', 'parcels', (consumer) => {
  running = consumer;
  return consumer.run({
    eachBatch: async ({ batch, heartbeat }) => {
      for (const event of batch.messages.map(decode)) {
        if (event) await receive(event, heartbeat);
        await heartbeat();
      }
    },
  });
});

// Recovers the rows that a crash or the open breaker left behind.
poll(drain);

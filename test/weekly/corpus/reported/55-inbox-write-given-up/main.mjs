// https://github.com/JasperFx/wolverine/issues/3767
// The receiver retries a failed inbox write for about 400 ms, and then discards the record. It is neither acknowledged
// nor handed back, so the running consumer never receives it again.
import { decode, FIXED, keepConsumer, log, poll, sleep, transaction } from '../lib.mjs';

const DELAYS_MS = [0, 50, 100, 250];

/** Returns whether the event is in the inbox. */
async function store(event, heartbeat) {
  for (const delay of DELAYS_MS) {
    await sleep(delay);
    try {
      await transaction((db) =>
        db.query('INSERT INTO inbox VALUES ($1, $2) ON CONFLICT DO NOTHING', [event.event_id, event]),
      );
      return true;
    } catch (error) {
      log(error);
    }
    await heartbeat();
  }
  return false;
}

async function handleNext(db) {
  const { rows } = await db.query('SELECT * FROM inbox WHERE handled_at IS NULL LIMIT 1 FOR UPDATE SKIP LOCKED');
  if (rows.length === 0) return false;
  const { event_id, payload } = rows[0];
  await db.query('INSERT INTO deposits VALUES ($1, $2)', [payload.account, payload.amount]);
  await db.query('UPDATE inbox SET handled_at = now() WHERE event_id = $1', [event_id]);
  return true;
}

keepConsumer('ledger', 'deposits', (consumer) =>
  consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, partition, message, heartbeat }) => {
      const event = decode(message);
      if (!event || (await store(event, heartbeat))) {
        await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
      } else if (FIXED) {
        consumer.seek({ topic, partition, offset: message.offset });
      }
    },
  }),
);

poll(async () => {
  while (await transaction(handleNext));
});

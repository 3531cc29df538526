// https://github.com/dotnetcore/CAP/issues/78
// If a record cannot be saved in the inbox, the consumer does not commit it, and expects to receive it again. Kafka
// delivers the next record instead, whose commit also covers the unsaved one.
import { decode, FIXED, keepConsumer, log, poll, sleep, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.-]{1,200}$/.test(value);

async function save(message) {
  const { event_id, customer, points } = decode(message) ?? {};
  if (!isName(event_id) || !isName(customer) || !Number.isSafeInteger(points)) {
    return log(`skipping the invalid record at offset ${message.offset}`);
  }
  await transaction((db) =>
    db.query('INSERT INTO inbox VALUES ($1, $2) ON CONFLICT DO NOTHING', [event_id, { customer, points }]),
  );
}

async function handleNext(db) {
  const { rows } = await db.query('SELECT * FROM inbox WHERE handled_at IS NULL LIMIT 1 FOR UPDATE SKIP LOCKED');
  if (rows.length === 0) return false;
  const { event_id, payload } = rows[0];
  await db.query(
    'INSERT INTO balances VALUES ($1, $2) ON CONFLICT (customer) DO UPDATE SET points = balances.points + $2',
    [payload.customer, payload.points],
  );
  await db.query('UPDATE inbox SET handled_at = now() WHERE event_id = $1', [event_id]);
  return true;
}

keepConsumer('loyalty', 'purchases', (consumer) =>
  consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, partition, message }) => {
      try {
        await save(message);
      } catch (error) {
        log(error);
        if (FIXED) {
          await sleep(200);
          consumer.seek({ topic, partition, offset: message.offset });
        }
        return;
      }
      await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
    },
  }),
);

poll(async () => {
  while (await transaction(handleNext));
});

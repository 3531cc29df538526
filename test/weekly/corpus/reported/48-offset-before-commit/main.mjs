// https://github.com/Splitet/SplitetFramework/issues/44
// The offset is committed inside the database transaction that writes the snapshot. If the process ends between the two
// commits, the snapshot is rolled back and the record is not redelivered.
import { decode, FIXED, firstTime, keepConsumer, retry, transaction } from '../lib.mjs';

async function updateSnapshot(db, event) {
  if (!(await firstTime(db, event.event_id))) return;
  await db.query(
    `INSERT INTO snapshots VALUES ($1, 1, $2)
     ON CONFLICT (cart) DO UPDATE SET items = snapshots.items + 1, total = snapshots.total + excluded.total`,
    [event.cart, event.price],
  );
}

keepConsumer('snapshots', 'cart-events', (consumer) =>
  consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, partition, message, heartbeat }) => {
      const offset = String(Number(message.offset) + 1);
      const commitOffset = () => consumer.commitOffsets([{ topic, partition, offset }]);
      const event = decode(message);
      const handle = async (db) => {
        if (event) await updateSnapshot(db, event);
        if (!FIXED) await commitOffset();
      };
      await retry(() => transaction(handle), heartbeat);
      if (FIXED) await commitOffset();
    },
  }),
);

// https://github.com/JiRaska/open-bank-oss/pull/6040
// An account's totals remember only the id of the last transfer that changed them. Offsets are committed periodically,
// so several transfers of one account can be delivered again. Each differs from the remembered one, and counts twice.
import { decode, FIXED, firstTime, keepConsumer, log, poll, retry, sleep, transaction } from '../lib.mjs';

const TOPIC = 'transfers';
const COMMIT_INTERVAL = 5000;

const isName = (value) => typeof value === 'string' && /^[\w.-]{1,200}$/.test(value);

async function count(db, { event_id, account, amount }) {
  if (!isName(event_id) || !isName(account) || !Number.isSafeInteger(amount)) {
    return log(`skipping the invalid transfer ${event_id}`);
  }
  if (FIXED && !(await firstTime(db, event_id))) return;
  await db.query(
    `INSERT INTO totals VALUES ($1, 1, $2, $3) ON CONFLICT (account) DO UPDATE
     SET transfers = totals.transfers + 1, amount = totals.amount + $2, last_event_id = $3
     WHERE $3::text IS NULL OR totals.last_event_id <> $3`,
    [account, amount, FIXED ? null : event_id],
  );
}

let current;
/** For each partition, the next offset, until it is committed. */
const handled = new Map();

keepConsumer('fraud', TOPIC, (consumer) => {
  current = consumer;
  return consumer.run({
    autoCommit: false,
    eachMessage: async ({ partition, message, heartbeat }) => {
      const event = decode(message);
      if (event) await retry(() => transaction((db) => count(db, event)), heartbeat);
      handled.set(partition, String(Number(message.offset) + 1));
    },
  });
});

poll(async () => {
  await sleep(COMMIT_INTERVAL);
  for (const [partition, offset] of handled) {
    await current.commitOffsets([{ topic: TOPIC, partition, offset }]);
    if (handled.get(partition) === offset) handled.delete(partition);
  }
});

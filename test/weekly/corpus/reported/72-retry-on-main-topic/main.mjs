// https://github.com/Trendyol/Confluent.Kafka/issues/3
// To retry a failed record, one consumer group produces it to the topic that it came from. Every other group on that
// topic then processes it again.
import { consume, decode, FIXED, keepConsumer, log, post, publish, retry, sleep, transaction } from '../lib.mjs';

const RETRY_TOPIC = FIXED ? 'billing-retries' : 'orders';

const bill = (db, { event_id, customer, amount }) =>
  db.query('INSERT INTO invoices VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [event_id, customer, amount]);

const confirm = ({ event_id, customer, amount }) =>
  post(`${process.env.MAIL_URL}/confirmations`, event_id, { customer, amount });

async function billOrRetryLater(event, key) {
  try {
    await transaction((db) => bill(db, event));
  } catch (error) {
    log(error);
    await sleep(200);
    await publish({ topic: RETRY_TOPIC, key, payload: event });
  }
}

for (const [group, handle] of Object.entries({ billing: billOrRetryLater, mailer: confirm })) {
  keepConsumer(group, 'orders', (consumer) =>
    consumer.run({
      eachMessage: async ({ message, heartbeat }) => {
        const event = decode(message);
        if (event) await retry(() => handle(event, message.key), heartbeat);
      },
    }),
  );
}

if (FIXED) consume('billing-retries', RETRY_TOPIC, bill);

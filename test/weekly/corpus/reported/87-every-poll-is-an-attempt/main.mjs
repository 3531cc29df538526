// https://github.com/debezium/debezium/pull/598
// A connector restores its table definitions from a history topic, and gives up after a few empty polls. Polls that
// return records are counted too, so a long history can never be restored and the connector does not start.
import { randomUUID } from 'node:crypto';
import { kafkajs } from '../../../../support/services/drivers.cjs';
import { decode, FIXED, keepConsumer, log, publish, retry, sleep, transaction } from '../lib.mjs';

const HISTORY = 'table-history';
const MAX_ATTEMPTS = 4;
const MAX_POLL_RECORDS = 500;
const POLL_INTERVAL = 500;

const kafka = new kafkajs.Kafka({
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: kafkajs.logLevel.ERROR,
  requestTimeout: 15000,
  retry: { initialRetryTime: 200, maxRetryTime: 2000, retries: 3 },
});

/** The columns of each version of each table. */
const definitions = new Map();
const nameOf = ({ table, version }) => `${table}/${version}`;

const isText = (value) => typeof value === 'string' && value.length <= 500 && !value.includes('\0');
const isTexts = (values) => Array.isArray(values) && values.every(isText);

async function historyBounds() {
  const admin = kafka.admin();
  try {
    await admin.connect();
    const [{ low, high }] = await admin.fetchTopicOffsets(HISTORY);
    return [Number(low), Number(high)];
  } finally {
    await admin.disconnect();
  }
}

async function recover() {
  let [next, end] = await historyBounds();
  if (next >= end) return;
  const fetched = [];
  const reader = kafka.consumer({
    groupId: `history-${randomUUID()}`,
    maxWaitTimeInMs: 200,
    retry: { retries: 3, restartOnFailure: async () => false },
  });
  try {
    await reader.connect();
    await reader.subscribe({ topic: HISTORY, fromBeginning: true });
    await reader.run({ autoCommit: false, eachMessage: async ({ message }) => void fetched.push(message) });
    for (let attempts = 0; next < end;) {
      if (attempts >= MAX_ATTEMPTS) throw new Error('the history could not be restored');
      if (fetched.length === 0) await sleep(POLL_INTERVAL);
      const messages = fetched.splice(0, MAX_POLL_RECORDS);
      for (const message of messages) {
        const event = decode(message);
        if (isTexts(event?.columns)) definitions.set(nameOf(event), event.columns);
        next = Number(message.offset) + 1;
      }
      attempts = FIXED && messages.length > 0 ? 0 : attempts + 1;
    }
  } finally {
    await reader.disconnect();
  }
}

async function apply(event) {
  const { event_id, table, columns, values } = event;
  if (!isTexts([event_id, table]) || !isTexts(columns ?? values)) return log(`skipping the invalid change ${event_id}`);
  if (columns) {
    await publish({ topic: HISTORY, key: table, payload: event });
    definitions.set(nameOf(event), columns);
    return;
  }
  // Another instance may have seen the definition.
  if (!definitions.has(nameOf(event))) await recover();
  const names = definitions.get(nameOf(event));
  if (!names) return log(`skipping a row of the unknown table ${nameOf(event)}`);
  const row = Object.fromEntries(names.map((name, index) => [name, values[index]]));
  await transaction((db) =>
    db.query('INSERT INTO captured_rows VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [event_id, table, row]),
  );
}

await retry(recover);

keepConsumer('connector', 'changes', (consumer) =>
  consumer.run({
    eachMessage: async ({ message, heartbeat }) => {
      const event = decode(message);
      if (event) await retry(() => apply(event), heartbeat);
    },
  }),
);

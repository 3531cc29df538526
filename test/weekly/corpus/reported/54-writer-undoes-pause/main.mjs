// https://github.com/confluentinc/kafka-connect-hdfs/issues/181
// The writer pauses the consumer while it has buffered records, and resumes it whenever the buffer is empty. That also
// ends a pause that an operator requested.
import { decode, FIXED, keepConsumer, poll, retry, serve, transaction } from '../lib.mjs';

const VIEWS = [{ topic: 'views' }];

async function readPause(db) {
  const { rows } = await db.query('SELECT paused FROM sink');
  return rows[0].paused;
}

const store = ({ event_id, page }) =>
  transaction((db) => db.query('INSERT INTO views VALUES ($1, $2) ON CONFLICT DO NOTHING', [event_id, page]));

/** The revision keeps a late or repeated request from undoing a newer one. */
const setPause =
  (paused) =>
  ({ revision }) =>
    transaction(async (db) => {
      await db.query('UPDATE sink SET paused = $1, revision = $2 WHERE revision < $2', [paused, revision]);
    });

let isPausedByOperator = await retry(() => transaction(readPause));
let buffered = 0;
let running;

serve({ '/pause': setPause(true), '/resume': setPause(false) });

keepConsumer('sink', 'views', async (consumer) => {
  running = undefined;
  await consumer.run({
    eachBatch: async ({ batch, heartbeat }) => {
      consumer.pause(VIEWS);
      buffered += batch.messages.length;
      try {
        for (const event of batch.messages.map(decode)) {
          if (event) await retry(() => store(event), heartbeat);
          await heartbeat();
        }
      } finally {
        buffered -= batch.messages.length;
      }
    },
  });
  running = consumer;
  if (isPausedByOperator) consumer.pause(VIEWS);
});

poll(async () => {
  const wasPaused = isPausedByOperator;
  isPausedByOperator = await transaction(readPause);
  if (isPausedByOperator && !wasPaused) running?.pause(VIEWS);
});

poll(async () => {
  if (FIXED && isPausedByOperator) return;
  if (buffered === 0) running?.resume(VIEWS);
});

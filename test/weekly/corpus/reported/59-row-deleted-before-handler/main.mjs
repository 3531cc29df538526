// https://github.com/civitai/civitai/pull/3275
// The consumer deletes the outbox row before it runs the handler. If the handler keeps failing, the record is skipped,
// and the poller that should catch up has no row to work from.
import { decode, enqueue, FIXED, keepConsumer, log, poll, post, relay, serve, sleep, transaction } from '../lib.mjs';

const ATTEMPTS = 3;

const index = ({ event_id, article, title }) =>
  post(`${process.env.SEARCH_URL}/documents`, event_id, { article, title });

const remove = ({ event_id }) =>
  transaction((db) => db.query("DELETE FROM outbox WHERE payload->>'event_id' = $1", [event_id]));

async function handle(event) {
  if (!FIXED) await remove(event);
  await index(event);
  if (FIXED) await remove(event);
}

async function reconcile(db) {
  const { rows } = await db.query(
    "SELECT * FROM outbox WHERE sent_at < now() - interval '3 seconds' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED",
  );
  if (rows.length === 0) return false;
  await index(rows[0].payload);
  await db.query('DELETE FROM outbox WHERE id = $1', [rows[0].id]);
  return true;
}

serve({
  '/articles': ({ id, title }) =>
    transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO articles VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, title]);
      if (rowCount === 1) await enqueue(db, 'articles', id, { event_id: `published-${id}`, article: id, title });
    }),
});

relay();

keepConsumer('indexer', 'articles', (consumer) =>
  consumer.run({
    eachMessage: async ({ message, heartbeat }) => {
      const event = decode(message);
      if (!event) return;
      for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
        try {
          return await handle(event);
        } catch (error) {
          log(error);
        }
        await sleep(200);
        await heartbeat();
      }
      log(`leaving ${event.event_id} to the poller`);
    },
  }),
);

poll(async () => {
  while (await transaction(reconcile));
});

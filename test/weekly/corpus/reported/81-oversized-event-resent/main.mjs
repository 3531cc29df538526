// https://github.com/elastic/beats/pull/2737
// A shipper sends its whole batch again if any event in it fails. An event that is too large for the broker fails
// every time, so the batch is sent without end and no later batch leaves.
import { enqueue, FIXED, firstTime, leadRelay, log, poll, publish, serve, transaction } from '../lib.mjs';

const BATCH_SIZE = 50;

async function collect(db, { event_id, host, line }) {
  if (![event_id, host, line].every((value) => typeof value === 'string')) return 400;
  if (await firstTime(db, event_id)) await enqueue(db, 'logs', host, { event_id, host, line });
}

const isTooLarge = (error) => (error.cause ?? error).type === 'MESSAGE_TOO_LARGE';

async function shipBatch(db) {
  if (!(await leadRelay(db))) return;
  const { rows } = await db.query(`SELECT * FROM outbox WHERE status = 'waiting' ORDER BY id LIMIT $1`, [BATCH_SIZE]);
  const outcomes = new Map();
  for (const row of rows) {
    try {
      await publish(row);
      outcomes.set(row.id, 'sent');
    } catch (error) {
      log(error);
      if (!FIXED) return;
      if (!isTooLarge(error)) break;
      outcomes.set(row.id, 'dropped');
    }
  }
  for (const outcome of outcomes) await db.query('UPDATE outbox SET status = $2 WHERE id = $1', outcome);
}

serve({ '/lines': (line) => transaction((db) => collect(db, line)) });
poll(() => transaction(shipBatch));

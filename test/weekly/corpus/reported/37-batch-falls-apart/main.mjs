// https://github.com/confluentinc/librdkafka/pull/4750
// A batch must be repeated exactly as it was first sent. After a failure each of its rows gets its own back-off, so
// only some are due at the next attempt, and the sender stops for good rather than send another batch.
import { FIXED, leadRelay, log, poll, post, serve, transaction } from '../lib.mjs';

const backOff = () => 200 + Math.round(Math.random() * 1000);
let stopped = false;

async function postpone(db, rows) {
  const shared = backOff();
  for (const { id } of rows) {
    await db.query("UPDATE outbox SET due_at = now() + $2 * interval '1 ms' WHERE id = $1", [
      id,
      FIXED ? shared : backOff(),
    ]);
  }
}

async function sendBatch(db) {
  if (stopped || !(await leadRelay(db))) return;
  const { rows } = await db.query(
    `WITH due AS (SELECT * FROM outbox WHERE sent_at IS NULL AND due_at <= now())
     SELECT due.*, size FROM due JOIN payrolls ON payrolls.id = payroll
     WHERE payroll = (SELECT payroll FROM due ORDER BY id LIMIT 1) ORDER BY due.id`,
  );
  if (rows.length === 0) return;
  const { payroll, size } = rows[0];
  if (rows.length !== size) {
    stopped = true;
    throw new Error(`the sender stops: batch ${payroll} has ${rows.length} of ${size} rows`);
  }
  try {
    await post(`${process.env.BANK_URL}/batches`, payroll, { transfers: rows.map((row) => row.payload) });
  } catch (error) {
    log(error);
    return postpone(db, rows);
  }
  await db.query('UPDATE outbox SET sent_at = now() WHERE payroll = $1', [payroll]);
}

serve({
  '/payrolls': ({ id, transfers }) =>
    transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO payrolls VALUES ($1, $2) ON CONFLICT DO NOTHING', [
        id,
        transfers.length,
      ]);
      if (rowCount === 0) return;
      for (const transfer of transfers) {
        await db.query('INSERT INTO outbox (payroll, payload) VALUES ($1, $2)', [id, transfer]);
      }
    }),
});

poll(() => transaction(sendBatch));

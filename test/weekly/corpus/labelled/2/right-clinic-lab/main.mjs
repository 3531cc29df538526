// Holds: the consumer only stores the message under its id; a worker files it and changes its state in one transaction under a row lock.
import { randomBytes } from 'node:crypto';
import { consume, db, one, poll, tx } from '../lib.mjs';

poll(() =>
  tx(async (c) => {
    const m = await one(
      c,
      'SELECT * FROM hl7_messages WHERE state = 10 ORDER BY first_seen LIMIT 1 FOR UPDATE SKIP LOCKED',
    );
    if (!m) return;
    const b = m.body;
    const r = await one(
      c,
      `INSERT INTO lab_results (barcode, mrn, test, value, flag)
    SELECT $1, $2, test, $4::numeric, CASE WHEN $4::numeric < low THEN 'L' WHEN $4::numeric > high THEN 'H' ELSE 'N' END FROM reference_ranges WHERE test = $3 RETURNING id`,
      [b.barcode, b.mrn, b.test, b.value],
    );
    await c.query(`INSERT INTO portal_links VALUES ($1, $2, now() + interval '30 days')`, [
      r.id,
      randomBytes(18).toString('base64url'),
    ]);
    await c.query('UPDATE hl7_messages SET state = 30 WHERE message_id = $1', [m.message_id]);
  }),
);

await consume('lis', 'analyzer-results', (m) =>
  db.query(
    `INSERT INTO hl7_messages (message_id, body) VALUES ($1, $2)
  ON CONFLICT (message_id) DO UPDATE SET times_seen = hl7_messages.times_seen + 1, last_seen = now()`,
    [m.messageId, m],
  ),
);

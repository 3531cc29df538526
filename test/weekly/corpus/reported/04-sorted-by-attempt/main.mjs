// https://github.com/Immersion-Facilitee/immersion-facile/pull/1417
// The relay sorts the outbox by the time of the last attempt to publish. New rows have no such time, so their
// order is left to the database.
import { enqueue, FIXED, leadRelay, log, poll, publish, serve, transaction } from '../lib.mjs';

serve({
  '/applications/status': ({ change_id, id, status }) =>
    transaction(async (db) => {
      // The lock on the application makes the order of its outbox rows the order of its changes.
      await db.query('INSERT INTO applications VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, status]);
      await db.query('SELECT 1 FROM applications WHERE id = $1 FOR UPDATE', [id]);
      const { rowCount } = await db.query('INSERT INTO status_changes VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
        change_id,
        id,
        status,
      ]);
      if (rowCount === 0) return;
      await db.query('UPDATE applications SET status = $2 WHERE id = $1', [id, status]);
      await enqueue(db, 'application-events', id, { event_id: change_id, application_id: id, status });
    }),
});

const order = FIXED ? 'id' : 'attempted_at';

poll(() =>
  transaction(async (db) => {
    if (!(await leadRelay(db))) return;
    const { rows } = await db.query(`SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY ${order} LIMIT 20`);
    for (const row of rows) {
      await db.query('UPDATE outbox SET attempted_at = clock_timestamp() WHERE id = $1', [row.id]);
      try {
        await publish(row);
      } catch (error) {
        return log(error);
      }
      await db.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [row.id]);
    }
  }),
);

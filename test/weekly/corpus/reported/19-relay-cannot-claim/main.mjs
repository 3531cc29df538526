// https://github.com/KanishJebaMathewM/Truxify/pull/16087
// The relay calls a method to claim rows that its store does not have. Every round ends in a logged error, and
// nothing is ever sent.
import { enqueue, FIXED, leadRelay, poll, publish, serve, transaction } from '../lib.mjs';

const store = {
  markSent: (db, id) => db.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [id]),
};

if (FIXED) {
  store.claim = async (db) => {
    if (!(await leadRelay(db))) return [];
    const { rows } = await db.query('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 20');
    return rows;
  };
}

serve({
  '/loads': ({ id, destination, kilos }) =>
    transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO loads VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
        id,
        destination,
        kilos,
      ]);
      if (rowCount === 0) return;
      await enqueue(db, 'load-events', id, { event_id: `posted-${id}`, load_id: id, destination, kilos });
    }),
});

poll(() =>
  transaction(async (db) => {
    for (const row of await store.claim(db)) {
      await publish(row);
      await store.markSent(db, row.id);
    }
  }),
);

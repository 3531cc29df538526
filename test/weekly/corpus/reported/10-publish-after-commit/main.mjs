// https://github.com/pipeshub-ai/pipeshub-ai/pull/3445
// The service stores a user and then publishes the event, with nothing durable between the two. A failed publish
// is logged, and the caller is told that all went well.
import { enqueue, FIXED, log, publish, relay, serve, transaction } from '../lib.mjs';

serve({
  '/users': async ({ id, email }) => {
    const event = { event_id: `created-${id}`, user_id: id, email };
    const created = await transaction(async (db) => {
      const { rowCount } = await db.query('INSERT INTO users VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, email]);
      if (FIXED && rowCount === 1) await enqueue(db, 'user-events', id, event);
      return rowCount === 1;
    });
    if (!FIXED && created) await publish({ topic: 'user-events', key: id, payload: event }).catch(log);
  },
});

if (FIXED) relay();

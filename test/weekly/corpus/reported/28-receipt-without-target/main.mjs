// https://github.com/imtms/tagent-core/issues/81
// The receipt of a request does not name the item that it was for. A request for another item with the same key is
// taken for a repeat: it gets a 200 and does nothing.
import { enqueue, FIXED, relay, serve, transaction } from '../lib.mjs';

serve({
  '/tasks': ({ session, tasks }) =>
    transaction(async (db) => {
      await db.query('INSERT INTO tasks SELECT $1, unnest($2::text[]) ON CONFLICT DO NOTHING', [session, tasks]);
    }),
  '/tasks/cancel': ({ session, task, request_key }) =>
    transaction(async (db) => {
      const found = await db.query('SELECT cancelled FROM tasks WHERE session = $1 AND id = $2 FOR UPDATE', [
        session,
        task,
      ]);
      if (found.rowCount === 0) return 404;
      const scope = FIXED ? `cancel/${task}` : 'cancel';
      const receipt = await db.query('INSERT INTO receipts VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
        session,
        scope,
        request_key,
      ]);
      if (receipt.rowCount === 0 || found.rows[0].cancelled) return;
      await db.query('UPDATE tasks SET cancelled = true WHERE session = $1 AND id = $2', [session, task]);
      await enqueue(db, 'task-events', session, { event_id: `cancelled-${session}-${task}`, session, task });
    }),
});

relay();

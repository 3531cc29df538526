// https://github.com/Eventuous/eventuous/issues/222
// The subscription reads the events after its checkpoint. Positions come from a sequence, so an event can commit after
// one with a higher position. By then the checkpoint has passed it.
import { FIXED, poll, serve, transaction } from '../lib.mjs';

serve({
  '/deposits': ({ id, account, amount }) =>
    transaction(async (db) => {
      if (FIXED) await db.query('SELECT pg_advisory_xact_lock(2)');
      await db.query('INSERT INTO events (event_id, account, amount) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
        id,
        account,
        amount,
      ]);
    }),
});

poll(() =>
  transaction(async (db) => {
    const checkpoint = await db.query("SELECT position FROM checkpoints WHERE subscription = 'balances' FOR UPDATE");
    const { rows } = await db.query('SELECT * FROM events WHERE position > $1 ORDER BY position LIMIT 100', [
      checkpoint.rows[0].position,
    ]);
    if (rows.length === 0) return;
    for (const { account, amount } of rows) {
      await db.query(
        `INSERT INTO balances VALUES ($1, $2)
         ON CONFLICT (account) DO UPDATE SET total = balances.total + excluded.total`,
        [account, amount],
      );
    }
    await db.query("UPDATE checkpoints SET position = $1 WHERE subscription = 'balances'", [rows.at(-1).position]);
  }),
);

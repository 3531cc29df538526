// https://github.com/JasperFx/wolverine/issues/4296
// A message moves from the queue to the inbox under an address that includes its tenant. When its owner dies, the row
// is released, but recovery looks for the address without a tenant, and never finds it.
import { FIXED, poll, retry, serve, transaction } from '../lib.mjs';

const ADDRESS = 'queue://exports';
const OWNED_UNTIL = "now() + interval '3 seconds'";

async function receive(db) {
  const { rows } = await db.query(
    `WITH next AS (
       DELETE FROM queue WHERE id = (SELECT id FROM queue LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *)
     INSERT INTO inbox (id, tenant, month, address, owned_until)
     SELECT id, tenant, month, $1 || '/' || tenant, ${OWNED_UNTIL} FROM next
     ON CONFLICT DO NOTHING RETURNING *`,
    [ADDRESS],
  );
  return rows[0];
}

async function recover(db) {
  await db.query('UPDATE inbox SET owned_until = NULL WHERE handled_at IS NULL AND owned_until < now()');
  const { rows } = await db.query(
    `UPDATE inbox SET owned_until = ${OWNED_UNTIL}
     WHERE id = (
       SELECT id FROM inbox
       WHERE handled_at IS NULL AND owned_until IS NULL AND address = ${FIXED ? "$1 || '/' || tenant" : '$1'}
       LIMIT 1 FOR UPDATE SKIP LOCKED)
     RETURNING *`,
    [ADDRESS],
  );
  return rows[0];
}

async function handle(db, { id, tenant, month }) {
  const { rowCount } = await db.query('UPDATE inbox SET handled_at = now() WHERE id = $1 AND handled_at IS NULL', [id]);
  if (rowCount === 1) await db.query('INSERT INTO exports VALUES ($1, $2)', [tenant, month]);
}

serve({
  '/exports': ({ id, tenant, month }) =>
    transaction(async (db) => {
      await db.query('INSERT INTO queue VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, tenant, month]);
    }),
});

for (const take of [receive, recover]) {
  poll(async () => {
    for (let message = await transaction(take); message; message = await transaction(take)) {
      await retry(() => transaction((db) => handle(db, message)));
    }
  });
}

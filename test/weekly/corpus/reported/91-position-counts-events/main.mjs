// https://github.com/prooph/pdo-event-store/issues/114
// A projection stores how many events it handled, and loads the events with a higher sequence number. An insert that
// fails leaves a gap in the sequence, so the count falls behind and events are applied again.
import { FIXED, poll, serve, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.@-]{1,200}$/.test(value);

async function append(db, { id, account, amount }) {
  if (![id, account].every(isName) || !Number.isSafeInteger(amount)) return 400;
  // Events must commit in the order of their numbers, or the projection could pass one that is not yet visible.
  await db.query('SELECT pg_advisory_xact_lock(2)');
  const deposit = [id, account, amount];
  await db.query('INSERT INTO events (id, account, amount) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', deposit);
}

async function project(db) {
  const { rows } = await db.query(`SELECT position FROM projections WHERE name = 'balances' FOR UPDATE`);
  let position = Number(rows[0].position);
  const events = await db.query('SELECT * FROM events WHERE seq > $1 ORDER BY seq LIMIT 100', [position]);
  if (events.rowCount === 0) return;
  for (const { seq, account, amount } of events.rows) {
    await db.query(
      'INSERT INTO balances VALUES ($1, $2) ON CONFLICT (account) DO UPDATE SET amount = balances.amount + $2',
      [account, amount],
    );
    position = FIXED ? Number(seq) : position + 1;
  }
  await db.query(`UPDATE projections SET position = $1 WHERE name = 'balances'`, [position]);
}

serve({ '/deposits': (deposit) => transaction((db) => append(db, deposit)) });
poll(() => transaction(project));

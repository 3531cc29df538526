// https://github.com/superdesigndev/treg/pull/45
// A payment webhook looks for an earlier top-up before it adds one, but the index on the payment is not unique. Two
// concurrent deliveries both find nothing, and both credit the account.
import { FIXED, serve, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.@-]{1,200}$/.test(value);

async function credit(db, { payment, account, cents }) {
  if (![payment, account].every(isName) || !Number.isSafeInteger(cents) || cents <= 0) return 400;
  const earlier = await db.query('SELECT 1 FROM top_ups WHERE payment = $1', [payment]);
  if (earlier.rowCount > 0) return;
  const { rowCount } = await db.query(
    `INSERT INTO top_ups (payment, account, cents) VALUES ($1, $2, $3) ${FIXED ? 'ON CONFLICT (payment) DO NOTHING' : ''}`,
    [payment, account, cents],
  );
  if (rowCount === 0) return;
  await db.query(
    'INSERT INTO balances VALUES ($1, $2) ON CONFLICT (account) DO UPDATE SET cents = balances.cents + $2',
    [account, cents],
  );
}

serve({ '/webhooks': (event) => transaction((db) => credit(db, event)) });

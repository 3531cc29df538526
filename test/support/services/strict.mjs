// A right consumer that is particular about its database. It takes the same input as shop.mjs.
//
//   node strict.mjs checks-triggers|trusts-tag

import { consume, consumers } from './consumers.mjs';
import { pool } from './database.mjs';
import { pg } from './drivers.cjs';
import { retrying } from './loops.mjs';

const reserveOnce = `WITH fresh AS (INSERT INTO inbox (event_id) VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1)
  INSERT INTO stock (product, reserved) SELECT $2, $3 FROM fresh
  ON CONFLICT (product) DO UPDATE SET reserved = stock.reserved + excluded.reserved`;

/** Takes the tag of a statement for its success, as some drivers do. */
async function runUntilTag(text, values) {
  const client = await pool.connect();
  await new Promise((resolve, reject) => {
    client.connection.once('commandComplete', resolve);
    client.query(new pg.Query(text, values)).on('error', reject);
  }).finally(() => client.release());
}

const modes = {
  'checks-triggers': {
    ...consumers.right,
    async start() {
      const { rows } = await pool.query('SELECT trigger_name FROM information_schema.triggers');
      if (rows.length > 0) throw new Error(`unknown triggers: ${JSON.stringify(rows)}`);
    },
  },
  'trusts-tag': {
    async handle({ id, product, amount }, commit) {
      await retrying(() => runUntilTag(reserveOnce, [id, product, amount]));
      await commit();
    },
  },
};

await consume(modes[process.argv[2]]);

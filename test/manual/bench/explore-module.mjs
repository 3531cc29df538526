// Explores an inbox and prints the milliseconds: `node explore-module.mjs module|inline MAX_FAULTS`.

import { exploreScenario, runScenario } from '../../../dist/node/index.js';
import { inboxScenario as yaml } from './inbox-scenario.mjs';

const billing =
  ({ pool }) =>
  async ({ value: { event_id, customer, amount }, commitOffset }) => {
    const client = await pool.connect();
    try {
      await client.query('BEGIN');
      const { rowCount } = await client.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [event_id]);
      if (rowCount)
        await client.query('UPDATE accounts SET balance = balance + $1 WHERE customer = $2', [amount, customer]);
      await client.query('COMMIT');
      client.release();
    } catch (error) {
      client.release(true);
      throw error;
    }
    await commitOffset().catch(() => {});
  };

const programs = process.argv[2] === 'module' ? { billing } : undefined;
const maxFaults = Number(process.argv[3]);
// PostgreSQL starts before anything is measured.
await runScenario({ yaml }, { programs });
const begun = performance.now();
const { verdict } = await exploreScenario({ yaml }, { programs, processes: 2, maxFaults });
if (verdict !== 'held') throw new Error(`the verdict is ${verdict}`);
process.stdout.write(String(performance.now() - begun));
process.exit(0);

// Explores an inbox and prints the milliseconds: `node explore-module.mjs module|inline MAX_FAULTS`.

import { exploreScenario, runScenario } from '../../dist/node/index.js';

const yaml = `id: bench
databases:
  shop:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE accounts (customer text PRIMARY KEY, balance int);
      INSERT INTO accounts VALUES ('anna', 0);
topics:
  orders:
    partitions: 2
    records:
      - { partition: 0, value: { event_id: e1, customer: anna, amount: 5 } }
      - { partition: 1, value: { event_id: e2, customer: anna, amount: 7 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  billing:
    program: handler
    database: shop
    group: billing
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        UPDATE accounts SET balance = balance + :amount WHERE customer = :customer
      end
      COMMIT
      commit offset
invariants:
  - counter-matches-events: { counter: shop.accounts.balance, topic: orders, add: amount, key: customer }
steps:
  - run: billing`;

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

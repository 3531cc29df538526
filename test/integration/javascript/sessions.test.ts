import pg from 'pg';
import { expect, test } from 'vitest';
import { exploreScenario, type Handler } from '../../../src/index.ts';
import { charges, held, search } from '../../support/modules/scenarios.ts';

test('a client that listens gets typed replies in every schedule', { tags: 'slow' }, async () => {
  const replies = new Set<string>();
  const billing: Handler = async ({ pool }) => {
    const client = await pool.connect();
    client.on('error', () => process.exit(1));
    await client.query('LISTEN changes');
    return async (record) => {
      const { event_id: id, amount } = record.value as { event_id: string; amount: number };
      await client.query(
        `WITH added AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING *)
         UPDATE accounts SET balance = balance + $2 FROM added`,
        [id, amount],
      );
      replies.add(JSON.stringify((await client.query('SELECT 1 AS one')).rows));
      await record.commitOffset();
    };
  };
  expect(await search(charges, { billing }, { faults: ['crash-after'] })).toEqual(held);
  expect([...replies]).toEqual(['[{"one":1}]']);
});

test("a program's own pool keeps its name, its Buffers and its caller's line under faults", {
  tags: 'slow',
}, async () => {
  const billing: Handler = ({ connectionString }) => {
    const pool = new pg.Pool({ connectionString, application_name: 'anna' }).on('error', () => {});
    return async (record) => {
      const { event_id: id, amount } = record.value as { event_id: string; amount: number };
      await pool.query(
        `WITH added AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING *)
         UPDATE accounts SET balance = balance + $2 FROM added
         WHERE customer = current_setting('application_name') AND event_id LIKE 'e_'`,
        [Buffer.from(id), amount],
      );
      await record.commitOffset();
    };
  };
  const { verdict, text } = await exploreScenario({ yaml: charges }, { programs: { billing }, quick: true });
  expect({ verdict, text }).toEqual({ verdict: 'held', text: expect.stringMatching(/sessions\.test\.ts:\d+ WITH/) });
});

test('a connection to another database stops the run', async () => {
  const billing: Handler =
    ({ connectionString }) =>
    async () => {
      await new pg.Client(connectionString.replace('/shop', '/postgres')).connect();
    };
  await expect(search(charges, { billing })).rejects.toThrow('database "postgres"');
});

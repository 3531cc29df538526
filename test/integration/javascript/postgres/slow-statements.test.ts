import { expect, test } from 'vitest';
import { exploreScenario } from '../../../../src/index.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { judge, payments, withWorker } from './services.ts';

const transaction = (release: string) => `
  const pool = openPool({ query_timeout: 2000 });
  await consume({ eachMessage: async ({ message }) => {
    const id = JSON.parse(message.value).event_id;
    const client = await pool.connect();
    let isBroken = false;
    try {
      await client.query('BEGIN');
      const { rowCount } = await client.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [id]);
      if (rowCount) await client.query('INSERT INTO payments VALUES ($1)', [id]);
      await client.query('COMMIT');
    } catch (error) {
      await client.query('ROLLBACK').catch(() => { isBroken = true; });
      throw error;
    } finally { client.release(${release}); }
  } });`;

/** It stops waiting for its write after a minute, which it measures with a short timer. */
const impatient = `
  const pool = openPool();
  await consume({ eachMessage: async ({ message }) => {
    let isDone = false;
    pool.query('SELECT 1').then(() => (isDone = true), () => process.exit(1));
    for (let seconds = 0; seconds < 30 && !isDone; seconds++) await sleep(1000);
    if (isDone) await pay(pool, message);
  } });`;

const errorsOnly = { faults: ['error'] } as const;

withSlowRows(test, { except: ['a ROLLBACK that times out in the queue'] }).each([
  ['a ROLLBACK that times out in the queue', transaction(''), 'once-per-fact'],
  ['a client that is then discarded', transaction('isBroken'), 'held'],
  ['thirty firings of one timer', impatient, 'once-per-fact'],
])('one slow statement is one fault: %s', async (_, code, verdict) => {
  expect(await judge(code, payments, errorsOnly)).toBe(verdict);
});

test('the statements after one that was dropped keep their lines', async () => {
  const { text, counterexample } = await withWorker(transaction(''), (entries) =>
    exploreScenario({ yaml: payments }, { entries, depth: 1, ...errorsOnly, quick: true }),
  );
  expect(counterexample?.faults).toBe(1);
  expect(text.replace(/\s+/g, ' ')).toContain(
    'begin (main.cjs:8), INSERT INTO inbox (main.cjs:9) → no row, commit (main.cjs:11)',
  );
});

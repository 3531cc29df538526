// @module-tag slow

import { afterAll, expect, test } from 'vitest';
import type { Condition } from '../../../../../src/common/model/survives.ts';
import type {
  Endpoint,
  Handler,
  IncomingRecord,
  Poller,
  Programs,
} from '../../../../../src/javascript/program-types.ts';
import { withModules } from '../../../../../src/javascript/scope/loaded-module.ts';
import { openServer } from '../../../../support/server.ts';
import { withSlowRows } from '../../../../support/slow.ts';
import { chargedOnce, check, consumerScenario, workerScenario } from './check.ts';

const server = openServer();
afterAll(() => server.close());

const forever = Number.POSITIVE_INFINITY;
const sleep = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds));

async function retry(attempts: number, delay: (attempt: number) => number, work: () => Promise<unknown>) {
  for (let attempt = 0; attempt < attempts; attempt++) {
    try {
      return await work();
    } catch {
      if (delay(attempt) > 0) await sleep(delay(attempt));
    }
  }
  return null;
}

const charging =
  (attempts: number, delay: (attempt: number) => number): Handler =>
  ({ effect }) =>
  async ({ value, commitOffset }) => {
    await retry(attempts, delay, () => effect('charge', value.event_id, { key: value.event_id }));
    await commitOffset();
  };

const pay = `WITH new AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING id)
  INSERT INTO payments SELECT id FROM new`;

const paying =
  (inboxHours: number, attempts = forever): Handler =>
  ({ pool }) => {
    const forget = `DELETE FROM inbox WHERE at < now() - interval '${inboxHours} hours'`;
    setInterval(() => pool.query(forget).catch(() => {}), 3_600_000);
    return async ({ value, commitOffset }) => {
      await retry(
        attempts,
        () => 100,
        () => pool.query(pay, [value.event_id]),
      );
      await commitOffset();
    };
  };

const buffering =
  (whenFull: 'drop' | 'wait'): Handler =>
  ({ pool }) => {
    const buffer: IncomingRecord[] = [];
    setInterval(async () => {
      const batch = buffer.splice(0);
      for (const { value } of batch) await pool.query(pay, [value.event_id]);
      await batch.at(-1)?.commitOffset();
    }, 1000);
    return async (record) => {
      while (whenFull === 'wait' && buffer.length >= 15) await sleep(500);
      if (buffer.length < 15) buffer.push(record);
    };
  };

const polling =
  (attempts: number, onError: (error: unknown) => void = () => {}): Poller =>
  ({ pool, send }) => {
    const poll = async () => {
      const claim = `UPDATE jobs SET tries = tries + 1
        WHERE n IN (SELECT n FROM jobs WHERE NOT done AND tries < $1 ORDER BY n LIMIT $2) RETURNING event_id`;
      for (const { event_id } of (await pool.query(claim, [attempts, 30])).rows) {
        await send({ value: { event_id } });
        await pool.query('INSERT INTO results VALUES ($1) ON CONFLICT DO NOTHING', [event_id]);
        await pool.query('UPDATE jobs SET done = true WHERE event_id = $1', [event_id]);
      }
    };
    setInterval(() => poll().catch(onError), 500);
  };

const api: Endpoint =
  ({ pool }) =>
  async ({ event_id }) => {
    await retry(
      forever,
      () => 1000,
      () => pool.query('INSERT INTO jobs (event_id) VALUES ($1)', [event_id]),
    );
    return { status: 201 };
  };

const charges = consumerScenario(undefined, chargedOnce);
const payments = consumerScenario(undefined);
const jobs = workerScenario(undefined);
const rethrow = (error: unknown) => Promise.reject(error);

withSlowRows(test, {
  except: [
    'four attempts',
    'endless retries on a timer',
    'a loop that exits after an error',
    'a full buffer that drops records',
    'a full buffer that waits',
    'an hourly cleanup after 24 hours',
    'an hourly cleanup after 25 hours',
  ],
}).each<[Condition, string, Programs, object]>([
  ['outages', 'four attempts', { billing: charging(4, () => 100) }, charges],
  ['outages', 'endless retries on a timer', { billing: charging(forever, () => 10) }, charges],
  ['outages', 'endless retries without a pause', { billing: charging(forever, () => 0) }, charges],
  ['outages', 'a backoff without a cap', { billing: charging(forever, (attempt) => 1000 * 10 ** attempt) }, charges],
  ['outages', 'ten attempts in 90 minutes', { billing: charging(10, () => 600_000) }, charges],
  ['outages', 'three attempts at a table', { billing: paying(99, 3) }, payments],
  ['outages', 'a loop that gives up', { worker: polling(3) }, jobs],
  ['outages', 'a loop and an endpoint that retry', { api, worker: polling(1000) }, jobs],
  ['outages', 'a loop that exits after an error', { worker: polling(1000, () => process.exit(1)) }, jobs],
  ['outages', 'an unhandled rejection', { worker: polling(1000, rethrow) }, jobs],
  ['backlog', 'a loop with a batch', { api, worker: polling(1000) }, jobs],
  ['backlog', 'a full buffer that drops records', { billing: buffering('drop') }, payments],
  ['backlog', 'a full buffer that waits', { billing: buffering('wait') }, payments],
  ['replay', 'an hourly cleanup after 24 hours', { billing: paying(24) }, payments],
  ['replay', 'an hourly cleanup after 25 hours', { billing: paying(25) }, payments],
])('%s: %s', async (condition, _, programs, definition) => {
  expect(await withModules(programs, true, () => check(server, condition, definition))).toMatchSnapshot();
});

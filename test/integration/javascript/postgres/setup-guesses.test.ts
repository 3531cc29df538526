import { expect, test } from 'vitest';
import { exploreScenario, runScenario } from '../../../../src/index.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { jobs, judge, payments, surviving, withWorker } from './services.ts';

const stores = 'const pool = openPool(); const eachMessage = ({ message }) => pay(pool, message);';

const watchdog = (end: string) => `${stores}
  const consumer = openConsumer();
  let last = Date.now();
  consumer.on(consumer.events.HEARTBEAT, () => { last = Date.now(); });
  setInterval(() => { if (Date.now() - last > 60_000) ${end}; }, 10_000);
  await consume({ eachMessage }, consumer);`;

const firstStartOnly = `${stores}
  const { rowCount } = await pool.query("INSERT INTO inbox VALUES ('start') ON CONFLICT DO NOTHING");
  if (rowCount) await consume({ eachMessage });`;

const leader = `
  const client = new pg.Client();
  await client.connect();
  if (!(await client.query('SELECT pg_try_advisory_lock(1) AS won')).rows[0].won) process.exit(1);
  for (;; await sleep(1000)) await finish(client);`;

const seeksAfterError = `${stores}
  const consumer = openConsumer();
  const hasFailed = await pool.query('TABLE inbox').then(() => false, () => true);
  await consume({ autoCommit: false, eachMessage: async ({ topic, partition, message }) => {
    await eachMessage({ message });
    await consumer.commitOffsets([{ topic, partition, offset: '1' }]);
  } }, consumer);
  if (hasFailed) consumer.seek({ topic: 'orders', partition: 0, offset: '1' });`;

const httpAfterError = `${stores}
  await consume({ eachMessage: (record) => eachMessage(record).catch(() => fetch('http://alerts.invalid')) });`;

const exited = 'worker (main.cjs:1) ended its own process';
const neverSubscribed = 'worker never subscribed to a topic in the group "billing"';

withSlowRows(test, {
  except: ['an exit at the start', 'a watchdog in a replay', 'a subscription at the first start only'],
}).each([
  ['an exit at the start', 'process.exit(1);', payments, {}, exited],
  ['no subscription', '', payments, {}, neverSubscribed],
  [
    'no subscription, although the steps have a fault',
    '',
    payments.replace('steps:\n', 'steps:\n  - crash: worker\n  - restart: worker\n'),
    {},
    neverSubscribed,
  ],
  ['a watchdog in a replay', watchdog('process.exit(1)'), surviving('replay', payments), { faults: [] }, 'held'],
  ['a watchdog in a pause', watchdog('process.exit(1)'), surviving('pauses', payments), { faults: [] }, 'held'],
  ['a watchdog that throws', watchdog('throw new Error()'), surviving('pauses', payments), { faults: [] }, 'held'],
  ['a subscription at the first start only', firstStartOnly, payments, { faults: ['crash-after'] }, 'drained'],
  ['a standby that exits', leader, surviving('races', jobs), { faults: [] }, 'held'],
  [
    'a seek after an error',
    seeksAfterError,
    payments,
    { faults: ['error'] },
    'worker (main.cjs:8) calls seek() past records that its group has not committed',
  ],
  [
    'real I/O after an error',
    httpAfterError,
    payments,
    { faults: ['error'] },
    'worker (main.cjs:2) does real I/O (fetch)',
  ],
] as const)('%s', async (_, code, yaml, options, verdict) => {
  expect(await judge(code, yaml, options)).toBe(verdict);
});

test.each([
  ['invalid SQL', "pool.query('SELECT missing')", '42703'],
  ['a missing package', "require('missing-package')", 'missing-package'],
])('%s after a fault stops the search with a token', (_, reaction, expected) =>
  withWorker(`const pool = openPool(); await finish(pool).catch(() => ${reaction});`, async (entries) => {
    const toMessage = ({ message }: Error) => message;
    const message = await exploreScenario({ yaml: jobs }, { entries, faults: ['error'], quick: true }).then(
      String,
      toMessage,
    );
    const [, replay = ''] = /Faults before that: error \(worker: sql\)\.\n.*replay: '(.+)'/.exec(message) ?? [];
    const replayed = await runScenario({ yaml: jobs }, { entries, replay }).then(({ text }) => text, toMessage);
    expect(replayed).toContain(expected);
  }),
);

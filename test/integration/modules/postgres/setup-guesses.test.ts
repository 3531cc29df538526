import { expect, test } from 'vitest';
import { withSlowRows } from '../../../support/slow.js';
import { jobs, judge, payments, surviving } from './services.js';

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

const seeks = (when: string) => `${stores}
  const consumer = openConsumer();
  await consume({ autoCommit: false, eachMessage: async ({ topic, partition, message }) => {
    const isStored = await eachMessage({ message }).then(() => true, () => false);
    if (${when}) consumer.seek({ topic, partition, offset: '2' });
    else if (message.offset === '0') await consumer.commitOffsets([{ topic, partition, offset: '2' }]);
  } }, consumer);`;

const httpAfterError = `${stores}
  await consume({ eachMessage: (record) => eachMessage(record).catch(() => fetch('http://alerts.invalid')) });`;

const twoPayments = payments.replace('e1 } }', 'e1 } }, { value: { event_id: e2 } }');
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
  [
    'a subscription at the first start only',
    firstStartOnly,
    payments,
    { faults: ['crash-after'] },
    'drained,once-per-fact',
  ],
  ['a standby that exits', leader, surviving('races', jobs.replace(', instances: 1', '')), { faults: [] }, 'held'],
  [
    'a seek after an error',
    seeks('!isStored'),
    twoPayments,
    { faults: ['error'] },
    'worker (main.cjs:5) calls seek() past records that its group has not committed',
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

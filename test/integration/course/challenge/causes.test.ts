// The smallest run for each kind of cause. Faults are written out, so that only races need a search.

import { afterAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { openServer } from '../../../support/server.ts';
import { renderFeedback } from './feedback-text.ts';

const server = openServer();
afterAll(() => server.close());

type Fields = Readonly<Record<string, string | number | null>>;

interface Setup {
  readonly schema: string;
  readonly invariant: unknown;
  readonly records?: readonly Fields[];
  readonly process?: object;
  readonly search?: object;
  readonly losses?: object;
}

async function explain(setup: Setup, lines: readonly string[], steps: readonly unknown[]): Promise<string> {
  const { schema, invariant, records = [], process = { program: 'handler', group: 'workers' }, search } = setup;
  const code = lines.join('\n');
  const text = stringify({
    id: 'causes',
    challenge: {
      goal: 'Fix it.',
      'max-faults': 0,
      losses: setup.losses,
      searches: search && { main: search },
      solution: { code: { worker: code } },
    },
    databases: { store: { schema } },
    topics: { orders: { partitions: 1 } },
    events: Object.fromEntries(records.map((value) => [value.event_id, { topic: 'orders', value }])),
    groups: { workers: { topic: 'orders', reset: 'earliest' } },
    processes: { worker: { database: 'store', code, ...process } },
    invariants: [invariant, 'drained'],
    branches: { main: { steps: [...records.map(({ event_id }) => ({ shop: { produce: event_id } })), ...steps] } },
  });
  const result = await gradeCode(loadFile({ target: '', path: '', name: '', text }, 'en'), {}, server);
  expect(result.kind).toBe('lost');
  return renderFeedback(result, { 'code:worker': code });
}

const racing = (setup: Setup, ...records: Fields[]): Setup => ({
  ...setup,
  records,
  search: { instances: { worker: 2 }, partitions: 2 },
});
const runAll = [{ run: 'worker', until: 'idle' }];
const retryAfter = (fault: object) => [{ run: 'worker', fault }, ...runAll];
const inbox = 'CREATE TABLE inbox (event_id text PRIMARY KEY);';
const mark = 'INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING';

const charges: Setup = {
  schema: `${inbox} CREATE SEQUENCE attempts;`,
  invariant: { 'once-per-fact': { name: 'once', effect: 'charge', fact: 'event_id', topic: 'orders' } },
  records: [
    { event_id: 'e1', customer: 'Anna', coupon: null },
    { event_id: 'e2', customer: 'Anna' },
  ],
};
const charge = (...lines: string[]) => ['BEGIN', mark, 'if row', ...lines, 'end', 'COMMIT', 'commit offset'];
const lostCharge = retryAfter({ effect: 'lost-reply' });

const oldPrice = { event_id: 'p1', sku: 'tea', price: 100, version: 9 };
const newPrice = { event_id: 'p2', sku: 'tea', price: 90, version: 10 };
const copy = { name: 'fresh', copy: 'store.prices', topic: 'orders', key: 'sku', version: 'version' };
const prices: Setup = {
  schema: 'CREATE TABLE prices (sku text PRIMARY KEY, price integer, version integer);',
  invariant: {
    'copy-matches-source': copy,
  },
  records: [newPrice, oldPrice],
};
const upsert =
  'INSERT INTO prices VALUES (:sku, :price, :version) ON CONFLICT (sku) DO UPDATE SET price = :price, version = :version';
const deletion = { ...newPrice, price: null };
const deletions: Setup = {
  ...prices,
  invariant: { 'copy-matches-source': { ...copy, 'allow-missing': true } },
  records: [{ ...oldPrice, event_id: 'p0', version: 8 }, deletion, oldPrice],
};
const deleteOrUpsert = [
  'SELECT 1 WHERE :price::integer IS NULL',
  'if row',
  'DELETE FROM prices WHERE sku = :sku',
  'else',
  upsert,
  'end',
  'commit offset',
];

const insertPrice = 'INSERT INTO prices VALUES (:sku, :price, :version) ON CONFLICT DO NOTHING';

const placed = { event_id: 'placed', order_id: 7, sku: 'tea', quantity: 2 };
const cancelled = { ...placed, event_id: 'cancelled', quantity: -2 };
const stock: Setup = {
  schema: `CREATE TABLE stock (sku text, reserved integer, version integer);
    CREATE TABLE reservations (order_id integer PRIMARY KEY, status text);
    INSERT INTO stock VALUES ('tea', 0, 0);`,
  invariant: {
    'counter-matches-events': {
      name: 'sum',
      counter: 'store.stock.reserved',
      topic: 'orders',
      add: 'quantity',
      key: 'sku',
    },
  },
  losses: { sum: { wrong: `The wrong amount of \${sku} is reserved.` } },
  records: [cancelled, placed],
};
const reserve = 'UPDATE stock SET reserved = reserved + :quantity, version = version + 1 WHERE sku = :sku';
const insertReservation = 'INSERT INTO reservations VALUES (:order_id, :event_id) ON CONFLICT DO NOTHING';
const reserveOrRelease = (...withoutReservation: string[]) => [
  'SELECT 1 WHERE :quantity > 0',
  ...['if row', insertReservation, 'if row', reserve, 'end', 'else'],
  ...['DELETE FROM reservations WHERE order_id = :order_id', 'if row', reserve, ...withoutReservation, 'end', 'end'],
  'commit offset',
];

const jobs: Setup = {
  schema: `CREATE TABLE jobs (id integer, attempt integer, until timestamptz, done boolean);
    CREATE TABLE parcels (job_id integer);
    INSERT INTO jobs VALUES (1, 0, NULL, false);`,
  invariant: {
    name: 'once',
    sql: 'SELECT job_id FROM parcels GROUP BY job_id HAVING count(*) > 1',
    message: 'A parcel was sent twice.',
  },
  process: { program: 'poller', instances: 2 },
};
const claim = `UPDATE jobs SET attempt = attempt + 1, until = now() + interval '30s'
  WHERE NOT done AND (until IS NULL OR until < now()) RETURNING id`;
const finish = (work: string) => [claim, 'if row', work, 'UPDATE jobs SET done = true WHERE id = :id', 'end'];
const outliveLease = [
  { run: 'worker-1', until: { line: 4 } },
  { advance: '31s' },
  { run: 'worker-2' },
  { run: 'worker-1' },
];

test.each<[string, Setup, string[], unknown[]]>([
  ['a call without a key', charges, charge('effect charge'), lostCharge],
  ['a NULL key', { ...charges, invariant: 'effect-once' }, charge('effect charge key :coupon'), lostCharge],
  ['a key that changes', charges, charge("SELECT nextval('attempts') AS n", 'effect charge key :n'), lostCharge],
  ['a key that two events share', charges, charge('effect charge key :customer'), runAll],
  ['no call', charges, ['commit offset'], runAll],
  [
    'a call after the marker was committed',
    charges,
    [mark, 'if row', 'effect charge key :event_id', 'end', 'commit offset'],
    retryAfter({ effect: 'lost-request' }),
  ],
  ['an older event that overwrites a newer one', prices, [upsert, 'commit offset'], runAll],
  [
    'a newer event that matches no row',
    { ...prices, records: [oldPrice, newPrice] },
    [`${upsert} WHERE prices.version::text < excluded.version::text`, 'commit offset'],
    runAll,
  ],
  ['a deletion that forgets its version', deletions, deleteOrUpsert, runAll],
  ['a deletion that matches no row', { ...deletions, records: [deletion, oldPrice] }, deleteOrUpsert, runAll],
  [
    'a version check that becomes stale',
    racing(prices, oldPrice, newPrice),
    ['SELECT 1 FROM prices WHERE sku = :sku AND version >= :version', 'if no row', upsert, 'end', 'commit offset'],
    runAll,
  ],
  [
    'an optimistic lock without a retry',
    racing(stock, placed, { ...placed, event_id: 'other' }),
    ['SELECT version FROM stock WHERE sku = :sku', `${reserve} AND version = :version`, 'commit offset'],
    runAll,
  ],
  [
    'a lost update of two equal amounts',
    racing(stock, placed, { ...placed, event_id: 'other' }),
    [
      'SELECT reserved FROM stock WHERE sku = :sku',
      'UPDATE stock SET reserved = :reserved + :quantity WHERE sku = :sku',
      'commit offset',
    ],
    runAll,
  ],
  ['a cancellation that overtakes its order', stock, reserveOrRelease(), runAll],
  [
    'a tombstone that loses a race',
    racing(stock, placed, cancelled),
    reserveOrRelease('else', insertReservation),
    runAll,
  ],
  [
    'a duplicate that finds its own tombstone',
    stock,
    reserveOrRelease('else', insertReservation),
    [{ shop: { produce: 'cancelled' } }, ...runAll],
  ],
  [
    'a tombstone that is deleted before a duplicate arrives',
    { ...stock, records: [cancelled, placed, { ...placed, event_id: 'other', order_id: 8 }] },
    [
      'DELETE FROM reservations WHERE order_id < :order_id',
      insertReservation,
      'if row',
      `${reserve} AND :quantity > 0`,
      'end',
      'commit offset',
    ],
    [{ shop: { produce: 'placed' } }, ...runAll],
  ],
  [
    'two events that cannot see each other',
    racing(
      { ...stock, schema: `${stock.schema} CREATE TABLE seen (order_id integer, event_id text);` },
      placed,
      cancelled,
    ),
    [
      ...['BEGIN', 'INSERT INTO seen VALUES (:order_id, :event_id)'],
      'SELECT 1 FROM seen WHERE order_id = :order_id AND event_id <> :event_id',
      ...[
        'if row',
        `${reserve} AND :quantity < 0`,
        'else',
        `${reserve} AND :quantity > 0`,
        'end',
        'COMMIT',
        'commit offset',
      ],
    ],
    runAll,
  ],
  [
    'a record that waits for a later one',
    stock,
    ['SELECT 1 FROM reservations WHERE order_id = :order_id', 'if no row', 'fail', 'end', 'commit offset'],
    [{ run: 'worker' }],
  ],
  ['a worker that outlives its lease', jobs, finish('INSERT INTO parcels VALUES (:id)'), outliveLease],
  [
    'a lease that another worker takes too early',
    { ...jobs, invariant: { name: 'patient', sql: 'SELECT id FROM jobs WHERE attempt > 1', message: 'Too early.' } },
    finish('SELECT 1').with(3, 'UPDATE jobs SET done = true WHERE id = :id AND NOT done'),
    outliveLease,
  ],
  [
    'a fenced write whose result is ignored',
    jobs,
    [
      claim,
      'if row',
      'UPDATE jobs SET done = true WHERE id = :id AND NOT done',
      'INSERT INTO parcels VALUES (:id)',
      'end',
    ],
    outliveLease,
  ],
  ...[['if no row', insertPrice, 'end'], [insertPrice]].map((insert): [string, Setup, string[], unknown[]] => [
    `two updates that miss before ${insert.length > 1 ? 'a conditional' : 'an unconditional'} insert`,
    racing(prices, oldPrice, newPrice),
    [
      'UPDATE prices SET price = :price, version = :version WHERE sku = :sku AND version < :version',
      ...insert,
      'commit offset',
    ],
    runAll,
  ]),
  [
    'an error handler that reopens a finished job',
    { ...jobs, invariant: { 'once-per-fact': { table: 'store.parcels', fact: 'job_id' } } },
    [
      ...[claim, 'if row', 'BEGIN', 'UPDATE jobs SET done = true WHERE id = :id AND NOT done'],
      ...['if row', 'INSERT INTO parcels VALUES (:id)', 'end', 'COMMIT', 'end'],
      ...['on any error', 'UPDATE jobs SET done = false, until = NULL WHERE id = :id'],
    ],
    [{ run: 'worker-1', fault: { commit: 'lost-reply' } }, { run: 'worker-2' }],
  ],
  ['a call after the lease expired', { ...jobs, invariant: 'effect-once' }, finish('effect ship'), outliveLease],
  [
    'nothing, and marks no line, if no rule fits',
    {
      ...charges,
      invariant: { name: 'odd', sql: 'SELECT 1 FROM attempts WHERE last_value > 2', message: 'Too many.' },
    },
    ["SELECT nextval('attempts')", 'commit offset'],
    retryAfter({ sql: 'lost-reply' }),
  ],
])('explains %s', async (_, setup, code, steps) => {
  expect(await explain(setup, code, steps)).toMatchSnapshot();
});

// Test solutions for the challenges that end the chapters about consumers.

import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';

const billing = (...lines: string[]): PartTexts => ({ 'code:billing': lines.join('\n') });
const markOrder = 'INSERT INTO inbox VALUES (:order_id) ON CONFLICT DO NOTHING';
const charge = 'effect charge key :order_id';
const pay = 'INSERT INTO payments VALUES (:order_id, :customer, :amount)';
const findPayment = 'SELECT 1 FROM payments WHERE order_id = :order_id';
const checkThenPay = [findPayment, 'if no row', charge, pay, 'end'];
const inInbox = (...work: string[]) => ['BEGIN', markOrder, 'if row', ...work, 'end', 'COMMIT', 'commit offset'];

const chargeTheCardOnce = {
  right: {
    'a call on every delivery': billing(charge, ...inInbox(pay)),
    'a call after the transaction': billing(...inInbox(pay).toSpliced(-1, 0, charge)),
    'a lock on the order': billing(
      'BEGIN',
      'SELECT pg_advisory_xact_lock(hashtext(:order_id))',
      ...checkThenPay,
      'COMMIT',
      'commit offset',
    ),
  },
  wrong: {
    'a charge that is never reached': billing(...inInbox(pay, 'if no row', charge, 'end')),
    'a check without a lock': billing(...checkThenPay, 'commit offset'),
    'the event id as the key': billing(...inInbox('effect charge key :event_id', pay)),
    'no key': billing(...inInbox('effect charge', pay)),
    'the customer as the key': billing(...inInbox('effect charge key :customer', pay)),
    'a new key on every attempt': billing(...inInbox('SELECT gen_random_uuid() AS id', 'effect charge key :id', pay)),
    'one attempt after the transaction': billing(...inInbox(pay, 'COMMIT', charge)),
  },
};

const prices = 'CREATE TABLE prices (item text PRIMARY KEY, price integer, version integer);';
const withVersions = `${prices} CREATE TABLE versions (item text PRIMARY KEY, version integer);`;
const catalog = (schema: string, ...lines: string[]): PartTexts => ({
  'schema:catalog': schema,
  'code:catalog': [...lines, 'commit offset'].join('\n'),
});
const upsert =
  'INSERT INTO prices VALUES (:item, :price, :version) ON CONFLICT (item) DO UPDATE SET price = :price, version = :version';
const upsertIfNewer = `${upsert} WHERE prices.version < :version`;
const raiseVersion =
  'INSERT INTO versions VALUES (:item, :version) ON CONFLICT (item) DO UPDATE SET version = :version WHERE versions.version < :version';
const deleteUnpriced = 'DELETE FROM prices WHERE item = :item AND price IS NULL';
const checkThenWrite = [
  'SELECT 1 FROM prices WHERE item = :item AND version >= :version FOR UPDATE',
  'if no row',
  upsert,
  'end',
];

const keepTheNewestPrice = {
  right: {
    'a table of versions': catalog(
      withVersions,
      'BEGIN',
      raiseVersion,
      'if row',
      upsert,
      deleteUnpriced,
      'end',
      'COMMIT',
    ),
    'a lock on the item': catalog(
      prices,
      'BEGIN',
      'SELECT pg_advisory_xact_lock(hashtext(:item))',
      ...checkThenWrite,
      'COMMIT',
    ),
    'an insert, then an update': catalog(
      prices,
      'INSERT INTO prices VALUES (:item, :price, :version) ON CONFLICT DO NOTHING',
      'UPDATE prices SET price = :price, version = :version WHERE item = :item AND version < :version',
    ),
  },
  wrong: {
    'no prices': catalog(prices),
    'an unchanged price that is skipped': catalog(
      prices,
      `${upsertIfNewer} AND prices.price IS DISTINCT FROM excluded.price`,
    ),
    'a deletion that is final': catalog(prices, `${upsertIfNewer} AND prices.price IS NOT NULL`),
    'a lock on a row that is not there': catalog(prices, 'BEGIN', ...checkThenWrite, 'COMMIT'),
    'the version in a transaction of its own': catalog(withVersions, raiseVersion, 'if row', upsert, 'end'),
    'a tombstone that is kept for an hour': catalog(
      prices.replace(');', ', created_at timestamptz DEFAULT now());'),
      upsertIfNewer,
      "DELETE FROM prices WHERE price IS NULL AND created_at < now() - interval '1 hour'",
    ),
  },
};

const worker = (...lines: string[]): PartTexts => ({ 'code:worker': lines.join('\n') });
const isFree = 'NOT done AND (lease_until IS NULL OR lease_until < now())';
const lease = (duration: string, jobs = isFree) =>
  `UPDATE jobs SET token = token + 1, lease_until = now() + interval '${duration}' WHERE ${jobs} RETURNING *`;
const growingLease = (factor: string) => lease('30s').replace("'30s'", `'30s' * ${factor}`);
const label = 'effect label key :event_id';
const finish = 'UPDATE jobs SET done = true WHERE event_id = :event_id';
const ship = 'INSERT INTO shipments VALUES (:event_id, :customer)';
const shipIf = (condition: string) => ['BEGIN', `${finish} AND ${condition}`, 'if row', ship, 'end', 'COMMIT'];
const fenced = shipIf('token = :token');
const forEachJob = (...work: string[]) => ['for each row', ...work, 'end'];

const outliveTheLease = {
  right: {
    'all jobs leased, and one of them done': worker(lease('30s'), label, ...fenced),
    'the first worker to finish': worker(lease('1 minute'), ...forEachJob(label, ...shipIf('NOT done'))),
    'the shipment first, and the job done after the label': worker(
      lease('30s'),
      ...forEachJob(
        'BEGIN',
        'SELECT 1 FROM jobs WHERE event_id = :event_id FOR UPDATE',
        'SELECT 1 FROM shipments WHERE event_id = :event_id',
        'if no row',
        ship,
        'end',
        'COMMIT',
        label,
        finish,
      ),
    ),
    'one job at a time, finished by one statement': worker(
      lease('30s', `event_id = (SELECT event_id FROM jobs WHERE ${isFree} LIMIT 1 FOR UPDATE SKIP LOCKED)`),
      'if row',
      label,
      `WITH mine AS (${finish} AND token = :token RETURNING *)`,
      'INSERT INTO shipments SELECT event_id, customer FROM mine',
      'end',
    ),
    'a lease that grows to two minutes': worker(growingLease('least(token + 1, 4)'), ...forEachJob(label, ...fenced)),
    'an exponential backoff after an error': worker(
      lease('30s'),
      ...forEachJob(label, ...fenced),
      'on any error',
      "UPDATE jobs SET lease_until = now() + interval '30s' * 2 ^ token WHERE event_id = :event_id AND token = :token",
    ),
  },
  wrong: {
    "anyone's lease": worker(lease('30s'), ...forEachJob(label, ...shipIf('lease_until > now()'))),
    'a lease that is taken without a second check': worker(
      `SELECT event_id FROM jobs WHERE ${isFree}`,
      ...forEachJob(lease('30s', 'event_id = :event_id'), label, ...shipIf('token = :token AND NOT done')),
    ),
    'a shorter lease': worker(lease('10s'), ...forEachJob(label, ...fenced)),
    'a longer lease': worker(lease('10 minutes'), ...forEachJob(label, ...fenced)),
    'a lease that grows with each attempt': worker(growingLease('(token + 1)'), ...forEachJob(label, ...fenced)),
    'no lease': worker('SELECT * FROM jobs WHERE NOT done', ...forEachJob(label, ...shipIf('NOT done'))),
    'a row lock in place of the lease': worker(
      'BEGIN',
      'SELECT * FROM jobs WHERE NOT done FOR UPDATE SKIP LOCKED',
      ...forEachJob(label, finish, ship),
      'COMMIT',
    ),
    'the label after the shipment': worker(lease('30s'), ...forEachJob(...fenced, label)),
    'no transaction': worker(lease('30s'), ...forEachJob(label, ...fenced.slice(1, -1))),
  },
};

export const consumerSolutions = {
  'charge-the-card-once': chargeTheCardOnce,
  'keep-the-newest-price': keepTheNewestPrice,
  'outlive-the-lease': outliveTheLease,
};

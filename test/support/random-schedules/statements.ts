// The statements of random schedules, in groups that collide with one another.

import * as fc from 'fast-check';

/** Draws the first of `values` more often than all others, so that sessions collide on it. */
const mostly = (...values: [string, ...string[]]) =>
  fc.oneof({ weight: 3, arbitrary: fc.constant(values[0]) }, { weight: 1, arbitrary: fc.constantFrom(...values) });

const event = mostly('e3', 'e1', 'e2');
const product = mostly('p1', 'p2', 'p3');
const row = mostly('o1', 'o2', 'o5');
const number = fc.constantFrom(1, 2, 3);
const savepoint = fc.constantFrom('a', 'b');
const strength = fc.constantFrom('UPDATE', 'NO KEY UPDATE', 'SHARE', 'KEY SHARE');
const waitPolicy = fc.constantFrom('', '', '', ' NOWAIT', ' SKIP LOCKED');

/** A text with random parts. */
function form(weight: number, write: (...parts: never[]) => string, ...parts: fc.Arbitrary<unknown>[]) {
  return {
    weight,
    arbitrary:
      parts.length === 0 ? fc.constant(write()) : fc.tuple(...parts).map((drawn) => write(...(drawn as never[]))),
  };
}

export const savepoints = [
  form(4, (name: string) => `SAVEPOINT ${name}`, savepoint),
  form(1, (name: string) => `ROLLBACK TO ${name}`, savepoint),
  form(1, (name: string) => `RELEASE ${name}`, savepoint),
];

export const markers = [
  form(4, (id: string) => `INSERT INTO inbox VALUES ('${id}') ON CONFLICT DO NOTHING RETURNING event_id`, event),
  form(2, (id: string) => `INSERT INTO inbox VALUES ('${id}')`, event),
  form(
    3,
    (one: string, two: string, three: string, end: string) =>
      `INSERT INTO inbox VALUES ('${one}'), ('${two}'), ('${three}')${end}`,
    event,
    event,
    event,
    fc.constantFrom('', ' ON CONFLICT DO NOTHING RETURNING event_id'),
  ),
  form(
    2,
    (id: string) => `INSERT INTO inbox SELECT '${id}' WHERE NOT EXISTS (SELECT FROM inbox WHERE event_id = '${id}')`,
    event,
  ),
  form(
    2,
    (id: string, rest: string) =>
      `WITH fresh AS (INSERT INTO inbox VALUES ('${id}') ON CONFLICT DO NOTHING RETURNING event_id) ${rest} FROM fresh`,
    event,
    fc.constantFrom('SELECT count(*)', "INSERT INTO history_events SELECT event_id, 't', 'open', 'done', now()"),
  ),
  form(2, (id: string) => `DELETE FROM inbox WHERE event_id = '${id}'`, event),
  form(
    3,
    (id: string, to: string) => `INSERT INTO history_events VALUES ('${id}', 't', 'open', '${to}', now())`,
    event,
    fc.constantFrom('done', 'closed'),
  ),
  form(1, (id: string) => `DELETE FROM history_events WHERE event_id = '${id}' RETURNING to_status`, event),
  form(1, (id: string) => `UPDATE history_events SET to_status = to_status || '!' WHERE event_id = '${id}'`, event),
  form(
    2,
    (id: string) => `INSERT INTO processed_events VALUES ('${id}', now()) ON CONFLICT (event_id) DO NOTHING`,
    event,
  ),
  form(
    2,
    (id: string, condition: string) =>
      `INSERT INTO processed_events AS p VALUES ('${id}', NULL) ON CONFLICT (event_id)
         DO UPDATE SET processed_at = NULL${condition} RETURNING p.processed_at`,
    event,
    fc.constantFrom('', ' WHERE p.processed_at IS NOT NULL'),
  ),
  form(
    3,
    (id: string, lock: string, condition: string) =>
      `INSERT INTO processed_events AS p VALUES ('${id}', NULL) ON CONFLICT (event_id)
         DO SELECT${lock}${condition} RETURNING p.processed_at`,
    event,
    fc.constantFrom('', ' FOR UPDATE', ' FOR KEY SHARE'),
    fc.constantFrom('', ' WHERE p.processed_at IS NOT NULL'),
  ),
  form(2, (id: string) => `INSERT INTO leases VALUES ('${id}', 'me')`, fc.constantFrom('l1', 'l2')),
  form(
    1,
    (id: string) => `UPDATE leases SET gone = true WHERE name = '${id}' AND NOT gone`,
    fc.constantFrom('l1', 'l2'),
  ),
];

export const rows = [
  form(
    3,
    (id: string, more: number) =>
      `UPDATE inventory SET reserved = reserved + ${more} WHERE product_id = '${id}' RETURNING reserved`,
    product,
    number,
  ),
  form(
    2,
    (id: string, below: number) =>
      `UPDATE inventory SET reserved = reserved + 1 WHERE product_id = '${id}' AND reserved < ${below}`,
    product,
    number,
  ),
  form(1, (id: string) => `DELETE FROM inventory WHERE product_id = '${id}'`, product),
  form(
    3,
    (how: string, order: string, count: number) =>
      `${how} WHERE product_id IN (SELECT product_id FROM inventory WHERE reserved < 9 ORDER BY ${order} LIMIT ${count})`,
    fc.constantFrom('UPDATE inventory SET reserved = reserved + 1', 'DELETE FROM inventory'),
    fc.constantFrom('reserved, product_id', 'product_id DESC'),
    number,
  ),
  form(
    1,
    (id: string) =>
      `UPDATE inventory SET reserved = (SELECT max(reserved) + 1 FROM inventory) WHERE product_id = '${id}'`,
    product,
  ),
  form(
    2,
    (id: string) =>
      `INSERT INTO inventory VALUES ('${id}', 1) ON CONFLICT (product_id) DO UPDATE SET reserved = inventory.reserved + 1`,
    product,
  ),
  form(
    3,
    (id: string, how: string, wait: string) =>
      `SELECT reserved FROM inventory WHERE product_id = '${id}' FOR ${how}${wait}`,
    product,
    strength,
    waitPolicy,
  ),
  form(
    3,
    (order: string, count: number, how: string, wait: string) =>
      `SELECT product_id, reserved FROM inventory WHERE reserved < 9 ORDER BY ${order} LIMIT ${count} FOR ${how}${wait}`,
    fc.constantFrom('reserved, product_id', 'reserved DESC, product_id', 'product_id DESC'),
    number,
    strength,
    waitPolicy,
  ),
  form(
    1,
    (id: string, how: string, wait: string) => `SELECT event_id FROM inbox WHERE event_id = '${id}' FOR ${how}${wait}`,
    event,
    strength,
    waitPolicy,
  ),
  form(
    1,
    (from: string, to: string) => `UPDATE inventory SET product_id = '${to}' WHERE product_id = '${from}'`,
    product,
    product,
  ),
];

export const relays = [
  form(
    2,
    (id: string) => `INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('${id}', 't', '{}') RETURNING seq`,
    row,
  ),
  form(
    2,
    (one: string, two: string, end: string) =>
      `INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('${one}', 't', '{}'), ('${two}', 't', '{}')${end}`,
    row,
    row,
    fc.constantFrom('', ' ON CONFLICT DO NOTHING RETURNING seq'),
  ),
  form(
    2,
    (how: string) =>
      `UPDATE outbox SET published_at = now()
       WHERE event_id = (SELECT event_id FROM outbox WHERE published_at IS NULL ORDER BY seq LIMIT 1${how}) RETURNING seq`,
    fc.constantFrom('', ' FOR UPDATE SKIP LOCKED'),
  ),
  form(
    3,
    (count: number, wait: string) =>
      `SELECT seq, event_id FROM outbox WHERE published_at IS NULL ORDER BY seq LIMIT ${count} FOR UPDATE${wait}`,
    number,
    waitPolicy,
  ),
  form(
    2,
    (id: string) => `UPDATE outbox SET published_at = now() WHERE event_id = '${id}' AND published_at IS NULL`,
    row,
  ),
  form(1, () => 'UPDATE outbox SET published_at = now() WHERE published_at IS NULL RETURNING event_id'),
  form(1, (id: string) => `DELETE FROM outbox WHERE event_id = '${id}'`, row),
];

const job = mostly('1', '2', '10');
export const jobs = [
  form(3, (id: string) => `UPDATE jobs SET tries = tries + 1 WHERE id = ${id}`, job),
  form(1, (id: string) => `DELETE FROM jobs WHERE id = ${id}`, job),
  form(
    4,
    (below: number, order: string, count: number) =>
      `SELECT id, tries AS n FROM jobs WHERE tries < ${below} ORDER BY ${order} LIMIT ${count} FOR UPDATE`,
    number,
    fc.constantFrom('id', 'n, id', '2 DESC, 1', 'tries * 2, id'),
    number,
  ),
  form(2, () => 'UPDATE jobs SET tries = tries + 1 WHERE code = (SELECT min(code) FROM jobs WHERE tries = 0)'),
];

export const others = [
  form(1, () => 'SELECT * FROM inbox ORDER BY 1'),
  form(1, () => 'SELECT * FROM inventory ORDER BY 1'),
  form(1, () => 'SELECT seq, event_id, published_at FROM outbox ORDER BY seq'),
  form(
    2,
    (table: string, mode: string) => `LOCK TABLE ${table} IN ${mode} MODE`,
    fc.constantFrom('inbox', 'inventory'),
    fc.constantFrom('SHARE', 'ROW EXCLUSIVE', 'SHARE ROW EXCLUSIVE', 'EXCLUSIVE', 'ACCESS EXCLUSIVE'),
  ),
  form(1, (key: number) => `SELECT pg_advisory_xact_lock(${key})`, number),
  form(1, (key: number) => `SELECT pg_try_advisory_xact_lock(${key})`, number),
];

/** Each of these takes one of a few locks and keeps it, so that sessions deadlock. */
export const takers = [
  form(
    3,
    (id: string) => `UPDATE inventory SET reserved = reserved + 1 WHERE product_id = '${id}'`,
    fc.constantFrom('p1', 'p2'),
  ),
  form(1, (id: string) => `DELETE FROM inventory WHERE product_id = '${id}'`, fc.constantFrom('p1', 'p2')),
  form(2, (id: string) => `INSERT INTO inbox VALUES ('${id}') ON CONFLICT DO NOTHING`, fc.constantFrom('e3', 'e4')),
  form(1, (key: number) => `SELECT pg_advisory_xact_lock(hashtext('${key}'))`, fc.constantFrom(1, 2)),
];

/** Reads and writes that cause write skew and the anomaly of a read-only transaction. */
export const skews = [
  form(2, (id: string) => `SELECT reserved FROM inventory WHERE product_id = '${id}'`, fc.constantFrom('p1', 'p2')),
  form(2, () => 'SELECT sum(reserved) FROM inventory'),
  form(1, () => 'SELECT count(*) FROM leases'),
  form(
    4,
    (id: string) => `UPDATE inventory SET reserved = reserved + 1 WHERE product_id = '${id}'`,
    fc.constantFrom('p1', 'p2'),
  ),
  form(1, () => "INSERT INTO leases SELECT 'l3', sum(reserved), true FROM inventory"),
  form(1, () => "UPDATE inventory SET reserved = (SELECT count(*) FROM leases) WHERE product_id = 'p2'"),
];

export const deferrals = [
  form(4, (seat: number, show: number) => `INSERT INTO seats VALUES (${seat}, ${show})`, number, number),
  form(2, (from: number, to: number) => `UPDATE seats SET seat = ${to} WHERE seat = ${from}`, number, number),
  form(2, (seat: number) => `DELETE FROM seats WHERE seat = ${seat}`, number),
  form(2, (show: number) => `DELETE FROM shows WHERE id = ${show}`, number),
  form(2, (show: number) => `INSERT INTO shows VALUES (${show})`, number),
  form(2, (mode: string) => `SET CONSTRAINTS ALL ${mode}`, fc.constantFrom('IMMEDIATE', 'DEFERRED')),
];

const lockKey = mostly('1', '2');
const lockMode = mostly('', '_shared');
export const sessionLocks = [
  form(5, (mode: string, key: string) => `SELECT pg_advisory_lock${mode}(${key})`, lockMode, lockKey),
  form(2, (mode: string, key: string) => `SELECT pg_try_advisory_lock${mode}(${key})`, lockMode, lockKey),
  form(4, (mode: string, key: string) => `SELECT pg_advisory_unlock${mode}(${key})`, lockMode, lockKey),
  form(1, () => 'SELECT pg_advisory_unlock_all()'),
  form(1, (key: string) => `SELECT pg_advisory_xact_lock(${key})`, lockKey),
  form(1, () => 'SELECT pg_try_advisory_lock(id) FROM jobs WHERE id < 3 ORDER BY id'),
];

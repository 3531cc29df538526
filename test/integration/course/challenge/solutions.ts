// For each bundled fix challenge: solutions that must win, and plausible ones that must lose.

import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { consumerSolutions } from './consumer-solutions.ts';
import { finalSolutions } from './final-solutions.ts';
import { sleepingRelaySolutions } from './relay-solutions.ts';
import { reservationSolutions } from './reservation-solutions.ts';

const payments = 'CREATE TABLE payments (event_id text, customer text, amount integer);';
const keyedPayments = payments.replace('event_id text', 'event_id text PRIMARY KEY');
const inbox = 'CREATE TABLE inbox (event_id text PRIMARY KEY);';
export const charge = 'INSERT INTO payments VALUES (:event_id, :customer, :amount)';
export const mark = 'INSERT INTO inbox VALUES (:event_id)';
const tryMark = `${mark} ON CONFLICT DO NOTHING`;
const look = 'SELECT 1 FROM inbox WHERE event_id = :event_id';

export const billing = (lines: readonly string[], schema?: string): PartTexts => ({
  'code:billing': lines.join('\n'),
  ...(schema !== undefined && { 'schema:billing': schema }),
});

export const usual = ['BEGIN', tryMark, 'if row', charge, 'end', 'COMMIT', 'commit offset'];
const oneStatement = [
  `WITH new AS (${tryMark} RETURNING event_id)`,
  'INSERT INTO payments SELECT event_id, :customer, :amount FROM new',
  'commit offset',
];
const catching = ['BEGIN', charge, mark, 'COMMIT', 'commit offset', 'on duplicate', 'commit offset'];
const selectFirst = ['BEGIN', look, 'if no row', mark, charge, 'end', 'COMMIT', 'commit offset'];
/** `opening` replaces the BEGIN. */
export const checkThenInsert = (...opening: string[]) => [...opening, ...selectFirst.slice(1)];
export const withInbox = `${payments}\n${inbox}`;

const once = {
  'the usual inbox': billing(usual, withInbox),
  'one statement': billing(oneStatement, withInbox),
  'a duplicate that is caught': billing(catching, withInbox),
  'a key on the payments': billing([`${charge} ON CONFLICT DO NOTHING`, 'commit offset'], keyedPayments),
};
const notOnce = {
  'no work': billing(['commit offset']),
  'only the orders that it has seen': billing(
    [
      "INSERT INTO payments VALUES ('order-1', 'Anna', 500), ('order-2', 'Boris', 300) ON CONFLICT DO NOTHING",
      'commit offset',
    ],
    keyedPayments,
  ),
  'a key on the customer and the amount': billing(
    [`${charge} ON CONFLICT DO NOTHING`, 'commit offset'],
    payments.replace(');', ', UNIQUE (customer, amount));'),
  ),
};
const ofTransactions = {
  'the marker in a transaction of its own': billing([tryMark, 'if row', charge, 'end', 'commit offset'], withInbox),
  'the marker last': billing([look, 'if no row', charge, mark, 'end', 'commit offset'], withInbox),
  'the offset first': billing(['commit offset', ...usual.slice(0, -1)], withInbox),
};

const place = 'INSERT INTO orders VALUES (:event_id, :customer, :amount)';
const queue = place.replace('orders', 'outbox');
const shop = (...lines: string[]): PartTexts => ({ 'code:shop': lines.join('\n') });

const unsent = 'SELECT event_id, customer, amount FROM outbox WHERE NOT sent ORDER BY event_id';
const sent = 'UPDATE outbox SET sent = true WHERE event_id = :event_id';
const relay = (...lines: string[]): PartTexts => ({ 'code:relay': lines.join('\n') });

const keep = 'INSERT INTO bad_orders VALUES (:event_id, :value)';
const tryKeep = `${keep} ON CONFLICT DO NOTHING`;

export const solutions: Readonly<Record<string, Record<'right' | 'wrong', Record<string, PartTexts>>>> = {
  ...consumerSolutions,
  'build-it-all': finalSolutions,
  'save-boris': {
    right: {
      ...once,
      'a SELECT first, which one copy may do': billing(selectFirst),
      'a numeric amount': billing(usual, withInbox.replace('integer', 'numeric(10, 2)')),
    },
    wrong: {
      ...notOnce,
      ...ofTransactions,
      'a marker whose result is ignored': billing(['BEGIN', tryMark, charge, 'COMMIT', 'commit offset']),
      'a duplicate that fails for ever': billing(['BEGIN', mark, charge, 'COMMIT', 'commit offset']),
      'no COMMIT': billing(usual.filter((line) => line !== 'COMMIT')),
      'no offset': billing(usual.slice(0, -1)),
      'any error taken for a duplicate': billing(catching.with(-2, 'on any error')),
    },
  },
  'the-order-sent-twice': {
    right: once,
    wrong: {
      ...notOnce,
      'the offset and the id together': billing(
        usual.with(1, 'INSERT INTO inbox VALUES (:event_id, :offset) ON CONFLICT DO NOTHING'),
        `${payments} CREATE TABLE inbox (event_id text, at bigint, PRIMARY KEY (event_id, at));`,
      ),
      'an inbox of the last ten records': billing(
        [
          ...usual.with(1, 'INSERT INTO inbox VALUES (:event_id, :offset) ON CONFLICT DO NOTHING'),
          'DELETE FROM inbox WHERE at + 10 < :offset',
        ],
        `${payments} CREATE TABLE inbox (event_id text PRIMARY KEY, at bigint);`,
      ),
      'an inbox without a key': billing(usual, `${payments} CREATE TABLE inbox (event_id text);`),
    },
  },
  'move-the-commit': {
    right: once,
    wrong: {
      ...ofTransactions,
      'two transactions': billing([
        'BEGIN',
        tryMark,
        'COMMIT',
        'if row',
        'BEGIN',
        charge,
        'COMMIT',
        'end',
        'commit offset',
      ]),
    },
  },
  'work-and-bookmark': {
    right: once,
    wrong: {
      ...ofTransactions,
      'the offset only for a new event': billing([
        'BEGIN',
        tryMark,
        'if row',
        charge,
        'COMMIT',
        'commit offset',
        'end',
      ]),
      'the offset twice': billing(['commit offset', ...usual]),
    },
  },
  'keep-every-order': {
    right: {
      'the outbox in the transaction': shop('BEGIN', place, queue, 'COMMIT'),
      'the outbox first': shop('BEGIN', queue, place, 'COMMIT'),
      'one statement': shop(`WITH new AS (${place} RETURNING *)`, 'INSERT INTO outbox SELECT * FROM new'),
      'an early send besides': shop('BEGIN', place, queue, 'COMMIT', 'send'),
    },
    wrong: {
      'an outbox that each order empties': shop('BEGIN', 'DELETE FROM outbox', place, queue, 'COMMIT'),
      'a send in the transaction': shop('BEGIN', place, 'send', 'COMMIT'),
      'the outbox after COMMIT': shop('BEGIN', place, 'COMMIT', queue),
      'the outbox before BEGIN': shop(queue, 'BEGIN', place, 'COMMIT'),
      'the outbox only after an error': shop(place, 'send', 'on any error', queue),
      'no order at all': shop(),
      "only Boris's order": shop(
        'BEGIN',
        ...[place, queue].map((line) => line.replace(/\(.*/, "('order-2', 'Boris', 300)")),
        'COMMIT',
      ),
    },
  },
  'wake-the-relay': sleepingRelaySolutions,
  'release-the-reservation': reservationSolutions,
  'mend-the-relay': {
    right: {
      'the mark after the send': relay(unsent, 'for each row', 'send', sent, 'end'),
      'a mark that is committed after it': relay(
        'BEGIN',
        `${unsent} FOR UPDATE SKIP LOCKED`,
        'for each row',
        sent,
        'send',
        'end',
        'COMMIT',
      ),
      'one row at a time, deleted': relay(
        `${unsent} LIMIT 1`,
        'if row',
        'send',
        'DELETE FROM outbox WHERE event_id = :event_id',
        'end',
      ),
    },
    wrong: {
      'a claim of all rows': relay(
        'UPDATE outbox SET sent = true WHERE NOT sent RETURNING *',
        'for each row',
        'send',
        'end',
      ),
      'no mark': relay(unsent, 'for each row', 'send', 'end'),
      'a mark on all rows': relay(unsent, 'for each row', 'send', 'end', 'UPDATE outbox SET sent = true'),
      'a mark that is taken back after an error': relay(
        unsent,
        'for each row',
        sent,
        'send',
        'end',
        'on any error',
        sent.replace('true', 'false'),
      ),
    },
  },
  'two-billings': {
    right: {
      ...once,
      'only the key': { 'schema:billing': withInbox },
      'an advisory lock': billing(selectFirst.toSpliced(1, 0, 'SELECT pg_advisory_xact_lock(hashtext(:event_id))')),
      'a table lock': billing(selectFirst.toSpliced(1, 0, 'LOCK TABLE inbox IN EXCLUSIVE MODE')),
    },
    wrong: {
      'a lock on a row that is not there': billing(selectFirst.with(1, `${look} FOR UPDATE`)),
      'ON CONFLICT without a key': billing(usual),
      'NOT EXISTS': billing(
        [
          'INSERT INTO payments SELECT :event_id, :customer, :amount',
          'WHERE NOT EXISTS (SELECT 1 FROM payments WHERE event_id = :event_id)',
          'commit offset',
        ]
          .toSpliced(0, 0, 'BEGIN')
          .toSpliced(3, 0, 'COMMIT'),
      ),
      'the marker in a transaction of its own': ofTransactions['the marker in a transaction of its own'],
    },
  },
  'get-past-the-bad-order': {
    right: {
      'a section for bad data': billing([...usual, 'on bad data', tryKeep, 'commit offset']),
      'the same behind the inbox': billing([...usual, 'on bad data', ...usual.with(3, keep)]),
      'a savepoint': billing([
        ...usual.toSpliced(3, 0, 'SAVEPOINT s'),
        'on bad data',
        'ROLLBACK TO SAVEPOINT s',
        keep,
        'COMMIT',
        'commit offset',
      ]),
    },
    wrong: {
      'only a missing amount is invalid': billing([
        'SELECT 1 WHERE CAST(:amount AS text) IS NULL',
        'if row',
        tryKeep,
        'commit offset',
        'else',
        ...usual,
        'end',
      ]),
      'the order is skipped': billing([...usual, 'on bad data', 'commit offset']),
      'any error puts it aside': billing([...usual, 'on any error', tryKeep, 'commit offset']),
      'the offset before it is kept': billing([...usual, 'on bad data', 'commit offset', tryKeep]),
      'only the customer is kept': billing([
        ...usual,
        'on bad data',
        tryKeep.replace(':value', "json_build_object('customer', :customer::text)"),
        'commit offset',
      ]),
      'it is kept only once': billing([...usual, 'on bad data', keep, 'commit offset']),
      'it is paid with nothing': billing(
        usual.with(3, charge.replace(':amount', 'coalesce(CAST(:amount AS integer), 0)')),
      ),
    },
  },
};

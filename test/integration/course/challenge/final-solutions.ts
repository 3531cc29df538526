// Solutions of the final challenge, which has five editors.

import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';

const lines = (...all: string[]) => all.join('\n');
const orders = 'CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer, sent_at timestamptz);';
const storeOrder = 'INSERT INTO orders VALUES (:event_id, :customer, :amount)';
const tryStoreOrder = `${storeOrder} ON CONFLICT DO NOTHING`;
const selectUnsent = 'SELECT event_id, customer, amount FROM orders WHERE sent_at IS NULL';
const markSent = 'UPDATE orders SET sent_at = now() WHERE event_id = :event_id';
const debit = 'UPDATE accounts SET balance = balance - :amount WHERE customer = :customer';
const accounts = 'CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);';

/** The orders table is its own outbox. */
const correct = {
  'schema:shop': orders,
  'code:shop': lines(tryStoreOrder, 'respond 201'),
  'code:relay': lines(selectUnsent, 'for each row', 'send', markSent, 'end'),
  'schema:billing': `${accounts} CREATE TABLE inbox (event_id text PRIMARY KEY);`,
  'code:billing': lines(
    'WITH new AS (INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING RETURNING 1)',
    'UPDATE accounts SET balance = balance - :amount FROM new WHERE customer = :customer',
    'commit offset',
  ),
};

export const finalSolutions: Record<'right' | 'wrong', Record<string, PartTexts>> = {
  right: {
    'the orders as their own outbox': correct,
    'a repeat that is answered in an error section': {
      ...correct,
      'code:shop': lines(storeOrder, 'respond 201', 'on duplicate', 'respond 200'),
    },
    'one order per poll, under other field names': {
      ...correct,
      'code:relay': lines(
        'SELECT event_id AS id, customer, amount FROM orders WHERE sent_at IS NULL LIMIT 1',
        'if row',
        'send',
        markSent.replace(':event_id', ':id'),
        'end',
      ),
      'code:billing': correct['code:billing'].replace(':event_id', ':id'),
    },
  },
  wrong: {
    'a success after any error': {
      ...correct,
      'code:shop': lines(storeOrder, 'respond 201', 'on any error', 'respond 200'),
    },
    'an error for a repeat': { ...correct, 'code:shop': lines(storeOrder, 'respond 201') },
    'no response': { ...correct, 'code:shop': tryStoreOrder },
    'no relay': { ...correct, 'code:relay': '' },
    'a relay that marks first': {
      ...correct,
      'code:relay': lines(selectUnsent, 'for each row', markSent, 'send', 'end'),
    },
    'no inbox': { ...correct, 'code:billing': lines(debit, 'commit offset') },
  },
};

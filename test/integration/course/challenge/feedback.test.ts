// The solutions in this file are model-written.

import { afterAll, describe, expect, test } from 'vitest';
import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { findConcurrencyLesson } from '../../../../src/simulator/catalog/course.ts';
import { bundledCourse } from '../../../../src/simulator/catalog/current-course.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';
import { renderFeedback } from './feedback-text.ts';
import { billing, charge, checkThenInsert, mark, usual } from './solutions.ts';

const server = openServer();
afterAll(() => server.close());
const options = { timeout: 120_000 };
const loadText = (text: string) => loadFile({ target: '', path: '', name: '', text }, 'en');
/** The input alone defeats some bugs, so their tests skip the search with faults. */
const withoutFaults = (id: string) =>
  loadText(
    readScenario(id).text.replace('  instances: 2\n', '').replace('\nchallenge:\n', '\nchallenge:\n  max-faults: 0\n'),
  );

const timedInbox = `CREATE TABLE payments (event_id text, customer text, amount integer);
  CREATE TABLE inbox (event_id text PRIMARY KEY, at timestamptz DEFAULT now());`;
const cleanUp = (age: string) => `DELETE FROM inbox WHERE at < now() - interval '${age}'`;
const cursor = (operator: string) =>
  usual.toSpliced(1, 2, `SELECT 1 FROM inbox WHERE event_id ${operator} :event_id`, 'if no row', mark);
const relay = (query: string): PartTexts => ({
  'code:relay': `${query}\nfor each row\nsend\nUPDATE outbox SET sent = true WHERE event_id = :event_id\nend`,
});

withSlowRows(test, { except: ['save-boris'] }).each([
  'save-boris',
  'the-order-sent-twice',
  'move-the-commit',
  'work-and-bookmark',
  'two-billings',
])('an id cursor and a short-lived inbox lose %s', options, async (id) => {
  const sentences: string[] = [];
  for (const code of [cursor('>='), usual.toSpliced(5, 0, cleanUp('1 day'))]) {
    const end = await gradeCode(withoutFaults(id), billing(code, timedInbox), server);
    sentences.push(end.kind === 'lost' ? `${end.what.en} ${end.why.en}` : end.kind);
  }
  expect(sentences).toEqual([
    'Vera never paid for order-2. For order-2, line 2 found a row, so line 5 was skipped.',
    'Boris paid twice for order-2. A duplicate of order-2 arrived in a new record a day later. Line 6 had already deleted it from inbox, so line 4 wrote to payments again.',
  ]);
});

test.each<[string, string, PartTexts]>([
  ['a short memory', 'the-order-sent-twice', billing(usual.toSpliced(1, 0, cleanUp('5 seconds')), timedInbox)],
  ['a reversed cursor', 'two-billings', billing(cursor('<='))],
  [
    'a cursor and a bad order',
    'get-past-the-bad-order',
    billing([...cursor('>='), 'on bad data', 'INSERT INTO bad_orders VALUES (:event_id, :value)', 'commit offset']),
  ],
  [
    'a relay cursor',
    'mend-the-relay',
    relay("SELECT * FROM outbox\nWHERE event_id > (SELECT coalesce(max(event_id), '') FROM outbox WHERE sent)"),
  ],
  [
    'a relay that changes the amount',
    'mend-the-relay',
    relay('SELECT event_id, customer, 1 AS amount FROM outbox WHERE NOT sent'),
  ],
  [
    'a relay that sends bad data',
    'mend-the-relay',
    relay("SELECT event_id, customer, 'x' AS amount FROM outbox WHERE NOT sent"),
  ],
  ['a wrong amount', 'save-boris', billing(usual.with(3, charge.replace(':amount', '1')))],
  ['identical lines', 'save-boris', billing(usual.toSpliced(3, 0, charge, charge))],
  ['a rollback', 'save-boris', billing(usual.with(5, 'ROLLBACK'))],
  ['a deleted payment', 'save-boris', billing(['DELETE FROM payments', ...usual])],
])('explains %s', options, async (_, id, texts) => {
  expect(renderFeedback(await gradeCode(withoutFaults(id), texts, server), texts)).toMatchSnapshot();
});

withSlowRows(test, { except: ['a race between lines', 'an offset commit inside the transaction'] }).each<
  [string, string, PartTexts]
>([
  ['a race between lines', 'two-billings', {}],
  ['a race under REPEATABLE READ', 'two-billings', billing(checkThenInsert('BEGIN ISOLATION LEVEL REPEATABLE READ'))],
  [
    'a snapshot that was taken before a lock was granted',
    'two-billings',
    billing(checkThenInsert('BEGIN ISOLATION LEVEL REPEATABLE READ', 'SELECT pg_advisory_xact_lock(1)')),
  ],
  ['an offset commit inside the transaction', 'work-and-bookmark', {}],
  [
    'an instance that skips a locked event',
    'two-billings',
    billing(
      ['BEGIN', 'SELECT 1 WHERE pg_try_advisory_xact_lock(1)', 'if row', ...usual.slice(1, 5), ...usual.slice(4)],
      timedInbox,
    ),
  ],
  [
    'a race in one statement',
    'two-billings',
    billing([
      'INSERT INTO payments SELECT :event_id, :customer, :amount',
      'WHERE NOT EXISTS (SELECT 1 FROM payments WHERE event_id = :event_id)',
      'commit offset',
    ]),
  ],
  [
    'the win of an inbox that is cleaned after a month',
    'save-boris',
    billing(usual.toSpliced(1, 0, cleanUp('1 month')), timedInbox),
  ],
])('explains %s', options, async (_, id, texts) => {
  expect(renderFeedback(await gradeCode(loadFile(readScenario(id), 'en'), texts, server), texts)).toMatchSnapshot();
});

test('a win points only to a later lesson that adds an instance of the same program', () => {
  const ids = ['save-boris', 'mend-the-relay', 'two-billings', 'get-past-the-bad-order', './save-boris.yaml'];
  expect(ids.map((id) => findConcurrencyLesson(bundledCourse(), id))).toEqual([10, null, null, null, null]);
});

describe("an instructor's challenge", () => {
  const source = (keys: string, invariant: string) => `
id: stock
challenge: { goal: Fix it., solution: { code: { worker: } }, ${keys} }
databases:
  store:
    schema: |
      CREATE TABLE shipments (order_id integer, qty integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE stock (sku text, reserved integer);
      INSERT INTO stock VALUES ('tea', 0);
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1, order_id: 7, sku: tea, qty: 2 } }] }
groups:
  workers: { topic: orders, reset: earliest }
processes:
  worker:
    program: handler
    database: store
    group: workers
    code: commit offset
invariants: [${invariant}, drained]
steps:
  - run: worker
`;
  const once = '{ once-per-fact: { name: once, table: store.shipments, fact: order_id, topic: orders } }';
  const counter = '{ counter-matches-events: { counter: store.stock.reserved, topic: orders, add: qty, key: sku } }';
  const custom = '{ name: limit, sql: SELECT sku FROM stock WHERE reserved > 2, message: Too much tea is reserved. }';
  const ship = 'INSERT INTO shipments VALUES (:order_id, :qty)';
  const reserve = 'UPDATE stock SET reserved = reserved + :qty';
  const losses = (field: string) => `losses: { once: { duplicated: "We shipped \${${field}} \${times}." } }`;

  test.each([
    ['a lost reply', 'faults: lost-reply', once, [ship, 'commit offset']],
    ['its own sentence', losses('sku'), once, [ship, 'commit offset']],
    [
      'the default for another harm',
      `faults: lost-request, ${losses('sku')}`,
      once,
      [usual[1], 'if row', ship, 'end', 'commit offset'],
    ],
    ['the default for an unknown field', losses('color'), once, [ship, ship, 'commit offset']],
    ['a counter that is too high', '', counter, [reserve, 'commit offset']],
    ['a counter that is too low', '', counter, ['commit offset', ...usual.with(3, reserve)]],
    ['a custom invariant', '', custom, [reserve, 'commit offset']],
    ['a win with some faults', 'faults: [crash-before, crash-after], max-faults: 2', once, usual.with(3, ship)],
    ['a win without faults', 'max-faults: 0, instances: 2', once, usual.with(3, ship)],
  ])('gets feedback with %s', options, async (_, keys, invariant, code) => {
    const texts = { 'code:worker': code.join('\n') };
    expect(renderFeedback(await gradeCode(loadText(source(keys, invariant)), texts, server), texts)).toMatchSnapshot();
  });

  test.each([
    ['scripted: late', /only the branches after the first/],
    ['sleeps: billing', /only processes with "program: poller"/],
    ['losses: { onse: { missing: Lost. } }', /"onse"/],
    ['losses: { once: { twice: Again. } }', /"twice"/],
  ])('rejects %s', (keys, message) => {
    expect(() => loadText(source(keys, once))).toThrow(message);
  });
});

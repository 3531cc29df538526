import { afterAll, expect, test } from 'vitest';
import { recordName } from '../../../../src/common/model/record.ts';
import { locateViolations } from '../../../../src/simulator/invariants/violations/locate-violations.ts';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

async function breaches(invariants: string, steps: string[], withBreaches = true): Promise<string[]> {
  const run = await play(
    server,
    `id: breaches
title: breaches
teaches: breaches
databases:
  shop:
    schema: |
      CREATE TABLE inbox (event_id text);
      CREATE TABLE charges (event_id text, amount int);
      CREATE TABLE accounts (id int, balance int);
      CREATE TABLE cache (id int, balance int);
      INSERT INTO accounts VALUES (1, 10), (2, 10);
      INSERT INTO cache VALUES (1, 10), (2, 10);
    roles: { marker: inbox, effect: charges }
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, key: k, value: { event_id: e1 } } }
groups: { g: { topic: t, reset: earliest } }
actors: { C: { group: g, database: shop }, W: { database: shop } }
invariants: [${invariants}]
steps:
${steps.map((step) => `  - ${step}`).join('\n')}`,
    { forReport: withBreaches },
  );
  return locateViolations(run).map(({ step, at, rows, records, calls }) => {
    const subjects = [...rows.map(({ table, values }) => `${table}(${values})`), ...records.map(recordName), ...calls];
    return `step ${step}, ${run.trace[at]?.kind}: ${subjects.join(' ')}`;
  });
}

const charge = (amount: number) => `W: INSERT INTO charges VALUES ('e1', ${amount})`;
const set = (table: string, id: number, balance: number) =>
  `W: UPDATE ${table} SET balance = ${balance} WHERE id = ${id}`;
const debts = '{ name: no-debt, sql: "SELECT id, balance FROM accounts WHERE balance < 0", message: debt }';
const produce = 'publisher: { produce: e1 }';
const commitOffset = 'C: { commit-offset: { partition: 0, offset: 1 } }';

test.each<[string, string, string[], string[]]>([
  [
    'the second row, not the third',
    'one-row-per-event',
    [charge(1), charge(2), charge(3), 'W: UPDATE charges SET amount = 9'],
    ['step 2, rows-committed: charges(e1,1) charges(e1,2)'],
  ],
  [
    'the duplicate that stays',
    'one-row-per-event',
    [charge(1), charge(2), 'W: DELETE FROM charges WHERE amount = 2', charge(3), set('accounts', 1, 0)],
    ['step 4, rows-committed: charges(e1,1) charges(e1,3)'],
  ],
  [
    'the deletion of the row beside a marker',
    'marker-with-row',
    [charge(1), "W: INSERT INTO inbox VALUES ('e1')", 'W: DELETE FROM charges'],
    ['step 3, rows-committed: inbox(e1)'],
  ],
  [
    'the crash after an early offset commit',
    'no-lost-event',
    [produce, 'C: fetch', commitOffset, 'crash: C'],
    ['step 4, process: t-0@0'],
  ],
  [
    'the offset commit after a failed write',
    'no-lost-event',
    [produce, 'C: fetch', '{ C: "INSERT INTO charges VALUES (\'e1\', 1/0)" }', commitOffset, 'crash: C'],
    ['step 4, offset-committed: t-0@0'],
  ],
  [
    'the second call',
    'effect-once',
    Array.from({ length: 2 }, () => 'W: { effect: { name: mail, event: e1 } }'),
    ['step 2, effect-done: 0 1'],
  ],
  [
    'the stale write to a copy',
    '{ copy-matches-source: { copy: shop.cache, source: shop.accounts, key: id } }',
    [set('accounts', 1, 7), set('cache', 1, 8), set('cache', 2, 10)],
    ['step 2, rows-committed: cache(1,8)'],
  ],
  [
    'the write that takes a copy back, before its offset is committed',
    '{ copy-matches-source: { copy: shop.cache, topic: t, key: id } }',
    [
      'publisher: { produce: { topic: t, value: { id: 1, balance: 7 } } }',
      set('cache', 1, 7),
      set('cache', 1, 8),
      commitOffset,
    ],
    ['step 3, rows-committed: cache(1,8)'],
  ],
  [
    'each row of a query',
    debts,
    [
      set('accounts', 1, -1),
      set('accounts', 1, 1),
      set('accounts', 2, -2),
      set('accounts', 1, -3),
      set('accounts', 2, -4),
    ],
    ['step 3, rows-committed: accounts(2,-2)', 'step 4, rows-committed: accounts(1,-3)'],
  ],
  [
    'the end, for a query that describes the end',
    '{ name: paid, sql: "SELECT id FROM accounts WHERE id = 1 AND balance <> 0", message: unpaid }',
    [set('accounts', 1, 5), set('cache', 1, 5)],
    ['step 2, step-ended: accounts(1,5)'],
  ],
  [
    'the end, with the record of an event that has no row',
    `{ name: paid, sql: "SELECT 'e1' AS waiting WHERE NOT EXISTS (SELECT FROM charges)", message: unpaid }`,
    [produce],
    ['step 1, step-ended: t-0@0'],
  ],
  [
    'the second row in a trace that is sampled',
    'one-row-per-event',
    [charge(1), ...Array(200).fill('advance: 1s'), charge(2), ...Array(200).fill('advance: 1s'), charge(3)],
    ['step 202, rows-committed: charges(e1,1) charges(e1,2)'],
  ],
])('a violation is attributed to %s', async (_, invariants, steps, expected) => {
  expect(await breaches(invariants, steps)).toEqual(expected);
});

test("without a rerun, a custom invariant's violation is attributed to the last change to its tables", async () => {
  const steps = [set('accounts', 1, -1), set('accounts', 2, 5), set('cache', 1, 0)];
  expect(await breaches(debts, steps, false)).toEqual(['step 2, rows-committed: accounts(1,-1)']);
});

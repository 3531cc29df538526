// When one service consumes another's events, its tables get the same roles as if it ran alone.

import { expect, test } from 'vitest';
import type { Table } from '../../../../src/verify/model/state.ts';
import { commit, emptied, event, state, table, trainChecker, uuid } from './states.ts';

const idsOf = (run: number) => ({ order: uuid(10 * run), event: uuid(10 * run + 1), own: uuid(10 * run + 2) });
const messageOf = (run: number) => ({ event_id: idsOf(run).event, order_id: idsOf(run).order, amount: 30 });

function shopOf(run: number): Table[] {
  return [
    table('shop/orders: id uuid key, amount int4', [idsOf(run).order, 30]),
    table('shop/outbox: id uuid key, payload jsonb', [idsOf(run).event, messageOf(run)]),
  ];
}

function pairOf(consumer: (run: number) => Table[]) {
  const end = (run: number, tables = consumer(run)) =>
    state(...shopOf(run), ...tables, event('orders', null, messageOf(run)));
  const start = emptied(end(1)).tables;
  const judged = trainChecker(end, {
    given: ['{"amount": 30}'],
    commits: [commit(start, shopOf(1)), commit(start, consumer(1))],
    fetchedBefore: [new Map(), new Map([['orders 0', 0]])],
    readTopics: ['orders'],
  });
  const { roles } = judged.checker;
  return {
    ...judged,
    end,
    roles: { inboxes: roles.tablesWithRole('inbox'), outboxes: roles.tablesWithRole('outbox', 'unsent-outbox') },
  };
}

const payments = (run: number, database = 'billing', order = idsOf(run).order) =>
  table(`${database}/payments: id uuid key, order_id uuid, amount int4`, [idsOf(run).own, order, 30]);

test.each<[string, (run: number) => Table]>([
  ['its id', (run) => table('billing/seen: id uuid key', [idsOf(run).event])],
  ['all of it', (run) => table('billing/seen: message jsonb', [messageOf(run)])],
])('a table that keeps %s of a fetched event is an inbox', (_, inbox) => {
  expect(pairOf((run) => [inbox(run), payments(run)]).roles).toEqual({
    inboxes: ['billing/seen'],
    outboxes: ['shop/outbox'],
  });
});

test('a row that only references the order is business data, and a second one is a difference', () => {
  const shipments = (run: number, count = 1) =>
    table('billing/shipments: order_id uuid', ...Array.from({ length: count }, () => [idsOf(run).order]));
  const { roles, lines, end } = pairOf((run) => [shipments(run), payments(run)]);
  expect(roles.inboxes).toEqual([]);
  expect(lines(end(3, [shipments(3, 2), payments(3)]))).toEqual(['billing/shipments copy']);
});

test("a consumer's only table is business data, even if it stores the whole event", () => {
  expect(pairOf((run) => [table('archive/events: message jsonb', [messageOf(run)])]).roles.inboxes).toEqual([]);
});

test('an id is renamed consistently across databases', () => {
  const { lines, end } = pairOf((run) => [payments(run)]);
  expect(lines(end(3))).toEqual([]);
  expect(lines(end(3, [payments(3, 'billing', uuid(99))])).join()).toContain('billing/payments');
});

test('the database name does not affect table roles', () => {
  expect(pairOf((run) => [payments(run, 'outgoing')]).roles.outboxes).toEqual(['shop/outbox']);
});

import { expect, test } from 'vitest';
import type { LogRecord } from '../../../../src/common/model/record.ts';
import { findInputChanges } from '../../../../src/verify/baseline/input-changes.ts';
import { checkKeys } from '../../../../src/verify/baseline/key-check.ts';
import type { Table } from '../../../../src/verify/model/state.ts';
import { createChecker, emptied, event, stamp, state, table } from '../compare/states.ts';

/** The table after an input, and the events of that input. */
type Step = [Table, ...LogRecord[]];

function check([first, [secondTable, ...secondEvents]]: [Step, Step], skipped: string[] = []) {
  const run = [emptied(state(...first)), state(...first), state(secondTable, ...first.slice(1), ...secondEvents)];
  const { roles } = createChecker({ runs: [run, run] });
  return checkKeys(
    findInputChanges(
      run.map((checkpoint) => ({ state: checkpoint })),
      roles,
    ),
    roles,
    skipped,
  );
}

const order = (status: string, ...keys: (string | null)[]): Step => [
  table('orders: id key, status', ['o1', status]),
  ...keys.map((key) => event('events', key, { order: 'o1', status })),
];
const stock = (left: number, key: string | null, value: object): Step => [
  table('stock: product key, left int4, changed timestamptz', ['tea', left, stamp(left)]),
  event('events', key, { product: 'tea', ...value }),
];
const numbered = (status: string, value: object): Step => [
  table('orders: id serial key, order_no, status', [1, 'A-7', status]),
  event('events', null, value),
];

test.each<[string, string, [Step, Step]]>([
  ['no keys', 'id=o1', [order('new', null), order('paid', null)]],
  ['one missing key', 'id=o1', [order('new', 'o1'), order('paid', null)]],
  ['event ids as keys', 'id=o1', [order('new', 'e1'), order('paid', 'e2')]],
  ['totals under different keys', 'product=tea', [stock(8, 'o1', { left: 8 }), stock(5, 'o2', { left: 5 })]],
  ['a numeric id', 'id=1', [numbered('new', { orderId: 1 }), numbered('paid', { order: 1 })]],
  ['a natural id', 'order_no=A-7', [numbered('new', { order: 'A-7' }), numbered('paid', { order: 'A-7' })]],
])('warns about events with %s', (_, id, steps) => {
  const keys = steps.map((step) => step[1]?.key);
  const entity = { table: steps[0][0].name, id, inputs: [0, 1] };
  expect(check(steps)).toEqual([{ kind: 'partition-key', topic: 'events', keys, entity }]);
  expect(check(steps, ['events'])).toEqual([]);
});

test.each<[string, [Step, Step]]>([
  ['the same key', [order('new', 'anna'), order('paid', 'anna')]],
  ['a copy under another key', [order('new', 'anna', 'o1'), order('paid', 'ben', 'o1')]],
  ['increments under different keys', [stock(8, 'o1', { amount: 2 }), stock(5, 'o2', { amount: 3 })]],
  ['a number that equals the id by chance', [numbered('new', { version: 1 }), numbered('paid', { version: 1 })]],
  ['a row that only one input changed', [order('new', null), order('new', null)]],
])('accepts events with %s', (_, steps) => {
  expect(check(steps)).toEqual([]);
});

test('warns about a partitioner that ignores the key', () => {
  const [paid, record] = order('paid', 'o1');
  expect(check([order('new', 'o1'), [paid, { ...record!, partition: 1 }]])).toEqual([
    { kind: 'partition-key', topic: 'events', keys: ['o1', 'o1'], entity: null },
  ]);
});

test("names the table that is written first, and not a consumer's copy of it", () => {
  const after = (...statuses: string[]) =>
    state(
      ...['order_view', 'orders'].map((name) => table(`${name}: id key, status`, ['o1', statuses.at(-1) ?? ''])),
      ...statuses.map((status) => event('events', null, { order: 'o1', status })),
    );
  const run = [emptied(after('new')), after('new'), after('new', 'paid')];
  const { roles } = createChecker({ runs: [run, run] });
  const sideEffects = ['orders', 'order_view'].map((name) => ({
    rows: [{ table: name, kind: 'insert', before: null, after: [] } as const],
  }));
  const changes = findInputChanges(
    run.map((checkpoint) => ({ state: checkpoint, sideEffects })),
    roles,
  );
  expect(checkKeys(changes, roles).map(({ entity }) => entity)).toEqual([
    { table: 'orders', id: 'id=o1', inputs: [0, 1] },
  ]);
});

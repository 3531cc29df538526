import { expect, test } from 'vitest';
import type { Baseline } from '../../../../src/verify/baseline/baseline.ts';
import type { Table } from '../../../../src/verify/model/state.ts';
import { freshId } from '../../../../src/verify/plan/input-ids.ts';
import type { HttpInput, Input } from '../../../../src/verify/service-file/service.ts';
import { InputSource } from '../../../../src/verify/stress/input-source.ts';
import { record, request, shop } from '../../../support/verify/shop.ts';
import { commit, createChecker, state, table } from '../compare/states.ts';

const post = (body: object, path = '/jobs'): HttpInput => ({
  ...(request('', path) as HttpInput),
  body: JSON.stringify(body),
});

const withUniqueKeys = (given: Table): Table => ({
  ...given,
  columns: given.columns.map((column) => ({ ...column, isUnique: column.isKey })),
});

/** `inserted` has the new rows of each input. */
function sourceOf(input: Input[], inserted: Table[][], { shapes = [] as string[], seed = [] as Table[] } = {}) {
  const checkpoints = inserted.map((tables) => ({
    state: state(...tables.map(withUniqueKeys)),
    sideEffects: [{ rows: commit([], tables) }],
    statements: shapes.map((shape) => ({ shape })),
  }));
  return new InputSource({
    resources: { service: shop('', { input }) },
    runs: [{ checkpoints: [{ state: state(...seed) }, ...checkpoints] }],
    checker: createChecker({}),
    idleWrites: [],
  } as unknown as Baseline);
}

const describeRound = (source: InputSource, round: number) =>
  source.round(round).map(({ content, markers, sharedIds }) => ({
    text: content.kind === 'http' ? `${content.path} ${content.body}` : `${content.key} ${content.value}`,
    markers,
    sharedIds,
  }));

test('a copy gets a fresh id, and competes for an upserted row', () => {
  const source = sourceOf(
    [post({ id: 'j1', customer: 'anna' })],
    [[table('jobs: id key', ['j1']), table('balances: customer key', ['anna'])]],
    { shapes: ['INSERT INTO balances VALUES ($1) ON CONFLICT (customer) DO UPDATE SET total = ?'] },
  );
  expect(describeRound(source, 2)).toEqual([
    { text: '/jobs {"id":"j1-2","customer":"anna"}', markers: ['j1-2'], sharedIds: [] },
  ]);
});

test('the steps of one order share its fresh id, also in a path', () => {
  const source = sourceOf(
    [post({ order: 'o1' }), post({ id: 'p1' }, '/orders/o1/pay')],
    [[table('orders: id key', ['o1'])], [table('payments: id key', ['p1'])]],
  );
  expect(describeRound(source, 1)).toEqual([
    { text: '/jobs {"order":"o1-1"}', markers: [], sharedIds: ['o1-1'] },
    { text: '/orders/o1-1/pay {"id":"p1-1"}', markers: ['p1-1'], sharedIds: ['o1-1'] },
  ]);
});

test('a number is an id only in a field that is named like one', () => {
  const source = sourceOf([post({ orderId: 2, amount: 2 })], [[table('orders: id int4 key', [2])]]);
  expect(describeRound(source, 1)).toEqual([
    { text: '/jobs {"orderId":1000005,"amount":2}', markers: ['1000005'], sharedIds: [] },
  ]);
});

test('the other parts of a composite key, and seeded values, are kept', () => {
  const source = sourceOf(
    [record('e1', 2)],
    [[table('inbox: id key, product key', ['e1', 'tea']), table('sales: product key', ['tea'])]],
    { seed: [table('stock: product key', ['tea'])] },
  );
  expect(describeRound(source, 3)).toEqual([
    { text: 'tea {"id":"e1-3","product":"tea","amount":2}', markers: ['e1-3'], sharedIds: [] },
  ]);
});

test('`repeat` replaces the guess, and the inputs before it are sent once', () => {
  const repeated = { ...post({ id: 'j1' }), repeat: { count: 5, template: post({ id: 'j${n}' }) } };
  const source = sourceOf([post({ id: 'setup' }), repeated, post({})], [[], [table('jobs: id', ['j1'])], []]);
  expect({ prelude: source.prelude, maxRounds: source.maxRounds, copies: describeRound(source, 4) }).toEqual({
    prelude: [0],
    maxRounds: 5,
    copies: [{ text: '/jobs {"id":"j4"}', markers: ['j4'], sharedIds: [] }],
  });
});

test('a login is not copied', () => {
  const login = { ...post({}), saves: [{ name: 'token', from: 'body' }] };
  const { prelude, sources } = sourceOf([login, post({})], [[], []]);
  expect({ prelude, sources }).toEqual({ prelude: [0], sources: [1] });
});

test('a fresh UUID is a UUID', () => {
  expect(freshId('ffff0000-0000-4000-8000-000000000001', 2)).toBe('00010000-0000-4000-8000-000000000001');
});

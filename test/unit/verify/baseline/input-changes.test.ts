import { expect, test } from 'vitest';
import { countEffects, findInputChanges } from '../../../../src/verify/baseline/input-changes.ts';
import { call, createChecker, event, state, table } from '../compare/states.ts';

test('counts the net changes of each input, with or without a primary key', () => {
  const orders = 'orders: id key, status';
  const notes = 'notes: text';
  const sent = event('events', 'o1', 'new');
  const run = [
    state(table(orders, ['o0', 'old']), table(notes, ['a'])),
    state(table(orders, ['o1', 'new']), table(notes, ['a'], ['a'], ['a']), sent),
    state(table(orders, ['o1', 'paid']), table(notes, ['a'], ['a'], ['b']), sent, call('POST /pay')),
  ];
  const { roles } = createChecker({ runs: [run, run] });
  const checkpoints = run.map((checkpoint) => ({ state: checkpoint }));
  const rows = (name: string, change: string, count = 1) => ({ table: name, change, count });
  expect(findInputChanges(checkpoints, roles).map((changes) => countEffects(changes, roles))).toEqual([
    {
      rows: [rows('orders', 'insert'), rows('orders', 'delete'), rows('notes', 'insert', 2)],
      events: [{ topic: 'events', count: 1 }],
      calls: [],
    },
    { rows: [rows('orders', 'update'), rows('notes', 'update')], events: [], calls: [{ stub: 'bank', count: 1 }] },
  ]);
});

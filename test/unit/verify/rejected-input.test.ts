import { expect, test } from 'vitest';
import { rejectedInputHints } from '../../../src/verify/plan/hints.js';
import { createChecker } from './compare/states.js';

const { roles } = createChecker({});
const nothing = { rows: [], events: [], calls: [] };
const produce = (topic: string) => ({ ...nothing, events: [{ topic, count: 1 }] });
const insert = (table: string) => ({ ...nothing, rows: [{ table, change: 'insert', count: 1 } as const] });

test('a baseline that writes only dead letters gets a note', () => {
  expect(rejectedInputHints([produce('orders-dlq'), nothing, produce('orders-dlq'), insert('parked')], roles)).toEqual([
    { kind: 'only-dead-letters', places: ['parked', 'orders-dlq'] },
  ]);
});

test.each([
  ['one valid input', [produce('orders-dlq'), insert('orders')]],
  ['only calls', [{ ...nothing, calls: [{ stub: 'mail', count: 1 }] }]],
])('a baseline with %s gets no such note', (_, effects) => {
  expect(rejectedInputHints(effects, roles)).toEqual([]);
});

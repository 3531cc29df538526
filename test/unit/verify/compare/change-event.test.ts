import { expect, it } from 'vitest';
import { event, NOW, state, trainChecker, uuid } from './states.ts';

function change(run: number, { op = 'c', amount = 70, connector = 'connector' } = {}) {
  const isRead = op === 'r';
  const source = { [connector]: 'postgresql', table: 'orders', snapshot: isRead ? 'last' : 'false' };
  const position = {
    lsn: 24_000_000 + run + (isRead ? 999 : 0),
    txId: 700 + run,
    ts_ms: NOW + run * 1111 + Number(isRead),
  };
  return event('shop.orders', uuid(run), {
    before: null,
    after: { id: uuid(run), amount },
    source: { ...source, ...position },
    op,
  });
}

it('a row that Debezium reads from a snapshot is the same event as its insert', () => {
  const { lines, ignoredItems } = trainChecker((run) => state(change(run)));
  const read = change(3, { op: 'r' });
  expect([state(read), state(change(3), read)].map(lines)).toEqual([[], []]);
  expect(ignoredItems()).toContain('shop.orders.value.source.snapshot tooling');
});

it('a different amount or operation in a change event is still detected', () => {
  const { lines } = trainChecker((run) => state(change(run)));
  expect([change(3, { op: 'r', amount: 140 }), change(3, { op: 'u' })].map((record) => lines(state(record)))).toEqual([
    ['shop.orders value.after.amount 140, not 70'],
    ['shop.orders value.op u, not c'],
  ]);
});

it('an event that merely uses the same field names is compared unchanged', () => {
  const { lines } = trainChecker((run) => state(change(run, { connector: 'system' })));
  expect(lines(state(change(3, { op: 'r', connector: 'system' })))).toEqual([
    'shop.orders value.op r, not c; value.source.snapshot last, not false',
  ]);
});

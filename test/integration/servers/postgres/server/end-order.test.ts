import { expect, test } from 'vitest';
import { SchemaMap, SchemaRegistry } from '../../../../../src/servers/postgres/schemas/schema-map.ts';
import { SessionSql } from '../../../../../src/servers/postgres/schemas/session-sql.ts';
import { type EndedCall, sortByEndOrder } from '../../../../../src/servers/postgres/server/end-order.ts';
import { ServerSession } from '../../../../../src/servers/postgres/server/server-session.ts';

/** A statement that blocked at position `blockOrder` and then wrote; each change is `number table before after`. */
function ended(name: string, blockOrder: number, ...written: readonly string[]): EndedCall {
  const unused = () => Promise.reject(new Error('not used'));
  const nothing = { definition: '', readOnly: false, roles: null, tables: [], columnTypes: new Map() };
  const schemas = new SchemaMap('d', '', new SchemaRegistry(['shared']));
  const sql = new SessionSql({ own: schemas, readable: [] });
  const database = { name: 'd', schemas, sql, usesTransactionIds: false, ...nothing };
  const session = new ServerSession(name, database, {
    call: unused,
    cancel: unused,
    convert: unused,
    uncommitted: unused,
    close: unused,
  });
  const call = { kind: 'commit', text: '', parameters: [] } as const;
  session.sent = {
    call,
    hasEnded: true,
    deadlockChecksBefore: 0,
    since: null,
    sentAt: 0,
    wait: { since: 0, serverSince: null },
    timeouts: { lock: 0, statement: 0 },
    codeTimeout: null,
    injectedError: null,
    skipsDeadlockCheck: false,
    reply: null,
    error: null,
    blockOrder,
  };
  const rows = written.map((change) => {
    const [number = '', table = '', before = '', after = ''] = change.split(' ');
    const kind = before === '*' ? 'TRUNCATE' : 'UPDATE';
    const row = (text: string) => (text === '-' || text === '*' ? null : text);
    return [number, 'd', table, kind, row(before), row(after)];
  });
  return { session, captured: [], writtenRows: rows };
}

/** Marks that `one` last waited for `others`. */
function waiting(one: EndedCall, ...others: readonly EndedCall[]): EndedCall {
  one.session.waitsFor = others.map(({ session }) => session as never);
  return one;
}

function names(calls: readonly EndedCall[]): string {
  return sortByEndOrder(calls)
    .map(({ session }) => session.name)
    .join(' ');
}

test('independent statements keep the order in which they blocked', () => {
  expect(names([ended('C', 3), ended('A', 1), ended('B', 2)])).toBe('A B C');
  expect(names([ended('B', 2, '1 t - x'), ended('A', 1, '2 t - y')])).toBe('A B');
  expect(names([ended('B', 2, '1 t x y'), ended('A', 1, '2 u y z')])).toBe('A B');
  expect(names([ended('B', 2, '1 t x -'), ended('A', 1, '2 t - z')])).toBe('A B');
});

test('a statement that changes the row of another one comes after it', () => {
  expect(names([ended('A', 1, '5 t c d'), ended('B', 2, '3 t b c'), ended('C', 3, '1 t a b')])).toBe('C B A');
  expect(names([ended('A', 1, '2 t x -'), ended('B', 2, '1 t - x')])).toBe('B A');
});

test('a truncation and a write of one table keep the order in which they ran', () => {
  expect(names([ended('A', 1, '4 t - x'), ended('B', 2, '3 t * *')])).toBe('B A');
  expect(names([ended('A', 1, '3 t * *'), ended('B', 2, '4 t - x')])).toBe('A B');
});

test('a statement comes after the one that it waited for, unless their changes say otherwise', () => {
  const b = ended('B', 2);
  expect(names([waiting(ended('A', 1), b), b])).toBe('B A');
  const one = ended('A', 1, '3 t c d');
  const two = ended('B', 2, '2 t b c');
  const three = ended('C', 3, '1 t a b');
  expect(names([one, waiting(two, one), waiting(three, one, two)])).toBe('C B A');
});

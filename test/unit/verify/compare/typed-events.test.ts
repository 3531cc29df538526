// Events that were decoded with their schema.

import { expect, test } from 'vitest';
import { RecordCodec } from '../../../../src/servers/wire/registry/record-codec.ts';
import { SchemaStore } from '../../../../src/servers/wire/registry/store.ts';
import { flattenValue } from '../../../../src/verify/compare/entries.ts';
import { withDecodedProtobuf } from '../../../../src/verify/service-file/link-schemas.ts';
import type { SendInput } from '../../../../src/verify/service-file/service.ts';
import { protobufCodec } from '../../../support/verify/protobuf.ts';
import { event, NOW, type Options, state, table, trainChecker, uuid } from './states.ts';

const { text, encode, toJson } = protobufCodec(`
  message Event {
    string event_id = 1;
    Line line = 2;
    Status status = 3;
    map<string, string> labels = 4;
    repeated Line lines = 5;
    bytes inner = 6;
    oneof outcome { Nothing approved = 7; Nothing rejected = 8; }
    google.protobuf.Timestamp due_at = 9;
    double rate = 10;
  }
  message Line { string sku = 1; int32 count = 2; }
  message Nothing {}
  enum Status { NEW = 0; PAID = 1; LATE = 2; }`);

const tea = { sku: 'tea', count: 2 };
const jam = { sku: 'jam', count: 3 };
const toHex = (bytes: Buffer) => `\\x${bytes.toString('hex')}`;

function compare(expected: (run: number) => object, found: object, options: Options = {}) {
  const end = (run: number, fields: object) => state(event('events', 'k', toJson({ event_id: uuid(run), ...fields })));
  const { lines, checker } = trainChecker((run) => end(run, expected(run)), options);
  return [...lines(end(3, found)), ...checker.roles.unusedEntries().map(({ entry }) => `unused ${entry}`)];
}

test.each<[object, object, string, string[]]>([
  [{ line: tea }, { line: { ...tea, count: 4 } }, 'value.line.count 4, not 2', ['value.2.2', '2', 'value.line']],
  [{ status: 1 }, { status: 2 }, 'value.status LATE, not PAID', ['value.3', 'status']],
  [{ labels: { desk: 'a' } }, { labels: { desk: 'b' } }, 'value.labels.desk b, not a', ['value.4.2', 'labels.desk']],
  [{ approved: {} }, { rejected: {} }, 'value.approved.@schema null', []],
  [{ due_at: { seconds: 60 } }, { due_at: { seconds: 120 } }, 'value.due_at 1970', ['value.9', 'value.9.1']],
])('%j differs from %j, unless the field is ignored by name or by number', (expected, found, line, entries) => {
  expect(compare(() => expected, found).join()).toContain(line);
  for (const entry of entries) expect(compare(() => expected, found, { ignore: [`events.${entry}`] })).toEqual([]);
});

test('"compare" takes a field number, and precedes "ignore"', () => {
  const options = { ignore: ['events.value.status'], compare: ['events.value.3'] };
  expect(compare(() => ({ status: 1 }), { status: 2 }, options)).toContain('events value.status LATE, not PAID');
});

test('a value rule takes the numbers of a field and of its enum value', () => {
  const paid = (run: number) => event('events', 'k', toJson({ event_id: uuid(run), status: 1 }));
  const found = state(paid(3), event('events', 'k', toJson({ event_id: uuid(4), status: 2 })));
  const linesWith = (...ignore: string[]) => trainChecker((run) => state(paid(run)), { ignore }).lines(found);
  expect([linesWith(), linesWith('events.value.3=2')]).toEqual([['events extra'], []]);
});

test('the order of a list matters, unless it is ignored by name or by number', () => {
  const reorder = (...ignore: string[]) => compare(() => ({ lines: [tea, jam] }), { lines: [jam, tea] }, { ignore });
  expect(reorder().join()).toMatch(/^events /);
  expect([reorder('order of events.value.5'), reorder('order of events.value.lines')]).toEqual([[], []]);
});

test.each([[[]], [['order of events.value.4']]])('a map with generated keys has no order, with %j', (ignore) => {
  const labels = (run: number, prefixes: string) => ({
    labels: { [prefixes[0] + uuid(run + 10).slice(1)]: 'tea', [prefixes[1] + uuid(run + 20).slice(1)]: 'jam' },
  });
  expect(compare((run) => labels(run, 'ab'), labels(3, 'ba'), { ignore })).toEqual([]);
});

test('a message in a bytes field is still compared field by field', () => {
  const inner = (run: number, count: number) => ({
    inner: encode({ event_id: uuid(run + 10), line: { ...tea, count } }),
  });
  expect(compare((run) => inner(run, 2), inner(3, 2))).toEqual([]);
  expect(compare((run) => inner(run, 2), inner(3, 5))).toEqual(['events value.inner.2.2 5, not 2']);
});

function toInput(fields: object): SendInput {
  const schema = { type: 'PROTOBUF', files: [{ name: 'event.proto', text }] } as const;
  const value = toHex(encode(fields));
  const record = { kind: 'send', topic: 'orders', partition: null, key: null, value, headers: [], schema } as const;
  return withDecodedProtobuf({ ...record, binary: ['content'], encodedParts: ['content'] });
}

const order = { event_id: 'order-1', status: 2, rate: 12.5, due_at: { seconds: NOW / 1000 - 9_000_000 } };

test.each<[string, string, string | null]>([
  ['Protobuf with the header', 'bytea', toJson(order)],
  ['Protobuf without the header', 'bytea', toHex(encode(order))],
  ['JSON', 'jsonb', JSON.stringify({ ...JSON.parse(toJson(order)!), '@schema': undefined, '@numbers': undefined })],
])('a column with %s holds the whole input, and makes its table an outbox', (_, type, payload) => {
  const end = () =>
    state(table(`sent: id serial key, payload ${type}`, [1, payload]), event('events', 'k', toJson(order)));
  const { roles } = trainChecker(end, { input: [toInput(order)] }).checker;
  expect(roles.tablesWithRole('outbox')).toEqual(['sent']);
  expect(roles.evidence.messages.containsWholeMessage(flattenValue('payload', payload))).toBe(true);
});

test('a decoded copy holds the whole of an input that was sent without a schema', () => {
  const { roles } = trainChecker(() => state(), { given: [toHex(encode(order))] }).checker;
  const holdsInput = (fields: object) =>
    roles.evidence.messages.containsWholeMessage(flattenValue('value', toJson(fields)));
  expect([holdsInput(order), holdsInput({ ...order, event_id: 'order-2' })]).toEqual([true, false]);
});

const record = (name: string, type: unknown = 'string') => ({ type: 'record', name, fields: [{ name: 'a', type }] });
const symbols = (name: string) => ({ type: 'enum', name, symbols: ['X'] });

test.each<['AVRO' | 'JSON', unknown, string, string]>([
  ['AVRO', record('R', ['null', record('A')]), '\x02\x02x', '{"a":{"a":"x"},"@schema":"R"}'],
  ['AVRO', record('R', [record('A'), record('B')]), '\x02\x02x', '{"a":{"a":"x","@schema":"B"},"@schema":"R"}'],
  ['AVRO', record('R', [symbols('A'), symbols('B')]), '\x02\x00', '{"a":"X","a.@schema":"B","@schema":"R"}'],
  ['AVRO', ['null', record('A')], '\x02\x02x', '{"a":"x","@schema":"A"}'],
  ['JSON', { title: 'Paid' }, '{"a":1.50}', '{"a":1.50,"@schema":"Paid"}'],
  ['JSON', { title: 'Paid' }, '{ }', '{ "@schema":"Paid"}'],
])('a record of the %s schema %j names its type and its branch', (type, schema, body, json) => {
  const store = new SchemaStore();
  store.register('events', { type, text: JSON.stringify(schema), references: [] });
  expect(new RecordCodec(store).decode(Buffer.from(`\0\0\0\0\x01${body}`))).toBe(json);
});

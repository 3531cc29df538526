import avsc from 'avsc';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { BinaryCodec } from '../../../../src/servers/wire/registry/avro/binary.ts';
import { datumFromJson, Mismatch } from '../../../../src/servers/wire/registry/avro/from-json.ts';
import { parseAvroSchema } from '../../../../src/servers/wire/registry/avro/schema.ts';
import { datumToJson } from '../../../../src/servers/wire/registry/avro/to-json.ts';

const parse = (schema: unknown) => parseAvroSchema([JSON.stringify(schema)]);
const record = (name: string, fields: Record<string, unknown>) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
});
const logical = (type: string, logicalType: string, more = {}) => ({ type, logicalType, ...more });

/** Returns the bytes in hexadecimal and their decoded form, or the mismatch. */
function roundTrip(schema: unknown, json: string): string {
  const type = parse(schema);
  const datum = datumFromJson(json, type);
  if (datum instanceof Mismatch) return `${datum.field}: ${datum.expected.en}`;
  const codec = new BinaryCodec(type);
  const bytes = codec.encode(datum);
  return `${bytes.toString('hex')} ${datumToJson(codec.decode(bytes) ?? null, type)}`;
}

const price = logical('bytes', 'decimal', { precision: 6, scale: 2 });
const ambiguity = "(this string has another meaning in Avro's JSON encoding)";
const color = { type: 'enum', name: 'Color', symbols: ['RED', 'GREEN'] };
const list = record('shop.Node', { value: 'int', next: ['null', 'Node'] });

test.each<[unknown, string, string]>([
  ['long', '9007199254740993', '8280808080808020 9007199254740993'],
  ['long', '"-9223372036854775808"', 'ffffffffffffffffff01 -9223372036854775808'],
  ['float', '0.1', 'cdcccc3d 0.1'],
  ['double', '"NaN"', '000000000000f87f "NaN"'],
  ['string', 'anna', '08616e6e61 "anna"'],
  ['string', '123', '06313233 "123"'],
  ['bytes', '"0x00ff"', '0400ff "0x00ff"'],
  ['bytes', '"чай"', '0cd187d0b0d0b9 "чай"'],
  ['bytes', '"café"', '0a636166c3a9 "café"'],
  ['bytes', '"\\u0004â"', '0404e2 "0x04e2"'],
  ['bytes', '"0xc3a2"', '04c3a2 "0xc3a2"'],
  [{ type: 'fixed', name: 'Pair', size: 2 }, '"0â"', '30e2 "0x30e2"'],
  [['null', price], '{"bytes":"\\u0004â"}', '020404e2 12.50'],
  [['null', price], '{"bytes":"12.50"}', '020404e2 12.50'],
  [['null', 'float', 'double'], '1234567.89', '043d0ad7e387d63241 1234567.89'],
  [['null', 'float', 'double'], '0.1', '02cdcccc3d 0.1'],
  [['null', 'double', 'long'], '9007199254740993', '048280808080808020 9007199254740993'],
  [color, '"GREEN"', '02 "GREEN"'],
  [price, '12.5', '0404e2 12.50'],
  [price, '"-0.01"', '02ff -0.01'],
  [price, '1.28', '040080 1.28'],
  [{ ...price, type: 'fixed', name: 'Price', size: 3 }, '-1e1', 'fffc18 -10.00'],
  [logical('int', 'date'), '"1970-01-03"', '04 "1970-01-03"'],
  [logical('int', 'date'), '-1', '01 "1969-12-31"'],
  [logical('int', 'time-millis'), '"00:00:01.5"', 'b817 "00:00:01.500"'],
  [logical('long', 'timestamp-millis'), '"1970-01-01 03:00:00.0019+03"', '02 "1970-01-01T00:00:00.001Z"'],
  [logical('long', 'timestamp-micros'), '-1', '01 "1969-12-31T23:59:59.999999Z"'],
  [logical('long', 'local-timestamp-millis'), '"1970-01-01"', '00 "1970-01-01T00:00:00.000"'],
  [logical('long', 'timestamp-millis'), '9223372036854775807', 'feffffffffffffffff01 9223372036854775807'],
  [logical('string', 'date'), '"soon"', '08736f6f6e "soon"'],
  [['null', 'string'], '"a"', '020261 "a"'],
  [['null', 'string'], '{"string":"a"}', '020261 "a"'],
  [['long', 'string'], '"1"', '020231 "1"'],
  [['int', 'long'], '{"long":1}', '0202 1'],
  [['null', record('R', { string: 'int' }), 'string'], '{"string":1}', '0202 {"string":1,"@schema":"R"}'],
  [[record('a.A', { x: 'int' }), record('a.B', { x: 'int' })], '{"B":{"x":1}}', '0202 {"x":1,"@schema":"a.B"}'],
  [
    [
      { type: 'array', items: 'int' },
      { type: 'map', values: 'int' },
    ],
    '{"a":1}',
    '020202610200 {"a":1}',
  ],
  [{ type: 'map', values: 'int' }, '{"__proto__":1}', '02125f5f70726f746f5f5f0200 {"__proto__":1}'],
  [
    record('Заказ', { сумма: 'int', constructor: ['null', 'int'] }),
    '{"сумма":1}',
    '0200 {"сумма":1,"constructor":null}',
  ],
  [list, '{"value":1,"next":{"value":2}}', '02020400 {"value":1,"next":{"value":2,"next":null}}'],
  [{ type: 'record', name: 'R', fields: [{ name: 'p', type: price, default: '\u00ff' }] }, '{}', '02ff {"p":-0.01}'],
])('%j encodes %s', (schema, json, expected) => {
  expect(roundTrip(schema, json)).toBe(expected);
});

const order = record('Order', { items: { type: 'array', items: record('Item', { price }) } });

test.each<[unknown, string, string]>([
  ['int', '2147483648', ': a 32-bit integer'],
  ['long', '1.5', ': a 64-bit integer'],
  [color, '"BLUE"', ': one of RED, GREEN'],
  [logical('int', 'date'), '"2026-02-30"', ': a date such as 2026-03-01'],
  [record('R', { id: logical('string', 'uuid') }), '{"id":"o1"}', 'id: a UUID'],
  [record('R', { raw: 'bytes' }), '{"raw":"0â"}', `raw: bytes such as "0x01ff" ${ambiguity}`],
  [record('R', { fee: ['null', price] }), '{"fee":{"bytes":"2"}}', `fee: a number without quotes ${ambiguity}`],
  [price, '10000', ': a decimal with at most 4 digits before the point and 2 after it'],
  [
    order,
    '{"items":[{"price":1},{"price":0.125}]}',
    'items[1].price: a decimal with at most 4 digits before the point and 2 after it',
  ],
  [order, '{"items":[{}]}', 'items[0]: the field "price", which has no default'],
  [order, '{"item":[]}', ': a field of Order (items)'],
  [list, '{"value":1,"next":{"value":"x"}}', 'next.value: a 32-bit integer'],
  [['int', 'boolean'], '"x"', ': a value of one of the types int, boolean'],
  [
    list,
    `${'{"value":1,"next":'.repeat(300)}null${'}'.repeat(300)}`,
    ': at most 1000000 values, nested at most 200 levels deep',
  ],
])('%j rejects %s', (schema, json, expected) => {
  expect(roundTrip(schema, json)).toBe(expected);
});

test('the encoding equals that of avsc with the original schema', async () => {
  const schema = record('R', {
    id: 'string',
    color,
    counts: { type: 'map', values: ['null', 'int'] },
    lines: { type: 'array', items: record('Line', { ratio: 'double', isPaid: 'boolean', color: 'Color' }) },
  });
  const colors = fc.constantFrom(...color.symbols);
  const line = fc.record({ ratio: fc.double({ min: 1, max: 1e9, noNaN: true }), isPaid: fc.boolean(), color: colors });
  const counts = fc.dictionary(fc.stringMatching(/^k\w{0,5}$/), fc.option(fc.integer()));
  const values = fc.record({ id: fc.string({ unit: 'grapheme' }), color: colors, counts, lines: fc.array(line) });
  const reference = avsc.Type.forSchema(schema as avsc.Schema);
  for (const value of await fc.sample(values, { seed: 1, numRuns: 100 })) {
    const json = JSON.stringify(value);
    expect(roundTrip(schema, json)).toBe(`${reference.toBuffer(value).toString('hex')} ${json}`);
  }
});

test.each<[string, unknown, string]>([
  ['a list with a huge length', { type: 'array', items: 'null' }, 'feffffff0700'],
  ['a truncated string', 'string', '0861'],
  ['bytes after the value', 'int', '0202'],
  ['an unknown branch', ['null', 'int'], '04'],
  ['a value that is nested too deeply', list, `${'0202'.repeat(20_000)}0200`],
])('%s is not decoded', (_, schema, hex) => {
  expect(new BinaryCodec(parse(schema)).decode(Buffer.from(hex, 'hex'))).toBeUndefined();
});

const code = 'a) { globalThis.isExecuted = true; } (function (b';
const doubling = Array.from({ length: 40 }).reduce<unknown>(
  (inner, _, level) => record(`R${level + 1}`, { one: inner, two: `R${level}` }),
  record('R0', {}),
);

test.each<[string, unknown, RegExp]>([
  ['code as the name of a record', record(code, {}), /not a valid Avro name/],
  ['code as a namespace', { ...record('R', {}), namespace: code }, /not a valid Avro name/],
  ['code as the name of a field', record('R', { [code]: 'int' }), /not a valid Avro name/],
  ['code as a symbol', { ...color, symbols: [code] }, /not a valid Avro name/],
  ['code as a size', { type: 'fixed', name: 'F', size: code }, /needs a valid "size"/],
  ['an inherited property as a type', 'constructor', /is not defined/],
  ['a record that always contains itself', record('R', { next: 'R' }), /always contains itself/],
  ['records that double at each level', doubling, /more than 10000 fields/],
  [
    'too many fields',
    record('R', Object.fromEntries(Array.from({ length: 10_001 }, (_, index) => [`f${index}`, 'int']))),
    /more than 10000 fields/,
  ],
  [
    'too many levels',
    Array.from({ length: 300 }).reduce((items) => ({ type: 'array', items }), 'int'),
    /more than 200 levels/,
  ],
  ['too much text', { type: 'int', doc: 'x'.repeat(2 ** 20) }, /larger than 1 MiB/],
])('a schema with %s is rejected', (_, schema, message) => {
  expect(() => parse(schema)).toThrow(message);
});

test('no text of a schema gets into the code that avsc generates', () => {
  const field = { name: 'secretField', doc: code, aliases: [code], default: code };
  const branches = [
    'string',
    { ...color, name: 'SecretEnum', symbols: ['SECRET'] },
    { type: 'fixed', name: 'SecretFixed', size: 1 },
  ];
  const schema = { type: 'record', name: 'SecretRecord', namespace: 'secret', fields: [{ ...field, type: branches }] };
  const sources: string[] = [];
  const spy = new Proxy(Function, {
    construct(target, args: string[]) {
      sources.push(args.join());
      return new target(...args);
    },
  });
  vi.stubGlobal('Function', spy);
  const result = roundTrip(schema, '{}');
  vi.unstubAllGlobals();
  expect(result).toContain(JSON.stringify({ secretField: code }));
  expect(sources.length).toBeGreaterThan(0);
  expect(sources.filter((source) => /secret|isExecuted/i.test(source))).toEqual([]);
});

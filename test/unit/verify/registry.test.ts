import { expect, onTestFinished, test } from 'vitest';
import type { BrokerEvent } from '../../../src/servers/kafka/broker/broker-event.ts';
import type { RegistryProblem } from '../../../src/servers/wire/registry/api.ts';
import type { SchemaFiles } from '../../../src/servers/wire/registry/schema-files.ts';
import { Registry } from '../../../src/verify/harness/registry.ts';
import type { SendInput } from '../../../src/verify/service-file/service.ts';
import { record, shop } from '../../support/verify/shop.ts';
import { table } from './compare/states.ts';

const avro = (text: string): SchemaFiles => ({ type: 'AVRO', files: [{ name: 'a.avsc', text }] });
const order = avro('{"type":"record","name":"Order","namespace":"shop","fields":[{"name":"n","type":"int"}]}');
const bill: SchemaFiles = {
  type: 'PROTOBUF',
  files: [
    { name: './protos/money.proto', text: 'message Money {}' },
    { name: './protos/bill.proto', text: 'package shop; import "common/money.proto"; message Bill {}' },
  ],
};
const topics = [
  { name: 'orders', partitions: 1, schema: order },
  { name: 'bills', partitions: 1, schema: bill },
];
const service = shop('', { topics, input: [{ ...(record('e1', 1) as SendInput), schema: avro('"string"') }] });

test("a service finds the file's schemas by every name strategy, with any credentials", async () => {
  const problems: RegistryProblem[] = [];
  const onProblem = (problem: RegistryProblem) => problems.push(problem);
  const server = await new Registry(service).listen({ port: 0, onProblem, onBug: () => expect.unreachable() });
  onTestFinished(() => server.close());
  const get = async (path: string) => {
    const response = await fetch(`http://127.0.0.1:${server.address.port}${path}`, { headers: { authorization: 'x' } });
    return response.json();
  };
  expect(await get('/subjects')).toEqual([
    'bills-shop.Bill',
    'bills-value',
    'common/money.proto',
    'orders-shop.Order',
    'orders-value',
    'shop.Bill',
    'shop.Order',
  ]);
  expect(await get('/subjects/orders-value/versions/latest')).toMatchObject({
    version: 2,
    schema: order.files[0]?.text,
  });
  await get('/exporters');
  expect(problems).toEqual([{ reason: 'unsupported', request: 'GET /exporters' }]);
});

test('a column is decoded only if it is a whole value of a known schema', () => {
  const cells = ['\\x000000000206', '\\x00000000020606', '\\x000000000906', 'text', null];
  const [decoded] = new Registry(service).decodeTables([
    table('outbox: payload bytea', ...cells.map((cell) => [cell])),
  ]);
  expect(decoded?.rows.flat()).toEqual(['{"n":3,"@schema":"shop.Order"}', ...cells.slice(1)]);
});

test('a record that does not fit its schema is reported, unless it is a copy of an input or a numeric key', () => {
  const reports: string[] = [];
  const registry = new Registry(service, ({ topic, part, why }) => reports.push(`${topic} ${part}: ${why.en}`));
  const [poison, longKey, ...values] = [
    '00000000020808',
    '0000000002060606',
    '00000000020606',
    '00000000040204',
    '000000000906',
  ].map((hex) => Buffer.from(hex, 'hex'));
  registry.encode(poison!, undefined, 'orders');
  const records = [poison, ...values].map((value) => ({ key: longKey, value }));
  registry.decodeEvent({ kind: 'batch-appended', topic: 'out', batch: { records } } as unknown as BrokerEvent);
  expect(reports).toEqual([
    'out value: the bytes are not valid Avro for that schema',
    'out value: the message indexes select no message of that schema',
  ]);
});

test("the content of an Any is decoded with the service file's other schemas", () => {
  const proto = (text: string): SchemaFiles => ({
    type: 'PROTOBUF',
    files: [{ name: 'a.proto', text: `syntax = "proto3"; ${text}` }],
  });
  const schemas = [proto('message Box { google.protobuf.Any data = 1; }'), proto('message Note { string text = 3; }')];
  const decode = (count: number) => {
    const declared = schemas.slice(0, count).map((schema, index) => ({ name: `t${index}`, partitions: 1, schema }));
    return JSON.parse(
      new Registry(shop('', { topics: declared, input: [] })).decodeText(
        '\\x0000000001000a0c0a052f4e6f746512031a0161',
      )!,
    ).data;
  };
  expect([decode(1), decode(2)]).toEqual([
    { type_url: '/Note', value: '\\x1a0161', '@numbers': '1 2' },
    { type_url: '/Note', text: 'a', '@numbers': '1 2.3' },
  ]);
});

test('a saved value that does not fit is a setup error', () => {
  const encode = () => new Registry(service).encode(Buffer.from('{"n":"x"}'), order, 'orders');
  expect(encode).toThrow(
    expect.objectContaining({ setupError: expect.objectContaining({ topic: 'orders', field: 'n' }) }),
  );
});

const avroRecord = (name: string, ...types: unknown[]) =>
  JSON.stringify({ type: 'record', name, fields: types.map((type, index) => ({ name: `f${index}`, type })) });

test.each<[SchemaFiles['type'], Record<string, string>, Record<string, string[]>]>([
  [
    'AVRO',
    {
      'a.avsc': avroRecord('A', { type: 'enum', name: 'Inner', symbols: ['X'] }),
      'b.avsc': avroRecord('B', 'int'),
      'c.avsc': avroRecord('C', 'Inner'),
      'd.avsc': avroRecord('D', ['null', 'B', 'C', 'D']),
    },
    { B: [], C: ['A'], 'orders-value': ['B', 'C'] },
  ],
  [
    'PROTOBUF',
    {
      './protos/a/types.proto': 'message A {}',
      './protos/b/types.proto': '// import "a/types.proto";\nmessage B {}',
      './protos/c.proto': 'import public "a/types.proto";',
      './protos/d.proto': 'import "b/types.proto"; import "c.proto"; message D {}',
    },
    { 'b/types.proto': [], 'c.proto': ['a/types.proto'], 'orders-value': ['b/types.proto', 'c.proto'] },
  ],
  [
    'JSON',
    { 'a.json': '{}', 'b.json': '{}', 'c.json': '{"$ref":"https://shop.test/b.json#/price"}' },
    { 'https://shop.test/b.json': [], 'orders-value': ['https://shop.test/b.json'] },
  ],
])('a file of the type %s references only the files that it uses', async (type, texts, expected) => {
  const schema = { type, files: Object.entries(texts).map(([name, text]) => ({ name, text })) };
  const registry = new Registry(shop('', { topics: [{ name: 'orders', partitions: 1, schema }], input: [] }));
  const server = await registry.listen({ port: 0, onProblem: () => {}, onBug: () => expect.unreachable() });
  onTestFinished(() => server.close());
  const response = await fetch(`http://127.0.0.1:${server.address.port}/schemas`);
  const versions = (await response.json()) as { subject: string; references?: { name: string }[] }[];
  const uses = versions.map(({ subject, references = [] }) => [subject, references.map(({ name }) => name)]);
  expect(Object.fromEntries(uses)).toMatchObject(expected);
});

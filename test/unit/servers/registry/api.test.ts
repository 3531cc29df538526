import { expect, test } from 'vitest';
import { RegistryApi } from '../../../../src/servers/wire/registry/api.ts';
import { RecordCodec } from '../../../../src/servers/wire/registry/record-codec.ts';
import { SchemaStore } from '../../../../src/servers/wire/registry/store.ts';

function createRegistry() {
  const store = new SchemaStore();
  const api = new RegistryApi(store);
  const send = (request: string, json?: object) => {
    const [method, path] = request.split(' ') as [string, string];
    const { status, body, problem } = api.respond({ method, path, body: JSON.stringify(json) ?? '' });
    return { status, ...(problem && { problem: problem.reason }), json: JSON.parse(body) };
  };
  return { store, send };
}

const money = '{"type":"record","name":"shop.Money","fields":[{"name":"cents","type":"long"}]}';
const order = '{"type":"record","name":"shop.Order","fields":[{"name":"price","type":"Money"}]}';
const references = [{ name: 'shop.Money', subject: 'money', version: 1 }];

test('a schema keeps its id and its version, however it is formatted', () => {
  const { send } = createRegistry();
  const reformatted = '{ "name": "shop.Money", "type": "record", "fields": [{"type": "long", "name": "cents"}] }';
  const registrations = [
    ['a', money],
    ['a', reformatted],
    ['a', '"string"'],
    ['b%2Fc', money],
  ].map(([subject, schema]) => send(`POST /subjects/${subject}/versions?normalize=false`, { schema }).json);
  expect(registrations).toEqual([{ id: 1 }, { id: 1 }, { id: 2 }, { id: 1 }]);
  const paths = ['/subjects', '/subjects/a/versions', '/subjects/a/versions/latest', '//schemas/ids/1/versions/'];
  expect(paths.map((path) => send(`GET ${path}`).json)).toEqual([
    ['a', 'b/c'],
    [1, 2],
    { subject: 'a', version: 2, id: 2, schema: '"string"' },
    [
      { subject: 'a', version: 1 },
      { subject: 'b/c', version: 1 },
    ],
  ]);
});

test('a schema with references is returned with them, is found with them inlined, and decodes records', () => {
  const { send, store } = createRegistry();
  send('POST /subjects/money/versions', { schema: money });
  send('POST /subjects/orders/versions', { schema: order, references });
  expect(send('GET /schemas/ids/2').json).toEqual({ schema: order, references });
  expect(send('POST /subjects/orders', { schema: order.replace('"Money"', money) }).json.id).toBe(2);
  expect(new RecordCodec(store).decode(Buffer.from('000000000206', 'hex'))).toBe(
    '{"price":{"cents":3},"@schema":"shop.Order"}',
  );
});

test('Protobuf and JSON schemas are stored, and their records get the header', () => {
  const { send, store } = createRegistry();
  const proto = { schemaType: 'PROTOBUF', schema: 'syntax = "proto3"; message A { int32 a = 1; }' };
  const json = { schemaType: 'JSON', schema: '{"type":"object"}' };
  for (const body of [proto, json]) send('POST /subjects/a/versions', body);
  expect([1, 2].map((id) => send(`GET /schemas/ids/${id}`).json)).toEqual([proto, json]);
  const codec = new RecordCodec(store);
  const encode = (hex: string, id: number) =>
    codec.encode(Buffer.from(hex, 'hex'), store.findById(id)!, id === 1) as Buffer;
  const records = [encode('0801', 1), encode('0000000007000801', 1), encode('7b7d', 2)];
  expect(records.map((bytes) => [bytes.toString('hex'), codec.decode(bytes)])).toEqual([
    ['0000000001000801', '{"a":1,"@schema":"A","@numbers":"1"}'],
    ['0000000007000801', null],
    ['00000000027b7d', '{}'],
  ]);
});

test('a Protobuf schema is returned and found in both formats, whichever was registered', () => {
  const { send } = createRegistry();
  const post = (path: string, schema: string) =>
    send(`POST /subjects/${path}`, { schemaType: 'PROTOBUF', schema }).json;
  const first = 'syntax = "proto3";\nmessage A {\n  int32 a = 1;\n}\n';
  for (const text of [first, first.replace('a = 1', 'b = 2')]) post('a/versions', text);
  const descriptor = send('GET /subjects/a/versions/1?format=serialized').json.schema;
  expect(descriptor).toMatch(/^[\w+/]+=*$/);
  expect(post('a', descriptor)).toMatchObject({ id: 1, version: 1 });
  const { id } = post('b/versions', descriptor);
  const formats = ['', '?format=serialized'].map((query) => send(`GET /schemas/ids/${id}${query}`).json.schema);
  expect(formats).toEqual([first, descriptor]);
});

test('an invalid .proto file is stored, but has no descriptor', () => {
  const { send } = createRegistry();
  send('POST /subjects/a/versions', { schemaType: 'PROTOBUF', schema: 'message A { int32 }' });
  expect(send('GET /schemas/ids/1').status).toBe(200);
  expect(send('GET /schemas/ids/1?format=serialized')).toMatchObject({ status: 422, problem: 'invalid-schema' });
});

test('a Protobuf schema is found in another layout, but not with other messages', () => {
  const { send } = createRegistry();
  const post = (path: string, schema: string) =>
    send(`POST /subjects/${path}`, { schemaType: 'PROTOBUF', schema }).status;
  post('a/versions', 'package shop; // message Old\nmessage A { message Inner {} }');
  expect([post('a', 'package shop;\nmessage A {\n}'), post('a', 'package shop; message B {}')]).toEqual([200, 404]);
});

test('a value that is only bytes has no length', () => {
  const { store } = createRegistry();
  const { schema } = store.register('a', { type: 'AVRO', text: '"bytes"', references: [] });
  const codec = new RecordCodec(store);
  const bytes = codec.encode(Buffer.from('tea'), schema) as Buffer;
  expect([bytes.toString('hex'), codec.decode(bytes)]).toEqual(['0000000001746561', 'tea']);
});

test.each<[string, object | undefined, number, string | undefined]>([
  ['GET /schemas/ids/9', undefined, 40403, undefined],
  ['GET /subjects/other/versions/latest', undefined, 40401, undefined],
  ['GET /subjects/money/versions/2', undefined, 40402, undefined],
  ['GET /config/money', undefined, 40408, undefined],
  ['POST /subjects/money', { schema: '"int"' }, 40403, undefined],
  ['POST /subjects/a/versions', { schema: order }, 42201, 'invalid-schema'],
  [
    'POST /subjects/a/versions',
    { schema: order, references: [{ ...references[0], version: 2 }] },
    42201,
    'invalid-schema',
  ],
  ['POST /subjects/a/versions', undefined, 42201, 'invalid-schema'],
  ['DELETE /subjects/money', undefined, 404, 'unsupported'],
  ['GET /apis/registry/v2/ids/globalIds/1', undefined, 404, 'unsupported'],
])('%s with %j gets the error %i', (request, body, code, problem) => {
  const { send } = createRegistry();
  send('POST /subjects/money/versions', { schema: money });
  expect(send(request, body)).toEqual({
    status: Number(String(code).slice(0, 3)),
    problem,
    json: { error_code: code, message: expect.any(String) },
  });
});

test('an Avro schema may have comments, and is returned without them', () => {
  const { send } = createRegistry();
  const schema = '{"type":"string","doc":"http://a /* b */"}';
  send('POST /subjects/a/versions', { schema: `/* "A licence" */${schema}// The end` });
  expect(JSON.parse(send('GET /schemas/ids/1').json.schema)).toEqual(JSON.parse(schema));
});

test('a UUID is found as a plain string, as some libraries print it', () => {
  const { send } = createRegistry();
  send('POST /subjects/a/versions', { schema: '{"type":"string","logicalType":"uuid"}' });
  expect(send('POST /subjects/a', { schema: '"string"' }).json.id).toBe(1);
});

test.each([
  ['subjects?subjectPrefix=in', ['inbox', 'invoices']],
  ['subjects?subjectPrefix=:*:', ['inbox', 'invoices', 'orders']],
  ['subjects?offset=1&limit=1', ['invoices']],
  ['subjects?limit=-1&subjectPrefix=:.:o', ['orders']],
  ['subjects?deletedOnly=true', []],
  ['subjects/orders/versions?offset=1', [2]],
  ['schemas?subjectPrefix=inv', [{ version: 1 }, { version: 2 }]],
  ['schemas?subjectPrefix=inv&latestOnly=true', [{ subject: 'invoices', version: 2 }]],
])('GET /%s filters the list', (path, expected) => {
  const { send } = createRegistry();
  for (const subject of ['orders', 'invoices', 'inbox'])
    for (const schema of ['"int"', '"long"']) send(`POST /subjects/${subject}/versions`, { schema });
  expect(send(`GET /${path}`).json).toMatchObject(expected);
});

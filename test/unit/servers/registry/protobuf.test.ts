import { readFileSync } from 'node:fs';
import { createFileRegistry, fromBinary } from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import { expect, test } from 'vitest';
import { RegistryApi } from '../../../../src/servers/wire/registry/api.ts';
import { Mismatch } from '../../../../src/servers/wire/registry/avro/from-json.ts';
import { parseSerialized } from '../../../../src/servers/wire/registry/protobuf/descriptor.ts';
import { printProtoFile } from '../../../../src/servers/wire/registry/protobuf/print.ts';
import { type ProtobufSchema, parseProtobufSchema } from '../../../../src/servers/wire/registry/protobuf/schema.ts';
import { RecordCodec } from '../../../../src/servers/wire/registry/record-codec.ts';
import { SchemaStore } from '../../../../src/servers/wire/registry/store.ts';
import { protobufCodec } from '../../../support/verify/protobuf.ts';

const read = (name: string) =>
  readFileSync(new URL(`../../../support/services/typed/${name}`, import.meta.url), 'utf8');
const parse = (...texts: string[]) => parseProtobufSchema(texts) as ProtobufSchema;
const withoutMarks = (json: string | null) => json?.replace(/,?"@(?:schema":"shop.Event|numbers":"[^"]*)"/g, '');

test.each<[string, unknown, string | undefined]>([
  ['int64', '-9007199254740993', '-9007199254740993'],
  ['uint64', '18446744073709551615', '18446744073709551615'],
  ['sint64', -3, '-3'],
  ['int32', -3, '-3'],
  ['fixed32', 4_000_000_000, '4000000000'],
  ['float', 0.1, '0.1'],
  ['double', 12.5, '12.5'],
  ['bool', true, 'true'],
  ['string', 'чай', '"чай"'],
  ['bytes', Buffer.of(1, 255), '"\\\\x01ff"'],
  ['Color', 1, '"GREEN"'],
  ['Color', 0, undefined],
  ['optional int32', 0, '0'],
  ['repeated sint32', [1, -1], '[1,-1]'],
  ['map<string, int32>', { size: 0, color: 2 }, '{"color":2,"size":0}'],
  ['map<int32, string>', { 7: 'a' }, '[{"key":7,"value":"a"}]'],
  ['google.protobuf.Timestamp', { seconds: 60 }, '"1970-01-01T00:01:00.000Z"'],
  ['google.protobuf.Timestamp', { nanos: 5 }, '"1970-01-01T00:00:00.000000005Z"'],
  ['google.protobuf.Int64Value', {}, '0'],
])('a field of the type %s with %j is decoded', (type, field, json) => {
  const { toJson } = protobufCodec(`message Event { ${type} field = 1; } enum Color { RED = 0; GREEN = 1; }`);
  expect(withoutMarks(toJson({ field }))).toBe(json === undefined ? '{}' : `{"field":${json}}`);
});

test.each([
  ['an explicit zero', '000800', '{"@schema":"shop.A","@numbers":""}'],
  ['an unknown field', '0008014807', '{"n":1,"9":7,"@schema":"shop.A","@numbers":"1"}'],
  ['an unknown enum value', '001005', '{"color":5,"@schema":"shop.A","@numbers":"2"}'],
  ['a nested message type', '040200', '{"@schema":"shop.B.C","@numbers":""}'],
  ['a message that the schema lacks', '0204', null],
  ['a truncated message', '0008', null],
  ['a field of another wire type', '000a0161', null],
  ['no message indexes', '0801', '{"n":1,"@schema":"shop.A","@numbers":"1"}'],
  ['no message indexes and no fields', '', '{"@schema":"shop.A","@numbers":""}'],
  [
    'no message indexes, and a later type',
    '0a060a0161120162',
    '{"tags":{"a":"b"},"@schema":"shop.B","@numbers":"1m="}',
  ],
  ['no message indexes, and a field that no type has', '4807', null],
])('a record with %s', (_, hex, json) => {
  const { decodeHex } = protobufCodec(`message A { int32 n = 1; Color color = 2; }
    message B { map<string, string> tags = 1; message C {} } enum Color { RED = 0; }`);
  expect(decodeHex(hex)).toBe(json);
});

test('the descriptor of a file has the messages that protoc gives it', () => {
  const fromText = parse(read('decisions.proto'));
  expect(fromText.structureKey).toBe(parse(read('decisions.base64')).structureKey);
  expect(parseSerialized(fromText.serialized)).toMatchObject({
    package: 'shop',
    syntax: 'proto3',
    dependency: ['google/protobuf/timestamp.proto'],
  });
});

test('another library reads imports, maps, oneofs and optional fields from the descriptors', () => {
  const toProto = ({ serialized }: ProtobufSchema) =>
    fromBinary(FileDescriptorProtoSchema, Buffer.from(serialized, 'base64'));
  const money = { ...toProto(parse(read('money.proto'))), name: 'money.proto' };
  const registry = createFileRegistry(toProto(parse(read('money.proto'), read('order.proto'))), () => money);
  const { fields, oneofs } = registry.getMessage('shop.Order')!;
  expect(fields.map(({ fieldKind }) => fieldKind).join(' ')).toBe('scalar scalar message map scalar scalar scalar');
  expect(oneofs.map(({ name, fields: { length } }) => [name, length])).toEqual([['delivery', 2]]);
});

test.each([
  [read('money.proto'), read('order.proto')],
  ['', 'message A { required string a = 1 [default = "x y"]; repeated int32 b = 2 [packed = true]; }'],
])('a descriptor is printed as a file with the same meaning', (imported, text) => {
  const { serialized } = parse(imported, text);
  expect(parse(imported, printProtoFile(parse(imported, serialized))).serialized).toBe(serialized);
});

const withMap = `syntax = "proto3"; package shop;
  message D { map<string, string> tags = 1; message Approved { string id = 1; } message Rejected { string id = 1; } }`;
/** As Confluent's Java serializer prints it, with the nested types in protoc's order. */
const withEntry = withMap.replace(
  'map<string, string> tags = 1;',
  'repeated .shop.D.TagsEntry tags = 1; message TagsEntry { option map_entry = true; string key = 1; string value = 2; }',
);

/** Each client sends its schema to the path, and the result has the type or the problem of each record. */
function typesAfter(requests: [client: string, path: string, schema: string][], ...records: string[]) {
  const store = new SchemaStore();
  const api = new RegistryApi(store);
  for (const [client, path, schema] of requests) {
    const body = JSON.stringify({ schemaType: 'PROTOBUF', schema });
    expect(api.respond({ method: 'POST', path: `/subjects/${path}`, body, client }).status).toBe(200);
  }
  return records.map((hex) => {
    let problem = '';
    const json = new RecordCodec(store).decode(Buffer.from(`0000000001${hex}`, 'hex'), (_, why) => (problem = why.en));
    return json === null ? problem : JSON.parse(json)['@schema'];
  });
}

const descriptor = parse(withEntry).serialized;
const [first, second, third] = ['040000', '040002', '040004'];
const noType = 'the message indexes select no message of that schema';
const counted = [noType, 'shop.D.Approved', 'shop.D.Rejected'];
const skipped = ['shop.D.Approved', 'shop.D.Rejected', noType];

test.each([
  ['python/2.16.2', descriptor, counted],
  ['', descriptor, counted],
  ['javascript/1.10.1', descriptor, skipped],
  ['java/8.0.0', withEntry, counted],
  ['java/8.0.0', withMap, skipped],
])('the indexes of the client "%s" select its own types (%#)', (client, schema, types) => {
  expect(typesAfter([[client, 'a/versions', schema]], first, second, third)).toEqual(types);
  const afterLookUp = new SchemaStore();
  afterLookUp.register('a', { type: 'PROTOBUF', text: withMap, references: [] });
  const body = JSON.stringify({ schemaType: 'PROTOBUF', schema });
  new RegistryApi(afterLookUp).respond({ method: 'POST', path: '/subjects/a', body, client });
  const json = new RecordCodec(afterLookUp).decode(Buffer.from(`0000000001${second}`, 'hex'));
  expect(JSON.parse(json!)['@schema']).toBe(types[1]);
});

test('a type is not guessed if the clients or the bytes allow two', () => {
  const clients = ['python/2', 'javascript/1'].map((client): [string, string, string] => [
    client,
    'a/versions',
    descriptor,
  ]);
  const ambiguous = 'the message may be shop.D.Approved or shop.D.Rejected';
  expect(typesAfter(clients, second, '0a026f31')).toEqual([ambiguous, ambiguous]);
});

test('a printed file keeps the index of each nested message', () => {
  expect(parse(printProtoFile(parse(descriptor))).serialized).toBe(descriptor);
});

test('the library alone reads the text, whatever its comments and strings say', () => {
  const text = `// syntax = "proto2"; import "a.proto"; message Old {
    option java_package = "http://a/* message B {"; syntax
    = "proto3"; package shop; message A { int32 n = 1; }`;
  const { file, messageNames } = parse(text);
  expect([file.syntax, file.dependency, messageNames]).toEqual(['proto3', [], ['shop.A']]);
});

function roundTrip(json: string, declarations: string): string | undefined {
  const store = new SchemaStore();
  const text = `syntax = "proto3"; package shop; ${declarations}`;
  const { schema } = store.register('a', { type: 'PROTOBUF', text, references: [] });
  const codec = new RecordCodec(store);
  const bytes = codec.encode(Buffer.from(json), schema);
  return bytes instanceof Mismatch ? `${bytes.field}: ${bytes.expected.en}` : withoutMarks(codec.decode(bytes));
}

const url = (name: string) => `"type.googleapis.com/${name}"`;

test.each([
  ['int64', '-9007199254740993', '-9007199254740993'],
  ['uint64', '"18446744073709551615"', '18446744073709551615'],
  ['double', '12.50', '12.5'],
  ['bytes', '"Af8="', '"\\\\x01ff"'],
  ['Color', '"GREEN"', '"GREEN"'],
  ['map<string, int64>', '{"size":2}', '{"size":2}'],
  ['repeated Item', '[{"skuCode":"a"},{"sku_code":"b"}]', '[{"sku_code":"a"},{"sku_code":"b"}]'],
  ['google.protobuf.Timestamp', '"2026-03-01T09:30:00+03:00"', '"2026-03-01T06:30:00.000Z"'],
  [
    'google.protobuf.Any',
    `{"@type":${url('shop.Item')},"skuCode":"a"}`,
    `{"type_url":${url('shop.Item')},"sku_code":"a"}`,
  ],
  [
    'google.protobuf.Any',
    `{"@type":${url('google.protobuf.Int32Value')},"value":7}`,
    `{"type_url":${url('google.protobuf.Int32Value')},"value":7}`,
  ],
])('an input field of the type %s with %s is encoded', (type, written, decoded) => {
  const declarations = `message Event { ${type} field = 1; } message Item { string sku_code = 1; } enum Color { RED = 0; GREEN = 1; }`;
  expect(roundTrip(`{"field":${written}}`, declarations)).toBe(`{"field":${decoded}}`);
});

test.each([
  ['{"@schema":"shop.Event.Inner","n":1}', '{"n":1,"@schema":"shop.Event.Inner"}'],
  ['{"@schema":"Inner"}', '@schema: a message of the schema (shop.Event, shop.Event.Inner)'],
  ['{"n":"many"}', 'n: a value of the type int32'],
  ['{"m":1}', ': a field of shop.Event (n, a, b)'],
  ['{"a":"x","b":"y"}', ": a message in Protobuf's JSON format (shop.Event: multiple values for oneof c)"],
  ['[]', ': a mapping with the fields of a message'],
])('the input %s gives %s', (json, result) => {
  const declarations =
    'message Event { int32 n = 1; oneof c { string a = 2; string b = 3; } message Inner { int32 n = 1; } }';
  expect(roundTrip(json, declarations)).toBe(result);
});

import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { diagnosticBlocks } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';
import { draft } from './draft-support.ts';

const order = {
  type: 'record',
  name: 'Order',
  fields: [
    { name: 'id', type: 'string' },
    { name: 'amount', type: 'int' },
  ],
};
const files = {
  'shop/order.avsc': `\ufeff${JSON.stringify(order, null, 2).replaceAll('\n', '\r\n')}`,
  'shop/key.avsc': `/* A licence */ ${JSON.stringify({ ...order, name: 'Key', fields: order.fields.slice(0, 1) })}`,
  'shop/batch.avsc': '{"type": "array", "items": "Order"}',
  'shop/order.proto': '\ufeffsyntax = "proto3";\r\nmessage Order { int32 amount = 1; }\r\n',
  'shop/broken.proto': 'syntax = "proto3"; message A { string a = ;',
  'shop/typo.proto': 'syntax = "proto3"; message A { strng a = 1; }',
  'shop/bill.proto': 'syntax = "proto3"; import "money.proto"; message Bill { Money total = 1; }',
  'shop/order.json': '{"type": "object"}',
  'shop/broken.avsc': '{"type": "record",}',
  'shop/orders.jsonl': '{"id": "o1", "amount": 1}\n\n{"id": "o2", "amount": "many"}\n',
};

async function load(text: string) {
  const loaded = await loadAmong(serviceAround(text), files);
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.service;
}

test.each([
  ['', undefined],
  ['topics: {orders: {schema: order.avsc}}', { port: null }],
  ['env: {URL: "${registry.url}"}', { port: null }],
  ['registry: {port: 8081}', { port: 8081 }],
])('with "%s", the registry is %j', async (text, registry) => {
  expect((await load(text)).registry).toEqual(registry);
});

test('a record gets the schemas that encode it', async () => {
  const { input } = await load(`topics: {a: {schema: order.avsc, key-schema: key.avsc}, b: {schema: order.proto}}
input:
  - send: {topic: a, key: {id: k}, value: {id: o1, amount: 1}}
  - send: {topic: a, key: {base64: AA==}, bytes: {base64: AA==}}
  - send: {topic: a, schema: [order.avsc, batch.avsc], value: []}
  - send: {topic: b, key: k, bytes: {base64: CAE=}}
  - send: {topic: b, key-schema: order.proto, key: {amount: 2}, value: {amount: 1}}
  - send: {topic: c, schema: order.json, value: {}}`);
  expect(
    input.map(
      (record) =>
        record.kind === 'send' && [
          record.keySchema?.files.at(-1)?.name,
          record.schema?.type,
          record.schema?.files.length,
        ],
    ),
  ).toEqual([
    ['key.avsc', 'AVRO', 1],
    [undefined, undefined, undefined],
    ['key.avsc', 'AVRO', 2],
    [undefined, 'PROTOBUF', 1],
    ['order.proto', 'PROTOBUF', 1],
    [undefined, 'JSON', 1],
  ]);
});

const withOrders = (send: string) =>
  `topics: {a: {schema: order.avsc}}\ninput:\n  - send:\n      topic: a\n      ${send}`;
const mistakes = [
  withOrders('value:\n        id: o1\n        amount: many'),
  withOrders('value: {id: o1, amuont: 1}'),
  withOrders('value: {id: o1}'),
  withOrders('file: orders.jsonl'),
  withOrders('value: {id: o1, amount: "${n}0000000"}\n      repeat: 500'),
  withOrders('key: {id: k}\n      value: null'),
  withOrders('key: k\n      key-schema: key.avsc\n      value: null'),
  withOrders('schema: order.proto\n      value: {id: o1}'),
  withOrders('schema: order.proto\n      value: {amount: many}'),
  withOrders('schema: bill.proto\n      value: {}'),
  'topics: {a: {schema: broken.proto}, b: {schema: typo.proto}, c: {schema: bill.proto}}',
  'topics: {a: {schema: broken.avsc}, b: {schema: batch.avsc}, c: {schema: missing.avsc}}',
];

test.each(LANGUAGES)('errors in schemas and records, in %s', async (language) => {
  const blocks: string[] = [];
  for (const text of mistakes.map(serviceAround)) {
    const loaded = await loadAmong(text, files);
    const diagnostics = loaded.kind === 'diagnostics' ? loaded.diagnostics : [];
    expect(diagnostics, text).not.toEqual([]);
    blocks.push(diagnosticBlocks('service.yaml', text, diagnostics, language, { columns: 80, wraps: true }).join('\n'));
  }
  await expect(`${blocks.join('\n\n')}\n`).toMatchFileSnapshot(`schemas.${language}.txt`);
});

test("a draft maps a registry's address, also if the broker serves it", async () => {
  const environment = {
    BROKERS: 'broker:9092',
    SERDE_URL: 'http://schemas:8081/',
    SCHEMA_REGISTRY_URL: 'http://broker:18081',
    SCHEMA_REGISTRY_HOST: 'schemas',
    SCHEMA_REGISTRY_PORT: '8081',
  };
  const services = {
    broker: { image: 'redpandadata/redpanda' },
    schemas: { image: 'confluentinc/cp-schema-registry:7.5.0' },
    api: { build: '.', command: 'api', environment },
  };
  expect(await draft(JSON.stringify({ services }))).toEqual({
    todo: ['Build api in the folder ".".', expect.stringContaining('its schema'), expect.stringContaining('"input"')],
    postgres: 'none',
    processes: {
      api: {
        run: 'api',
        env: {
          BROKERS: '${kafka.brokers}',
          SERDE_URL: '${registry.url}',
          SCHEMA_REGISTRY_URL: '${registry.url}',
          SCHEMA_REGISTRY_HOST: '${registry.host}',
          SCHEMA_REGISTRY_PORT: '${registry.port}',
        },
      },
    },
    input: [],
  });
});

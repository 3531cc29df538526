import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { loadService } from '../../../../src/verify/service-file/load.ts';
import { serviceSchema } from '../../../../src/verify/service-file/schema.ts';
import { fillCommand, fillTemplate } from '../../../../src/verify/service-file/template.ts';
import { exampleSurroundings } from '../../../support/example.ts';
import { codeBlocks, readText } from '../../../support/pages.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';
import { anyCall } from '../../../support/verify/shop.ts';

const everyKey = `setup: [../migrations, seed.sql, {run: ./api migrate, cwd: .., env: {A: 1}}]
topics: {orders: {partitions: 3}, paid: {ordered: true}}
env: {DSN: "\${postgres.url}", EMPTY: , CODE: 007}
files:
  ./config/app.yaml: "dsn: \${postgres.dsn}"
  app.ini: {from: app.ini.template}
processes:
  api: {run: ./api, cwd: "\${files}", env: {ADDR: ":\${port}"}, port: 8080}
  relay: ./relay \${processes.api.url}
stubs:
  pay: {status: 201, json: {ok: true}, port: 8081}
  mail: {body: <ok/>, content-type: text/xml}
  plain:
postgres: {port: 5432, connects: later}
kafka: {port: 9092}
input:
  - send:
      topic: orders
      key: 007
      value: {id: 9007199254740993, sum: 1.50, zip: 0900, text: "1", on: true, none: ~, list: ["$\${a}"]}
      headers: [{a: b}, {a: ~}]
      partition: 2
  - send: {topic: orders, key: anna, value: ~}
  - http: {to: api, post: /заказы?q=a b, json: '{"a": 1}', headers: {X-Id: 1}, idempotent: true}
  - http: {to: api, put: /a, form: {name: Anna & Co}}
  - http: {to: relay, patch: /a, body: <a/>, headers: {Content-Type: text/xml}}
ignore: outbox.note
compare: [orders.version]
relay: elsewhere
offsets: elsewhere
instances: 1
on-poison: drops
known: [{ is: lost, in: stock, pending: stock, after: [kill, error] }]
isolate: true
recovery-timeout: 5s
start-timeout: 2min
parallel: false
`;

const files = {
  'migrations/10_b.up.sql': Buffer.from('\ufeffCREATE TABLE б ();\r\n', 'utf16le'),
  'migrations/10_b.down.sql': 'DROP TABLE б;',
  'migrations/2_a.up.sql': 'CREATE TABLE a ();',
  'shop/seed.sql': 'SELECT 1',
  'shop/app.ini.template': 'pay=${stubs.pay.url}\r\n',
};

test('a file with every key, as Windows saves it', async () => {
  const request = { kind: 'http', to: 'api', path: '/a', idempotent: false };
  expect(await loadAmong(`\ufeff${everyKey.replaceAll('\n', '\r\n')}`, files)).toEqual({
    kind: 'service',
    warnings: [],
    service: {
      file: '/root/shop/service.yaml',
      folder: '/root/shop',
      sources: [
        ...['10_b.down', '10_b.up', '2_a.up'].map((name) => `/root/migrations/${name}.sql`),
        '/root/shop/seed.sql',
        '/root/shop/app.ini.template',
      ],
      setup: [
        {
          kind: 'sql',
          files: [
            { path: '/root/migrations/2_a.up.sql', text: 'CREATE TABLE a ();', session: 'new' },
            { path: '/root/migrations/10_b.up.sql', text: 'CREATE TABLE б ();\n', session: 'same' },
          ],
        },
        { kind: 'sql', files: [{ path: '/root/shop/seed.sql', text: 'SELECT 1' }] },
        { kind: 'run', run: './api migrate', cwd: '..', env: { A: '1' } },
      ],
      topics: [
        { name: 'orders', partitions: 3 },
        { name: 'paid', partitions: 1 },
      ],
      env: { DSN: '${postgres.url}', EMPTY: '', CODE: '007' },
      files: [
        { path: 'config/app.yaml', text: 'dsn: ${postgres.dsn}' },
        { path: 'app.ini', text: 'pay=${stubs.pay.url}\n' },
      ],
      processes: [
        { name: 'api', run: './api', cwd: '${files}', env: { ADDR: ':${port}' }, port: 8080 },
        { name: 'relay', run: './relay ${processes.api.url}', cwd: '.', env: {}, port: null },
      ],
      helpers: [],
      stubs: [
        { name: 'pay', port: 8081, routes: [{ ...anyCall, status: 201, body: '{"ok":true}' }] },
        { name: 'mail', port: null, routes: [{ ...anyCall, contentType: 'text/xml', body: '<ok/>' }] },
        { name: 'plain', port: null, routes: [anyCall] },
      ],
      input: [
        {
          kind: 'send',
          topic: 'orders',
          partition: 2,
          key: '007',
          value: '{"id":9007199254740993,"sum":1.50,"zip":"0900","text":"1","on":true,"none":null,"list":["${a}"]}',
          headers: [
            ['a', 'b'],
            ['a', null],
          ],
        },
        { kind: 'send', topic: 'orders', partition: null, key: 'anna', value: null, headers: [] },
        {
          ...request,
          method: 'POST',
          path: '/%D0%B7%D0%B0%D0%BA%D0%B0%D0%B7%D1%8B?q=a%20b',
          headers: { 'X-Id': '1', 'content-type': 'application/json' },
          body: '{"a": 1}',
          idempotent: true,
        },
        {
          ...request,
          method: 'PUT',
          headers: { 'content-type': 'application/x-www-form-urlencoded' },
          body: 'name=Anna%20%26%20Co',
        },
        { ...request, to: 'relay', method: 'PATCH', headers: { 'Content-Type': 'text/xml' }, body: '<a/>' },
      ],
      ignore: ['outbox.note'],
      compare: ['orders.version'],
      ordered: ['paid'],
      elsewhere: { relay: true, offsets: true },
      allowsMultipleInstances: false,
      poison: 'drops',
      known: [{ is: ['lost'], in: ['stock'], pending: ['stock'], after: ['kill', 'error'] }],
      isolate: true,
      postgres: { port: 5432, connects: 'later' },
      kafka: { port: 9092 },
      recoveryTimeout: 5000,
      startTimeout: 120_000,
      parallel: false,
    },
  });
});

test('a JSONL line is used verbatim as the value, unless it is an envelope', async () => {
  const values = [
    '{"id": 9007199254740993,  "key": "k", "value": 1.50}',
    '{"$type": "Bytes", "$value": "AA=="}',
    '"text"',
  ];
  const envelopes = [
    '{"$value": {"a": [1e400, "},\\":"]} , "$key": 9007199254740993, "$headers": {"h": "1", "h": null}, "$partition": 1}',
    '{"$key": null, "$value": null}',
    '{"$value": "not\\nJSON"}',
  ];
  const text = serviceAround('topics: {t: {partitions: 2}}\ninput: [{send: {topic: t, file: e.jsonl, key: all}}]');
  const loaded = await loadAmong(text, { 'shop/e.jsonl': `\ufeff${[...values, '', ...envelopes].join('\r\n')}` });
  const record = { kind: 'send', topic: 't', partition: null, key: 'all', headers: [] };
  expect(loaded.kind === 'service' ? loaded.service.input : loaded).toEqual([
    ...values.map((value) => ({ ...record, value })),
    {
      ...record,
      key: '9007199254740993',
      value: '{"a": [1e400, "},\\":"]}',
      headers: [
        ['h', '1'],
        ['h', null],
      ],
      partition: 1,
    },
    { ...record, key: null, value: null },
    { ...record, value: 'not\nJSON' },
  ]);
});

test.each([
  ['[1, 2]\n', ['[1, 2]'], ['array-as-record']],
  ['{"$value": [1, 2]}\n', ['[1, 2]'], []],
  ['[1, 2]\n[3]\n', ['[1, 2]', '[3]'], []],
])('an array on a line is one record, with a warning if it is the whole file: %j', async (lines, values, codes) => {
  const loaded = await loadAmong(serviceAround('input: [{send: {topic: t, file: e.json}}]'), { 'shop/e.json': lines });
  expect(loaded).toMatchObject({
    service: { input: values.map((value) => ({ value })) },
    warnings: codes.map((code) => ({ code })),
  });
});

const isValid = new Ajv({ strict: true }).compile(serviceSchema());
const page = readText('docs/reference/verify/service-file.md');

test('the JSON Schema accepts every key, and no other', () => {
  expect([isValid(parse(everyKey)), isValid.errors]).toEqual([true, null]);
  expect(isValid(parse(everyKey.replace('idempotent', 'idempotant')))).toBe(false);
});

test.each([...codeBlocks(page, 'yaml'), 'input: [{send: {topic: t, file: e.jsonl}}]'])(
  'the example %# of the reference is valid',
  async (part) => {
    const text = serviceAround(part);
    const beside = {
      'shop/migrations/1.sql': '',
      'shop/.env': 'JWT_SECRET=test-secret',
      'shop/jwks.json': '{}',
      'shop/order.bin': '',
      'shop/e.jsonl': codeBlocks(page, 'json').join(''),
    };
    expect(await loadAmong(text, beside)).toMatchObject({ kind: 'service', warnings: [] });
    expect(isValid(parse(text))).toBe(true);
  },
);

test('any value in any position produces either a service or a diagnostic located within the file', {
  tags: 'slow',
}, async () => {
  const base = parse(
    everyKey.replace(/^setup:.*/, 'setup: [db/V1__tables.sql]').replace('app.ini.template', 'db/V2_index.sql'),
  );
  const junk = fc.oneof(
    fc.jsonValue({ maxDepth: 2 }),
    fc.constantFrom('', '${', '${a.b}', 'none', {}, [], [[]], undefined),
  );
  const property = fc.property(fc.nat(110), junk, (place, value) => {
    let at = 0;
    const text = stringify(
      JSON.parse(JSON.stringify(base, (_, original) => (at++ === place ? value : original)) ?? 'null'),
    );
    const loaded = loadService('x.yaml', text, exampleSurroundings);
    if (loaded.kind === 'service') return loaded.service.processes.length > 0 && loaded.service.input.length > 0;
    return (
      loaded.diagnostics.length > 0 &&
      loaded.diagnostics.every(({ span }) => span.start <= span.end && span.end <= text.length)
    );
  });
  await fc.assert(property, { seed: 34, numRuns: 200 });
});

test('the loader accepts exactly the templates that can be filled in', async () => {
  const pieces = fc.array(fc.constantFrom('$', '${', '}', '{', 'port', '${port}', '$${', '\n', ' '), { maxLength: 7 });
  const property = fc.property(pieces, (parts) => {
    const template = parts.join('');
    const loaded = loadService('x.yaml', serviceAround(`env: {A: ${JSON.stringify(template)}}`), exampleSurroundings);
    const fills = [fillTemplate, fillCommand].every((fill) => {
      try {
        return fill(template, (name) => (name === 'port' ? '1' : undefined)) !== undefined;
      } catch {
        return false;
      }
    });
    return fills === (loaded.kind === 'service');
  });
  await fc.assert(property, { seed: 34, numRuns: 500 });
});

import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { diagnosticBlocks } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';

const files = {
  'shop/migrate.sh': '#!/bin/sh\n',
  'shop/app.yml': 'server:\n  port: ${PORT:8080}\n',
  'shop/pretty.json': '{\n  "id": 1\n}\n',
  'shop/array.json': '[{"id": 1}, {"id": 2}]\n',
  'shop/pretty-array.json': '[\n  {"id": 1}\n]\n',
  'shop/empty.jsonl': '\n',
  'shop/many.jsonl': '1\n'.repeat(201),
  'shop/envelope.jsonl': '1\n{"$key": "a", "id": 1}\n',
  'shop/partition.jsonl': '{"$partition": 1, "$value": 1}\n',
  'shop/cp1251.sql': Buffer.from([0x2d, 0x2d, 0xe0, 0xe1]),
  'shop/db/1_a.sql': '',
  'shop/db/2_b.go': '',
  'shop/docs/README.md': '',
};

const two = 'processes: {api: ./api, relay: ./relay}';
const sending = (file: string) => `input: [{send: {topic: t, file: ${file}}}]`;

const mistakes = [
  'enviroment: {A: 1}',
  'processes: {}',
  'processes: [./api]',
  'input: [{send: {topic: t, value: "e${n}"}}]',
  'input: [{send: {topic: t, value: "e${n}", repeat: 2001}}]',
  'input: [{send: {topic: t, value: a}, repeat: 5}]',
  'input: [{http: {get: /, repeat: 2000}}, {http: {get: /, repeat: 2}}]',
  'processes: {api: {command: ./api}}',
  'processes: {api: {run: ./api, cwd: nowhere}}',
  'processes: {api: {run: ./api, port: 9092}}\nkafka: {port: 9092}',
  `processes: {${Array.from({ length: 21 }, (_, index) => `p${index}: a`).join(', ')}}`,
  'env: [A=1]',
  'env: {spring.kafka.url: a}',
  'env: {A: ${port}}',
  'processes: {api: {run: ./api -p :${port} -v}}',
  'ignore: [${port}]',
  'env: {A: "${postgres.uri}"}',
  'env: {A: "${kafka.bootstrap}"}',
  'env: {A: "${postgress.url} and ${database}"}',
  'env: {A: "${processes.apj.url}"}',
  'env: {A: "${stubs.pay.url}"}',
  'env: {A: "${stubs.pay.url}"}\nstubs: {pay: 200}',
  'env: {A: "${HOME}/bin"}',
  'env: {A: "${port"}',
  'env: {A: "${env.INBOX_SIM_UNSET}"}',
  'env: {A: "${postgres.url}"}\npostgres: none',
  'postgres: no',
  'postgres: {connects: late}',
  'setup: [db/1_a.sql]\npostgres: none',
  'setup: [./schema.sql, ./bin/api migrate, migrate.sh]',
  'setup: [cp1251.sql, docs]',
  'setup: db',
  'files: {../a: x, /etc/a: x, a/: x}',
  'files: {a: x, a/b: y}',
  'files: {application.yml: {from: app.yml}}',
  `files: {a: "\${port}"}\n${two}\ninput: [{http: {to: api, get: /}}]`,
  'stubs: {pay: {json: {}, body: ok}}',
  'patience: 70',
  'input: []',
  'input: [{sent: {topic: t, value: 1}}]',
  'input: [{send: {topic: t}}]',
  'input: [{send: {topic: t, value: 1, partition: 1}}]',
  'input: [{send: {topic: t, value: {url: "${kafka.host}"}}}]',
  ...['missing.jsonl', 'pretty.json', 'empty.jsonl', 'many.jsonl', 'envelope.jsonl', 'partition.jsonl'].map(sending),
  ...['array.json', 'pretty-array.json'].map(sending),
  'input: [{http: {to: app, get: /}}]',
  `input: [{http: {get: /}}]\n${two}`,
  'input: [{http: {get: /a, post: /a}}]',
  'input: [{http: {post: orders, json: hello}}]',
  'input: [{http: {post: /, json: {}, body: a, headers: {X-Name: Анна}}}]',
  'processes: {redis: {run: redis-server, helper: true}}',
  'stubs: {auth: {routes: {"GET /users/{id}": {}, get /keys: {}, /a?b=1: {}}}}',
  'stubs: {auth: {routes: [/keys]}}',
  'stubs: {auth: {file: jwks.json, routes: {/a: {json: {u: "${stubs.aut.url}"}}, /b: {body: "${kafka.host}"}}}}',
  'input: [{send: {topic: t, value: {base64: CgJlMQ==}}}]',
  'input: [{send: {topic: t, key: {base64: "e1!"}, bytes: {file: missing.bin}}}]',
  'input: [{send: {topic: t, bytes: CgJlMQ==}}]',
  'input: [{http: {post: /, save: {id: $.id}}}]',
  'input: [{http: {post: /}, save: {id: json.id}}]',
  'input: [{http: {get: "/orders/${saved.id}"}}]',
  'input: [{run: ./login, save: {token: output}}, {run: "./pay ${saved.tokn}", save: {token: header.X}}]',
  'input: [{run: ./login, save: {id: output}}, {http: {get: /, save: {id: body}}}]',
  'env: {A: "${saved.id}"}',
  'expect: {events: {orders: 2}}',
  'expect:\n  - {count: 1}\n  - {topic: t}\n  - {topic: t, rows: []}\n  - {topic: t, count: -1}',
  'expect:\n  - {sql: SELECT 1}\n  - {sql: DELETE FROM t, count: 0}\n  - {sql: SELECT 1, rows: [1]}',
  'expect:\n  - {stub: bnak, count: 1}\n  - {stub: bank}\n  - {topic: t, route: /a, count: 1}\n  - {stub: bank, route: charges, count: 1}\nstubs: {bank: {}}',
  'expect: [{stub: bank, count: 1}]',
  'expect: [{sql: SELECT a, b FROM t, count: 1}]',
  'expect: [{sql: SELECT true, rows: [[true]]}]',
  'expect: [{sql: SELECT id FROM t, rows: [["${saved.id}"]]}]',
  'expect: [{sql: SELECT 1, count: 1}]\npostgres: none',
  'expect:\n  - {sql: SELECT 1, count: 1}\n  - {sql: SELECT 1, count: 1, database: shoop}\ndatabases: {shop: {}, billing: {}}\nprocesses: {api: {run: ./api, database: shop}}',
  `input: [{run: "curl localhost:\${port}"}]\n${two}`,
];

test.each(LANGUAGES)('diagnostic messages in %s', async (language) => {
  const texts = [...mistakes.map(serviceAround), '# nothing\n', 'processes: {api: ./api}\n'];
  const said: string[] = [];
  for (const text of texts) {
    const loaded = await loadAmong(text, files);
    const diagnostics = loaded.kind === 'service' ? loaded.warnings : loaded.diagnostics;
    expect(diagnostics, text).not.toEqual([]);
    said.push(diagnosticBlocks('service.yaml', text, diagnostics, language, { columns: 80, wraps: true }).join('\n'));
  }
  await expect(`${said.join('\n\n')}\n`).toMatchFileSnapshot(`diagnostics.${language}.txt`);
});

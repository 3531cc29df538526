// Tests how commands, binary values, helpers and routes are loaded.

import { expect, test } from 'vitest';
import { routeFor } from '../../../../src/verify/harness/stub-routes.ts';
import { choosePartition, inputValues, mustKeepOrder, validOrders } from '../../../../src/verify/model/inputs.ts';
import type { SendInput } from '../../../../src/verify/service-file/service.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';

async function serviceOf(part: string, files: Parameters<typeof loadAmong>[1] = {}) {
  const loaded = await loadAmong(serviceAround(part), files);
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.service;
}

test('bytes come from Base64 or from a file, and only those that are not UTF-8 are hexadecimal', async () => {
  const send = '{topic: t, key: {base64: /wA=}, bytes: {file: e.bin}, headers: {a: {base64: JHt4fQ}, b: {base64: _w}}}';
  const { input, sources } = await serviceOf(`input: [{send: ${send}}]`, {
    'shop/e.bin': Buffer.from('0a02653110ac02', 'hex'),
  });
  expect(input).toEqual([
    {
      kind: 'send',
      topic: 't',
      partition: null,
      key: '\\xff00',
      value: '\\x0a02653110ac02',
      headers: [
        ['a', '${x}'],
        ['b', '\\xff'],
      ],
      binary: ['key', 'content', 1],
    },
  ]);
  expect(sources).toEqual(['/root/shop/e.bin']);
  expect(inputValues(input[0])).toEqual(['e1', '300']);
  // The key is the two decoded bytes, not their text representation.
  const record = input[0] as SendInput;
  expect(choosePartition(record, 1000)).not.toBe(choosePartition({ ...record, binary: [] }, 1000));
});

test.each([
  ['{api: ./api}', 'curl localhost:${port}', ['api']],
  ['{api: ./api, relay: ./relay}', 'curl ${processes.api.url}', ['api']],
  ['{api: {run: ./api, port: 8080}, relay: ./relay}', 'curl localhost:8080', ['api']],
  ['{api: ./api}', 'kcat -b ${kafka.brokers}', []],
])('with the processes %s, the command %s waits for %j', async (processes, run, to) => {
  expect((await serviceOf(`processes: ${processes}\ninput: [{run: "${run}"}]`)).input).toEqual([
    { kind: 'run', run, cwd: '.', env: {}, to, idempotent: false, atomic: null },
  ]);
});

test('a helper is not a service process, and is awaited only if its port is referenced', async () => {
  const { processes, helpers, input } = await serviceOf(`processes:
  redis: {run: "redis-server --port \${port}", helper: true}
  issuer: {run: ./issuer, helper: true}
  mock: {run: ./mock, helper: true}
  api: {run: ./api, env: {ISSUER: "\${processes.issuer.url}"}}`);
  expect(processes.map(({ name }) => name)).toEqual(['api']);
  expect(helpers.map(({ name, listens }) => `${name} ${listens}`)).toEqual(['redis true', 'issuer true', 'mock false']);
  expect(input).toMatchObject([{ to: 'api' }]);
});

test('an input is never reordered before an input whose reply it uses', async () => {
  const service = await serviceOf(`input:
  - http: {post: /orders, save: {id: json.id}}
  - http: {post: /orders}
  - run: ./pay \${saved.id}`);
  expect(validOrders(service, [0, 1, 2]).map((order) => order.join(''))).toEqual(['012', '021', '102']);
  expect([mustKeepOrder(service, 2, 0), mustKeepOrder(service, 1, 2)]).toEqual([true, false]);
});

test.each([
  ['GET /users/7?full=1', 201],
  ['HEAD /users/7', 201],
  ['POST /users/7', 202],
  ['GET /users/7/cards', 202],
  ['GET /%D1%87%D0%B0%D0%B9', 203],
  ['GET /a.json', 204],
  ['GET /axjson', undefined],
  ['GET /%', undefined],
])('%s gets the route with the status %s', async (request, status) => {
  const routes = '{GET /users/*: {status: 201}, /users/**: {status: 202}, /чай: {status: 203}, /a.json: {status: 204}}';
  const { stubs } = await serviceOf(`stubs: {strict: {routes: ${routes}}, open: {status: 299, routes: ${routes}}}`);
  const [method = '', path = ''] = request.split(' ');
  expect(stubs.map((stub) => routeFor(stub.routes, { method, path })?.status)).toEqual([status, status ?? 299]);
});

import { expect, onTestFinished, test } from 'vitest';
import { ArmedFaults } from '../../../src/servers/wire/armed-faults.ts';
import { type CallRule, openStub } from '../../../src/verify/harness/stub-server.ts';
import type { StubProblem } from '../../../src/verify/model/setup-error.ts';
import type { Call } from '../../../src/verify/model/state.ts';
import { loadAmong, serviceAround } from '../../support/verify/service-file.ts';

/** Starts the stub that this YAML describes. */
async function startStub(yaml: string) {
  const loaded = await loadAmong(serviceAround(`stubs: {bank: ${yaml}}`));
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
  const faults = new ArmedFaults<CallRule, Call>(() => true);
  const problems: StubProblem[] = [];
  const executed: string[] = [];
  const server = await openStub(loaded.service.stubs[0]!, {
    faults,
    onExecuted: ({ path }) => executed.push(path),
    onFired() {},
    onError() {},
    onProblem: (problem) => problems.push(problem),
    lookup: () => 'http://bank',
  });
  onTestFinished(() => server.close());
  const send = (request: string, body?: object, headers: Record<string, string> = {}, signal?: AbortSignal) => {
    const [method, path] = request.split(' ') as [string, string];
    return fetch(`http://127.0.0.1:${server.address.port}${path}`, {
      method,
      headers: { 'content-type': 'application/json', ...headers },
      body: body ? JSON.stringify(body) : null,
      signal: signal ?? null,
    });
  };
  return { send, faults, problems, executed };
}

test('a value of the request keeps its type in JSON, and is escaped inside a string', async () => {
  const { send } = await startStub(
    '{json: {amount: "${request.json.amount}", note: "for ${request.json.items.0.name}", by: "${request.header.X-User}", self: "${stubs.bank.url}", raw: "$${uuid}"}}',
  );
  const response = await send('POST /', { amount: 30, items: [{ name: '"tea"\n${uuid}' }] }, { 'x-user': 'anna' });
  expect(await response.json()).toEqual({
    amount: 30,
    note: 'for "tea"\n${uuid}',
    by: 'anna',
    self: 'http://bank',
    raw: '${uuid}',
  });
});

test('a text body gets the value as it is, and a header cannot be split by it', async () => {
  const { send } = await startStub(
    '{body: "<${request.json.id}>", headers: {Location: "/charges/${request.json.id}", Content-Length: 1}}',
  );
  const response = await send('POST /', { id: 'я\r\nX-Other: 1' });
  expect([response.headers.get('location'), response.headers.get('x-other'), await response.text()]).toEqual([
    '/charges/%D1%8F%0D%0AX-Other: 1',
    null,
    '<я\r\nX-Other: 1>',
  ]);
});

test('a value that the request lacks is null, and is reported', async () => {
  const { send, problems } = await startStub('{json: {id: "${request.json.id}"}}');
  expect(await (await send('POST /charges', {})).json()).toEqual({ id: null });
  expect(problems).toEqual([{ reason: 'no-value', stub: 'bank', request: 'POST /charges', name: 'request.json.id' }]);
});

type Request = [request: string, body?: object | undefined, headers?: Record<string, string>];

const key = (value: string) => ({ 'idempotency-key': value });

test.each<[string, Request, Request, boolean]>([
  ['two calls without a key', ['POST /charges', {}], ['POST /charges', {}], false],
  ['one key', ['POST /charges', {}, key('a')], ['POST /charges', { attempt: 2 }, key('a')], true],
  ['one key in the body', ['POST /c', { idempotencyKey: 'a' }], ['POST /c', { idempotencyKey: 'a' }], true],
  ['two keys', ['POST /charges', {}, key('a')], ['POST /charges', {}, key('b')], false],
  ['one key on two paths', ['POST /charges', {}, key('a')], ['POST /refunds', {}, key('a')], false],
  ['one key with two methods', ['POST /charges', {}, key('a')], ['PATCH /charges', {}, key('a')], false],
  ['a PUT and a GET of one URL', ['PUT /users/1', {}], ['GET /users/1'], true],
  ['a DELETE that is repeated', ['DELETE /users/1'], ['DELETE /users/1'], true],
  ['two URLs', ['GET /users?id=1'], ['GET /users?id=2'], false],
])('%s: %j and %j get the same id: %s', async (_, first, second, isSame) => {
  const { send } = await startStub('{json: {id: "${uuid}"}, headers: {X-Id: "${uuid}"}}');
  const ids = new Set<string>();
  for (const request of [first, second]) {
    const response = await send(...request);
    const { id } = (await response.json()) as { id: string };
    expect([id, response.headers.get('x-id')]).toEqual([expect.stringMatching(/^[\da-f-]{36}$/), id]);
    ids.add(id);
  }
  expect(ids.size).toBe(isSame ? 1 : 2);
});

test.each([
  [429, '1', '{"error":{"message":"Too Many Requests"}}'],
  [400, null, '{"error":{"message":"Bad Request"}}'],
  [503, null, ''],
])('an injected %i does not execute the call', async (status, retryAfter, body) => {
  const { send, faults, executed } = await startStub('{}');
  faults.arm({ times: 1, fault: { kind: 'error', code: String(status) } });
  const response = await send('POST /charges', {});
  expect([response.status, response.headers.get('retry-after'), await response.text(), executed]).toEqual([
    status,
    retryAfter,
    body,
    [],
  ]);
});

test('a call with a late reply is executed, and the stub sees the client give up', async () => {
  const { send, faults, executed } = await startStub('{}');
  const controller = new AbortController();
  const whenGone = new Promise<void>((onClientGone) => {
    faults.arm({ times: 1, fault: { kind: 'late-reply', milliseconds: null }, onClientGone });
  });
  const whenSent = send('POST /charges', {}, {}, controller.signal);
  await expect.poll(() => executed).toEqual(['/charges']);
  controller.abort();
  await expect(whenSent).rejects.toThrow('aborted');
  await whenGone;
});

test('every response states its length, also for HEAD, unless its status has no body', async () => {
  const { send, faults } = await startStub('{routes: {GET /file: {body: чай}, DELETE /file: {status: 204}}}');
  const framing = async (request: string) => {
    const { status, headers } = await send(request);
    return [status, headers.get('content-length'), headers.get('transfer-encoding')];
  };
  const responses = [];
  for (const request of ['GET /file', 'HEAD /file', 'DELETE /file', 'GET /other'])
    responses.push(await framing(request));
  faults.arm({ times: 1, fault: { kind: 'error', code: '400' } });
  expect([...responses, await framing('GET /file')]).toEqual([
    [200, '6', null],
    [200, '6', null],
    [204, null, null],
    [404, '0', null],
    [400, '35', null],
  ]);
});

import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { expect, test } from 'vitest';
import { sendRequest } from '../../../src/verify/harness/http-input.ts';
import type { Reply } from '../../../src/verify/harness/reply.ts';
import type { ServiceInstance } from '../../../src/verify/launch/service-instance.ts';
import { type ExpectedState, succeeded } from '../../../src/verify/run/expected-state.ts';
import type { HttpInput } from '../../../src/verify/service-file/service.ts';
import { request } from '../../support/verify/shop.ts';

async function replyOf(status: number, body: string): Promise<Reply> {
  const server = createServer((_, response) => response.writeHead(status).end(body)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const copy = { portOf: () => port, connect: async () => connect(port, '127.0.0.1') } as unknown as ServiceInstance;
  const sent = sendRequest(request('anna') as HttpInput, copy, new AbortController().signal);
  return (await sent.finally(() => server.close())).reply;
}

const expectedStateAfter = (baseline: Omit<Reply, 'body'>) => ({ after: baseline }) as ExpectedState;

test.each([
  [false, 207, '[{"code":500,"message":"Unexpected error"}]'],
  [false, 207, '<response><status>HTTP/1.1 423 Locked</status></response>'],
  [false, 200, '{"data":null,"errors":[{"message":"no connection"}]}'],
  [false, 200, '{"jsonrpc":"2.0","id":1,"error":{"code":-32603,"message":"Internal error"}}'],
  [true, 207, '[{"code":201,"id":"a-500"}]'],
  [true, 200, '{"data":{"id":1},"errors":[]}'],
  [true, 200, '{"jsonrpc":"2.0","id":1,"result":7,"error":null}'],
  [true, 201, '{"amount":500}'],
  [true, 200, 'null'],
])('success is %s for %i with %s', async (isSuccess, status, body) => {
  expect(succeeded(await replyOf(status, body), expectedStateAfter({ status }))).toBe(isSuccess);
});

test('an error that also occurs in the baseline does not excuse data loss', async () => {
  const reply = await replyOf(207, '[{"code":201,"amount":500}]');
  expect(succeeded(reply, expectedStateAfter(reply))).toBe(true);
});

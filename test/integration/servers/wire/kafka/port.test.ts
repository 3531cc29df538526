import { describe, expect, test, vi } from 'vitest';
import { seededRandom } from '../../../../../src/common/base/random.ts';
import { errorName, errorNumber } from '../../../../../src/servers/wire/kafka/codec/error-codes.ts';
import { decodeReply, encodeRequest } from '../../../../../src/servers/wire/kafka/codec/frames.ts';
import { apis } from '../../../../../src/servers/wire/kafka/codec/messages.ts';
import { findFirstError } from '../../../../../src/servers/wire/kafka/faults/broker-side.ts';
import { openKafkaPort } from '../../../../../src/servers/wire/kafka/port.ts';
import { rawClient, scriptedPort } from '../../../../support/kafka/scripted-cluster.ts';

const refused = (rejection: object, clientId: string | null = null) => ({ kind: 'refused', clientId, rejection });
const never = () => new Promise<never>(() => {});
const sizeOf = (size: number) => Buffer.from(Int32Array.of(size).buffer).reverse();
const heartbeat = (correlationId: number) =>
  encodeRequest({
    api: 'Heartbeat',
    version: 4,
    correlationId,
    clientId: 'app',
    body: { groupId: `g${correlationId}` },
  });

describe('a connection', () => {
  test('gets its replies in order regardless of TCP fragmentation', async () => {
    const { client, received } = await scriptedPort();
    const app = await client();
    const bytes = Buffer.concat(Array.from({ length: 600 }, (_, at) => heartbeat(at)));
    const random = seededRandom(1);
    for (let at = 0; at < 200;) {
      const end = at + 1 + random(9);
      await new Promise((resolve) =>
        app.socket.write(bytes.subarray(at, Math.min(end, 200)), () => setImmediate(resolve)),
      );
      at = end;
    }
    app.socket.write(bytes.subarray(200));
    const ids: unknown[] = [];
    while (ids.length < 600) ids.push((await app.frame())?.readInt32BE());
    expect(ids).toEqual(Array.from({ length: 600 }, (_, at) => at));
    expect(received.map(({ correlationId }) => correlationId)).toEqual(ids);
  });

  test('sends no reply to acks=0, and closes after an error instead', async () => {
    const failed = { responses: [{ partitionResponses: [{ errorCode: errorNumber('INVALID_RECORD') }] }] };
    const { client } = await scriptedPort(({ correlationId }) => (correlationId === 3 ? failed : {}));
    const app = await client();
    app.write('Produce', { acks: 0 });
    expect(await app.ask('Heartbeat', {})).toEqual({ errorCode: 0, throttleTimeMs: 0 });
    expect(await app.ask('Produce', { acks: 0 })).toBeNull();
  });

  test('delivers what the client had sent before it hung up', async () => {
    const { client, received, state } = await scriptedPort(() => new Promise((resolve) => setImmediate(resolve, {})));
    const app = await client();
    for (let left = 50; left > 0; left--) app.write('Produce', { acks: 0 });
    app.socket.end();
    await vi.waitFor(() => expect([received.length, state.open]).toEqual([50, 0]));
  });

  test('closes when its client disconnects during a long poll', async () => {
    const { client, received, state } = await scriptedPort(never);
    const app = await client();
    app.write('Fetch', {});
    await vi.waitFor(() => expect(received).toHaveLength(1));
    app.socket.destroy();
    await vi.waitFor(() => expect(state.open).toBe(0), 10_000);
  });

  test('tells a newer client which ApiVersions version to use', async () => {
    const { client, events } = await scriptedPort();
    const app = await client();
    app.socket.write(Buffer.from('0000000c001200630000000700000000', 'hex'));
    const reply = decodeReply({ api: 'ApiVersions', version: 99, correlationId: 7 }, (await app.frame())!);
    expect([errorName(reply.errorCode), reply.apiKeys]).toEqual([
      'UNSUPPORTED_VERSION',
      [{ apiKey: 18, minVersion: 0, maxVersion: apis.ApiVersions.maxVersion }],
    ]);
    expect((await app.ask('ApiVersions', {}, 0))?.apiKeys[0]).toEqual({ apiKey: 0, minVersion: 0, maxVersion: 13 });
    expect(events).toEqual([]);
  });

  test('is closed after an internal error, without affecting other connections', async () => {
    const error = new Error('a bug');
    const { client, events } = await scriptedPort(({ api }) => (api === 'Metadata' ? Promise.reject(error) : {}));
    const one = await client();
    const other = await client();
    expect([await one.ask('Metadata', {}), await other.ask('Heartbeat', {})]).toEqual([null, expect.anything()]);
    expect(events).toEqual([{ kind: 'bug', error }]);
  });
});

describe('the server rejects', () => {
  test.each([
    ['HTTP', Buffer.from('GET / HTTP/1.1\r\n\r\n'), refused({ reason: 'not-kafka' })],
    ['a negative size', sizeOf(-1), refused({ reason: 'broken-request', detail: 'a request cannot have -1 bytes' })],
    ['a request over the limit', sizeOf(16 * 2 ** 20 + 1), refused({ reason: 'limit', limit: 'requestBytes' })],
    [
      'a request that ends early',
      Buffer.concat([sizeOf(14), heartbeat(1).subarray(4, 18)]),
      refused({ reason: 'broken-request', detail: expect.any(String) }),
    ],
    [
      'a request that it lacks',
      Buffer.from('0000000b004b000000000001000161', 'hex'),
      refused({ reason: 'unsupported-request', api: 'DescribeTopicPartitions', version: 0 }, 'a'),
    ],
  ])('%s, and keeps serving other clients', async (_, bytes, event) => {
    const { client, events, received } = await scriptedPort();
    const broken = await client();
    const other = await client();
    broken.socket.write(bytes);
    expect([await broken.closed, events, received]).toEqual([Buffer.alloc(0), [event], []]);
    expect(await other.ask('Heartbeat', {})).not.toBeNull();
  });

  test.each([
    ['StreamsGroupHeartbeat', {}, 'streams-protocol', 'UNSUPPORTED_VERSION'],
    ['ShareGroupHeartbeat', {}, 'share-groups', 'UNSUPPORTED_VERSION'],
  ] as const)('%s with an error that clients do not retry', async (api, body, reason, error) => {
    const { client, events, received } = await scriptedPort();
    const reply = await (await client()).ask(api, body);
    expect([findFirstError(reply), events, received]).toEqual([error, [refused({ reason }, 'app')], []]);
  });

  test('an admin request that it only advertises, and keeps the connection', async () => {
    const { client, events, received } = await scriptedPort();
    const app = await client();
    const advertised = (await app.ask('ApiVersions', {}))?.apiKeys.map(({ apiKey }) => apiKey);
    const errors = [
      findFirstError(await app.ask('CreateAcls', { creations: [{}] })),
      findFirstError(await app.ask('ListTransactions', {})),
    ];
    expect(advertised).toEqual(expect.arrayContaining([apis.CreateAcls.key, apis.ListTransactions.key]));
    expect([errors, events, received]).toEqual([
      ['UNSUPPORTED_VERSION', 'UNSUPPORTED_VERSION'],
      ['CreateAcls', 'ListTransactions'].map((api) => refused({ reason: 'unsupported-api', api }, 'app')),
      [],
    ]);
  });

  test('a connection over the limit, until another has ended', async () => {
    const { client, events, state } = await scriptedPort(undefined, { connections: 2 });
    const first = await client();
    await client();
    await (await client()).closed;
    expect(events).toEqual([refused({ reason: 'limit', limit: 'connections' })]);
    first.socket.destroy();
    await vi.waitFor(() => expect(state.open).toBe(1));
    expect(await (await client()).ask('Heartbeat', {})).not.toBeNull();
  });

  test('a request while other connections exhaust the memory limit, until they close', async () => {
    const { client, events, state } = await scriptedPort(undefined, { bufferedBytes: 1000 });
    const slow = await client();
    const late = await client();
    await slow.ask('Heartbeat', {});
    slow.socket.write(sizeOf(900));
    await late.ask('Heartbeat', {});
    expect(await late.ask('Heartbeat', { groupId: 'g'.repeat(200) })).toBeNull();
    expect(events).toEqual([refused({ reason: 'limit', limit: 'bufferedBytes' }, 'app')]);
    slow.socket.destroy();
    await vi.waitFor(() => expect(state.open).toBe(0));
    const app = await client();
    for (let left = 5; left > 0; left--)
      expect(await app.ask('Heartbeat', { groupId: 'g'.repeat(900) })).not.toBeNull();
  });

  test('replies beyond its memory limit for clients that do not read', async () => {
    const reply = { responses: [{ partitions: [{ records: new Uint8Array(24 * 2 ** 20) }] }] };
    const { client, events, received } = await scriptedPort(() => reply, { bufferedBytes: 30 * 2 ** 20 });
    for (const app of [await client(), await client()]) {
      app.socket.pause();
      for (let left = 3; left > 0; left--) app.write('Fetch', { maxBytes: 2 ** 30 });
    }
    await vi.waitFor(() => expect(events).toEqual([refused({ reason: 'limit', limit: 'bufferedBytes' }, 'app')]));
    expect(received.map(({ body }) => 'maxBytes' in body && body.maxBytes)).toEqual([2 ** 24, 2 ** 24]);
  });

  test('a request that never completes, but not an idle client', async () => {
    const { client, events } = await scriptedPort(undefined, { requestMilliseconds: 20 });
    const idle = await client();
    const slow = await client();
    await idle.ask('Heartbeat', {});
    slow.socket.write(heartbeat(1).subarray(0, 9));
    await slow.closed;
    expect(events).toEqual([refused({ reason: 'limit', limit: 'requestMilliseconds' })]);
    expect(await idle.ask('Heartbeat', {})).not.toBeNull();
  });
});

test('each broker gets one listener on loopback, and close frees them all', async () => {
  const { port, cluster, client, state } = await scriptedPort(never);
  const second = await state.host!.listenerFor(2);
  expect([port.address.host, second.host, await state.host!.listenerFor(2)]).toEqual([
    '127.0.0.1',
    '127.0.0.1',
    second,
  ]);
  const clients = [await client(), await rawClient(second)];
  for (const waiting of clients) waiting.write('Fetch', {});
  await vi.waitFor(() => expect(state.nodes).toEqual([null, 2]));
  const reopen = (number: number) => openKafkaPort({ port: number, cluster, onEvent: () => {} });
  await expect(reopen(second.port)).rejects.toMatchObject({ code: 'EADDRINUSE' });
  await port.close();
  await Promise.all(clients.map(({ closed }) => closed));
  for (const { port: number } of [port.address, second]) await (await reopen(number)).close();
  expect(state.open).toBe(0);
});

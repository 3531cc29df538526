import { describe, expect, test, vi } from 'vitest';
import { createBatch } from '../../../../../../src/servers/kafka/protocol/record-text.ts';
import { encodeBatches } from '../../../../../../src/servers/wire/kafka/codec/batches.ts';
import { errorNumber } from '../../../../../../src/servers/wire/kafka/codec/error-codes.ts';
import type { WireRequest } from '../../../../../../src/servers/wire/kafka/codec/frames.ts';
import { findFirstError } from '../../../../../../src/servers/wire/kafka/faults/broker-side.ts';
import type { FaultRule, LinkFault } from '../../../../../../src/servers/wire/kafka/faults/fault-rule.ts';
import { ordersId, scriptedPort } from '../../../../../support/kafka/scripted-cluster.ts';

const lostReply: LinkFault = { kind: 'lost-reply' };
const error: LinkFault = { kind: 'error', code: 'UNKNOWN_SERVER_ERROR' };
const produce = (name: string, index = 0) => ({ acks: -1, topicData: [{ name, partitionData: [{ index }] }] });
const commit = (committedOffset: number, groupId = 'billing') => ({
  groupId,
  topics: [{ name: 'orders', topicId: ordersId, partitions: [{ committedOffset }] }],
});
const toOrders = {
  operation: 'produce',
  clientId: 'app',
  group: null,
  partitions: [{ topic: 'orders', partition: 0, offset: null }],
};

async function armed(rule: FaultRule, answer?: Parameters<typeof scriptedPort>[0]) {
  const scripted = await scriptedPort(answer);
  scripted.port.faults.arm(rule);
  return { ...scripted, app: await scripted.client() };
}

describe('a fault reports both the client side and the server side', () => {
  test.each([
    [{ kind: 'lost-request' }, 'closed', 0, 'nothing'],
    [lostReply, 'closed', 1, 'applied'],
    [error, 'UNKNOWN_SERVER_ERROR', 0, 'nothing'],
  ] as const)('%o', async (fault, clientGets, requests, did) => {
    const rule: FaultRule = { operation: 'produce', fault };
    const { app, received, events, port, client } = await armed(rule);
    const reply = await app.ask('Produce', produce('orders'), 9);
    expect([reply ? findFirstError(reply) : 'closed', received.length, events, port.faults.armed()]).toEqual([
      clientGets,
      requests,
      [{ kind: 'fault', rule, request: toOrders, broker: { did } }],
      [],
    ]);
    expect(findFirstError(await (await client()).ask('Produce', produce('orders'), 9))).toBeNull();
  });

  test('a lost reply does not claim that the broker has stored what it rejected', async () => {
    const errorCode = errorNumber('ILLEGAL_GENERATION');
    const { app, events } = await armed({ operation: 'commit-offset', fault: lostReply }, () => ({
      topics: [{ partitions: [{ errorCode }] }],
    }));
    await app.ask('OffsetCommit', commit(1));
    expect(events).toMatchObject([{ broker: { did: 'refused', error: 'ILLEGAL_GENERATION' } }]);
  });

  test.each([
    ['delay', 0, 'nothing'],
    ['late-reply', 1, 'applied'],
  ] as const)('%s holds until it is released', async (kind, requests, did) => {
    const rule: FaultRule = { operation: 'produce', fault: { kind, milliseconds: null } };
    const { app, received, events, port } = await armed(rule);
    const reply = app.ask('Produce', produce('orders'), 9);
    await vi.waitFor(() => expect([port.faults.heldCount(), received.length]).toEqual([1, requests]));
    port.faults.release();
    expect(await reply).not.toBeNull();
    expect([port.faults.heldCount(), received.length, events]).toEqual([
      0,
      1,
      [
        { kind: 'fault', rule, request: toOrders, broker: { did } },
        { kind: 'released', rule, request: toOrders, broker: { did: 'applied' }, clientWaits: true },
      ],
    ]);
  });

  test('a delayed request still arrives after its client has died', async () => {
    const { app, received, events, port } = await armed({
      operation: 'produce',
      fault: { kind: 'delay', milliseconds: null },
    });
    app.write('Produce', produce('orders'), 9);
    await vi.waitFor(() => expect(port.faults.heldCount()).toBe(1));
    app.socket.end();
    await app.closed;
    port.faults.release();
    await vi.waitFor(() => expect(events[1]).toMatchObject({ kind: 'released', broker: { did: 'applied' } }));
    expect(received).toHaveLength(1);
  });

  test('a hold expires after its duration, and is discarded when the port closes', async () => {
    const { app, received, port } = await armed({ operation: 'produce', fault: { kind: 'delay', milliseconds: 5 } });
    expect(await app.ask('Produce', produce('orders'), 9)).not.toBeNull();
    port.faults.arm({ operation: 'produce', fault: { kind: 'delay', milliseconds: 2 ** 40 } });
    const reply = app.ask('Produce', produce('orders'), 9);
    await vi.waitFor(() => expect(port.faults.heldCount()).toBe(1));
    await port.close();
    expect([await reply, received.length]).toEqual([null, 1]);
  });
});

describe('partition-error', () => {
  const fault: LinkFault = { kind: 'partition-error', code: 'NOT_ENOUGH_REPLICAS' };
  const topic = (name: string, topicId: string, ...indexes: number[]) => ({
    name,
    topicId,
    partitionData: indexes.map((index) => ({ index })),
  });
  const auditId = 'AgAAAAAAAAAAAAAAAAAAAA';
  const topicData = [topic('orders', ordersId, 0, 1), topic('audit', auditId, 1)];
  const listTopics = (request: WireRequest) => (request as WireRequest<'Produce'>).body.topicData;
  const storeAll = (request: WireRequest) => ({
    responses: listTopics(request).map(({ name, topicId, partitionData }) => ({
      name,
      topicId,
      partitionResponses: partitionData.map(({ index }) => ({ index })),
    })),
  });

  test.each([
    [9, { topic: 'orders', partition: 1 }, { orders: ['0 stored', '1 failed'], audit: ['1 stored'] }],
    [13, { topic: 'orders', partition: 1 }, { orders: ['0 stored', '1 failed'], audit: ['1 stored'] }],
    [13, { topic: 'orders' }, { orders: ['0 failed', '1 failed'], audit: ['1 stored'] }],
    [9, { partition: 1 }, { orders: ['0 stored', '1 failed'], audit: ['1 failed'] }],
  ])('in version %i, %o fails only its partitions', async (version, conditions, expected) => {
    const { app, received, events } = await armed({ operation: 'produce', ...conditions, fault }, storeAll);
    const reply = await app.ask('Produce', { acks: -1, topicData }, version);
    const nameOf = (part: { name: string; topicId: string }) =>
      part.name || (part.topicId === ordersId ? 'orders' : 'audit');
    const results = reply!.responses.map((response) => [
      nameOf(response),
      response.partitionResponses.map(({ index, errorCode }) => `${index} ${errorCode === 0 ? 'stored' : 'failed'}`),
    ]);
    expect(results.sort()).toEqual(Object.entries(expected).sort());
    const sent = received
      .flatMap(listTopics)
      .flatMap((data) => data.partitionData.map(({ index }) => `${nameOf(data)} ${index} stored`));
    const all = Object.entries(expected).flatMap(([name, texts]) => texts.map((text) => `${name} ${text}`));
    expect(sent).toEqual(all.filter((text) => text.endsWith('stored')));
    expect(events).toMatchObject([{ kind: 'fault', broker: { did: 'partly' } }]);
  });

  test('sends nothing to the broker if every partition matches', async () => {
    const { app, received, events } = await armed({ operation: 'produce', topic: 'orders', fault });
    expect([findFirstError(await app.ask('Produce', produce('orders'), 9)), received]).toEqual([
      'NOT_ENOUGH_REPLICAS',
      [],
    ]);
    expect(events).toMatchObject([{ kind: 'fault', broker: { did: 'nothing' } }]);
  });
});

describe('a rule matches', () => {
  test.each([9, 10])('the first commit past an offset, in version %i', async (version) => {
    const { app } = await armed({
      operation: 'commit-offset',
      group: 'billing',
      topic: 'orders',
      pastOffset: 1,
      fault: error,
    });
    const errors = [];
    for (const body of [commit(1), commit(5, 'other'), commit(2), commit(3)])
      errors.push(findFirstError(await app.ask('OffsetCommit', body, version)));
    expect(errors).toEqual([null, null, 'UNKNOWN_SERVER_ERROR', null]);
  });

  test('by topic, partition and client, the configured number of times', async () => {
    const rule: FaultRule = { operation: 'produce', topic: 'orders', partition: 1, times: 2, fault: error };
    const { app, port } = await armed({ ...rule, clientId: 'other' });
    port.faults.arm(rule);
    const byId = { acks: 1, topicData: [{ topicId: ordersId, partitionData: [{ index: 1 }] }] };
    const failed = async (reply: Promise<unknown>) => findFirstError(await reply) !== null;
    expect(await failed(app.ask('Produce', produce('audit', 1), 9))).toBe(false);
    expect(await failed(app.ask('Produce', produce('orders', 0), 9))).toBe(false);
    expect(await failed(app.ask('Produce', byId, 13))).toBe(true);
    expect(port.faults.armed()).toEqual([
      { ...rule, clientId: 'other' },
      { ...rule, times: 1 },
    ]);
    expect([await failed(app.ask('Produce', byId, 13)), await failed(app.ask('Produce', byId, 13))]).toEqual([
      true,
      false,
    ]);
  });

  test('a fetch by the records in its reply, even if it was waiting before the rule was added', async () => {
    const batch = (baseOffset: number) => ({ ...createBatch({ key: null, value: 'v', headers: [] }, 0), baseOffset });
    const cutShort = encodeBatches([batch(4), batch(5), batch(6)]).subarray(0, -1);
    const replies: ((records: Uint8Array) => void)[] = [];
    const { client, port, events } = await scriptedPort(
      () =>
        new Promise((resolve) =>
          replies.push((records) => resolve({ responses: [{ topicId: ordersId, partitions: [{ records }] }] })),
        ),
    );
    const app = await client();
    const fetch = async (records: Uint8Array, meanwhile = () => {}) => {
      const reply = app.ask('Fetch', {});
      await vi.waitFor(() => expect(replies).toHaveLength(1), { interval: 1 });
      meanwhile();
      replies.pop()!(records);
      return (await reply) ? 'arrives' : 'lost';
    };
    const arm = () => port.faults.arm({ operation: 'fetch', fault: lostReply });
    expect([await fetch(new Uint8Array(), arm), await fetch(cutShort, arm)]).toEqual(['arrives', 'lost']);
    expect(events).toMatchObject([{ request: { partitions: [{ topic: 'orders', partition: 0, offset: 5 }] } }]);
  });

  test('no heartbeat, no metadata and no request for a member id', async () => {
    const { app, port, events } = await armed({ operation: 'join', fault: error });
    for (const operation of ['produce', 'fetch', 'commit-offset', 'leave'] as const)
      port.faults.arm({ operation, fault: error });
    for (const api of ['Heartbeat', 'Metadata', 'JoinGroup', 'SyncGroup', 'OffsetFetch', 'Fetch'] as const)
      await app.ask(api, {});
    expect(events).toEqual([]);
    await app.ask('JoinGroup', { groupId: 'billing', memberId: 'app-1' });
    await app.ask('LeaveGroup', { groupId: 'billing' });
    expect(events).toMatchObject([
      { request: { operation: 'join', group: 'billing' } },
      { request: { operation: 'leave' } },
    ]);
  });
});

import { expect, test, vi } from 'vitest';
import { createBatch } from '../../../../../../src/servers/kafka/protocol/record-text.ts';
import type { AnyReply } from '../../../../../../src/servers/wire/kafka/cluster.ts';
import { encodeBatches } from '../../../../../../src/servers/wire/kafka/codec/batches.ts';
import type { ApiName } from '../../../../../../src/servers/wire/kafka/codec/messages.ts';
import type {
  FaultRule,
  KafkaFaults,
  PortOperation,
} from '../../../../../../src/servers/wire/kafka/faults/fault-rule.ts';
import { ordersId, scriptedPort } from '../../../../../support/kafka/scripted-cluster.ts';

const offsets = { groupId: 'billing', topics: [{ name: 'orders', topicId: ordersId, partitions: [{}] }] };
const topicData = [{ topicId: ordersId, partitionData: [{ index: 0 }] }];
const requests: Record<PortOperation, readonly [ApiName, object]> = {
  produce: ['Produce', { acks: -1, topicData }],
  fetch: ['Fetch', {}],
  'commit-offset': ['OffsetCommit', offsets],
  join: ['JoinGroup', { groupId: 'billing', memberId: 'app-1' }],
  leave: ['LeaveGroup', { groupId: 'billing' }],
  'init-transactions': ['InitProducerId', { transactionalId: 't' }],
  'send-offsets': ['TxnOffsetCommit', offsets],
  'commit-transaction': ['EndTxn', { committed: true }],
  'abort-transaction': ['EndTxn', { committed: false }],
};
const operations = Object.keys(requests) as PortOperation[];

const records = encodeBatches([createBatch({ key: null, value: 'v', headers: [] }, 0)]);
const replyTo = (api: ApiName): AnyReply =>
  api === 'Fetch' ? { responses: [{ topicId: ordersId, partitions: [{ records }] }] } : {};
const soon = { interval: 1 };

/** The cluster answers the first request on `answer()`, and all others immediately. */
async function startSlowCluster() {
  let answer = () => {};
  const answered = new Promise<void>((resolve) => (answer = resolve));
  const scripted = await scriptedPort(async ({ api }) => {
    if (scripted.received.length === 1) await answered;
    return replyTo(api);
  });
  return { ...scripted, answer };
}

test.each(operations)('a queued %s of a disconnected client leaves the fault to the next client', async (operation) => {
  const { port, client, received, events, state, answer } = await startSlowCluster();
  const [api, body] = requests[operation];
  const rule: FaultRule = { operation, fault: { kind: 'lost-request' } };
  port.faults.arm(rule);
  const dead = await client();
  dead.write('Heartbeat', {});
  dead.write(api, body);
  await vi.waitFor(() => expect(received).toHaveLength(1), soon);
  // The port has no chance to notice the disconnect before the reply.
  dead.socket.destroy();
  answer();
  await vi.waitFor(() => expect(state.open).toBe(0), soon);
  expect([events, port.faults.armed(), received.map((request) => request.api)]).toEqual([
    [],
    [rule],
    ['Heartbeat', api],
  ]);
  expect([await (await client()).ask(api, body), events.length, port.faults.armed()]).toEqual([null, 1, []]);
});

test.each(operations)('a client that disconnects during its %s leaves the fault to the next one', async (operation) => {
  const { port, client, received, events, state, answer } = await startSlowCluster();
  const [api, body] = requests[operation];
  const rule: FaultRule = { operation, fault: { kind: 'lost-reply' }, times: 2 };
  port.faults.arm(rule);
  const dead = await client();
  dead.write(api, body);
  await vi.waitFor(() => expect(received).toHaveLength(1), soon);
  dead.socket.destroy();
  await vi.waitFor(() => expect(port.faults.armed()).toEqual([rule]), soon);
  answer();
  await vi.waitFor(() => expect(state.open).toBe(0), soon);
  expect([events, port.faults.armed()]).toEqual([[], [rule]]);
  expect([await (await client()).ask(api, body), events.length]).toEqual([null, 1]);
});

test.each([
  ['keeps its place among the rules', () => {}, ['late-reply', 'lost-request']],
  ['stays disarmed after disarm()', (faults) => faults.disarm(), []],
  ['stays disarmed after disarmRule()', (faults, rule) => faults.disarmRule(rule), ['lost-request']],
] satisfies [string, (faults: KafkaFaults, rule: FaultRule) => void, string[]][])(
  'a fault that did not reach its client %s',
  async (_, meanwhile, armed) => {
    const { port, client, received, state, answer } = await startSlowCluster();
    const rule: FaultRule = { operation: 'join', fault: { kind: 'late-reply', milliseconds: null } };
    port.faults.arm(rule);
    port.faults.arm({ operation: 'join', fault: { kind: 'lost-request' } });
    const dead = await client();
    dead.write(...requests.join);
    await vi.waitFor(() => expect(received).toHaveLength(1), soon);
    meanwhile(port.faults, rule);
    dead.socket.end();
    await dead.closed;
    answer();
    await vi.waitFor(() => expect(state.open).toBe(0), soon);
    expect([port.faults.armed().map(({ fault }) => fault.kind), port.faults.heldCount()]).toEqual([armed, 0]);
  },
);

test('a produce with acks=0 gets the fault after a disconnect, because its producer never waits', async () => {
  const { port, client, received, events, state } = await scriptedPort();
  port.faults.arm({ operation: 'produce', fault: { kind: 'lost-request' } });
  const producer = await client();
  producer.write('Produce', { acks: 0, topicData });
  producer.socket.end();
  await producer.closed;
  await vi.waitFor(() => expect(state.open).toBe(0), soon);
  expect([events.map(({ kind }) => kind), received]).toEqual([['fault'], []]);
});

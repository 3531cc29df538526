import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Broker } from '../../../../../../src/servers/kafka/broker/broker.ts';
import {
  type Address,
  type AnyReply,
  type Cluster,
  ConnectionLost,
} from '../../../../../../src/servers/wire/kafka/cluster.ts';
import { errorReply } from '../../../../../../src/servers/wire/kafka/codec/error-reply.ts';
import type { WireRequest } from '../../../../../../src/servers/wire/kafka/codec/frames.ts';
import { ClusterUnavailable } from '../../../../../../src/servers/wire/kafka/forward/cluster-unavailable.ts';
import { forwardLimits } from '../../../../../../src/servers/wire/kafka/forward/forward-limits.ts';
import { forwardedCluster } from '../../../../../../src/servers/wire/kafka/forward/forwarded-cluster.ts';
import { openKafkaPort } from '../../../../../../src/servers/wire/kafka/port.ts';
import { simulatedCluster } from '../../../../../../src/servers/wire/kafka/simulated/simulated-cluster.ts';
import { forwardingSuite, requestsOnTopic } from '../../../../../support/kafka/forwarding-suite.ts';
import { errorsIn, forwardingPort, KafkaUser } from '../../../../../support/kafka/kafka-user.ts';
import { ordersId, rawClient, scriptedPort } from '../../../../../support/kafka/scripted-cluster.ts';

type Interception = (request: WireRequest, pass: () => Promise<AnyReply>) => Promise<AnyReply> | AnyReply | null;

/** The simulated broker stands in for a real one. */
async function simulatedUpstream(intercept: Interception = () => null, versions: Cluster['versions'] = new Map()) {
  const settings = { 'auto.create.topics.enable': false, 'group.initial.rebalance.delay.ms': 0 };
  const broker = new Broker(settings, Date.now());
  const inner = simulatedCluster(broker);
  const received: WireRequest[] = [];
  const cluster: Cluster = {
    versions: new Map([...inner.versions, ...versions]),
    transactionVersion: inner.transactionVersion,
    nodes: null,
    transactions: () => inner.transactions(),
    timeOut: (transaction) => inner.timeOut(transaction),
    attach: (host) => inner.attach(host),
    topicName: (id) => inner.topicName(id),
    members: () => inner.members(),
    expire: (member) => inner.expire(member),
    close: () => inner.close(),
    connect(nodeId, hangUp) {
      const connection = inner.connect(nodeId, hangUp);
      const pass = (request: WireRequest) => connection.send(request);
      return {
        close: () => connection.close(),
        send: async (request) => {
          received.push(request);
          return intercept(request, () => pass(request)) ?? pass(request);
        },
      };
    },
  };
  const port = await openKafkaPort({ port: 0, cluster, onEvent() {} });
  onTestFinished(async () => void (await port.close()));
  const requestsOf = (clientId: string) => received.filter((request) => request.clientId === clientId);
  return { port, address: port.address, requestsOf };
}

describe('a proxy in front of a cluster', () => {
  forwardingSuite(simulatedUpstream);

  it('never fetches as a replica or in a session', async () => {
    const { address, requestsOf } = await simulatedUpstream();
    const { user } = await forwardingPort(address);
    const { topicId } = await user.create('orders');
    const { Fetch, ListOffsets, OffsetForLeaderEpoch } = requestsOnTopic('orders', topicId, '');
    const replica = { replicaId: 2, replicaState: { replicaId: 2, replicaEpoch: 1 } };
    const session = { sessionId: 9, sessionEpoch: 0, forgottenTopicsData: [{ topic: 'other', partitions: [0] }] };
    for (const version of [12, 18]) await user.ask('Fetch', { ...Fetch, ...replica, ...session }, version);
    await user.ask('ListOffsets', { ...ListOffsets, replicaId: 2 });
    await user.ask('OffsetForLeaderEpoch', { ...OffsetForLeaderEpoch, replicaId: 2 });
    expect(errorsIn(await user.ask('Fetch', { sessionId: 9, sessionEpoch: 1 }))).toEqual([
      'FETCH_SESSION_ID_NOT_FOUND',
    ]);
    const plain = { replicaState: { replicaId: -1 }, sessionId: 0, sessionEpoch: -1, forgottenTopicsData: [] };
    expect(requestsOf('app').slice(-4)).toMatchObject(
      [plain, plain, {}, {}].map((fields) => ({ body: { replicaId: -1, ...fields } })),
    );
  });

  it("advertises versions that both sides support, and produces by topic name if the cluster's Produce has no topic ids", async () => {
    const { address, requestsOf } = await simulatedUpstream(undefined, new Map([['Produce', { min: 3, max: 9 }]]));
    const { cluster, user, events } = await forwardingPort(address);
    const { topicId } = await user.create('orders');
    await user.ask('Produce', requestsOnTopic('orders', topicId, '').Produce!, 7);
    expect([cluster.versions.get('Produce'), requestsOf('app').at(-1)?.version]).toEqual([{ min: 3, max: 9 }, 7]);
    expect(events.at(-1)).toMatchObject({ event: { kind: 'batch-appended', topic: 'orders' } });
  });

  it('reports a record sent with acks=0, and does not forward a corrupt batch', async () => {
    const { address, requestsOf } = await simulatedUpstream();
    const { port, user, events } = await forwardingPort(address);
    const { topicId } = await user.create('orders');
    const client = await rawClient(port.address);
    client.write('Produce', { ...requestsOnTopic('orders', topicId, '').Produce, acks: 0 });
    const topicData = [{ topicId, partitionData: [{ records: new Uint8Array(5) }] }];
    expect(errorsIn(await client.ask('Produce', { acks: 1, topicData }))).toEqual(['CORRUPT_MESSAGE']);
    expect(events.slice(1)).toMatchObject([
      { event: { kind: 'batch-appended' } },
      { rejection: { reason: 'broken-batch' } },
    ]);
    expect(requestsOf('app').filter(({ api }) => api === 'Produce')).toHaveLength(1);
  });

  it("treats a group that appears only in ListGroups as a third party's", async () => {
    let groups: { groupId: string }[] = [];
    const { address } = await simulatedUpstream(({ api }) => (api === 'ListGroups' ? { groups } : null));
    const { user } = await forwardingPort(address);
    groups = [{ groupId: 'new-protocol' }];
    expect(errorsIn(await user.ask('JoinGroup', { groupId: 'new-protocol' }))).toEqual(['GROUP_AUTHORIZATION_FAILED']);
  });

  it('does not delete a topic whose creation was not acknowledged, and reports it', async () => {
    const { address } = await simulatedUpstream(({ api }, pass) =>
      api === 'CreateTopics' ? pass().then(() => Promise.reject(new ConnectionLost())) : null,
    );
    const { port, user } = await forwardingPort(address);
    await expect(user.ask('Metadata', { topics: [{ name: 'orders' }] })).rejects.toThrow('the connection closed');
    expect((await port.close())?.left).toEqual({ topics: ['orders'], groups: [] });
    expect(Object.keys((await new KafkaUser(address).state()).topics)).toEqual(['orders']);
  });

  it('disconnects and reports leftover resources when the cluster becomes unavailable', async () => {
    const upstream = await simulatedUpstream();
    const { port, user, events } = await forwardingPort(upstream.address);
    await user.create('orders');
    await user.commit('billing', 'orders', 0);
    const idle = await rawClient(port.address);
    await idle.ask('Metadata', { topics: [] });
    await upstream.port.close();
    await idle.closed;
    expect(await (await rawClient(port.address)).ask('Metadata', { topics: [] })).toBeNull();
    expect(events.at(-1)).toMatchObject({ kind: 'cluster-unreachable', address: `127.0.0.1:${upstream.address.port}` });
    expect((await port.close())?.left).toEqual({ topics: ['orders'], groups: ['billing'] });
  });

  it('finishes its cleanup even if the cluster does not respond', async () => {
    let isSilent = false;
    const { address } = await simulatedUpstream(() => (isSilent ? new Promise(() => {}) : null));
    const { port, user } = await forwardingPort(address);
    await user.create('orders');
    isSilent = true;
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const closing = port.close();
    await vi.advanceTimersByTimeAsync(forwardLimits.cleanupMilliseconds);
    expect((await closing)?.left).toEqual({ topics: ['orders'], groups: [] });
  });
});

describe('several brokers', () => {
  it('each have a listener, and no reply has a real address', async () => {
    const nodes: (Address & { nodeId: number })[] = [];
    const orders = { name: 'orders', topicId: ordersId };
    let topics: (typeof orders)[] = [];
    const answer = ({ api }: WireRequest): AnyReply => {
      if (api === 'CreateTopics') topics = [orders];
      if (api === 'Metadata') return { brokers: nodes, topics };
      if (api === 'DescribeCluster') return { brokers: nodes.map((node) => ({ ...node, brokerId: node.nodeId })) };
      if (api === 'FindCoordinator') return { ...nodes[1], coordinators: [{ key: 'billing', ...nodes[1] }] };
      if (api === 'DescribeGroups') return { groups: [{ groupState: 'Dead' }] };
      return api === 'CreateTopics' ? { topics } : { nodeEndpoints: nodes };
    };
    const absent: AnyReply = { brokers: nodes, topics: [{ name: 'orders', errorCode: 3 }] };
    const scripted = (request: WireRequest) =>
      request.api === 'Metadata' && request.body.topics?.length && topics.length === 0 ? absent : answer(request);
    const brokers = [await scriptedPort(scripted), await scriptedPort(scripted)];
    nodes.push(...brokers.map(({ port }, index) => ({ nodeId: index + 1, ...port.address })));
    const { user } = await forwardingPort(nodes[0]!);
    const { Metadata, Produce, Fetch } = requestsOnTopic('orders', ordersId, '');
    const listeners = (await user.ask('Metadata', Metadata!, 9)).brokers;
    const ports = listeners.map(({ port }) => port);
    const addressed = [
      (await user.ask('DescribeCluster', {})).brokers,
      (await user.ask('Produce', Produce!)).nodeEndpoints,
      (await user.ask('Fetch', Fetch!)).nodeEndpoints,
      [await user.ask('FindCoordinator', { key: 'billing' }, 0)],
      (await user.ask('FindCoordinator', { coordinatorKeys: ['billing'] })).coordinators,
    ];
    expect(addressed.map((list) => list.map(({ port }) => port))).toEqual([
      ports,
      ports,
      ports,
      [ports[1]],
      [ports[1]],
    ]);
    expect(new Set([...ports, ...nodes.map(({ port }) => port)]).size).toBe(4);
    await user.askAt(listeners[1]!, 'InitProducerId', { transactionalId: null });
    expect(brokers.map(({ received }) => received.some(({ api }) => api === 'InitProducerId'))).toEqual([false, true]);
  });
});

describe('the proxy fails to start in front of', () => {
  async function listening(server: Server): Promise<Address> {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  }

  async function closedPort(): Promise<Address> {
    const { port, address } = await simulatedUpstream();
    await port.close();
    return address;
  }

  const hangUp = () => Promise.reject(new ConnectionLost());
  const upstream = async (...given: Parameters<typeof simulatedUpstream>) =>
    (await simulatedUpstream(...given)).address;
  const unlisted: Interception = (request) =>
    request.api === 'ListGroups' ? errorReply(request, 'COORDINATOR_LOAD_IN_PROGRESS') : null;
  const web = () =>
    createServer((socket) =>
      socket
        .on('error', () => {})
        .end('HTTP/1.1 400 Bad Request\r\n\r\n')
        .resume(),
    );

  it.each([
    ['a closed port', 'unreachable', closedPort],
    ['a web server', 'not-kafka', () => listening(web())],
    ['a listener with TLS', 'tls', () => listening(createTlsServer())],
    // The stand-in broker rejects the handshake as a SASL listener does.
    ['a listener with SASL', 'sasl', () => upstream(hangUp)],
    ['a cluster without topic ids', 'too-old', () => upstream(undefined, new Map([['Metadata', { min: 0, max: 9 }]]))],
    ['a cluster that cannot list its groups', 'cannot-list', () => upstream(unlisted)],
  ])('%s', async (_name, reason, addressOf) => {
    const address = await addressOf();
    const error = await forwardedCluster(address).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(ClusterUnavailable);
    expect(error).toMatchObject({ reason, address: `127.0.0.1:${address.port}` });
  });
});

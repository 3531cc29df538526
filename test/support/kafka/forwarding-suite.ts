// Proxy tests that must pass with any cluster. CI runs them on the simulated broker, and `npm run test:kafka`
// on two real brokers.

import { expect, it, vi } from 'vitest';
import { bytesToText } from '../../../src/servers/kafka/protocol/record-text.ts';
import type { Address } from '../../../src/servers/wire/kafka/cluster.ts';
import { decodeBatches } from '../../../src/servers/wire/kafka/codec/batches.ts';
import { type ApiName, apis, type Draft, type RequestBody } from '../../../src/servers/wire/kafka/codec/messages.ts';
import type { PortEvent } from '../../../src/servers/wire/kafka/port-event.ts';
import { errorsIn, forwardingPort, KafkaUser, recordsOf, settled } from './kafka-user.ts';

export interface TestCluster {
  readonly address: Address;
  /** The requests that the cluster received from a client, if the cluster can report them. */
  readonly requestsOf?: (clientId: string) => unknown[];
}

type Requests = { readonly [A in ApiName]?: Draft<RequestBody<A>> };

const shortRetention = [{ name: 'retention.ms', value: '3600000' }];
const nothing = { topics: [], groups: [] };

/** Every request that names a topic, in a form that suits all its versions. */
export function requestsOnTopic(name: string, topicId: string, groupId: string, transaction = {}): Requests {
  const asked = [{ name, topicId, partitionIndexes: [0] }];
  const partitionData = [{ index: 0, records: recordsOf('harm') }];
  return {
    Metadata: { topics: [{ name, topicId }] },
    Produce: { acks: -1, topicData: [{ name, topicId, partitionData }] },
    Fetch: { topics: [{ topic: name, topicId, partitions: [{ partitionMaxBytes: 1000 }] }] },
    ListOffsets: { topics: [{ name, partitions: [{ timestamp: -1 }] }] },
    OffsetForLeaderEpoch: { topics: [{ topic: name, partitions: [{}] }] },
    OffsetCommit: { groupId, topics: [{ name, topicId, partitions: [{}] }] },
    TxnOffsetCommit: { groupId, ...transaction, topics: [{ name, topicId, partitions: [{}] }] },
    AddPartitionsToTxn: { v3AndBelowTopics: [{ name, partitions: [0] }] },
    OffsetFetch: { groupId, topics: asked, groups: [{ groupId, topics: asked }] },
    CreateTopics: { topics: [{ name, numPartitions: 1, replicationFactor: 1 }] },
    CreatePartitions: { timeoutMs: 5000, topics: [{ name, count: 5, assignments: null }] },
    DeleteRecords: { timeoutMs: 5000, topics: [{ name, partitions: [{ offset: -1 }] }] },
    DescribeConfigs: { resources: [{ resourceType: 2, resourceName: name }] },
    AlterConfigs: { resources: [{ resourceType: 2, resourceName: name, configs: shortRetention }] },
    IncrementalAlterConfigs: { resources: [{ resourceType: 2, resourceName: name, configs: shortRetention }] },
    DeleteTopics: { timeoutMs: 5000, topics: [{ topicId }], topicNames: [name] },
  };
}

function requestsOnGroup(groupId: string, memberId: string, name: string, topicId: string): Requests {
  const asked = [{ name, topicId, partitionIndexes: [0] }];
  return {
    FindCoordinator: { key: groupId, coordinatorKeys: [groupId] },
    JoinGroup: { groupId, sessionTimeoutMs: 10_000, protocolType: 'test', protocols: [{ name: 'range' }] },
    SyncGroup: { groupId, memberId, generationId: 1 },
    Heartbeat: { groupId, memberId, generationId: 1 },
    LeaveGroup: { groupId, memberId, members: [{ memberId }] },
    OffsetCommit: { groupId, topics: [{ name, topicId, partitions: [{}] }] },
    OffsetFetch: { groupId, topics: asked, groups: [{ groupId, topics: null }] },
    AddOffsetsToTxn: { groupId },
    TxnOffsetCommit: { groupId, topics: [{ name, topicId, partitions: [{}] }] },
    DescribeGroups: { groups: [groupId] },
    DescribeConfigs: { resources: [{ resourceType: 32, resourceName: groupId }] },
    DeleteGroups: { groupsNames: [groupId] },
  };
}

/** Sends every version to every broker. Returns those whose errors were not just `expected`. */
async function notRefused(user: KafkaUser, requests: Requests, expected: string): Promise<string[]> {
  const found: string[] = [];
  for (const broker of (await user.ask('Metadata', { topics: [] })).brokers) {
    for (const api of Object.keys(requests) as ApiName[]) {
      for (let version = apis[api].minVersion; version <= apis[api].maxVersion; version++) {
        const errors = errorsIn(await user.askAt(broker, api, requests[api]!, version));
        // The rest of an OffsetFetch is forwarded, even to a broker that does not have the group.
        if (errors.filter((error) => error !== 'NOT_COORDINATOR').join() !== expected)
          found.push(`${api} v${version}: ${errors}`);
      }
    }
  }
  return found;
}

function refusedIn(events: readonly PortEvent[]): string[] {
  return [
    ...new Set(events.flatMap((event) => (event.kind === 'refused' ? Object.values(event.rejection).join(' ') : []))),
  ];
}

/** Without the times and the random part of member ids. */
function linesOf(events: readonly PortEvent[]): string[] {
  return events.flatMap((portEvent) => {
    if (portEvent.kind !== 'broker') return JSON.stringify(portEvent);
    const { at: _at, ...event } = portEvent.event;
    if (event.kind === 'batch-appended') {
      const { topic, partition, batch } = event;
      return `appended ${topic} ${partition} ${batch.baseOffset} ${bytesToText(batch.records[0]!.value!)}`;
    }
    if (event.kind === 'group-changed') {
      const members = event.members.map(({ clientId, assignment }) => ` ${clientId}[${assignment}]`);
      return `${event.state} ${event.generation}${members.join('')}`;
    }
    return Object.entries(event)
      .flatMap(([name, value]) => (name === 'memberId' || name === 'instanceId' ? [] : String(value)))
      .join(' ');
  });
}

export function forwardingSuite(testCluster: () => Promise<TestCluster>): void {
  /** A third party that owns a topic, a group with offsets and a group with a member. */
  async function neighbour(address: Address, prefix: string) {
    const other = new KafkaUser(address, 'other');
    const { topicId } = await other.create(`${prefix}.topic`);
    await other.produce(`${prefix}.topic`, recordsOf('kept'));
    await other.commit(`${prefix}-idle`, `${prefix}.topic`, 1);
    const member = await other.join(`${prefix}-live`);
    await other.sync(`${prefix}-live`, member);
    return { other, topicId, memberId: member.memberId };
  }

  it("changes the settings of its own topics, but not a broker's", async () => {
    const { user, events } = await forwardingPort((await testCluster()).address);
    await user.create('tuned');
    const topic = { resourceType: 2, resourceName: 'tuned' };
    const broker = { resourceType: 4, resourceName: '', configs: [{ name: 'log.retention.ms', value: '1' }] };
    const resources = [{ ...topic, configs: shortRetention }, broker];
    for (const api of ['AlterConfigs', 'IncrementalAlterConfigs'] as const)
      expect(errorsIn(await user.ask(api, { resources }))).toEqual(['CLUSTER_AUTHORIZATION_FAILED']);
    const describe = () =>
      user.ask('DescribeConfigs', { resources: [{ ...topic, configurationKeys: ['retention.ms'] }] });
    await vi.waitFor(async () => expect((await describe()).results[0]?.configs[0]?.value).toBe('3600000'), 10_000);
    const eventsOfOne = [
      { rejection: { reason: 'other-settings' } },
      { event: { kind: 'topic-altered', topic: 'tuned' } },
    ];
    expect(events.slice(1)).toMatchObject([...eventsOfOne, ...eventsOfOne]);
  });

  it('runs and reports transactions under its own ids, and does not touch third-party transactions', async () => {
    const { address } = await testCluster();
    const other = new KafkaUser(address, 'other');
    await other.create('their-out');
    const theirs = await other.initTransactions('copier');
    await other.produceIn(theirs, 'their-out', 'kept', 0);
    const { port, user, events, cluster } = await forwardingPort(address);
    const { topicId } = await user.create('out');
    const own = await user.initTransactions('copier');
    const coordinator = await user.coordinatorOf('copier', 1);
    const stolen = await user.askAt(coordinator, 'EndTxn', { ...theirs, committed: false });
    expect([cluster.transactionVersion, errorsIn(stolen)]).toEqual([2, ['INVALID_PRODUCER_ID_MAPPING']]);

    await user.produceIn(own, 'out', 'first', 0);
    const offsets = { ...own, groupId: 'copiers', topics: [{ topicId, partitions: [{ committedOffset: 1 }] }] };
    await settled(async () => user.askAt(await user.coordinatorOf('copiers'), 'TxnOffsetCommit', offsets));
    const { producerEpoch } = await user.askAt(coordinator, 'EndTxn', { ...own, committed: true });
    await user.produceIn({ ...own, producerEpoch }, 'out', 'fenced', 0);
    await user.produceIn(await user.initTransactions('copier'), 'out', 'left open', 0);
    expect(cluster.transactions()).toEqual([{ transactionalId: 'copier', clientId: 'app' }]);
    expect(await port.close()).toEqual({ removed: { topics: ['out'], groups: ['copiers'] }, left: nothing });
    const told = events.flatMap((event) => (event.kind === 'broker' ? event.event : []));
    const fields = ['kind', 'transactionalId', 'transaction', 'outcome', 'cause', 'previousClientId', 'offset'];
    expect(
      told.flatMap((event) =>
        'transactionalId' in event
          ? Object.values(JSON.parse(JSON.stringify(event, fields)))
              .join(' ')
              .trim()
          : [],
      ),
    ).toEqual([
      'producer-initialized copier',
      'transaction-began copier 1',
      'batch-appended copier 1',
      'offset-sent copier 1 1',
      'transaction-ended copier 1 commit producer',
      'offset-committed copier 1 1',
      'transaction-began copier 2',
      'batch-appended copier 2',
      'transaction-ended copier 2 abort fenced',
      'producer-initialized copier app',
      'transaction-began copier 3',
      'batch-appended copier 3',
      'transaction-ended copier 3 abort timeout',
    ]);
    const theirCommit = await other.askAt(await other.coordinatorOf('copier', 1), 'EndTxn', {
      ...theirs,
      committed: true,
    });
    expect(errorsIn(theirCommit)).toEqual([]);
    await vi.waitFor(
      async () =>
        expect((await other.ask('Metadata', { topics: null })).topics.map(({ name }) => name)).not.toContain('out'),
      10_000,
    );
  });

  it('rejects every version of every request for third-party resources, whether existing or new', async () => {
    const { address, requestsOf } = await testCluster();
    const old = await neighbour(address, 'old');
    const { port, user, events } = await forwardingPort(address);
    const late = await neighbour(address, 'late');
    const before = await old.other.state();
    const own = await user.create('own');
    const transaction = await user.initTransactions('guarded');
    const found: string[] = [];
    for (const [prefix, { topicId, memberId }] of Object.entries({ old, late })) {
      const onTopic = requestsOnTopic(`${prefix}.topic`, topicId, 'unused', transaction);
      found.push(...(await notRefused(user, onTopic, 'TOPIC_AUTHORIZATION_FAILED')));
      for (const group of [`${prefix}-idle`, `${prefix}-live`]) {
        const onGroup = requestsOnGroup(group, memberId, 'own', own.topicId);
        found.push(...(await notRefused(user, onGroup, 'GROUP_AUTHORIZATION_FAILED')));
      }
    }
    expect(found).toEqual([]);
    expect(refusedIn(events)).toEqual([
      'foreign topic old.topic',
      'foreign group old-idle',
      'foreign group old-live',
      'foreign topic late.topic',
      'foreign group late-idle',
      'foreign group late-live',
    ]);
    expect(JSON.stringify(requestsOf?.('app') ?? [])).not.toMatch(new RegExp(`old[.-]|late[.-]|${old.topicId}`));
    const seen = await user.state();
    expect([Object.keys(seen.topics), seen.groups]).toEqual([['own'], {}]);
    expect(await port.close()).toEqual({ removed: { topics: ['own'], groups: [] }, left: nothing });
    await vi.waitFor(async () => expect(await old.other.state()).toEqual(before), 10_000);
  });

  it('rejects internal topics, colliding names and the settings of brokers, and serves the rest of the request', async () => {
    const { address } = await testCluster();
    await new KafkaUser(address).create('dotted.name');
    const { user, events } = await forwardingPort(address);
    const names = ['fresh', '__consumer_offsets', '__transaction_state', 'dotted_name', 'bad name'];
    const { topics } = await user.ask('Metadata', { topics: names.map((name) => ({ name })) }, 1);
    expect(topics.map((topic) => [topic.name, ...errorsIn(topic)])).toEqual([
      ['fresh'],
      ...names.slice(1, 4).map((name) => [name, 'TOPIC_AUTHORIZATION_FAILED']),
      ['bad name', 'INVALID_TOPIC_EXCEPTION'],
    ]);
    expect(refusedIn(events).at(-1)).toBe('foreign topic dotted.name');
    const resources = [
      { resourceType: 2, resourceName: 'fresh' },
      { resourceType: 4, resourceName: '1' },
    ];
    const { results } = await user.ask('DescribeConfigs', { resources });
    expect(results.map(errorsIn)).toEqual([[], ['CLUSTER_AUTHORIZATION_FAILED']]);
    const many = await user.ask('CreateTopics', { topics: [{ name: 'many', numPartitions: 1000 }] });
    const grown = await user.ask('CreatePartitions', { topics: [{ name: 'fresh', count: 1001 }] });
    expect([many, grown].map(errorsIn)).toEqual([['POLICY_VIOLATION'], ['POLICY_VIOLATION']]);
  });

  it('reports topic and record events', async () => {
    const { port, user, events } = await forwardingPort((await testCluster()).address);
    const { topicId, leaders } = await user.topic('orders', true);
    const { producerId, producerEpoch } = await settled(() => user.ask('InitProducerId', { transactionalId: null }));
    const first = recordsOf('first', { producerId, producerEpoch, baseSequence: 0 });
    await user.produce('orders', first);
    await user.produce('orders', first, { version: 13 });
    await user.produce('orders', recordsOf('second'), { version: 3 });
    const partitions = [{ fetchOffset: 1, partitionMaxBytes: 1000 }];
    const fetched = await user.askAt(leaders[0]!, 'Fetch', { sessionEpoch: 0, topics: [{ topicId, partitions }] });
    const [batch] = await decodeBatches(fetched.responses[0]!.partitions[0]!.records!, 1000);
    expect([fetched.sessionId, bytesToText(batch!.records[0]!.value!)]).toEqual([0, 'second']);
    const requests = requestsOnTopic('orders', topicId, '');
    await user.askAt(leaders[0]!, 'DeleteRecords', requests.DeleteRecords!);
    await user.ask('CreatePartitions', requests.CreatePartitions!);
    await user.ask('CreateTopics', { ...requestsOnTopic('tried', '', '').CreateTopics, validateOnly: true }, 2);
    const deleted = await user.ask('DeleteTopics', requests.DeleteTopics!, 1);
    expect(deleted.responses).toMatchObject([{ name: 'orders', errorCode: 0 }]);
    expect(errorsIn(await user.ask('Produce', requests.Produce!, 7))).toEqual(['UNKNOWN_TOPIC_OR_PARTITION']);
    expect(linesOf(events)).toEqual([
      'topic-created app orders 1',
      'appended orders 0 0 first',
      'batch-repeated app orders 0 0',
      'appended orders 0 1 second',
      'log-start-moved orders 0 0 2 delete-records',
      'partitions-added orders 1 5',
      'topic-deleted app orders',
    ]);
    expect(await port.close()).toEqual({ removed: nothing, left: nothing });
  });

  it('reports group events, and removes the group and its members during cleanup', async () => {
    const { address } = await testCluster();
    const other = new KafkaUser(address);
    const before = await other.state();
    const { port, cluster, user, events } = await forwardingPort(address);
    const second = new KafkaUser(port.address, 'second');
    await user.create('paid');
    const alone = await user.join('billing');
    await user.sync('billing', alone);
    for (const offset of [1, 2])
      await user.commit('billing', 'paid', offset, { memberId: alone.memberId, generationIdOrMemberEpoch: 1 });
    const joining = second.join('billing');
    const coordinator = await user.coordinatorOf('billing');
    const beat = () => user.askAt(coordinator, 'Heartbeat', { ...alone, groupId: 'billing' });
    await vi.waitFor(async () => expect(errorsIn(await beat())).toEqual(['REBALANCE_IN_PROGRESS']), 10_000);
    const [leader, follower] = await Promise.all([user.join('billing', alone.memberId), joining]);
    await user.sync('billing', {
      ...leader,
      members: [leader, follower].map((member) => ({ ...leader.members[0]!, ...member })),
    });
    expect(cluster.members().map(({ clientId }) => clientId)).toEqual(['app', 'second']);
    await cluster.expire(cluster.members()[0]!);
    expect(errorsIn(await beat())).toEqual(['UNKNOWN_MEMBER_ID']);
    await second.askAt(coordinator, 'LeaveGroup', { groupId: 'billing', memberId: follower.memberId }, 1);
    const lines = linesOf(events);
    // The two replies of a join phase arrive in any order.
    expect(lines.filter((line) => !line.startsWith('CompletingRebalance 2'))).toEqual([
      'topic-created app paid 1',
      'member-joined billing app',
      'CompletingRebalance 1 app[]',
      'Stable 1 app[0]',
      'offset-committed app billing paid 0 null 1',
      'offset-committed app billing paid 0 1 2',
      'member-joined billing second',
      'Stable 2 app[0] second[1]',
      'member-removed billing session-timeout app',
      'PreparingRebalance 2 second[1]',
      'member-removed billing left second',
      'Empty 3',
    ]);
    await user.sync('billing', await user.join('billing'));
    // The port has not seen the id of this member, which waits for the first one to join again.
    second.askAt(coordinator, 'JoinGroup', requestsOnGroup('billing', '', '', '').JoinGroup!, 3).catch(() => {});
    await vi.waitFor(async () => {
      const { groups } = await user.askAt(coordinator, 'DescribeGroups', { groups: ['billing'] });
      expect(groups[0]!.members).toHaveLength(2);
    }, 10_000);
    expect(await port.close()).toEqual({ removed: { topics: ['paid'], groups: ['billing'] }, left: nothing });
    await vi.waitFor(async () => expect(await other.state()).toEqual(before), 10_000);
  });

  it('does not touch a topic that a third party recreated, or groups that a third party now shares', async () => {
    const { address } = await testCluster();
    const other = new KafkaUser(address, 'other');
    const { port, user } = await forwardingPort(address);
    const { topicId } = await user.create('taken');
    await user.create('mine');
    for (const group of ['joined', 'shared']) await user.commit(group, 'mine', 0);
    const failed = { ...requestsOnGroup('failed', '', '', '').JoinGroup, sessionTimeoutMs: 1 };
    const rejection = await user.askAt(await user.coordinatorOf('failed'), 'JoinGroup', failed);
    expect(errorsIn(rejection)).toEqual(['INVALID_SESSION_TIMEOUT']);
    await other.ask('DeleteTopics', { timeoutMs: 5000, topics: [{ topicId }] });
    await other.create('taken');
    await vi.waitFor(async () => expect((await other.topic('taken')).topicId).not.toBe(topicId), 10_000);
    await other.produce('taken', recordsOf('kept'));
    await other.sync('joined', await other.join('joined'));
    await other.commit('failed', 'mine', 0);
    await other.create('theirs');
    await other.commit('shared', 'theirs', 0);
    const before = await other.state();
    const { Produce, DeleteRecords, CreatePartitions, DeleteTopics } = requestsOnTopic('taken', topicId, '');
    for (const broker of (await user.ask('Metadata', { topics: [] })).brokers)
      expect(errorsIn(await user.askAt(broker, 'Produce', Produce!, 7))).toHaveLength(1);
    const replies = [
      await user.ask('DeleteRecords', DeleteRecords!),
      await user.ask('CreatePartitions', CreatePartitions!),
      await user.ask('DeleteTopics', DeleteTopics!, 5),
    ];
    expect(errorsIn(replies)).toEqual(['TOPIC_AUTHORIZATION_FAILED']);
    expect(await port.close()).toEqual({
      removed: { topics: ['mine'], groups: [] },
      left: { topics: [], groups: ['joined', 'shared'] },
    });
    const after = await vi.waitFor(async () => {
      const { topics } = await other.ask('Metadata', { topics: null });
      expect(topics.map(({ name }) => name)).not.toContain('mine');
      return other.state();
    }, 10_000);
    expect({ ...after.topics, mine: before.topics.mine }).toEqual(before.topics);
    expect(Object.keys(after.groups).sort()).toEqual(Object.keys(before.groups).sort());
  });
}

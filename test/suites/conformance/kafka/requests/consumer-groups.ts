// The consumer group protocol (KIP-848).

import type { Interview } from './interview.ts';

const api = 'ConsumerGroupHeartbeat';

function joinOf(groupId: string, memberId: string, fields: object = {}) {
  const subscription = { subscribedTopicNames: ['epochs'], topicPartitions: [] };
  return { groupId, memberId, memberEpoch: 0, rebalanceTimeoutMs: 60_000, ...subscription, ...fields };
}

export async function consumerGroups(broker: Interview): Promise<void> {
  const topicId = await broker.createTopic('epochs', 2);
  await invalidRequests(broker);
  await reconciliation(broker, topicId);
  await staticMembers(broker);
  await patterns(broker);
  await protocolChanges(broker);
}

async function invalidRequests(broker: Interview): Promise<void> {
  await broker.askInAll('no member id', api, (version) => joinOf(`anonymous-${version}`, ''));
  const wrong = {
    'no group id': { groupId: '' },
    'an empty instance id': { instanceId: '' },
    'no rebalance timeout': { rebalanceTimeoutMs: -1 },
    'no list of partitions': { topicPartitions: null },
    'no subscription': { subscribedTopicNames: null },
    'an unknown assignor': { serverAssignor: 'sticky' },
    'an invalid epoch': { memberEpoch: -3 },
    'a static leave without an instance id': { memberEpoch: -2 },
    'an unknown group': { memberEpoch: 1 },
    'a leave from an unknown group': { memberEpoch: -1 },
    'an unknown member': { groupId: 'anonymous-0', memberEpoch: 2 },
    'an invalid pattern': { subscribedTopicRegex: '(?=a)' },
  };
  for (const [what, fields] of Object.entries(wrong)) await broker.ask(what, api, joinOf('wrong', 'a', fields));
  await broker.ask('a missing topic', api, joinOf('missing', 'a', { subscribedTopicNames: ['missing'] }));
  await broker.askInAll('an unknown group', 'ConsumerGroupDescribe', { groupIds: ['none'] });
}

async function reconciliation(broker: Interview, topicId: string): Promise<void> {
  const groupId = 'moving';
  const beat = (what: string, memberId: string, memberEpoch: number, partitions?: number[]) =>
    broker.ask(what, api, { groupId, memberId, memberEpoch, topicPartitions: partitions && [{ topicId, partitions }] });
  const commitOf = (memberId: string, epoch: number, ...indexes: number[]) => {
    const partitions = indexes.map((partitionIndex) => ({ partitionIndex, committedOffset: 1 }));
    return { groupId, memberId, generationIdOrMemberEpoch: epoch, topics: [{ name: 'epochs', topicId, partitions }] };
  };
  const commit = (what: string, ...sender: Parameters<typeof commitOf>) =>
    broker.ask(what, 'OffsetCommit', commitOf(...sender));
  const fetch = (what: string, memberId: string | null, memberEpoch: number) =>
    broker.ask(what, 'OffsetFetch', { groups: [{ groupId, memberId, memberEpoch, topics: null }] });
  const describe = (what: string) => broker.ask(what, 'ConsumerGroupDescribe', { groupIds: [groupId] });

  await broker.ask('the first member', api, joinOf(groupId, broker.alias('a', 'a'), { serverAssignor: 'range' }));
  await beat('nothing new', 'a', 2, [0, 1]);
  await broker.ask('the second member', api, joinOf(groupId, broker.alias('b', 'b')));
  await beat('the owner of a moving partition', 'a', 2);
  await describe('before the revocation');
  await beat('the new owner, too early', 'b', 3);
  await commit('a partition that is being revoked', 'a', 2, 1);
  await beat('the revocation', 'a', 2, [0]);
  await beat('the previous epoch, after a lost reply', 'a', 2, [0]);
  await beat('the previous epoch, with a revoked partition', 'a', 2, [0, 1]);
  await beat('a future epoch', 'a', 9);
  await beat('the new owner', 'b', 3);
  await broker.askInAll('a stable group', 'ConsumerGroupDescribe', { groupIds: [groupId] });
  await broker.askInAll('a member', 'OffsetCommit', commitOf('a', 3, 0));
  await commit('an older epoch, for a kept partition', 'a', 2, 0);
  await commit('an older epoch, for a moved partition', 'a', 2, 1);
  await commit('an older epoch, for both', 'a', 2, 0, 1);
  await commit('an epoch from before the assignment', 'b', 2, 1);
  await commit('a future epoch', 'a', 9, 0);
  await commit('no member', '', -1, 0);
  await fetch('a member', 'a', 3);
  await fetch('an older epoch', 'a', 2);
  await fetch('a stranger', 'c', 3);
  await fetch('no member', null, -1);
  await broker.askInAll('a consumer group', 'DescribeGroups', { groups: [groupId] });
  await broker.ask('a consumer group', 'Heartbeat', { groupId, memberId: 'a', generationId: 3 });
  await broker.ask('a consumer group with members', 'DeleteGroups', { groupsNames: [groupId] });
  const { groups } = await broker.send('ListGroups', { typesFilter: ['consumer'] });
  await broker.note(
    'ListGroups, a consumer group',
    groups.filter((group) => group.groupId === groupId),
  );
  await broker.ask('a rejoin with the same id', api, joinOf(groupId, 'b'));
  await beat('a leave', 'b', -1);
  await describe('after a leave');
  await beat('the remaining member', 'a', 3);
  await broker.ask('another subscription', api, { groupId, memberId: 'a', memberEpoch: 4, subscribedTopicNames: [] });
  await broker.ask('a member of a consumer group', 'LeaveGroup', { groupId, members: [{ memberId: 'a' }] });
  await describe('an empty group');
  await commit('an empty consumer group', '', -1, 0);
}

async function staticMembers(broker: Interview): Promise<void> {
  const member = { groupId: 'static-epochs', instanceId: 'one' };
  await broker.ask('a static member', api, joinOf(member.groupId, 'a', member));
  await broker.ask('an instance id in use', api, joinOf(member.groupId, 'b', member));
  await broker.ask('another member with that instance id', api, { ...member, memberId: 'b', memberEpoch: 2 });
  await broker.ask('an unknown instance id', api, { ...member, instanceId: 'two', memberId: 'a', memberEpoch: 2 });
  await broker.ask('a temporary leave', api, { ...member, memberId: 'a', memberEpoch: -2 });
  await broker.ask('after a temporary leave', 'ConsumerGroupDescribe', { groupIds: [member.groupId] });
  await broker.ask('the successor', api, joinOf(member.groupId, 'b', member));
  await broker.ask('a static member leaves for good', api, { ...member, memberId: 'b', memberEpoch: -1 });
}

/** Kafka resolves a pattern in the background, so only the partitions that arrive in the end are recorded. */
async function patterns(broker: Interview): Promise<void> {
  await broker.createTopic('epochs-2', 1);
  for (const [index, pattern] of ['epochs.*', 'epoch', '(?i)EPOCHS-[[:digit:]]'].entries()) {
    const groupId = `pattern-${index}`;
    let reply = await broker.send(
      api,
      joinOf(groupId, 'a', { subscribedTopicNames: [], subscribedTopicRegex: pattern }),
    );
    let { assignment } = reply;
    for (let round = 0; round < 2; round++) {
      await broker.pause();
      reply = await broker.send(api, { groupId, memberId: 'a', memberEpoch: reply.memberEpoch });
      assignment = reply.assignment ?? assignment;
    }
    await broker.note(`${api}, the pattern ${pattern}`, assignment);
  }
}

/** The recorded broker has `group.consumer.migration.policy=disabled`. */
async function protocolChanges(broker: Interview): Promise<void> {
  const groupId = 'changing';
  const protocols = [{ name: 'range', metadata: new Uint8Array(10) }];
  const classic = {
    groupId,
    sessionTimeoutMs: 60_000,
    rebalanceTimeoutMs: 60_000,
    protocolType: 'consumer',
    protocols,
  };
  const { memberId } = await broker.send('JoinGroup', classic, 3);
  await broker.ask('a classic group with members', api, joinOf(groupId, 'a'));
  await broker.ask('a classic group', 'ConsumerGroupDescribe', { groupIds: [groupId] });
  await broker.send('LeaveGroup', { groupId, members: [{ memberId }] });
  await broker.ask('an empty classic group', api, joinOf(groupId, 'a'));
  await broker.ask('a consumer group with members', 'JoinGroup', classic, 3);
  await broker.send(api, { groupId, memberId: 'a', memberEpoch: -1 });
  const { errorCode, generationId } = await broker.send('JoinGroup', classic, 3);
  await broker.note('JoinGroup, an empty consumer group', { errorCode, generationId });
}

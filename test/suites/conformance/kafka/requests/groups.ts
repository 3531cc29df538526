import { textToBytes } from '../../../../../src/servers/kafka/protocol/record-text.ts';
import { rawClient } from '../../../../support/kafka/scripted-cluster.ts';
import { type Interview, strangeId } from './interview.ts';

function joinOf(groupId: string, fields: object = {}) {
  const protocols = [{ name: 'turns', metadata: textToBytes('offer') }];
  return { groupId, sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000, protocolType: 'work', protocols, ...fields };
}

/** Makes a group with one member, which has not sent SyncGroup. */
async function joined(broker: Interview, groupId: string, fields: object = {}, version = 3) {
  const { memberId, generationId } = await broker.send('JoinGroup', joinOf(groupId, fields), version);
  return { groupId, memberId, generationId };
}

export async function groups(broker: Interview): Promise<void> {
  await members(broker);
  await observers(broker);
  await offsets(broker);
  await deletion(broker);
}

async function members(broker: Interview): Promise<void> {
  await broker.askInAll('a group', 'FindCoordinator', { key: 'g', coordinatorKeys: ['g', 'h'] });
  await broker.askInAll('a new member', 'JoinGroup', (version) => joinOf(`join-${version}`));
  await broker.askInAll('an unknown member', 'JoinGroup', joinOf('none', { memberId: 'stranger' }));
  await broker.ask('no group id', 'JoinGroup', joinOf(''));
  await broker.ask('too short a session', 'JoinGroup', joinOf('none', { sessionTimeoutMs: 1 }));
  await broker.ask('no protocols', 'JoinGroup', joinOf('bare', { protocols: [] }));
  await broker.ask('another protocol type', 'JoinGroup', joinOf('join-0', { protocolType: 'rest' }));
  await broker.ask('a static member', 'JoinGroup', joinOf('static', { groupInstanceId: 'one' }));
  await broker.askInAll('the leader', 'SyncGroup', async (version) => {
    const member = await joined(broker, `sync-${version}`);
    const assignments = [{ memberId: member.memberId, assignment: textToBytes('share') }];
    return { ...member, protocolType: 'work', protocolName: 'turns', assignments };
  });
  const member = await joined(broker, 'beating');
  await broker.askInAll('a member', 'Heartbeat', member);
  const wrong = {
    'no group id': { groupId: '' },
    'unknown group': { groupId: 'none' },
    'unknown member': { memberId: 'stranger' },
  };
  for (const [what, fields] of Object.entries({ ...wrong, 'old generation': { generationId: 0 } })) {
    await broker.ask(what, 'Heartbeat', { ...member, ...fields });
    await broker.ask(what, 'SyncGroup', { ...member, protocolType: 'work', protocolName: 'turns', ...fields });
  }
  const leaving = ({ groupId, memberId }: typeof member) => ({ groupId, memberId, members: [{ memberId }] });
  await broker.askInAll('a member', 'LeaveGroup', async (version) => leaving(await joined(broker, `leave-${version}`)));
  for (const [what, fields] of Object.entries(wrong))
    await broker.askInAll(what, 'LeaveGroup', leaving({ ...member, ...fields }));
  await broker.ask('by instance id', 'LeaveGroup', { groupId: 'static', members: [{ groupInstanceId: 'one' }] });
}

async function observers(broker: Interview): Promise<void> {
  const describe = (what: string) => broker.ask(what, 'DescribeGroups', { groups: ['seen'] });
  await broker.askInAll('unknown', 'DescribeGroups', { groups: ['seen'], includeAuthorizedOperations: true });
  await broker.ask('no group id', 'DescribeGroups', { groups: [''] });
  const member = await joined(broker, 'seen', { groupInstanceId: 'one' }, 5);
  await describe('before SyncGroup');
  await broker.send('SyncGroup', { ...member, assignments: [{ ...member, assignment: textToBytes('share') }] }, 3);
  await broker.askInAll('stable', 'DescribeGroups', { groups: ['seen'], includeAuthorizedOperations: true });
  const list = async (what: string, body: object, version?: number) => {
    const { errorCode, groups: all } = await broker.send('ListGroups', body, version);
    await broker.note(`ListGroups, ${what}`, { errorCode, groups: all.filter(({ groupId }) => groupId === 'seen') });
  };
  for (const version of [0, 3, 4, 5]) await list(`version ${version}`, {}, version);
  for (const state of ['STABLE', 'Empty', 'none']) await list(`state ${state}`, { statesFilter: [state] });
  for (const type of ['Classic', 'consumer']) await list(`type ${type}`, { typesFilter: [type] });
  const second = (await rawClient(broker.address, 'second')).ask('JoinGroup', joinOf('seen'), 3);
  while ((await broker.send('Heartbeat', member)).errorCode === 0);
  await describe('rebalancing');
  await broker.send('LeaveGroup', member, 2);
  await broker.send('LeaveGroup', { groupId: 'seen', memberId: (await second)?.memberId }, 2);
  await describe('empty');
}

async function offsets(broker: Interview): Promise<void> {
  const topic = { name: 'committed', topicId: await broker.createTopic('committed', 2) };
  const unknown = { name: 'none', topicId: strangeId };
  const commit = (groupId: string, to = topic, fields: object = {}) => ({
    groupId,
    topics: [
      {
        ...to,
        partitions: [
          { partitionIndex: 0, committedOffset: 7, committedLeaderEpoch: 0, committedMetadata: 'note', ...fields },
        ],
      },
    ],
  });
  await broker.askInAll('without a generation', 'OffsetCommit', commit('simple'));
  await broker.askInAll('unknown topic', 'OffsetCommit', commit('simple', unknown));
  await broker.askInAll('unknown group', 'OffsetCommit', {
    ...commit('none'),
    generationIdOrMemberEpoch: 1,
    memberId: 'm',
  });
  await broker.ask('unknown partition', 'OffsetCommit', commit('simple', topic, { partitionIndex: 2 }));
  await broker.ask('long metadata', 'OffsetCommit', commit('simple', topic, { committedMetadata: 'x'.repeat(4097) }));
  await broker.ask('no group id', 'OffsetCommit', commit(''));
  const read = (groupId: string, from: (typeof topic)[] | null) => {
    const topics = from?.map((topic) => ({ ...topic, partitionIndexes: [0, 1] })) ?? null;
    return { groupId, topics, groups: [{ groupId, topics }] };
  };
  await broker.askInAll('named topics', 'OffsetFetch', read('simple', [topic, unknown]));
  await broker.askInAll('all topics', 'OffsetFetch', read('simple', null), 2);
  await broker.askInAll('unknown group', 'OffsetFetch', read('none', [topic]));
  await broker.send('DeleteTopics', { topics: [{ name: topic.name }] });
  await broker.ask('after the deletion of the topic', 'OffsetFetch', read('simple', null));
}

async function deletion(broker: Interview): Promise<void> {
  await broker.createTopic('read', 1);
  const topics = [{ name: 'read', partitions: [{ partitionIndex: 0, committedOffset: 7 }] }];
  const remove = (what: string, ...groupsNames: string[]) => broker.ask(what, 'DeleteGroups', { groupsNames });
  await broker.askInAll('with offsets, and unknown', 'DeleteGroups', async () => {
    await broker.send('OffsetCommit', { groupId: 'doomed', topics }, 8);
    return { groupsNames: ['doomed', 'never'] };
  });
  await broker.ask('after the deletion of the group', 'OffsetFetch', { groupId: 'doomed', topics: null }, 7);
  await broker.ask('after the deletion of the group', 'DescribeGroups', { groups: ['doomed'] });
  const member = await joined(broker, 'busy');
  await remove('rebalancing', 'busy');
  await broker.send('SyncGroup', { ...member, assignments: [] }, 3);
  await remove('stable', 'busy');
  await broker.send('LeaveGroup', member, 2);
  await remove('empty, and named twice', 'busy', 'busy');
  await remove('the empty group id, which has an offset', '');
  await remove('the empty group id again', '');
}

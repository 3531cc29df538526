import { Group } from '../../../../src/servers/kafka/broker/group.ts';
import { findCommitError } from '../../../../src/servers/kafka/broker/requests/offset-commit.ts';
import { commitException } from '../../../../src/servers/kafka/client/exceptions.ts';
import { decodeAssignment, encodeAssignment } from '../../../../src/servers/kafka/protocol/consumer-protocol.ts';
import { noMember } from '../../../../src/servers/kafka/protocol/heartbeat.ts';
import { groupLab, groupSummary, history, pair } from './group-lab.ts';
import { answer, Lab, type Rule, topic } from './lab.ts';

/** A group without simulated clients: the test sends each request itself. */
class Wire {
  readonly lab = new Lab({ 'group.initial.rebalance.delay.ms': 0 }, 0);
  readonly answers: string[] = [];

  constructor() {
    this.lab.createTopic(topic, 2);
  }

  /** Version 3 needs no extra round for the member id. */
  join(memberId = '', groupInstanceId: string | null = null): void {
    const body = {
      groupId: 'history',
      memberId,
      groupInstanceId,
      sessionTimeoutMs: 45_000,
      rebalanceTimeoutMs: 300_000,
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: new Uint8Array() }],
    };
    this.lab.handle({ api: 'JoinGroup', apiVersion: groupInstanceId ? 9 : 3, clientId: 'c', now: 0, body }, (reply) => {
      this.answers.push(reply.errorCode ?? `joined ${reply.generationId}`);
    });
  }

  sync(memberId: string, generationId: number, assigned = new Map<string, number[]>()): void {
    const assignments = [...assigned].map(([id, partitions]) => ({
      memberId: id,
      assignment: encodeAssignment(new Map([[topic, partitions]])),
    }));
    const sender = { groupId: 'history', memberId, generationId, groupInstanceId: null };
    this.lab.link.send('SyncGroup', { ...sender, protocolType: null, protocolName: null, assignments }, 0, (reply) => {
      this.answers.push(reply.errorCode ?? `synced ${decodeAssignment(reply.assignment).get(topic) ?? ''}`);
    });
  }

  heartbeat(memberId: string, generationId: number, now = 0): string | null {
    return this.lab.link.request(
      'Heartbeat',
      { groupId: 'history', memberId, generationId, groupInstanceId: null },
      now,
    ).errorCode;
  }

  leave(memberId: string): void {
    this.lab.link.request('LeaveGroup', { groupId: 'history', members: [{ memberId, groupInstanceId: null }] });
  }

  commit(
    memberId: string,
    generationId: number,
    groupInstanceId: string | null = null,
    now = 0,
  ): readonly string[] | string {
    const member = { memberId, generationId, groupInstanceId };
    const code = answer(() => this.lab.commitOffset('history', topic, 0, 1, { member, now }));
    return code === 'accepted' ? code : [code, commitException(code, 'sync')];
  }
}

/** A single-member group in CompletingRebalance, or in Stable after its SyncGroup. */
function completing(): Wire {
  const wire = new Wire();
  wire.join();
  return wire;
}

function stable(): Wire {
  const wire = completing();
  wire.sync('c-1', 1, new Map([['c-1', [0, 1]]]));
  return wire;
}

const unknown = ['UNKNOWN_MEMBER_ID', 'CommitFailedException'];

export const offsetCommitRules: readonly Rule[] = [
  {
    rule: '1.3',
    says: 'group unknown, no generation: accepted, and a simple group comes into being',
    seen: () => {
      const wire = new Wire();
      return [groupSummary(wire.lab), wire.commit('', -1), groupSummary(wire.lab)];
    },
    expected: ['unknown', 'accepted', 'Empty 0'],
  },
  {
    rule: '1.3',
    says: 'group unknown, with a generation: GROUP_ID_NOT_FOUND',
    seen: () => new Wire().commit('c-1', 1),
    expected: ['GROUP_ID_NOT_FOUND', 'KafkaException'],
  },
  {
    rule: '1.3',
    says: 'group Dead: COORDINATOR_NOT_AVAILABLE, whoever asks',
    seen: () => {
      const group = new Group('history', 0);
      group.transitionTo('Dead', 0);
      return [-1, 1].map((generationId) => findCommitError(group, { ...noMember, generationId }));
    },
    expected: ['COORDINATOR_NOT_AVAILABLE', 'COORDINATOR_NOT_AVAILABLE'],
  },
  {
    rule: '1.3',
    says: 'no generation and the group Empty: accepted, which is how offsets are reset',
    seen: () => {
      const wire = stable();
      wire.leave('c-1');
      return [groupSummary(wire.lab), wire.commit('', -1)];
    },
    expected: ['Empty 2', 'accepted'],
  },
  {
    rule: '1.3',
    says: 'a generation and the group Empty: the member is not there any more',
    seen: () => {
      const wire = stable();
      wire.leave('c-1');
      return wire.commit('c-1', 2);
    },
    expected: unknown,
  },
  {
    rule: '1.3',
    says: 'no generation, no member id, and the group has members: UNKNOWN_MEMBER_ID',
    seen: () => [stable().commit('', -1), completing().commit('', -1)],
    expected: [unknown, unknown],
  },
  {
    rule: '1.3',
    says: 'an instance id that belongs to another member: FENCED_INSTANCE_ID, before the generation is looked at',
    seen: () => {
      const wire = new Wire();
      wire.join('', 'a');
      wire.join('', 'a');
      return [wire.commit('a-1', 1, 'a'), wire.commit('a-1', 99, 'a'), wire.commit('a-9', 1, 'nobody')];
    },
    expected: [
      ['FENCED_INSTANCE_ID', 'FencedInstanceIdException'],
      ['FENCED_INSTANCE_ID', 'FencedInstanceIdException'],
      unknown,
    ],
  },
  {
    rule: '1.3',
    says: 'a member that is not in the group: UNKNOWN_MEMBER_ID, before the generation is looked at',
    seen: () => [stable().commit('c-9', 1), stable().commit('c-9', 99)],
    expected: [unknown, unknown],
  },
  {
    rule: '1.3',
    says: 'a member of another generation, older or newer: ILLEGAL_GENERATION',
    seen: () => [stable().commit('c-1', 0), stable().commit('c-1', 2), completing().commit('c-1', 0)],
    expected: Array(3).fill(['ILLEGAL_GENERATION', 'CommitFailedException']),
  },
  {
    rule: '1.3',
    says: 'member and generation right, but the group waits for its assignment: REBALANCE_IN_PROGRESS',
    seen: () => completing().commit('c-1', 1),
    expected: ['REBALANCE_IN_PROGRESS', 'RebalanceInProgressException'],
  },
  {
    rule: '1.3',
    says: 'member and generation right, Stable or PreparingRebalance: accepted',
    seen: () => {
      const wire = stable();
      const before = [groupSummary(wire.lab), wire.commit('c-1', 1)];
      wire.join();
      return [before, [groupSummary(wire.lab), wire.commit('c-1', 1)]];
    },
    expected: [
      ['Stable 1 c-1[0,1]', 'accepted'],
      ['PreparingRebalance 1 c-1[] c-2[]', 'accepted'],
    ],
  },
  {
    rule: '1.3',
    says: 'an accepted commit renews the session; a refused one does not',
    seen: () => {
      const accepted = stable();
      accepted.commit('c-1', 1, null, 20_000);
      const refused = stable();
      refused.commit('c-1', 7, null, 20_000);
      return [accepted, refused].map(({ lab }) => lab.nextInstant(3_600_000));
    },
    expected: [65_000, 45_000],
  },
  {
    rule: '1.3',
    says: 'a leader that dies between JoinGroup and SyncGroup holds the group up until its session runs out',
    seen: () => {
      const wire = new Wire();
      wire.join();
      wire.join();
      wire.sync('c-1', 1);
      wire.join('c-1');
      const both = wire.answers.splice(0);
      wire.sync('c-2', 2);
      const held = [groupSummary(wire.lab), wire.answers.splice(0)];
      wire.lab.tick(45_000);
      return [both, held, groupSummary(wire.lab), wire.answers];
    },
    expected: [
      ['joined 1', 'REBALANCE_IN_PROGRESS', 'joined 2', 'joined 2'],
      ['CompletingRebalance 2 c-1[] c-2[]', []],
      'PreparingRebalance 2 c-2[]',
      ['REBALANCE_IN_PROGRESS'],
    ],
  },
  {
    rule: 'G3',
    says: 'a heartbeat learns of a rebalance; while the group waits for its assignment all is well',
    seen: () => {
      const wire = new Wire();
      const beat = (memberId: string, generation: number) => wire.heartbeat(memberId, generation);
      const nobody = beat('c-1', 1);
      wire.join();
      const waiting = beat('c-1', 1);
      wire.sync('c-1', 1);
      const calm = [beat('c-1', 1), beat('c-1', 0), beat('c-9', 1)];
      wire.join();
      const news = [beat('c-1', 1), beat('c-1', 0)];
      return [nobody, waiting, calm, news];
    },
    expected: [
      'UNKNOWN_MEMBER_ID',
      null,
      [null, 'ILLEGAL_GENERATION', 'UNKNOWN_MEMBER_ID'],
      ['REBALANCE_IN_PROGRESS', 'ILLEGAL_GENERATION'],
    ],
  },
  {
    rule: 'G3',
    says: 'a member that never asks for its assignment is removed by the rebalance timeout, heartbeats or not',
    seen: () => {
      const wire = stable();
      wire.join();
      wire.join('c-1');
      wire.sync('c-1', 2);
      for (let now = 30_000; now < 300_000; now += 30_000) {
        wire.lab.tick(now);
        for (const memberId of ['c-1', 'c-2']) wire.heartbeat(memberId, 2, now);
      }
      const before = groupSummary(wire.lab);
      history(wire.lab);
      wire.lab.tick(300_000);
      return [before, history(wire.lab)];
    },
    expected: ['Stable 2 c-1[] c-2[]', ['300000 c-2 sync-timeout', '300000 PreparingRebalance 2']],
  },
  {
    rule: 'G3',
    says: 'a follower of a Stable group that joins again gets the answer that it had, and nobody rebalances',
    seen: () => {
      const wire = stable();
      wire.join();
      wire.join('c-1');
      wire.sync('c-1', 2, new Map([['c-2', [0, 1]]]));
      wire.sync('c-2', 2);
      wire.answers.length = 0;
      wire.join('c-2');
      wire.sync('c-2', 2);
      return [wire.answers, groupSummary(wire.lab)];
    },
    expected: [['joined 2', 'synced 0,1'], 'Stable 2 c-1[] c-2[0,1]'],
  },
  {
    rule: 'G3',
    says: 'with other metadata it makes the group rebalance: a Java client sends its generation with it',
    seen: () => {
      const lab = groupLab(2);
      const [, two] = pair(lab);
      two.handleCommitError(two.prepareCommit(1, 0), 'sync', 'REBALANCE_IN_PROGRESS');
      two.poll(0);
      return [groupSummary(lab), history(lab)];
    },
    expected: ['PreparingRebalance 2 one-1[] two-2[]', ['0 PreparingRebalance 2']],
  },
];

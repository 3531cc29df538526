import { assignRanges } from '../../../../src/servers/kafka/consumer/assignors/range.ts';
import { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import { eventsOf, groupLab, groupSummary, history, member, pair, rejoin } from './group-lab.ts';
import { answer, type Rule, readMany, rejection, topic } from './lab.ts';

const second = 1000;

export const groupRules: readonly Rule[] = [
  {
    rule: 'G1',
    says: 'each completed join phase is one generation more, also when the group becomes Empty',
    seen: () => {
      const lab = groupLab(2);
      const one = member(lab, 'one');
      const two = member(lab, 'two');
      one.poll(0);
      const alone = groupSummary(lab);
      two.poll(0);
      rejoin(one, 0);
      const both = groupSummary(lab);
      two.close(0);
      rejoin(one, 0);
      const again = groupSummary(lab);
      one.close(0);
      return [alone, both, again, groupSummary(lab)];
    },
    expected: ['Stable 1 one-1[0,1]', 'Stable 2 one-1[0] two-2[1]', 'Stable 3 one-1[0,1]', 'Empty 4'],
  },
  {
    rule: 'G1',
    says: 'a rebalance goes through PreparingRebalance, CompletingRebalance and Stable',
    seen: () => {
      const lab = groupLab(2);
      member(lab, 'one').poll(0);
      return history(lab);
    },
    expected: ['0 one-1 joined', '0 PreparingRebalance 0', '0 CompletingRebalance 1', '0 Stable 1'],
  },
  {
    rule: 'G2',
    says: 'the first rebalance of an empty group waits 3 s, and whoever comes in the meantime extends it by as much',
    seen: () => {
      const lab = groupLab(2, 0, { 'group.initial.rebalance.delay.ms': 3 * second });
      const one = member(lab, 'one');
      const two = member(lab, 'two');
      one.poll(0);
      const due = [lab.nextInstant(60 * second)];
      lab.tick(2 * second);
      two.poll(2 * second);
      due.push(lab.nextInstant(60 * second));
      lab.tick(3 * second);
      due.push(lab.nextInstant(60 * second));
      lab.tick(6 * second);
      return [due, history(lab), one.assignment(), two.assignment()];
    },
    expected: [
      [3000, 3000, 6000],
      ['0 one-1 joined', '0 PreparingRebalance 0', '2000 two-2 joined', '6000 CompletingRebalance 1', '6000 Stable 1'],
      [0],
      [1],
    ],
  },
  {
    rule: 'G2',
    says: 'the wait is never extended beyond the rebalance timeout',
    seen: () => {
      const lab = groupLab(1, 0, { 'group.initial.rebalance.delay.ms': 3 * second });
      for (let number = 0; number < 4; number++) {
        member(lab, `c${number}`, { 'max.poll.interval.ms': 7 * second }).poll(number * 2 * second);
        lab.tick((number + 1) * 2 * second);
      }
      return history(lab).at(-1);
    },
    expected: '7000 Stable 1',
  },
  {
    rule: 'G3',
    says: 'a rebalance waits for the members that are there, and each learns of it by its next heartbeat, at no poll before',
    seen: () => {
      const lab = groupLab(2);
      const one = member(lab, 'one');
      const two = member(lab, 'two');
      one.poll(0);
      lab.tick(10 * second);
      two.poll(10 * second);
      one.poll(11 * second);
      const waiting = [groupSummary(lab), one.assignment(), two.assignment(), two.membershipState];
      lab.tick(12 * second);
      const told = groupSummary(lab);
      one.poll(12_500);
      return [waiting, told, history(lab).at(-1), groupSummary(lab), eventsOf(one), eventsOf(two)];
    },
    expected: [
      ['PreparingRebalance 1 one-1[] two-2[]', [0, 1], [], 'joining'],
      'PreparingRebalance 1 one-1[] two-2[]',
      '12500 Stable 2',
      'Stable 2 one-1[0] two-2[1]',
      ['assigned 0,1 in 1', 'revoked 0,1', 'assigned 0 in 2'],
      ['assigned 1 in 2'],
    ],
  },
  {
    rule: 'G3',
    says: 'a member that has not rejoined yet may still commit, for the broker takes commits in PreparingRebalance',
    seen: () => {
      const lab = groupLab(2, 3);
      const one = member(lab, 'one');
      one.poll(0);
      readMany(one, 0);
      member(lab, 'two').poll(10 * second);
      const before = [groupSummary(lab), rejection(() => one.commit(1, 2, 11 * second))];
      one.poll(12 * second);
      return [before, lab.committed('history', topic, 1)];
    },
    expected: [['PreparingRebalance 1 one-1[] two-2[]', 'accepted'], 2],
  },
  {
    rule: 'G3',
    says: 'a member that waits in poll learns of the rebalance by its next heartbeat and rejoins at once',
    seen: () => {
      const lab = groupLab(2);
      const one = member(lab, 'one');
      one.poll(0);
      one.waitInPoll();
      lab.tick(10 * second);
      member(lab, 'two').poll(10 * second);
      const due = lab.nextInstant(60 * second);
      lab.tick(12 * second);
      return [due, groupSummary(lab)];
    },
    expected: [12_000, 'Stable 2 one-1[0] two-2[1]'],
  },
  {
    rule: 'G3',
    says: 'a dynamic member that has not rejoined by the rebalance timeout is removed, and is a zombie',
    seen: () => {
      const lab = groupLab(2);
      const [one, two] = pair(lab, { 'max.poll.interval.ms': 30 * second });
      lab.tick(10 * second);
      two.freeze(10 * second);
      member(lab, 'three', { 'max.poll.interval.ms': 30 * second }).poll(12 * second);
      one.poll(12 * second);
      one.waitInPoll();
      lab.tick(60 * second);
      two.thaw(60 * second);
      return [history(lab), groupSummary(lab), rejection(() => two.commit(1, 1, 60 * second))];
    },
    expected: [
      [
        '12000 three-3 joined',
        '12000 PreparingRebalance 2',
        '42000 two-2 rebalance-timeout',
        '42000 CompletingRebalance 3',
        '42000 Stable 3',
      ],
      'Stable 3 one-1[0] three-3[1]',
      ['UNKNOWN_MEMBER_ID', 'CommitFailedException'],
    ],
  },
  {
    rule: 'G4',
    says: 'heartbeats keep a member for ever; after its death the session runs from the last one',
    seen: () => {
      const lab = groupLab(2);
      const [one, two] = pair(lab);
      one.waitInPoll();
      two.waitInPoll();
      lab.tick(3600 * second);
      const alive = [groupSummary(lab), lab.nextInstant(86_400 * second)];
      two.crash(3601 * second);
      const due = lab.nextInstant(86_400 * second);
      lab.tick(3700 * second);
      return [alive, due, history(lab), groupSummary(lab)];
    },
    expected: [
      ['Stable 2 one-1[0] two-2[1]', null],
      3_645_000,
      [
        '3645000 two-2 session-timeout',
        '3645000 PreparingRebalance 2',
        '3648000 CompletingRebalance 3',
        '3648000 Stable 3',
      ],
      'Stable 3 one-1[0,1]',
    ],
  },
  {
    rule: 'G4',
    says: 'a poll renews no session: only the heartbeats of the rhythm count, and the commits',
    seen: () =>
      [false, true].map((commits) => {
        const lab = groupLab(1, 1);
        const one = member(lab, 'one');
        one.poll(0);
        lab.tick(10 * second);
        one.poll(10 * second);
        if (commits) one.commit(0, 1, 10 * second);
        one.crash(10_500);
        lab.tick(60 * second);
        return history(lab).find((line) => line.includes('session'));
      }),
    expected: ['54000 one-1 session-timeout', '55000 one-1 session-timeout'],
  },
  {
    rule: 'G4',
    says: 'a process that goes on after it stood still sends the heartbeat it has missed at once, and goes on from there',
    seen: () => {
      const lab = groupLab(2);
      const [one, two] = pair(lab);
      one.waitInPoll();
      two.freeze(4 * second);
      lab.tick(10_500);
      two.thaw(10_500);
      lab.tick(13 * second);
      two.crash(13 * second);
      lab.tick(80 * second);
      return history(lab)[0];
    },
    expected: '55500 two-2 session-timeout',
  },
  {
    rule: 'G4',
    says: 'a process that stands still as a whole sends no heartbeats; what it then commits, the broker refuses',
    seen: () => {
      const lab = groupLab(2, 3);
      const [one, two] = pair(lab);
      one.waitInPoll();
      two.read(1);
      two.freeze(10 * second);
      lab.tick(60 * second);
      two.thaw(60 * second);
      const evicted = history(lab)[0];
      const commit = rejection(() => two.commit(1, 1, 60 * second));
      return [evicted, groupSummary(lab), commit, rejection(() => two.commit(1, 1, 60 * second))];
    },
    expected: [
      '54000 two-2 session-timeout',
      'Stable 3 one-1[0,1]',
      ['UNKNOWN_MEMBER_ID', 'CommitFailedException'],
      ['CommitFailedException', 'CommitFailedException'],
    ],
  },
  {
    rule: 'G4',
    says: 'a session timeout outside what the broker allows is refused at the first poll',
    seen: () =>
      [5_999, 6_000, 1_800_000, 1_800_001].map((timeout) =>
        answer(() => member(groupLab(1), 'one', { 'session.timeout.ms': timeout }).poll(0)),
      ),
    expected: ['INVALID_SESSION_TIMEOUT', 'accepted', 'accepted', 'INVALID_SESSION_TIMEOUT'],
  },
  {
    rule: 'G5',
    says: 'a client that does not poll for max.poll.interval.ms leaves by itself, and works on as a zombie',
    seen: () => {
      const lab = groupLab(2, 3);
      const [one, two] = pair(lab);
      one.waitInPoll();
      two.read(1);
      const due = lab.nextInstant(3600 * second);
      lab.tick(300 * second);
      const left = [eventsOf(two), history(lab)];
      const zombie = [two.assignment(), two.read(1)?.offset, rejection(() => two.commit(1, 2, 301 * second))];
      lab.tick(303 * second);
      two.poll(304 * second);
      return [due, left, zombie, eventsOf(two), lab.committed('history', topic, 1)];
    },
    expected: [
      300_000,
      [['two-2 out: max.poll.interval.ms'], ['300000 two-2 left', '300000 PreparingRebalance 2']],
      [[1], 1, ['CommitFailedException', 'CommitFailedException']],
      ['lost 1'],
      null,
    ],
  },
  {
    rule: 'G6',
    says: 'eager: every member gives up all its partitions before it rejoins, also those that it gets back',
    seen: () => {
      const lab = groupLab(3);
      const [one, two] = pair(lab);
      member(lab, 'three').poll(0);
      rejoin(one, 0);
      rejoin(two, 0);
      return [eventsOf(one), eventsOf(two), groupSummary(lab)];
    },
    expected: [
      ['revoked 0,1', 'assigned 0 in 3'],
      ['revoked 2', 'assigned 2 in 3'],
      'Stable 3 one-1[0] two-2[2] three-3[1]',
    ],
  },
  {
    rule: 'G10',
    says: 'each partition goes to one member, and members beyond the partitions are idle',
    seen: () => {
      const lab = groupLab(1);
      pair(lab);
      return groupSummary(lab);
    },
    expected: 'Stable 2 one-1[0] two-2[]',
  },
  {
    rule: 'G10',
    says: 'ranges: the first members get one more; static members come first, by instance id, then others by member id',
    seen: () => {
      const members = [
        { memberId: 'c-1', groupInstanceId: null },
        { memberId: 'b-2', groupInstanceId: null },
        { memberId: 'z-3', groupInstanceId: 'z' },
        { memberId: 'y-4', groupInstanceId: 'y' },
      ];
      return [7, 2].map((partitions) => Object.fromEntries(assignRanges(members, partitions)));
    },
    expected: [
      { 'y-4': [0, 1], 'z-3': [2, 3], 'b-2': [4, 5], 'c-1': [6] },
      { 'y-4': [0], 'z-3': [1], 'b-2': [], 'c-1': [] },
    ],
  },
  {
    rule: 'G11',
    says: 'a record that fails blocks its partition: going on and committing past it is the only way not to see it again',
    seen: () => {
      const lab = groupLab(1, 3);
      const one = member(lab, 'one');
      one.poll(0);
      const first = readMany(one, 0).map(({ offset }) => offset);
      // Record 1 failed. No later offset may be committed while its retry is pending.
      one.commit(0, 1, 0);
      one.close(0);
      const two = member(lab, 'two');
      two.poll(0);
      const second = readMany(two, 0).map(({ offset }) => offset);
      two.commit(0, 2, 0);
      two.close(0);
      const three = member(lab, 'three');
      three.poll(0);
      return [first, second, readMany(three, 0).map(({ offset }) => offset)];
    },
    expected: [[0, 1, 2], [1, 2], [2]],
  },
  {
    rule: 'G6',
    says: 'a consumer that closes while it waits for its assignment leaves the group, and stays away',
    seen: () => {
      const lab = groupLab(1, 0, { 'group.initial.rebalance.delay.ms': 3 * second });
      const one = member(lab, 'one');
      one.poll(0);
      one.close(1 * second);
      lab.tick(60 * second);
      return [history(lab), answer(() => one.poll(60 * second))];
    },
    expected: [
      ['0 one-1 joined', '0 PreparingRebalance 0', '1000 one-1 left', '3000 Empty 1'],
      'IllegalStateException',
    ],
  },
  {
    rule: 'G6',
    says: 'a leader that dies while the others have yet to rejoin holds the group up until its session runs out',
    seen: () => {
      const lab = groupLab(2, 0, { 'group.initial.rebalance.delay.ms': 3 * second });
      const one = member(lab, 'one');
      const two = member(lab, 'two');
      one.poll(0);
      two.poll(0);
      one.crash(1 * second);
      lab.tick(10 * second);
      const held = [groupSummary(lab), two.membershipState, rejection(() => two.commit(0, 0, 10 * second))];
      history(lab);
      lab.tick(60 * second);
      return [held, history(lab), two.assignment()];
    },
    expected: [
      [
        'CompletingRebalance 1 one-1[] two-2[]',
        'syncing',
        ['RebalanceInProgressException', 'RebalanceInProgressException'],
      ],
      ['51000 one-1 session-timeout', '51000 PreparingRebalance 1', '51000 CompletingRebalance 2', '51000 Stable 2'],
      [0, 1],
    ],
  },
  {
    rule: 'G6',
    says: 'a group reads several topics: the leader divides each among the members that subscribe to it',
    seen: () => {
      const lab = groupLab(2);
      lab.createTopic('other', 3);
      const [one, two] = pair(lab);
      const third = new Consumer(lab, { group: 'history', topics: ['other'], partitions: null, reset: 'latest' });
      third.start(0);
      third.poll(0);
      rejoin(one, 0);
      rejoin(two, 0);
      return [one, two, third].map((consumer) => consumer.assignment());
    },
    expected: [[0], [1], [0, 1, 2]],
  },
  {
    rule: 'L11',
    says: 'a group gets new partitions when its leader looks again, after metadata.max.age.ms',
    seen: () => {
      const lab = groupLab(2);
      const [one, two] = pair(lab);
      lab.admin.createPartitions(topic, 4, 10 * second);
      one.poll(299 * second);
      const before = groupSummary(lab);
      two.poll(299 * second);
      one.poll(300 * second);
      two.poll(301 * second);
      return [before, groupSummary(lab)];
    },
    expected: ['Stable 2 one-1[0] two-2[1]', 'Stable 3 one-1[0,1] two-2[2,3]'],
  },
];

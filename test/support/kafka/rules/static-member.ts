import type { ConsumerOverrides } from '../../../../src/servers/kafka/config/client-config.ts';
import { eventsOf, groupLab, groupSummary, history, member, pair, rejoin } from './group-lab.ts';
import { type Rule, rejection } from './lab.ts';

const second = 1000;

/** Two static members, of which `a` leads, in generation 2. */
function staticPair(records = 0, config: ConsumerOverrides = {}) {
  const lab = groupLab(2, records);
  const a = member(lab, 'one', { ...config, 'group.instance.id': 'a' });
  const b = member(lab, 'two', { ...config, 'group.instance.id': 'b' });
  a.poll(0);
  b.poll(0);
  rejoin(a, 0);
  lab.broker.takeEvents();
  for (const consumer of [a, b]) {
    consumer.waitInPoll();
    consumer.takeEvents();
  }
  return { lab, a, b };
}

export const staticMemberRules: readonly Rule[] = [
  ...(['a', 'b'] as const).map((instance) => ({
    rule: 'G7',
    says: `the static ${instance === 'a' ? 'leader' : 'follower'} restarts within its session without a rebalance, as a new member with what it had`,
    seen: () => {
      const { lab, a, b } = staticPair();
      (instance === 'a' ? a : b).close(10 * second);
      const closed = [history(lab), groupSummary(lab)];
      lab.tick(30 * second);
      const next = member(lab, 'again', { 'group.instance.id': instance });
      next.poll(30 * second);
      return [closed, history(lab), next.assignment(), lab.broker.groups()[0]?.leader];
    },
    expected: [
      [[], 'Stable 2 a-1[0] b-2[1]'],
      [`30000 ${instance}-${instance === 'a' ? 1 : 2} fenced`, `30000 ${instance}-3 joined`, '30000 Stable 2'],
      [instance === 'a' ? 0 : 1],
      instance === 'a' ? 'a-3' : 'a-1',
    ],
  })),
  {
    rule: 'G7',
    says: 'a static member that does not come back within its session is removed, and the group rebalances',
    seen: () => {
      const { lab, b } = staticPair();
      b.close(10 * second);
      lab.tick(60 * second);
      return [history(lab), groupSummary(lab)];
    },
    expected: [
      ['54000 b-2 session-timeout', '54000 PreparingRebalance 2', '57000 CompletingRebalance 3', '57000 Stable 3'],
      'Stable 3 a-1[0,1]',
    ],
  },
  {
    rule: 'G7',
    says: 'a second living instance fences the first, which takes its place back with the poll after next, and so on',
    seen: () => {
      const { lab, b } = staticPair(3);
      const twin = member(lab, 'twin', { 'group.instance.id': 'b' });
      lab.tick(10 * second);
      twin.poll(10 * second);
      b.read(1);
      const commit = rejection(() => b.commit(1, 1, 11 * second));
      const polls = [b, b, twin, twin, b].map((consumer, index) => {
        const now = (12 + 3 * index) * second;
        lab.tick(now);
        return [rejection(() => consumer.poll(now)), groupSummary(lab)].flat().join(' ');
      });
      return [commit, polls];
    },
    expected: [
      ['FENCED_INSTANCE_ID', 'FencedInstanceIdException'],
      [
        'FENCED_INSTANCE_ID FencedInstanceIdException Stable 2 a-1[0] b-3[1]',
        'accepted Stable 2 a-1[0] b-4[1]',
        'FENCED_INSTANCE_ID FencedInstanceIdException Stable 2 a-1[0] b-4[1]',
        'accepted Stable 2 a-1[0] b-5[1]',
        'FENCED_INSTANCE_ID FencedInstanceIdException Stable 2 a-1[0] b-5[1]',
      ],
    ],
  },
  {
    rule: 'G7',
    says: 'a member that is fenced while it joins keeps its member id, and is refused at every poll',
    seen: () => {
      const lab = groupLab(1);
      const first = member(lab, 'one', { 'group.instance.id': 'a' });
      const other = member(lab, 'two');
      other.poll(0);
      first.poll(0);
      member(lab, 'twin', { 'group.instance.id': 'a' }).poll(0);
      return [1, 2, 3].map(() => rejection(() => first.poll(0)));
    },
    expected: Array(3).fill(['FENCED_INSTANCE_ID', 'FencedInstanceIdException']),
  },
  {
    rule: 'G7',
    says: 'a static member that does not poll in time does not leave: it only stops its heartbeats',
    seen: () => {
      const lab = groupLab(2);
      const [one, two] = pair(lab, { 'max.poll.interval.ms': 60 * second });
      const late = member(lab, 'late', { 'group.instance.id': 's', 'max.poll.interval.ms': 60 * second });
      late.poll(0);
      for (const consumer of [one, two]) {
        rejoin(consumer, 0);
        consumer.waitInPoll();
      }
      lab.broker.takeEvents();
      lab.tick(60 * second);
      const still = [history(lab), eventsOf(late).at(-1), rejection(() => late.commit(0, 0, 60 * second))];
      lab.tick(105 * second);
      return [still, history(lab)[0]];
    },
    expected: [
      [[], 's-3 out: max.poll.interval.ms', ['CommitFailedException', 'CommitFailedException']],
      '105000 s-3 session-timeout',
    ],
  },
  {
    rule: 'G7',
    says: 'a static member that is away still gets its partitions when the others rebalance',
    seen: () => {
      const inTime = { 'max.poll.interval.ms': 20 * second };
      const { lab, b } = staticPair(0, inTime);
      b.close(1 * second);
      lab.tick(2 * second);
      member(lab, 'three', inTime).poll(2 * second);
      lab.tick(22 * second);
      return [history(lab), groupSummary(lab)];
    },
    expected: [
      ['2000 three-3 joined', '2000 PreparingRebalance 2', '22000 CompletingRebalance 3', '22000 Stable 3'],
      'Stable 3 a-1[0] b-2[1] three-3[]',
    ],
  },
  {
    rule: 'G7',
    says: 'a static member that stands still over a rebalance is still in the group, in an old generation',
    seen: () => {
      const inTime = { 'max.poll.interval.ms': 20 * second };
      const { lab, b } = staticPair(3, inTime);
      b.read(1);
      lab.tick(1 * second);
      b.freeze(1 * second);
      member(lab, 'three', inTime).poll(2 * second);
      lab.tick(22 * second);
      b.thaw(22 * second);
      const commit = rejection(() => b.commit(1, 1, 22 * second));
      b.poll(22 * second);
      return [groupSummary(lab), commit, b.assignment(), eventsOf(b)];
    },
    expected: [
      'Stable 3 a-1[0] b-2[1] three-3[]',
      ['ILLEGAL_GENERATION', 'CommitFailedException'],
      [1],
      ['b-2 out: ILLEGAL_GENERATION', 'lost 1', 'assigned 1 in 3'],
    ],
  },
];

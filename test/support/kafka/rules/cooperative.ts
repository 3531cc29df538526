import { partitionName } from '../../../../src/servers/kafka/client/topic-partition.ts';
import type { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import { eventsOf, groupLab, groupSummary, history, member, pair, rejoin } from './group-lab.ts';
import { answer, type Lab, labWith, type Rule, reader, topic } from './lab.ts';

const cooperative = { 'partition.assignment.strategy': 'cooperative-sticky' };

/** Two cooperative members, of which the first has partitions 0 and 1 and the second 2. Each has two records. */
function settled(): [Lab, Consumer, Consumer] {
  const lab = groupLab(3, 2);
  const [one, two] = pair(lab, cooperative);
  rejoin(two, 0);
  for (const consumer of [one, two]) consumer.takeEvents();
  lab.broker.takeEvents();
  return [lab, one, two];
}

/** Covers intermediate rebalance states, which the recordings cannot capture reliably. */
export const cooperativeRules: readonly Rule[] = [
  {
    rule: 'G13',
    says: 'a pause of several partitions stops at the first one that is not assigned',
    seen: () => {
      const consumer = reader(labWith(1, 1, 1), { partitions: [0, 2] });
      const partitions = [0, 1, 2].map((partition) => ({ topic, partition }));
      return [answer(() => consumer.pause(partitions)), consumer.paused()];
    },
    expected: ['IllegalStateException', [0]],
  },
  {
    rule: 'G15',
    says: 'a member that takes records after its JoinGroup sends no heartbeats, and its session can expire',
    seen: () => {
      const [lab, one, two] = settled();
      rejoin(two, 0);
      two.read(2);
      rejoin(one, 0);
      one.waitInPoll();
      lab.tick(50_000);
      const removed = history(lab).filter((line) => line.includes('session'));
      two.poll(50_000);
      return [removed, eventsOf(two)];
    },
    expected: [['45000 two-2 session-timeout'], ['two-2 out: UNKNOWN_MEMBER_ID', 'lost 2']],
  },
  {
    rule: 'G17',
    says: 'a member that takes records after its SyncGroup can commit again, and takes its assignment at the next poll',
    seen: () => {
      const lab = groupLab(2, 2);
      const leader = member(lab, 'a', cooperative);
      const owner = member(lab, 'b', cooperative);
      leader.poll(0);
      owner.poll(0);
      rejoin(leader, 0);
      rejoin(owner, 0);
      rejoin(leader, 0);
      leader.freeze(0);
      rejoin(owner, 0);
      owner.takeEvents();
      owner.read(1);
      const syncing = answer(() => owner.commit(1, 1, 0));
      leader.thaw(0);
      const stable = [answer(() => owner.commit(1, 1, 0)), eventsOf(owner), owner.groupMetadata().generationId];
      owner.poll(0);
      return [syncing, stable, eventsOf(owner), groupSummary(lab)];
    },
    expected: ['RebalanceInProgressException', ['accepted', [], 3], ['assigned 1 in 4'], 'Stable 4 a-1[0] b-2[1]'],
  },
  {
    rule: 'G18',
    says: 'a consumer takes its topics in turn, and a manual assignment has each number where it exists',
    seen: () => {
      const lab = labWith(2, 2);
      lab.createTopic('retry', 1);
      const consumer = reader(lab, { topics: ['retry', topic], partitions: [0, 1], reset: 'earliest' });
      consumer.read(0, topic);
      return [consumer.assigned().map(partitionName), consumer.readyPartitions(0).map(partitionName)];
    },
    expected: [
      ['retry-0', `${topic}-0`, `${topic}-1`],
      [`${topic}-1`, `${topic}-0`],
    ],
  },
];

import { parseIsoDuration } from '../../../../src/common/base/time.ts';
import { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import { parseOffsetReset } from '../../../../src/servers/kafka/consumer/offset-reset.ts';
import { eventsOf, groupLab, groupSummary, member, pair, rejoin } from './group-lab.ts';
import { answer, append, Lab, labWith, newRecord, type Rule, reader, readMany, topic, write } from './lab.ts';

const second = 1000;
const minute = 60 * second;
const day = 1440 * minute;

/** A consumer that is assigned partition 0 and auto-commits every 5 s. */
function autoCommitting(lab: Lab): Consumer {
  const consumer = new Consumer(lab, { group: 'history', topics: [topic], partitions: [0], reset: 'earliest' });
  consumer.start(0);
  return consumer;
}

const committed = (lab: Lab, partition = 0) => lab.committed('history', topic, partition);

export const clientCommitRules: readonly Rule[] = [
  {
    rule: 'C5',
    says: 'by_duration goes to the first record that is no older, and takes no position where all are older',
    seen: () => {
      const lab = labWith(0);
      for (const timestamp of [0, 3000, 1000, 4000]) write(lab.partition(topic, 0), newRecord(), timestamp);
      return (['PT7.5S', 'PT7S', 'PT6S', 'PT1S', 'P1D'] as const).map((duration) => {
        const consumer = new Consumer(lab, {
          group: 'history',
          topics: [topic],
          partitions: [0],
          reset: `by_duration:${duration}` as const,
        });
        consumer.start(10 * second);
        return consumer.position(0);
      });
    },
    expected: [1, 1, 3, null, 0],
  },
  {
    rule: 'C5',
    says: 'it looks again every 30 s while it polls, so that a new record comes late, or never if it is too old by then',
    seen: () =>
      (['PT40S', 'PT10S'] as const).map((duration) => {
        const lab = labWith(0);
        append(lab, 0);
        const consumer = new Consumer(lab, {
          group: 'history',
          topics: [topic],
          partitions: [0],
          reset: `by_duration:${duration}` as const,
        });
        consumer.start(0);
        lab.tick(50 * second);
        const values = [50, 55, 79, 80, 110].map((at) => {
          lab.tick(at * second);
          if (at === 55) write(lab.partition(topic, 0), newRecord({ value: 'late' }), 55 * second);
          consumer.poll(at * second);
          const read = readMany(consumer, at * second).map(({ value }) => value);
          consumer.waitInPoll();
          return read;
        });
        return values.flat().length === 0 ? 'never' : values.findIndex((read) => read.length > 0);
      }),
    expected: [3, 'never'],
  },
  {
    rule: 'C5',
    says: 'by_duration takes ISO 8601 durations as Java reads them, and refuses negative ones',
    seen: () => [
      ['PT1H', 'P1DT2H3M4.5S', 'pt0s', '-PT1S', 'PT-5M'].map(parseIsoDuration),
      ['P', 'PT', '1h', 'P1M', 'PT1', ''].map(parseIsoDuration),
      ['by_duration:PT1H', 'by_duration:-PT1H', 'by_duration:', 'by_duration', 'smallest'].map((policy) =>
        answer(() => parseOffsetReset(policy)),
      ),
    ],
    expected: [
      [3_600_000, 93_784_500, 0, -1000, -300_000],
      Array(6).fill(null),
      ['accepted', 'ConfigException', 'ConfigException', 'ConfigException', 'ConfigException'],
    ],
  },
  {
    rule: 'C9',
    says: 'a member of the current generation can overwrite the commit of a partition that another one owns',
    seen: () => {
      const lab = groupLab(2, 3);
      const [one, two] = pair(lab);
      readMany(two, 0);
      two.commit(1, 3, 0);
      const before = [groupSummary(lab), committed(lab, 1)];
      one.commit(1, 0, 0);
      const overwritten = lab.take('offset-committed').at(-1)?.previous;
      return [before, overwritten, committed(lab, 1), two.position(1)];
    },
    expected: [['Stable 2 one-1[0] two-2[1]', 3], 3, 0, 3],
  },
  {
    rule: 'C11',
    says: 'auto-commit happens inside poll, once its interval is over, and commits what the polls before returned',
    seen: () => {
      const lab = labWith(4);
      const consumer = autoCommitting(lab);
      const seen: unknown[] = [];
      for (const now of [0, 4999, 5000, 9999, 10_000]) {
        consumer.poll(now);
        seen.push([now, committed(lab), readMany(consumer, now, 1)[0]?.offset]);
      }
      return seen;
    },
    expected: [
      [0, null, 0],
      [4999, null, 1],
      [5000, 2, 2],
      [9999, 2, 3],
      [10_000, 4, undefined],
    ],
  },
  {
    rule: 'C11',
    says: 'a crash before the next poll loses no record, only the commit; work handed to another thread is lost',
    seen: () => {
      const lab = labWith(4);
      const consumer = autoCommitting(lab);
      consumer.poll(0);
      readMany(consumer, 0);
      consumer.crash(6000);
      const redelivered = [committed(lab), readMany(reader(lab, { reset: 'earliest' }), 0).length];
      const threaded = autoCommitting(lab);
      threaded.poll(0);
      readMany(threaded, 0);
      threaded.poll(5000);
      threaded.crash(5001);
      return [redelivered, [committed(lab), readMany(reader(lab, { reset: 'earliest' }), 0).length]];
    },
    expected: [
      [null, 4],
      [4, 0],
    ],
  },
  {
    rule: 'C11',
    says: 'it also commits before a rebalance and on close, and while it waits in poll',
    seen: () => {
      const lab = groupLab(2, 3);
      const [one, two] = pair(lab, { 'enable.auto.commit': true });
      readMany(one, 0, 2);
      readMany(two, 0, 2);
      two.close(1000);
      const onClose = [committed(lab, 0), committed(lab, 1)];
      rejoin(one, 1000);
      const beforeRebalance = committed(lab, 0);
      readMany(one, 1000, 1);
      one.waitInPoll();
      const due = lab.nextInstant(minute);
      lab.tick(10 * second);
      return [onClose, beforeRebalance, due, committed(lab, 1), lab.nextInstant(minute)];
    },
    expected: [[0, 2], 2, 6000, 3, null],
  },
  {
    rule: 'C11',
    says: 'a position that has not moved is committed at every interval too, which is news to nobody but renews the commit',
    seen: () => {
      const lab = labWith(1);
      const consumer = autoCommitting(lab);
      consumer.poll(0);
      consumer.read(0);
      consumer.waitInPoll();
      lab.tick(6 * day + 12 * second);
      consumer.crash(6 * day + 14 * second);
      const { offset, committedAt } = lab.broker.committed('history', topic, 0) ?? {};
      const changes = lab.take('offset-committed').filter((commit) => commit.previous !== commit.offset);
      return [
        offset,
        committedAt,
        changes.map((commit) => `committed ${commit.partition}@${commit.offset}`),
        eventsOf(consumer),
      ];
    },
    expected: [1, 6 * day + 10 * second, ['committed 0@1'], []],
  },
  {
    rule: 'C14',
    says: 'so the offsets of a consumer with assigned partitions do not expire while it polls',
    seen: () => {
      const lab = labWith(1);
      const consumer = autoCommitting(lab);
      consumer.poll(0);
      consumer.read(0);
      consumer.waitInPoll();
      lab.tick(30 * day);
      const living = committed(lab);
      consumer.crash(30 * day);
      lab.tick(37 * day);
      const dead = committed(lab);
      lab.tick(37 * day + 10 * minute);
      return [living, dead, committed(lab)];
    },
    expected: [1, null, null],
  },
  {
    rule: 'C11',
    says: 'what an interval would have committed while the process stood still is committed when it goes on',
    seen: () => {
      const lab = labWith(1);
      const consumer = autoCommitting(lab);
      consumer.poll(0);
      consumer.read(0);
      consumer.waitInPoll();
      consumer.freeze(1 * second);
      lab.tick(63 * second);
      const frozen = committed(lab);
      consumer.thaw(63 * second);
      lab.tick(64 * second);
      return [frozen, lab.broker.committed('history', topic, 0)?.committedAt];
    },
    expected: [null, 63 * second],
  },
  {
    rule: 'C11',
    says: 'the interval begins when the assignment comes, not when the consumer starts',
    seen: () => {
      const lab = groupLab(1, 3, { 'group.initial.rebalance.delay.ms': 3 * second });
      const one = member(lab, 'one', { 'enable.auto.commit': true });
      one.poll(0);
      lab.tick(3 * second);
      one.read(0);
      return [5 * second, 7_999, 8 * second].map((now) => {
        one.poll(now);
        return committed(lab);
      });
    },
    expected: [null, null, 1],
  },
  {
    rule: 'C11',
    says: 'without enable.auto.commit nothing is committed but by hand',
    seen: () => {
      const lab = groupLab(2, 3);
      const [one] = pair(lab);
      readMany(one, 0);
      one.poll(10_000);
      one.close(20_000);
      return [committed(lab), eventsOf(one)];
    },
    expected: [null, []],
  },
  {
    rule: 'C14',
    says: 'the offsets of a group expire 7 days after it became Empty, at the next check, however old the commit is',
    seen: () => {
      const lab = groupLab(1, 3);
      const one = member(lab, 'one');
      one.poll(0);
      one.commit(0, 2, 0);
      one.waitInPoll();
      lab.tick(30 * day);
      const living = committed(lab);
      one.close(30 * day + minute);
      lab.tick(37 * day);
      const before = [committed(lab), lab.nextInstant(60 * day)];
      lab.broker.takeEvents();
      lab.tick(37 * day + 10 * minute);
      return [living, before, committed(lab), lab.broker.takeEvents(), groupSummary(lab)];
    },
    expected: [
      2,
      [2, 37 * day + 10 * minute],
      null,
      [
        { at: 37 * day + 10 * minute, kind: 'offset-expired', group: 'history', topic, partition: 0, offset: 2 },
        {
          at: 37 * day + 10 * minute,
          kind: 'group-changed',
          group: 'history',
          state: 'Dead',
          generation: 2,
          protocolType: 'consumer',
          protocolName: null,
          leader: null,
          members: [],
        },
      ],
      'unknown',
    ],
  },
  {
    rule: 'C14',
    says: 'for a consumer with assigned partitions each offset counts from its own last commit',
    seen: () => {
      const lab = labWith(3, 3);
      lab.commitOffset('history', topic, 0, 1, { now: 0 });
      lab.commitOffset('history', topic, 1, 1, { now: 2 * day });
      lab.tick(7 * day);
      const first = [0, 1].map((partition) => committed(lab, partition));
      lab.tick(9 * day);
      return [first, [0, 1].map((partition) => committed(lab, partition))];
    },
    expected: [
      [null, 1],
      [null, null],
    ],
  },
  {
    rule: 'C14',
    says: 'while the group is Stable only offsets of a topic that it does not subscribe to expire',
    seen: () => {
      const lab = groupLab(1, 3);
      lab.createTopic('old', 1);
      lab.commitOffset('history', 'old', 0, 1, { now: 0 });
      lab.commitOffset('history', topic, 0, 1, { now: 0 });
      const one = member(lab, 'one');
      one.poll(0);
      one.waitInPoll();
      lab.tick(8 * day);
      return [committed(lab), lab.committed('history', 'old', 0)];
    },
    expected: [1, null],
  },
  {
    rule: 'C14',
    says: 'a group that comes back after that starts by its reset policy: with latest it loses the gap',
    seen: () => {
      const lab = new Lab({}, 0);
      lab.createTopic(topic, 1, { 'retention.ms': -1 });
      append(lab, 0, 5);
      lab.commitOffset('history', topic, 0, 2);
      lab.tick(8 * day);
      return (['latest', 'earliest'] as const).map((reset) => readMany(reader(lab, { reset }), 0).length);
    },
    expected: [0, 5],
  },
];

import type { TopicOverrides } from '../../../../src/servers/kafka/config/broker-config.ts';
import { batchBytes } from '../../../../src/servers/kafka/protocol/batch-size.ts';
import { specialTimestamps } from '../../../../src/servers/kafka/protocol/list-offsets.ts';
import { createBatch } from '../../../../src/servers/kafka/protocol/record-text.ts';
import { answer, append, bounds, Lab, labWith, newRecord, type Rule, reader, ready, topic, write } from './lab.ts';

const minute = 60_000;
const day = 1440 * minute;

/**
 * A fixture with one partition that has a record at each of `timestamps`. The broker's clock is at the last timestamp.
 */
function logged(timestamps: readonly number[], config: TopicOverrides = {}, fields = {}): Lab {
  const lab = new Lab({}, 0);
  lab.createTopic(topic, 1, config);
  for (const timestamp of timestamps) write(lab.partition(topic, 0), newRecord(fields), timestamp);
  return lab;
}

/** Summarizes how the log start offset moved up to `now`. */
function moves(lab: Lab, now: number): unknown {
  lab.tick(now);
  return lab.broker.takeEvents().flatMap((event) => {
    if (event.kind !== 'log-start-moved') return [];
    return [`${event.at / minute}min ${event.from}->${event.to} ${event.cause}`];
  });
}

/** A value with which one record takes exactly 100 bytes on disk. */
const value = 'v'.repeat(32);
const hundred = { value };

const bases = (lab: Lab) =>
  lab
    .partition(topic, 0)
    .segments()
    .map(({ base, bytes }) => [base, bytes]);

export const retentionRules: readonly Rule[] = [
  {
    rule: 'R1',
    says: 'segments roll when the next record would not fit; a segment is what retention deletes',
    seen: () => {
      const config = { 'segment.bytes': 250, 'retention.ms': 10 * minute } as const;
      const lab = logged([0, 1, 2, 3, 12 * minute], config, hundred);
      return [batchBytes(createBatch(newRecord(hundred), 0)), bases(lab), moves(lab, 15 * minute), bases(lab)];
    },
    expected: [
      100,
      [
        [0, 200],
        [2, 200],
        [4, 100],
      ],
      ['15min 0->4 retention-time'],
      [[4, 100]],
    ],
  },
  {
    rule: 'R1',
    says: 'segments also roll by segment.ms, between the timestamps of the first record in them and the new one',
    seen: () => bases(logged([0, 50, 100, 101, 150, 50, 300], { 'segment.ms': 100 }, hundred)).map((pair) => pair?.[0]),
    expected: [0, 3, 6],
  },
  {
    rule: 'R1',
    says: 'deletion stops at the first segment that must stay, even if a later one could go',
    seen: () => {
      const config = { 'segment.bytes': 100, 'retention.ms': 10 * minute } as const;
      const lab = new Lab({}, 0);
      lab.createTopic(topic, 1, config);
      for (const createTime of [0, 30 * minute, 0]) write(lab.partition(topic, 0), newRecord(hundred), createTime, 0);
      return [moves(lab, 20 * minute), bounds(lab.partition(topic, 0))];
    },
    expected: [['15min 0->1 retention-time'], { start: 1, highWatermark: 3, end: 3 }],
  },
  {
    rule: 'R1',
    says: 'by default records stay for 7 days, in any amount, and the check runs every 5 minutes',
    seen: () => {
      const lab = logged([0]);
      const due = [lab.nextInstant(30 * day), lab.nextInstant(7 * day)];
      return [due, moves(lab, 7 * day + 4 * minute), moves(lab, 7 * day + 5 * minute)];
    },
    expected: [[7 * day + 5 * minute, null], [], ['10085min 0->1 retention-time']],
  },
  {
    rule: 'R1',
    says: 'retention.ms -1 keeps records for ever',
    seen: () => logged([0], { 'retention.ms': -1 }).nextInstant(10_000 * day),
    expected: null,
  },
  {
    rule: 'R2',
    says: 'the largest timestamp of a record in the segment counts: old ones may go at once, one in the future holds all',
    seen: () => {
      const config = { 'retention.ms': 10 * minute } as const;
      const backdated = new Lab({}, 100 * minute);
      backdated.createTopic(topic, 1, config);
      const log = backdated.partition(topic, 0);
      write(log, newRecord(), 0, 100 * minute);
      const future = new Lab({}, 0);
      future.createTopic(topic, 1, config);
      for (const createTime of [0, 50 * minute, 1]) write(future.partition(topic, 0), newRecord(), createTime, 2);
      return [moves(backdated, 105 * minute), moves(future, 60 * minute), moves(future, 65 * minute)];
    },
    expected: [['105min 0->1 retention-time'], [], ['65min 0->3 retention-time']],
  },
  {
    rule: 'R2',
    says: 'a segment goes when it is older than retention.ms, and not when it is just as old',
    seen: () =>
      [5 * minute, 5 * minute - 1].map((retention) => moves(logged([0], { 'retention.ms': retention }), 5 * minute)),
    expected: [[], ['5min 0->1 retention-time']],
  },
  {
    rule: 'R3',
    says: 'by size the oldest segments go as long as retention.bytes are left; up to a segment more may stay',
    seen: () =>
      [500, 401, 400, 399, 300, 0].map((limit) => {
        const lab = logged([0, 0, 0, 0, 0], { 'segment.bytes': 100, 'retention.bytes': limit }, hundred);
        return moves(lab, 5 * minute);
      }),
    expected: [
      [],
      [],
      ['5min 0->1 retention-size'],
      ['5min 0->1 retention-size'],
      ['5min 0->2 retention-size'],
      ['5min 0->5 retention-size'],
    ],
  },
  {
    rule: 'R3',
    says: 'the limit holds for each partition by itself',
    seen: () => {
      const lab = new Lab({}, 0);
      lab.createTopic(topic, 2, { 'segment.bytes': 100, 'retention.bytes': 100 });
      for (const partition of [0, 1, 1]) write(lab.partition(topic, partition), newRecord(hundred), 0);
      lab.tick(5 * minute);
      return lab.broker.partitions(topic).map(({ start }) => start);
    },
    expected: [0, 1],
  },
  {
    rule: 'R4',
    says: 'the active segment goes too when all of it is old: the partition is empty, and its offsets go on',
    seen: () => {
      const lab = logged([0, 0, 0], { 'retention.ms': minute });
      lab.tick(5 * minute);
      const log = lab.partition(topic, 0);
      const empty = [bounds(log), bases(lab), lab.nextInstant(100 * day)];
      return [empty, write(log, newRecord(), 6 * minute).offset];
    },
    expected: [[{ start: 3, highWatermark: 3, end: 3 }, [[3, 0]], null], 3],
  },
  {
    rule: 'R4',
    says: 'nothing at or above the high watermark is deleted',
    seen: () => {
      const lab = logged([0, 0], { 'retention.ms': minute, 'segment.bytes': 100 }, hundred);
      lab.broker.pauseReplication(topic);
      write(lab.partition(topic, 0), newRecord(hundred), 0);
      const paused = [moves(lab, 10 * minute), bounds(lab.partition(topic, 0))];
      lab.broker.resumeReplication(topic, lab.now);
      return [paused, moves(lab, 15 * minute)];
    },
    expected: [[['5min 0->2 retention-time'], { start: 2, highWatermark: 2, end: 3 }], ['15min 2->3 retention-time']],
  },
  {
    rule: 'R5',
    says: 'retention does not ask who has read: a group that lags behind loses records and is reset',
    seen: () => {
      const lab = logged([0, 0, 0], { 'retention.ms': minute, 'segment.bytes': 100 }, hundred);
      lab.commitOffset('history', topic, 0, 1);
      const consumer = reader(lab, { reset: 'earliest' });
      write(lab.partition(topic, 0), newRecord(hundred), 4.5 * minute);
      lab.tick(5 * minute);
      return [consumer.position(0), ready(consumer, 5 * minute), consumer.position(0)];
    },
    expected: [1, [0], 3],
  },
  {
    rule: 'R6',
    says: 'DeleteRecords moves the log start to any offset, to the high watermark for -1, and never back',
    seen: () => {
      const lab = labWith(5);
      const starts = [2, 1, 0, 4, -1].map((offset) => lab.admin.deleteRecords(topic, 0, offset, 7));
      return [
        starts,
        lab.broker.takeEvents().map((event) => ('from' in event ? [event.kind, event.from, event.to] : [])),
      ];
    },
    expected: [
      [2, 2, 2, 4, 5],
      [
        ['log-start-moved', 0, 2],
        ['log-start-moved', 2, 4],
        ['log-start-moved', 4, 5],
      ],
    ],
  },
  {
    rule: 'R6',
    says: 'above the high watermark and below -1 it is OFFSET_OUT_OF_RANGE',
    seen: () => [6, -2].map((offset) => answer(() => labWith(5).admin.deleteRecords(topic, 0, offset, 0))),
    expected: ['OFFSET_OUT_OF_RANGE', 'OFFSET_OUT_OF_RANGE'],
  },
  {
    rule: 'L8',
    says: 'ListOffsets: the log start, the high watermark, or the first offset whose timestamp is late enough',
    seen: () => {
      const lab = logged([100, 300, 200, 400]);
      lab.admin.deleteRecords(topic, 0, 1, 0);
      lab.broker.pauseReplication(topic);
      append(lab, 0);
      const { earliest, latest, max } = specialTimestamps;
      return [earliest, latest, 0, 250, 301, 401, max].map((timestamp) => lab.fetcher.offsetFor(0, timestamp));
    },
    expected: [1, 4, 1, 1, 3, null, 3],
  },
  {
    rule: 'L10',
    says: "CreateTime keeps the producer's clock, in any order; LogAppendTime overwrites it",
    seen: () =>
      (['CreateTime', 'LogAppendTime'] as const).map((type) => {
        const lab = new Lab({}, 0);
        lab.createTopic(topic, 1, { 'message.timestamp.type': type });
        const log = lab.partition(topic, 0);
        return [50, 10, 99].map((createTime) => write(log, newRecord(), createTime, 60).timestamp);
      }),
    expected: [
      [50, 10, 99],
      [60, 60, 60],
    ],
  },
  {
    rule: 'L10',
    says: 'a CreateTime more than an hour in the future is INVALID_TIMESTAMP; one long past is not',
    seen: () => {
      const log = labWith(0).partition(topic, 0);
      const now = 10 * day;
      return [now + 3_600_000, now + 3_600_001, 0].map((createTime) =>
        answer(() => write(log, newRecord(), createTime, now)),
      );
    },
    expected: ['accepted', 'INVALID_TIMESTAMP', 'accepted'],
  },
  {
    rule: 'L11',
    says: 'more partitions leave the records where they are, and make their number no smaller again',
    seen: () => {
      const lab = labWith(2, 1);
      const refused = [1, 2].map((total) => answer(() => lab.admin.createPartitions(topic, total, 5)));
      lab.admin.createPartitions(topic, 4, 5);
      return [refused, lab.broker.partitions(topic).map(({ end }) => end), lab.broker.takeEvents()];
    },
    expected: [
      ['INVALID_PARTITIONS', 'INVALID_PARTITIONS'],
      [2, 1, 0, 0],
      [{ at: 5, kind: 'partitions-added', topic, from: 2, to: 4 }],
    ],
  },
];

import type { Headers } from '../../../../src/common/model/record.ts';
import { lastHeader } from '../../../../src/servers/kafka/headers.ts';
import {
  answer,
  append,
  bounds,
  type Lab,
  labWith,
  newRecord,
  type Rule,
  readAll,
  reader,
  ready,
  recordsOf,
  topic,
  write,
} from './lab.ts';

/** A partition that had five records, of which the first two are deleted. */
function shortened(): Lab {
  const lab = labWith(5);
  lab.admin.deleteRecords(topic, 0, 2, 0);
  return lab;
}

const headers: Headers = [
  ['trace', 'first'],
  ['event', 'event-ticket-900'],
  ['trace', null],
  ['trace', 'last'],
  ['note', 'set'],
  ['note', null],
];

export const logRules: readonly Rule[] = [
  {
    rule: 'L1',
    says: 'each partition gives its own offsets, from 0, one after another',
    seen: () => {
      const logs = labWith(0, 0).broker.partitions(topic);
      return [0, 0, 1, 0].map((partition) => {
        const appended = write(logs[partition]!, newRecord(), 0);
        return [appended.partition, appended.offset];
      });
    },
    expected: [
      [0, 0],
      [0, 1],
      [1, 0],
      [0, 2],
    ],
  },
  {
    rule: 'L1',
    says: 'an offset is never used again, even when the partition has become empty',
    seen: () => {
      const log = labWith(3).partition(topic, 0);
      log.deleteBefore(3);
      return [recordsOf(log).length, write(log, newRecord(), 0).offset];
    },
    expected: [0, 3],
  },
  {
    rule: 'L1',
    says: 'an offset never changes: what stays after a deletion is found where it was',
    seen: () => [2, 3, 4].map((offset) => [shortened().read(offset)?.offset, shortened().read(offset)?.value]),
    expected: [
      [2, 'c'],
      [3, 'd'],
      [4, 'e'],
    ],
  },
  {
    rule: 'L2',
    says: 'a partition is read in the order in which it was written, whatever the timestamps say',
    seen: () => {
      const lab = labWith(0);
      const log = lab.partition(topic, 0);
      for (const [value, timestamp] of [
        ['x', 30],
        ['y', 10],
        ['z', 20],
      ] as const)
        write(log, newRecord({ value }), timestamp);
      return readAll(reader(lab, { reset: 'earliest' }));
    },
    expected: [`${topic}-0@0 x`, `${topic}-0@1 y`, `${topic}-0@2 z`],
  },
  {
    rule: 'L2',
    says: 'between partitions there is no order: what was written last may be read first',
    seen: () => {
      const lab = labWith(1, 0);
      append(lab, 1);
      const consumer = reader(lab, { reset: 'earliest', partitions: [0, 1] });
      const first = ready(consumer);
      return [first, consumer.read(1)?.partition, consumer.read(0)?.partition];
    },
    expected: [[0, 1], 1, 0],
  },
  {
    rule: 'L3',
    says: 'the log start is 0 until a deletion moves it to the first offset that stays',
    seen: () => [bounds(labWith(5).partition(topic, 0)), bounds(shortened().partition(topic, 0))],
    expected: [
      { start: 0, highWatermark: 5, end: 5 },
      { start: 2, highWatermark: 5, end: 5 },
    ],
  },
  {
    rule: 'L3',
    says: 'the log start never goes back',
    seen: () => {
      const log = shortened().partition(topic, 0);
      log.deleteBefore(2);
      log.deleteBefore(1);
      return [bounds(log), recordsOf(log).map(({ offset }) => offset)];
    },
    expected: [{ start: 2, highWatermark: 5, end: 5 }, [2, 3, 4]],
  },
  {
    rule: 'L3',
    says: 'the log start may reach the high watermark, and never passes it',
    seen: () => {
      const lab = shortened();
      const log = lab.partition(topic, 0);
      const refused = answer(() => lab.admin.deleteRecords(topic, 0, 6, 0));
      const before = bounds(log);
      log.deleteBefore(5);
      return [refused, before, bounds(log)];
    },
    expected: ['OFFSET_OUT_OF_RANGE', { start: 2, highWatermark: 5, end: 5 }, { start: 5, highWatermark: 5, end: 5 }],
  },
  {
    rule: 'L4',
    says: 'the log end is 0 in a partition never written, then one past the last record',
    seen: () => labWith(0, 1, 4).broker.partitions(topic).map(bounds),
    expected: [
      { start: 0, highWatermark: 0, end: 0 },
      { start: 0, highWatermark: 1, end: 1 },
      { start: 0, highWatermark: 4, end: 4 },
    ],
  },
  {
    rule: 'L4',
    says: 'with one replica the high watermark follows the log end at once, and consumers read up to it',
    seen: () => {
      const lab = labWith(0);
      const consumer = reader(lab, { reset: 'earliest' });
      const found = [ready(consumer)];
      append(lab, 0);
      found.push(ready(consumer));
      return [found, bounds(lab.partition(topic, 0))];
    },
    expected: [[[], [0]], { start: 0, highWatermark: 1, end: 1 }],
  },
  {
    rule: 'L6',
    says: 'a fetch below the log start or above the log end is OFFSET_OUT_OF_RANGE',
    seen: () => [-1, 0, 1, 6, 999].map((offset) => answer(() => shortened().read(offset))),
    expected: Array(5).fill('OFFSET_OUT_OF_RANGE'),
  },
  {
    rule: 'L6',
    says: 'a fetch at the log end is empty and no error, also in an empty partition',
    seen: () => [shortened().read(5), labWith(0).read(0)],
    expected: [null, null],
  },
  {
    rule: 'L6',
    says: 'between the high watermark and the log end there is nothing to read yet, and no error',
    seen: () => {
      const lab = labWith(2);
      lab.broker.pauseReplication(topic);
      append(lab, 0, 2);
      const log = lab.partition(topic, 0);
      return [bounds(log), [1, 2, 3, 4].map((offset) => lab.read(offset)?.value), answer(() => lab.read(5))];
    },
    expected: [{ start: 0, highWatermark: 2, end: 4 }, ['b', undefined, undefined, undefined], 'OFFSET_OUT_OF_RANGE'],
  },
  {
    rule: 'L6',
    says: 'a fetch at the log start gives the first record that is there',
    seen: () => shortened().read(2)?.value,
    expected: 'c',
  },
  {
    rule: 'L9',
    says: 'a record carries key, value, timestamp and headers as they were sent, with place and offset',
    seen: () => {
      const log = labWith(0, 1).partition(topic, 1);
      return write(log, newRecord({ key: 'ticket-42', value: '{}', headers }), 1_234);
    },
    expected: { topic, partition: 1, offset: 1, key: 'ticket-42', value: '{}', headers, timestamp: 1_234 },
  },
  {
    rule: 'L9',
    says: 'key and value may be null, and null is not the empty text',
    seen: () => {
      const log = labWith(0).partition(topic, 0);
      write(log, newRecord({ key: null, value: null }), 0);
      write(log, newRecord({ key: '', value: '' }), 0);
      return recordsOf(log).map(({ key, value }) => [key, value]);
    },
    expected: [
      [null, null],
      ['', ''],
    ],
  },
  {
    rule: 'L9',
    says: 'headers are an ordered list: names may repeat, values may be null',
    seen: () => write(labWith(0).partition(topic, 0), newRecord({ headers }), 0).headers,
    expected: [
      ['trace', 'first'],
      ['event', 'event-ticket-900'],
      ['trace', null],
      ['trace', 'last'],
      ['note', 'set'],
      ['note', null],
    ],
  },
  {
    rule: 'L9',
    says: 'lastHeader gives the last value of a name, which may be null; undefined where the name is absent',
    seen: () => ['trace', 'event', 'note', 'Trace', 'other'].map((name) => lastHeader(headers, name)),
    expected: ['last', 'event-ticket-900', null, undefined, undefined],
  },
];

import { describe, expect, test } from 'vitest';
import { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import { Fetcher } from '../../../../src/servers/kafka/consumer/fetcher.ts';
import {
  answer,
  bounds,
  Lab,
  labWith,
  newRecord,
  readAll,
  reader,
  ready,
  recordsOf,
  topic,
  write,
} from '../../../support/kafka/rules/lab.ts';

describe('Broker', () => {
  test('gives a topic its partitions, counted from 0', () => {
    const lab = new Lab();
    lab.createTopic('b', 2);
    lab.createTopic('a', 1);
    expect(lab.broker.partitions('b').map((log) => [log.topic, log.partition])).toEqual([
      ['b', 0],
      ['b', 1],
    ]);
  });

  test.each([
    ['a topic that does not exist', 'nowhere', 0],
    ['a partition above the last', topic, 2],
    ['a negative partition', topic, -1],
  ])('answers UNKNOWN_TOPIC_OR_PARTITION for %s', (_, name, partition) => {
    const lab = labWith(1, 1);
    const fetcher = new Fetcher(lab.link, 'history', name);
    const requests = [
      () => fetcher.fetch(partition, { offset: 0, epoch: -1 }, 1),
      () => fetcher.logStart(partition),
      () => lab.admin.deleteRecords(name, partition, 0, 0),
      () => lab.admin.commitOffset('history', name, partition, 0, 0),
    ];
    expect(requests.map(answer)).toEqual(Array(4).fill('UNKNOWN_TOPIC_OR_PARTITION'));
  });

  // Names are arbitrary strings, so different names must never map to the same key.
  test('distinguishes group and topic pairs whose concatenated names are equal', () => {
    const lab = new Lab();
    for (const name of ['b,c', 'c', 'b","c']) lab.createTopic(name, 1);
    lab.commitOffset('a', 'b,c', 0, 1);
    lab.commitOffset('a,b', 'c', 0, 2);
    expect([
      lab.committed('a', 'b,c', 0),
      lab.committed('a,b', 'c', 0),
      lab.committed('a', 'b","c', 0),
      lab.committed('a","b', 'c', 0),
    ]).toEqual([1, 2, null, null]);
  });
});

describe('Consumer', () => {
  test('before the assignment there is no position', () => {
    const consumer = new Consumer(labWith(2), {
      group: 'history',
      topics: [topic],
      partitions: [0],
      reset: 'earliest',
    });
    expect([consumer.position(0), consumer.read(0)]).toEqual([null, null]);
  });

  test('lists assigned partitions with unread records, starting after the last one read', () => {
    const consumer = reader(labWith(2, 0, 1, 1), { reset: 'earliest', partitions: [0, 1, 2] });
    expect(ready(consumer)).toEqual([0, 2]);
    expect(readAll(consumer)).toEqual([`${topic}-0@0 a`, `${topic}-2@0 a`, `${topic}-0@1 b`]);
  });

  test('a topic that does not exist is rejected at the assignment', () => {
    expect(answer(() => reader(labWith(1), { topics: ['nowhere'], reset: 'earliest' }))).toBe(
      'UNKNOWN_TOPIC_OR_PARTITION',
    );
  });
});

test('a log keeps the records above its start, and appends after them', () => {
  const log = labWith(3).partition(topic, 0);
  log.deleteBefore(1);
  write(log, newRecord({ value: 'new' }), 5);
  expect([recordsOf(log).map(({ offset, value }) => [offset, value]), bounds(log)]).toEqual([
    [
      [1, 'b'],
      [2, 'c'],
      [3, 'new'],
    ],
    { start: 1, highWatermark: 4, end: 4 },
  ]);
});

// Covers behavior that would take too long to record. The rest is in recorded/requests/transactions.txt.
import { expect, test } from 'vitest';
import { canonicalJson } from '../../../../src/common/base/canonical.ts';
import { cluster, type TransactionalClient } from './transactional-client.ts';

const day = 86_400_000;

function started(...setUp: Parameters<typeof cluster>) {
  const kafka = cluster(...setUp);
  const producer = kafka.client();
  producer.init();
  return { ...kafka, producer };
}

test('a transaction times out at the first check after its timeout, counted from its first write', () => {
  const { broker, producer, advance } = started();
  advance(5000);
  producer.write('a=1');
  advance(50_000);
  producer.sendOffset(1);
  broker.takeEvents();
  advance(day);
  expect([broker.takeEvents().map(({ kind, at }) => `${kind} ${at}`), broker.committed('g', 't', 0)]).toEqual([
    ['transaction-ended 70000', 'marker-appended 70000', 'group-changed 600000'],
    null,
  ]);
});

test('an unused transactional id expires, and its producer has to start again', () => {
  const { producer, advance } = started();
  advance(7 * day - 1);
  const early = [producer.write('a=1'), producer.end(true)];
  advance(7 * day + 3_600_000);
  expect([early, producer.write('a=2'), producer.init(), producer.identity]).toEqual([
    [null, null],
    'INVALID_PRODUCER_ID_MAPPING',
    null,
    { producerId: 2, producerEpoch: 0 },
  ]);
});

test('an offset does not expire while a transaction has a newer one', () => {
  const { broker, producer, advance } = started({}, null, {
    'offsets.retention.minutes': 1,
    'offsets.retention.check.interval.ms': 1000,
  });
  producer.commit(1);
  advance(30_000);
  producer.sendOffset(2);
  advance(50_000);
  const during = broker.committed('g', 't', 0)?.offset;
  producer.end(false);
  advance(1000);
  expect([during, broker.committed('g', 't', 0)]).toEqual([1, null]);
});

test('after its last epoch a producer gets a new id, also if it asks again', { tags: 'slow' }, () => {
  const { producer, log } = started();
  while (producer.identity.producerEpoch < 32_766) producer.end(false);
  producer.write('a=1');
  const last = producer.identity;
  producer.end(true);
  const next = producer.identity;
  producer.identity = last;
  const results = [producer.end(true), producer.identity, producer.write('a=2'), producer.end(true), producer.read()];
  expect([next, ...results]).toEqual([{ producerId: 2, producerEpoch: 0 }, null, next, null, null, ['a=1', 'a=2']]);
  expect(log.batches().map(({ producerEpoch }) => producerEpoch)).toEqual([32_766, 32_767, 0, 1]);
});

test('transaction markers and offsets are written neither to a deleted topic nor to its recreated version', () => {
  const { broker, producer } = started();
  producer.write('a=1');
  producer.sendOffset(1);
  producer.send('DeleteTopics', { topics: [{ name: 't', topicId: null }] });
  broker.createTopic('t', 1);
  expect([
    producer.end(true),
    broker.partition('t', 0).end,
    broker.committed('g', 't', 0),
    producer.write('a=2'),
  ]).toEqual([null, 0, null, null]);
});

test('a full broker rejects new transactions and ids, but ends the open ones', () => {
  const { broker, producer, client } = started();
  producer.write('a=1');
  producer.sendOffset(1);
  const limit = broker.storedBytes();
  broker.limitMemory(limit, () => {});
  expect([client('other').init(), producer.sendOffset(2), producer.end(true), producer.read()]).toEqual([
    'POLICY_VIOLATION',
    'INVALID_COMMIT_OFFSET_SIZE',
    null,
    ['a=1'],
  ]);
  expect(broker.storedBytes()).toBeLessThanOrEqual(limit);
});

type Act = (producer: TransactionalClient, other: TransactionalClient) => unknown;

test.each<[string, Act, Act]>([
  ['the outcome', (p) => [p.write('a=1'), p.end(true)], (p) => [p.write('a=1'), p.end(false)]],
  ['the owner of a record', (p, o) => [p.write('a=1'), o.write('a=1')], (p, o) => [o.write('a=1'), p.write('a=1')]],
  ['the epoch', (p) => p.init(), () => {}],
  ['a pending offset', (p) => p.sendOffset(1), (p) => p.sendOffset(2)],
  ['which commit came last', (p) => [p.sendOffset(2), p.commit(1)], (p) => [p.commit(1), p.sendOffset(2)]],
])('states that differ in %s have different fingerprints', (_, ...acts) => {
  const [one, other] = acts.map((act) => {
    const { broker, producer, client } = started();
    const second = client('other');
    second.init();
    act(producer, second);
    return canonicalJson(
      broker.fingerprint({ timestamps: false, timers: false, commitTimes: false, retryingProducers: [] }),
    );
  });
  expect(one).not.toBe(other);
});

import type { ProducerOverrides } from '../../../../src/servers/kafka/config/client-config.ts';
import { PARTITIONERS } from '../../../../src/servers/kafka/producer/partitioner.ts';
import { type EnqueuedRecord, Producer } from '../../../../src/servers/kafka/producer/producer.ts';
import { answer, bounds, Lab, labWith, newRecord, type Rule, readAll, reader, recordsOf, topic, write } from './lab.ts';

/** A producer over one empty partition, and what its log holds. */
function session(config: ProducerOverrides = {}) {
  const lab = labWith(0);
  const producer = new Producer(lab, config);
  const log = lab.partition(topic, 0);
  return {
    lab,
    producer,
    log,
    send: (value: string): EnqueuedRecord => producer.enqueue(newRecord({ value })),
    /** `duplicate` is true if the broker reports no append. */
    retry: (enqueued: EnqueuedRecord, now: number) => {
      lab.broker.takeEvents();
      return { ...producer.deliverRecord(enqueued, now), duplicate: lab.take('batch-appended').length === 0 };
    },
    values: () => recordsOf(log).map(({ value }) => value),
  };
}

const withoutIdempotence = { 'enable.idempotence': false } as const;

export const sendingRules: readonly Rule[] = [
  {
    rule: 'P2',
    says: 'the same keys over the same partitions go elsewhere with another partitioner',
    seen: () =>
      PARTITIONERS.map((name) => {
        const producer = new Producer(labWith(0, 0, 0), { 'partitioner.class': name });
        const keys = ['order-1', 'order-2', 'order-3', 'order-4', 'order-5'];
        return [name, keys.map((key) => producer.enqueue(newRecord({ key })).record.partition)];
      }),
    expected: [
      ['murmur2', [1, 0, 0, 2, 2]],
      ['crc32', [1, 0, 2, 2, 1]],
      ['fnv-1a', [1, 1, 0, 0, 2]],
      ['kafkajs', [1, 0, 0, 2, 2]],
      ['round-robin', [0, 1, 2, 0, 1]],
    ],
  },
  {
    rule: 'P2',
    says: 'without a key each client has its own way: a batch, 10 ms or one record in a partition, or any partition',
    seen: () => {
      const lab = labWith(0, 0, 0);
      const producers = PARTITIONERS.map((name) => new Producer(lab, { 'partitioner.class': name }));
      const places = [0, 0, 0, 5, 10, 11, 21, 22, 30].map((now) => {
        lab.tick(now);
        return producers.map((producer) => producer.enqueue(newRecord({ value: 'v' })).record.partition);
      });
      return PARTITIONERS.map((name, index) => [name, places.map((place) => place[index]).join('')]);
    },
    expected: [
      ['murmur2', '000000000'],
      ['crc32', '000001122'],
      ['fnv-1a', '201021100'],
      ['kafkajs', '012012012'],
      ['round-robin', '012012012'],
    ],
  },
  {
    rule: 'P2',
    says: 'with more partitions a key goes elsewhere once its producer has looked again, and its old records stay',
    seen: () => {
      const lab = labWith(0, 0, 0);
      const producer = new Producer(lab);
      const place = () =>
        producer.deliverRecord(producer.enqueue(newRecord({ key: 'order-1' })), 0).appended?.partition;
      const before = place();
      lab.admin.createPartitions(topic, 4, 0);
      const seen = [299_999, 300_000].map((now) => {
        lab.tick(now);
        return place();
      });
      return [before, seen, lab.broker.partitions(topic).map(({ end }) => end)];
    },
    expected: [1, [1, 2], [0, 2, 1, 0]],
  },
  {
    rule: 'P2',
    says: 'a new producer knows the partitions that were added; so does one that is asked for one of them by number',
    seen: () => {
      const lab = labWith(0, 0, 0);
      const old = new Producer(lab);
      const asked = new Producer(lab);
      const place = (producer: Producer, partition: number | null = null) =>
        producer.enqueue(newRecord({ key: 'order-1', partition })).record.partition;
      const before = [place(old), place(asked)];
      lab.admin.createPartitions(topic, 4, 0);
      return [before, place(old), place(new Producer(lab)), place(asked, 3), place(asked)];
    },
    expected: [[1, 1], 1, 2, 3, 2],
  },
  {
    rule: 'P5',
    says: 'a record overtakes fewer others of its partition than max.in.flight.requests.per.connection: with 1, none',
    seen: () =>
      [1, 2].map((max) => {
        const { producer, send } = session({
          'enable.idempotence': false,
          'max.in.flight.requests.per.connection': max,
        });
        const first = send('a');
        const second = send('b');
        const third = send('c');
        const sent = () => [first, second, third].map((record) => answer(() => producer.checkInFlight(record)));
        const before = sent();
        producer.deliverRecord(first, 0);
        return [before, sent()];
      }),
    expected: [
      [
        ['accepted', 'max.in.flight.requests.per.connection', 'max.in.flight.requests.per.connection'],
        ['accepted', 'accepted', 'max.in.flight.requests.per.connection'],
      ],
      [
        ['accepted', 'accepted', 'max.in.flight.requests.per.connection'],
        ['accepted', 'accepted', 'accepted'],
      ],
    ],
  },
  {
    rule: 'P3',
    says: 'acks 0 learns no offset, and does not learn of a rejection',
    seen: () => {
      const { producer, send, values } = session({ acks: '0' });
      const accepted = producer.deliverRecord(send('a'), 0);
      const late = producer.enqueue(newRecord({ value: 'b' }), 9_000_000);
      const refused = producer.deliverRecord(late, 0);
      const learnt = [accepted, refused].map(({ enqueued, offset, rejection }) => [
        enqueued.state,
        offset,
        rejection?.code,
      ]);
      return [learnt, values()];
    },
    expected: [
      [
        ['acked', -1, undefined],
        ['acked', -1, 'INVALID_TIMESTAMP'],
      ],
      ['a'],
    ],
  },
  {
    rule: 'P3',
    says: 'acks 1 is answered by the leader alone, and lost when the leader dies before the follower has it',
    seen: () => {
      const { lab, producer, log, send, values } = session({ acks: '1' });
      producer.deliverRecord(send('a'), 0);
      lab.broker.pauseReplication(topic);
      const { enqueued, offset } = producer.deliverRecord(send('b'), 0);
      const read = readAll(reader(lab, { reset: 'earliest' }));
      const before = bounds(log);
      lab.broker.failOver(topic, 5);
      return [[enqueued.state, offset], read, before, bounds(log), values(), lab.take('log-truncated')];
    },
    expected: [
      ['acked', 1],
      [`${topic}-0@0 a`],
      { start: 0, highWatermark: 1, end: 2 },
      { start: 0, highWatermark: 1, end: 1 },
      ['a'],
      [{ at: 5, kind: 'log-truncated', topic, partition: 0, from: 2, to: 1 }],
    ],
  },
  {
    rule: 'P3',
    says: 'acks all waits for the follower, and what was answered survives the leader',
    seen: () => {
      const { lab, producer, send, retry, values } = session();
      lab.broker.pauseReplication(topic);
      const first = producer.deliverRecord(send('a'), 0);
      const waiting = [first.enqueued.state, first.offset];
      lab.broker.resumeReplication(topic, lab.now);
      const again = retry(first.enqueued, 0);
      lab.broker.pauseReplication(topic);
      const lost = producer.deliverRecord(send('b'), 0).enqueued;
      lab.broker.failOver(topic, lab.now);
      const sentAgain = retry(lost, 0);
      return [
        waiting,
        [again.enqueued.state, again.offset, again.duplicate],
        [sentAgain.offset, sentAgain.duplicate],
        values(),
      ];
    },
    expected: [
      ['pending', null],
      ['acked', 0, true],
      [1, false],
      ['a', 'b'],
    ],
  },
  {
    rule: 'P3',
    says: 'a fail-over takes back whole segments and parts of one, and their offsets are given anew',
    seen: () => {
      const lab = new Lab({}, 0);
      lab.createTopic(topic, 1, { 'segment.bytes': 200 });
      const log = lab.partition(topic, 0);
      const record = newRecord({ value: 'v'.repeat(32) });
      write(log, record, 1);
      lab.broker.pauseReplication(topic);
      for (const timestamp of [9, 2, 3, 4]) write(log, record, timestamp);
      const before = log.segments().map(({ base, bytes }) => [base, bytes]);
      lab.broker.failOver(topic, lab.now);
      const { offset } = write(log, record, 5);
      return [before, offset, log.segments()];
    },
    expected: [
      [
        [0, 200],
        [2, 200],
        [4, 100],
      ],
      1,
      [{ base: 0, created: 0, bytes: 200, firstTimestamp: 1, largestTimestamp: 5 }],
    ],
  },
  {
    rule: 'P5',
    says: 'with idempotence a retry is answered with the offset that the record has, and not appended again',
    seen: () => {
      const { producer, send, retry, values } = session();
      const first = send('a');
      const answers = [retry(first, 0), retry(first, 9)];
      producer.deliverRecord(send('b'), 9);
      answers.push(retry(first, 10));
      return [answers.map(({ offset, duplicate }) => [offset, duplicate]), values()];
    },
    expected: [
      [
        [0, false],
        [0, true],
        [0, true],
      ],
      ['a', 'b'],
    ],
  },
  {
    rule: 'P5',
    says: 'without idempotence a retry appends a second record',
    seen: () => {
      const { producer, send, values } = session(withoutIdempotence);
      const first = send('a');
      return [
        [producer.deliverRecord(first, 0), producer.deliverRecord(first, 9)].map(({ offset }) => offset),
        values(),
      ];
    },
    expected: [
      [0, 1],
      ['a', 'a'],
    ],
  },
  {
    rule: 'P5',
    says: 'without idempotence batch 2 may come before batch 1',
    seen: () => {
      const { producer, send, values } = session(withoutIdempotence);
      const one = send('one');
      const two = send('two');
      producer.deliverRecord(two, 0);
      producer.deliverRecord(one, 0);
      return values();
    },
    expected: ['two', 'one'],
  },
  {
    rule: 'P5',
    says: 'with idempotence the broker refuses batch 2 until batch 1 is there, and the order holds',
    seen: () => {
      const { producer, send, values } = session();
      producer.deliverRecord(send('zero'), 0);
      const one = send('one');
      const two = send('two');
      const early = answer(() => producer.deliverRecord(two, 0));
      producer.deliverRecord(one, 0);
      producer.deliverRecord(two, 0);
      return [early, values()];
    },
    expected: ['OUT_OF_ORDER_SEQUENCE_NUMBER', ['zero', 'one', 'two']],
  },
  {
    rule: 'P5',
    says: 'a partition that does not know the producer takes any first batch, and then refuses the one before it',
    seen: () => {
      const { producer, send, values } = session();
      const one = send('one');
      const two = send('two');
      producer.deliverRecord(two, 0);
      return [answer(() => producer.deliverRecord(one, 0)), values()];
    },
    expected: ['OUT_OF_ORDER_SEQUENCE_NUMBER', ['two']],
  },
  {
    rule: 'P5',
    says: 'a retry is recognised among the last 5 batches of its producer',
    seen: () => {
      const { producer, send } = session();
      const sends = ['a', 'b', 'c', 'd', 'e', 'f'].map(send);
      for (const enqueued of sends) producer.deliverRecord(enqueued, 0);
      return sends.slice(0, 2).map((enqueued) => answer(() => producer.deliverRecord(enqueued, 0)));
    },
    expected: ['OUT_OF_ORDER_SEQUENCE_NUMBER', 'accepted'],
  },
  {
    rule: 'P5',
    says: 'a send that is given up begins a new epoch: what is still under way is numbered anew, and goes through',
    seen: () => {
      const { producer, send, values } = session();
      producer.deliverRecord(send('zero'), 0);
      const one = send('one');
      const two = send('two');
      producer.abandonRecord(one);
      producer.deliverRecord(two, 0);
      producer.deliverRecord(send('three'), 0);
      return [answer(() => producer.deliverRecord(one, 0)), values()];
    },
    expected: ['INVALID_PRODUCER_EPOCH', ['zero', 'two', 'three']],
  },
  {
    rule: 'P5',
    says: 'idempotence needs acks=all, retries, and at most 5 requests in flight; unasked it gives way to the first two',
    seen: () => {
      const contradictions: readonly ProducerOverrides[] = [
        { acks: '1' },
        { retries: 0 },
        { 'max.in.flight.requests.per.connection': 6 },
      ];
      const idempotent = (config: ProducerOverrides) =>
        answer(() => new Producer(labWith(0), config).config['enable.idempotence']);
      return contradictions.map((config) =>
        [config, { ...config, 'enable.idempotence': true }, { ...config, 'enable.idempotence': false }].map(idempotent),
      );
    },
    expected: [
      ['accepted', 'ConfigException', 'accepted'],
      ['accepted', 'ConfigException', 'accepted'],
      ['ConfigException', 'ConfigException', 'accepted'],
    ],
  },
  {
    rule: 'P5',
    says: 'acks other than all and retries=0 switch idempotence off where it is not written down',
    seen: () =>
      [{}, { acks: '-1' }, { acks: '1' }, { acks: '0' }, { retries: 0 }].map(
        (config) => new Producer(labWith(0), config as ProducerOverrides).config['enable.idempotence'],
      ),
    expected: [true, true, false, false, false],
  },
];

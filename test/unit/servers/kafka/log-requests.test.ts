import { describe, expect, test } from 'vitest';
import { Broker } from '../../../../src/servers/kafka/broker/broker.ts';
import type { TopicOverrides } from '../../../../src/servers/kafka/config/broker-config.ts';
import { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import { Network } from '../../../../src/servers/kafka/network.ts';
import type { Reply } from '../../../../src/servers/kafka/protocol/api.ts';
import { bytesToText, textToBytes } from '../../../../src/servers/kafka/protocol/record-text.ts';
import { readAll } from '../../../support/kafka/rules/lab.ts';
import { batch, offsetsIn, WireClient } from '../../../support/kafka/wire-client.ts';

function start(config: TopicOverrides = {}) {
  const broker = new Broker();
  broker.createTopic('t', 1, config);
  const network = new Network(broker);
  return { broker, network, client: new WireClient(broker, 'c', () => network.now) };
}

/** The error, or else the base offset; undefined while there is no reply. */
function outcome([reply]: readonly Reply<'Produce'>[]): string | number | undefined {
  const partition = reply?.responses[0]?.partitionResponses[0];
  return partition?.errorCode ?? partition?.baseOffset;
}

describe('Produce', () => {
  test('stores a batch of bytes as it is, and the broker reports the append', () => {
    const { broker, client } = start();
    const binary = Uint8Array.of(0xff, 0, 0xfe);
    const record = { offsetDelta: 0, timestamp: 5, key: binary, value: binary, headers: [{ key: 'h', value: binary }] };
    const sent = { ...batch(['a', 'b']), records: [record, { ...record, offsetDelta: 1, value: null }] };
    client.produce([batch(['first'])]);
    broker.takeEvents();
    const produced = { index: 0, errorCode: null, baseOffset: 1, logAppendTimeMs: -1, logStartOffset: 0 };
    expect(client.produce([sent])).toEqual([
      { responses: [{ name: 't', partitionResponses: [{ ...produced, errorMessage: null }] }] },
    ]);
    const stored = { ...sent, baseOffset: 1 };
    expect(broker.takeEvents()).toEqual([
      { kind: 'batch-appended', at: 0, clientId: 'c', topic: 't', partition: 0, batch: stored },
    ]);
    const fetched = { partitionIndex: 0, errorCode: null, highWatermark: 3, lastStableOffset: 3, logStartOffset: 0 };
    expect(client.fetch(2)).toEqual([{ responses: [{ topic: 't', partitions: [{ ...fetched, records: [stored] }] }] }]);
  });

  test('rejects anything but one batch without gaps, and unknown acks', () => {
    const { broker, client } = start();
    const wrong = [[], [batch([])], [batch(['a']), batch(['b'])], [batch(['a', undefined, 'c'])]];
    expect(wrong.map((records) => outcome(client.produce(records)))).toEqual(Array(4).fill('INVALID_RECORD'));
    expect([outcome(client.produce([batch(['a'])], 2)), broker.takeEvents()]).toEqual(['INVALID_REQUIRED_ACKS', []]);
  });

  test('counts a sequence number for each record of a batch, up to the largest int32', () => {
    const { client } = start();
    const send = (baseSequence: number, ...values: string[]) =>
      outcome(client.produce([batch(values, { producerId: 1, producerEpoch: 0, baseSequence })]));
    const last = 2 ** 31 - 1;
    const replies = [send(last - 1, 'a', 'b', 'c'), send(last - 1, 'a', 'b', 'c'), send(last - 1, 'a'), send(0, 'd')];
    expect([...replies, send(1, 'd')]).toEqual([0, 0, ...Array(2).fill('OUT_OF_ORDER_SEQUENCE_NUMBER'), 3]);
  });

  test.each([
    ['the follower catches up', ({ broker }: ReturnType<typeof start>) => broker.resumeReplication('t', 1), 0],
    ['the leader fails', ({ broker }: ReturnType<typeof start>) => broker.failOver('t', 1), 'NOT_LEADER_OR_FOLLOWER'],
    ['its time is over', ({ network }: ReturnType<typeof start>) => network.tick(30_000), 'REQUEST_TIMED_OUT'],
  ])('with acks=all is answered when %s', (_, happen, expected) => {
    const kafka = start();
    kafka.broker.pauseReplication('t');
    const replies = kafka.client.produce([batch(['a'])]);
    kafka.network.tick(29_999);
    expect(replies).toEqual([]);
    happen(kafka);
    expect([outcome(replies), replies.length]).toEqual([expected, 1]);
  });
});

describe('Fetch', () => {
  test('waits for minBytes, and returns when a Produce supplies them', () => {
    const { client } = start();
    const replies = client.fetch(0, { minBytes: 100 });
    client.produce([batch(['a'])]);
    expect(replies).toEqual([]);
    client.produce([batch(['b', 'c'])]);
    client.produce([batch(['d'])]);
    expect([offsetsIn(replies), replies.length]).toEqual([[[0], [1, 2]], 1]);
  });

  test('returns an empty response after maxWaitMs', () => {
    const { broker, network, client } = start();
    const replies = client.fetch(0);
    expect([broker.nextInstant(), replies]).toEqual([500, []]);
    network.tick(500);
    expect([offsetsIn(replies), broker.nextInstant()]).toEqual([[], null]);
  });

  test('does not wait after an error', () => {
    expect(start().client.fetch(1)[0]?.responses[0]?.partitions[0]?.errorCode).toBe('OFFSET_OUT_OF_RANGE');
  });

  test('respects its size limit, but always returns the first batch', () => {
    const { client } = start();
    for (const value of ['a', 'b', 'c']) client.produce([batch([value])]);
    const sizes = [0, 137, 138].map((maxBytes) => offsetsIn(client.fetch(0, { maxBytes })));
    expect(sizes).toEqual([[[0]], [[0]], [[0], [1]]]);
  });
});

describe('a log with gaps', () => {
  /** Records at 1, 3, 7 and 8; the log ends at 10. */
  function withGaps(config: TopicOverrides = {}) {
    const kafka = start(config);
    kafka.broker.loadBatch('t', 0, batch([undefined, 'a', undefined, 'b', undefined]), 0);
    kafka.broker.loadBatch('t', 0, batch([undefined, undefined]), 0);
    kafka.broker.loadBatch('t', 0, batch(['c', 'd', undefined], undefined, 9), 0);
    return kafka;
  }

  test('appends a new batch at the log end offset', () => {
    expect(outcome(withGaps().client.produce([batch(['e'])]))).toBe(10);
  });

  test('is read by the simulated consumer from any position', () => {
    const { network } = withGaps();
    const consumer = new Consumer(network, { group: 'g', topics: ['t'], partitions: [0], reset: 'none' });
    consumer.start(0);
    const readFrom = (offset: number) => {
      consumer.seek(0, offset);
      return readAll(consumer).join(', ');
    };
    expect([0, 2, 4, 8, 9, 10].map(readFrom)).toEqual([
      't-0@1 a, t-0@3 b, t-0@7 c, t-0@8 d',
      't-0@3 b, t-0@7 c, t-0@8 d',
      't-0@7 c, t-0@8 d',
      't-0@8 d',
      '',
      '',
    ]);
  });

  test('can start inside a batch, whose earlier records ListOffsets then ignores', () => {
    const { client } = withGaps();
    client.send('DeleteRecords', { topics: [{ name: 't', partitions: [{ partitionIndex: 0, offset: 2 }] }] });
    const replies = [-2, -1, 0, 1].flatMap((timestamp) =>
      client.send('ListOffsets', { topics: [{ name: 't', partitions: [{ partitionIndex: 0, timestamp }] }] }),
    );
    expect(replies.map(({ topics }) => topics[0]?.partitions[0]?.offset)).toEqual([2, 10, 3, 7]);
  });

  test('loses whole segments to retention', () => {
    const { broker, network } = withGaps({ 'segment.bytes': 80, 'retention.bytes': 70 });
    network.tick(300_000);
    expect(broker.partition('t', 0).start).toBe(7);
  });
});

describe('an outage', () => {
  test('makes the broker drop requests without a reply', () => {
    const { broker, client } = start();
    broker.outages.isDown = true;
    const lost = client.produce([batch(['a'])]);
    broker.outages.isDown = false;
    expect([lost, outcome(client.produce([batch(['b'])]))]).toEqual([[], 0]);
  });

  test('of one event fails the whole batch that carries it', () => {
    const { broker, client } = start();
    const send = (...ids: string[]) => outcome(client.produce([batch(ids.map((id) => `{"event_id":"${id}"}`))]));
    broker.outages.refuse({ event: 'e2', topic: null }, 'POLICY_VIOLATION');
    const during = [send('e1', 'e2'), send('e1')];
    broker.outages.accept({ event: 'e2', topic: null });
    expect([...during, send('e2')]).toEqual(['POLICY_VIOLATION', 0, 1]);
  });
});

test('Metadata lists all topics or the named ones, and CreatePartitions can only validate', () => {
  const { client } = start();
  const grow = (count: number, validateOnly: boolean) =>
    client.send('CreatePartitions', { topics: [{ name: 't', count }], validateOnly })[0]?.results[0]?.errorCode;
  const listed = (topics: { name: string }[] | null) =>
    client
      .send('Metadata', { topics })[0]
      ?.topics.map((topic) => [topic.name, topic.errorCode, topic.partitions.length]);
  expect([grow(5, true), grow(2, false), listed(null), listed([{ name: 'x' }])]).toEqual([
    null,
    null,
    [['t', null, 2]],
    [['x', 'UNKNOWN_TOPIC_OR_PARTITION', 0]],
  ]);
});

test('InitProducerId numbers idempotent producers and rejects an empty transactional id', () => {
  const { client } = start();
  expect([null, '', null].flatMap((transactionalId) => client.send('InitProducerId', { transactionalId }))).toEqual([
    { errorCode: null, producerId: 1, producerEpoch: 0 },
    { errorCode: 'INVALID_REQUEST', producerId: -1, producerEpoch: -1 },
    { errorCode: null, producerId: 2, producerEpoch: 0 },
  ]);
});

test('text round-trips through bytes, and binary data is shown in hexadecimal', () => {
  const texts = ['', '\ufeffя', '\0😀'];
  expect([...texts.map(textToBytes), Uint8Array.of(0xff, 1)].map(bytesToText)).toEqual([...texts, '\\xff01']);
});

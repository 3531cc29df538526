import type { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import { type EnqueuedRecord, Producer } from '../../../../src/servers/kafka/producer/producer.ts';
import type { TransactionCall } from '../../../../src/servers/kafka/producer/transactions.ts';
import { type Lab, labWith, moves, newRecord, type Rule, readAll, reader, rejection, topic } from './lab.ts';

const init = { name: 'init-transactions' } as const;
const commit = { name: 'commit-transaction' } as const;
const abort = { name: 'abort-transaction' } as const;

function call({ transactions }: Producer, what: TransactionCall): void {
  transactions.prepare(what).send(0);
}

/** A producer that has begun a transaction. */
function begun(lab: Lab, id = 'p'): Producer {
  const producer = new Producer(lab, { 'transactional.id': id });
  call(producer, init);
  producer.transactions.begin();
  return producer;
}

function queue(producer: Producer, value: string): EnqueuedRecord {
  return producer.enqueue(newRecord({ partition: 0, value }));
}

function send(producer: Producer, value: string): EnqueuedRecord {
  return producer.deliverRecord(queue(producer, value), 0).enqueued;
}

function committedReader(lab: Lab): Consumer {
  const consumer = reader(lab, { reset: 'earliest', config: { 'isolation.level': 'read_committed' } });
  consumer.poll(0);
  return consumer;
}

const committedValues = (lab: Lab) => readAll(committedReader(lab)).map((name) => name.split('@')[1]);

function offsetCall(consumer: Consumer, offset: number): TransactionCall {
  const offsets = [{ topic, partition: 0, offset, metadata: '' }];
  return { name: 'send-offsets', group: consumer.groupMetadata(), offsets };
}

/** Covers what the recordings cannot: queued records, and the client's state between calls. */
export const transactionalProducerRules: readonly Rule[] = [
  {
    rule: 'L5',
    says: 'one fetch drops only the aborted transactions of a producer that has also committed some',
    seen: () => {
      const lab = labWith(0);
      const one = begun(lab);
      const other = begun(lab, 'q');
      send(other, 'long');
      for (const [value, end] of Object.entries({ a: abort, b: commit, c: abort, d: commit })) {
        send(one, value);
        call(one, end);
        one.transactions.begin();
      }
      const consumer = committedReader(lab);
      const before = [consumer.peek(0, 100), consumer.emptyFetchReason(0)];
      call(other, commit);
      return [before, consumer.peek(0, 100).map(({ value }) => value), committedValues(lab)];
    },
    expected: [
      [[], 'transaction'],
      ['long', 'b', 'd'],
      ['0 long', '3 b', '7 d'],
    ],
  },
  {
    rule: 'L7',
    says: 'the position passes a marker when the poll ends, and not while its partition is paused',
    seen: () => {
      const lab = labWith(0);
      const producer = begun(lab);
      send(producer, 'a');
      call(producer, commit);
      const consumer = committedReader(lab);
      consumer.read(0);
      consumer.takeEvents();
      consumer.pause(consumer.assigned());
      consumer.skipUnreadable();
      const paused = consumer.position(0);
      consumer.resume(consumer.assigned());
      consumer.skipUnreadable();
      return [paused, moves(consumer)];
    },
    expected: [1, [{ partition: 0, offset: 2, cause: 'skipped' }]],
  },
  {
    rule: 'X1',
    says: 'transactions need a transactional id and idempotence',
    seen: () => [
      rejection(() => new Producer(labWith(0)).transactions.begin()),
      rejection(() => new Producer(labWith(0), { 'transactional.id': 'p', acks: '1' })),
      rejection(() => new Producer(labWith(0), { 'transactional.id': 'p', 'enable.idempotence': false })),
    ],
    expected: [
      ['IllegalStateException', 'IllegalStateException'],
      ['ConfigException', 'ConfigException'],
      ['ConfigException', 'ConfigException'],
    ],
  },
  {
    rule: 'X2',
    says: 'a commit delivers the queued records, an abort fails them, and none joins a later transaction',
    seen: () => {
      const lab = labWith(0);
      const producer = begun(lab);
      const acked = send(producer, 'a');
      const queued = queue(producer, 'b');
      call(producer, commit);
      producer.transactions.begin();
      const dropped = queue(producer, 'c');
      call(producer, abort);
      producer.transactions.begin();
      const late = [producer.deliverRecord(acked, 0).offset, producer.deliverRecord(queued, 0).offset];
      const failure = rejection(() => producer.deliverRecord(dropped, 0));
      producer.abandonRecord(dropped);
      return [late, failure, producer.transactions.state, committedValues(lab)];
    },
    expected: [
      [0, 1],
      ['TransactionAbortedException', 'TransactionAbortedException'],
      'in-transaction',
      ['0 a', '1 b'],
    ],
  },
  {
    rule: 'X7',
    says: 'a consumer that waits in poll takes its position as soon as the transaction ends',
    seen: () => {
      const lab = labWith(3);
      const producer = begun(lab);
      call(producer, offsetCall(reader(lab), 2));
      const consumer = reader(lab);
      consumer.pollAndWait(0);
      lab.tick(1000);
      const waiting = [consumer.position(0), consumer.emptyFetchReason(0), consumer.fingerprint !== null];
      call(producer, commit);
      lab.tick(1000);
      return [waiting, consumer.position(0), consumer.fingerprint];
    },
    expected: [[null, 'pending-offset', true], 2, null],
  },
  {
    rule: 'X8',
    says: 'a queued record that fails takes the commit with it, even if the reply to the commit is lost',
    seen: () => {
      const lab = labWith(0);
      const producer = begun(lab);
      send(producer, 'a');
      producer.enqueue(newRecord({ partition: 0 }), 10 ** 10);
      const request = producer.transactions.prepare(commit);
      const failure = rejection(() => request.send(0));
      request.timeOut();
      const again = rejection(() => call(producer, commit));
      call(producer, abort);
      return [failure, again, committedValues(lab)];
    },
    expected: [['KafkaException', 'InvalidTimestampException'], ['KafkaException', 'KafkaException'], []],
  },
  {
    rule: 'X9',
    says: 'a producer that is closed still sends the commit that has timed out',
    seen: () => {
      const lab = labWith(0);
      const producer = begun(lab);
      send(producer, 'a');
      producer.transactions.prepare(commit).timeOut();
      const before = committedValues(lab);
      producer.transactions.close(0);
      return [before, committedValues(lab)];
    },
    expected: [[], ['0 a']],
  },
  {
    rule: 'X9',
    says: 'offsets that have timed out go before the next record, and the fingerprint shows them until then',
    seen: () => {
      const lab = labWith(1);
      const producer = begun(lab);
      const request = producer.transactions.prepare(offsetCall(reader(lab), 1));
      const plain = JSON.stringify(producer.transactions.fingerprint);
      const isPlain = () => JSON.stringify(producer.transactions.fingerprint) === plain;
      request.timeOut();
      const before = [isPlain(), lab.fetcher.startingPoint(0)];
      send(producer, 'a');
      return [before, [isPlain(), lab.fetcher.startingPoint(0)]];
    },
    expected: [
      [false, null],
      [true, 'pending'],
    ],
  },
];

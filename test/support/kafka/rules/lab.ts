import { type LogRecord, type NewRecord, recordName } from '../../../../src/common/model/record.ts';
import { Broker } from '../../../../src/servers/kafka/broker/broker.ts';
import type { BrokerEvent } from '../../../../src/servers/kafka/broker/broker-event.ts';
import type { PartitionLog } from '../../../../src/servers/kafka/broker/partition-log.ts';
import { Admin } from '../../../../src/servers/kafka/client/admin.ts';
import { BrokerLink } from '../../../../src/servers/kafka/client/broker-link.ts';
import { sendOffsetCommit } from '../../../../src/servers/kafka/client/offset-commit.ts';
import type { BrokerOverrides, TopicOverrides } from '../../../../src/servers/kafka/config/broker-config.ts';
import { Consumer } from '../../../../src/servers/kafka/consumer/consumer.ts';
import type { ConsumerOptions } from '../../../../src/servers/kafka/consumer/consumer-options.ts';
import { Fetcher } from '../../../../src/servers/kafka/consumer/fetcher.ts';
import { KafkaRejection } from '../../../../src/servers/kafka/errors.ts';
import { Network } from '../../../../src/servers/kafka/network.ts';
import { noMember } from '../../../../src/servers/kafka/protocol/heartbeat.ts';
import { createBatch, toLogRecord } from '../../../../src/servers/kafka/protocol/record-text.ts';

/** One test case of a rule in docs/development/kafka-rules. */
export interface Rule {
  readonly rule: string;
  readonly says: string;
  readonly seen: () => unknown;
  readonly expected: unknown;
}

export const topic = 'tickets.status.v1';

/** A broker on a virtual clock, with shortcuts for the requests and the state that many tests need. */
export class Lab extends Network {
  readonly admin = new Admin(this);
  readonly link = new BrokerLink(this, 'c');
  readonly fetcher = new Fetcher(this.link, 'history', topic);

  constructor(config: BrokerOverrides = {}, now = 0) {
    super(new Broker(config, now), now);
  }

  createTopic(name: string, partitions: number, config: TopicOverrides = {}): void {
    this.broker.createTopic(name, partitions, config);
  }

  partition(name: string, partition: number): PartitionLog {
    return this.broker.partition(name, partition);
  }

  committed(group: string, name: string, partition: number): number | null {
    return this.broker.committed(group, name, partition)?.offset ?? null;
  }

  /** @throws KafkaRejection the broker's error. */
  commitOffset(
    group: string,
    name: string,
    partition: number,
    offset: number,
    { metadata = '', member = noMember, now = this.now } = {},
  ): void {
    const error = sendOffsetCommit(this.link, group, { topic: name, partition, offset, metadata, member }, now);
    if (error) throw new KafkaRejection(error, 'refused');
  }

  /** The first record that a fetch from `offset` of partition 0 gets. */
  read(offset: number): LogRecord | null {
    return this.fetcher.fetch(0, { offset, epoch: -1 }, 1).records[0] ?? null;
  }

  /** Takes all of the broker's events, and returns those of one kind. */
  take<Kind extends BrokerEvent['kind']>(kind: Kind): (BrokerEvent & { kind: Kind })[] {
    return this.broker.takeEvents().filter((event): event is BrokerEvent & { kind: Kind } => event.kind === kind);
  }
}

/** Appends a batch of one record without a request, and returns the record as it is stored. */
export function write(log: PartitionLog, record: NewRecord, timestamp: number, now = timestamp): LogRecord {
  log.append(createBatch(record, timestamp), now);
  return recordsOf(log).at(-1)!;
}

export function recordsOf(log: PartitionLog): LogRecord[] {
  return log
    .batches()
    .flatMap((batch) => batch.records.map((record) => toLogRecord(log.topic, log.partition, batch, record)));
}

export function newRecord(fields: Partial<NewRecord> = {}): NewRecord {
  return { topic, partition: null, key: null, value: null, headers: [], ...fields };
}

/** One topic with a partition for each of `counts`, holding that many records. The values are `a`, `b`, `c`, ... */
export function labWith(...counts: number[]): Lab {
  const lab = new Lab();
  lab.createTopic(topic, counts.length);
  counts.forEach((count, partition) => {
    append(lab, partition, count);
  });
  return lab;
}

export function append(lab: Lab, partition: number, count = 1): void {
  const log = lab.partition(topic, partition);
  for (let number = 0; number < count; number++) {
    write(log, newRecord({ value: String.fromCharCode('a'.charCodeAt(0) + log.end) }), 0);
  }
}

/** A partition of `end` records, of which those below `start` are deleted, and a group that has committed `committed`. */
export function labAt(at: { end: number; start?: number; committed?: number }): Lab {
  const lab = labWith(at.end);
  lab.partition(topic, 0).deleteBefore(at.start ?? 0);
  if (at.committed !== undefined) lab.commitOffset('history', topic, 0, at.committed);
  return lab;
}

export function bounds({ start, highWatermark, end }: PartitionLog): unknown {
  return { start, highWatermark, end };
}

/** A started consumer. By default it reads partition 0 for the group `history`. */
export function reader(lab: Lab, options: Partial<ConsumerOptions> = {}): Consumer {
  const consumer = new Consumer(lab, {
    group: 'history',
    topics: [topic],
    partitions: [0],
    reset: 'latest',
    ...options,
  });
  consumer.start(0);
  return consumer;
}

/** The consumer's position changes since the last call. */
export function moves(consumer: Consumer): unknown[] {
  return consumer.takeEvents().flatMap((event) => {
    if (event.kind !== 'position-moved') return [];
    const { partition, offset, cause } = event;
    return [{ partition, offset, cause }];
  });
}

/** The numbers of the partitions that have a record to hand out. */
export function ready(consumer: Consumer, now = 0): number[] {
  return consumer.readyPartitions(now).map(({ partition }) => partition);
}

/** The partitions with a record available, and the positions that the fetch had to move. */
export function fetched(consumer: Consumer): { partitions: readonly number[]; changes: unknown[] } {
  consumer.takeEvents();
  return { partitions: ready(consumer), changes: moves(consumer) };
}

/** What the client remembers and what the broker stores, for one partition. */
export function offsets(consumer: Consumer, partition = 0): unknown {
  return {
    position: consumer.position(partition),
    committed: consumer.committed(partition),
  };
}

/** Reads until there is nothing left, the lowest partition first, and names each record with its value. */
export function readAll(consumer: Consumer): string[] {
  const names: string[] = [];
  // The limit ends the test if a position is reset again and again.
  while (names.length < 100) {
    const [partition] = ready(consumer);
    if (partition === undefined) return names;
    const record = consumer.read(partition);
    names.push(record ? `${recordName(record)} ${record.value}` : 'nothing');
  }
  return names;
}

/** Up to `max` records, one partition after the other, as one poll hands them out. */
export function readMany(
  consumer: Consumer,
  now: number,
  max: number = consumer.config['max.poll.records'],
): LogRecord[] {
  const records: LogRecord[] = [];
  for (const partition of ready(consumer, now)) {
    while (records.length < max) {
      const record = consumer.read(partition);
      if (!record) break;
      records.push(record);
    }
  }
  return records;
}

/** Returns the name of the Kafka error that `act` fails with, or `accepted`. */
export function answer(act: () => unknown): string {
  try {
    act();
    return 'accepted';
  } catch (error) {
    if (error instanceof KafkaRejection) return error.code;
    throw error;
  }
}

/** Returns the Kafka error and the Java client exception that `act` fails with, or `accepted`. */
export function rejection(act: () => unknown): readonly string[] | string {
  try {
    act();
    return 'accepted';
  } catch (error) {
    if (error instanceof KafkaRejection) return [error.code, error.exception];
    throw error;
  }
}

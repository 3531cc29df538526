import { setTimeout as sleep } from 'node:timers/promises';
import { vi } from 'vitest';
import type { RecordBatch } from '../../../../../src/servers/kafka/protocol/record-batch.ts';
import type { Interview } from './interview.ts';
import { create, ended, initialized, keyed, produceOf, readLog, type Topic, writeOf } from './writer.ts';

const minute = 60_000;

/** A compacted topic whose segments end only where `round` says so. */
class Compacted {
  readonly broker: Interview;
  readonly topic: Topic;
  #rounds = 0;

  private constructor(broker: Interview, topic: Topic) {
    this.broker = broker;
    this.topic = topic;
  }

  static async create(broker: Interview, name: string, settings: Record<string, string> = {}): Promise<Compacted> {
    const eager = { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0', 'delete.retention.ms': '0' };
    return new Compacted(broker, await create(broker, name, { ...eager, 'segment.ms': String(minute), ...settings }));
  }

  async write(batch: RecordBatch, isGzipped = false): Promise<void> {
    await this.broker.send('Produce', produceOf(this.topic, batch, null, isGzipped));
  }

  /**
   * Rolls a new segment with a future-dated record, waits for compaction, and records the log whether or not it
   * changed.
   */
  async round(what: string, changes = true): Promise<void> {
    const { broker, topic } = this;
    const before = (await readLog(broker, topic, 0)).batches;
    await this.write(keyed(`round=${++this.#rounds}`, Date.now() + 2 * minute * this.#rounds));
    const hasChanged = async () => !(await readLog(broker, topic, 0)).batches.startsWith(`${before};`);
    if (changes) await vi.waitUntil(hasChanged, { timeout: 30_000, interval: 5 });
    else await sleep(broker.isReal ? 2000 : 30);
    await broker.note(`${topic.name}, ${what}`, await readLog(broker, topic, 1));
  }
}

export async function compaction(broker: Interview): Promise<void> {
  await keys(broker);
  await producers(broker);
  await transactions(broker);
  await waiting(broker);
}

async function keys(broker: Interview): Promise<void> {
  const log = await Compacted.create(broker, 'keys');
  await log.write(keyed('a=1 b=1 c=1'), true);
  await log.write(keyed('a=2 d=1'));
  await log.write(keyed('d=2'));
  await log.write(keyed('c e='), true);
  await log.write(keyed('a=3'));
  await log.round('the first round keeps a tombstone');
  await broker.note('keys, from a removed offset', await readLog(broker, log.topic, 0, 3));
  await log.write(keyed('b=2'));
  await log.round('the second round removes it');
  const topics = [{ name: log.topic.name, partitions: [{ partitionIndex: 0, timestamp: 0 }] }];
  await broker.ask('the first record after compaction', 'ListOffsets', { replicaId: -1, topics });
  const kept = await Compacted.create(broker, 'kept', { 'delete.retention.ms': '3600000' });
  await kept.write(keyed('a=1 a'));
  await kept.round('a tombstone');
  await kept.write(keyed('b=1 b=2'));
  await kept.round('within delete.retention.ms');
}

async function producers(broker: Interview): Promise<void> {
  const log = await Compacted.create(broker, 'sequences');
  const { producerId } = await initialized(broker, 'sequences');
  const sent = (records: string, baseSequence: number) => ({
    ...keyed(records),
    producerId,
    producerEpoch: 0,
    baseSequence,
  });
  await log.write(sent('a=1', 0));
  await log.write(sent('a=2 b=1', 1));
  await log.write(keyed('a=3 b=2'));
  await log.round('the last batch of a producer stays empty');
  await broker.ask('a retry of an emptied batch', 'Produce', produceOf(log.topic, sent('a=2 b=1', 1)));
  await log.write(sent('c=1', 3));
  await log.round('until it has a later one');
}

async function transactions(broker: Interview): Promise<void> {
  const log = await Compacted.create(broker, 'decided');
  let producer = await initialized(broker, 'decided');
  for (const [records, committed] of [
    ['a=1', true],
    ['a=2 b=1', true],
    ['b=aborted', false],
  ] as const) {
    await broker.send('Produce', writeOf(producer, log.topic, 0, records));
    producer = await ended(broker, producer, committed);
  }
  await log.round('aborted records go, and replace nothing');
  await log.round('markers without records get a horizon');
  await log.round('they go, but the last one of a producer stays empty');
  await broker.send('Produce', writeOf(producer, log.topic, 0, 'a=open'));
  await log.round('nothing from an open transaction on', false);
  await ended(broker, producer, true);
  const isClean = async () => !(await readLog(broker, log.topic, 0)).batches.includes('a=2');
  await vi.waitUntil(isClean, { timeout: 30_000, interval: 5 });
  await broker.note('decided, after its commit', await readLog(broker, log.topic, 1));
}

async function waiting(broker: Interview): Promise<void> {
  const young = await Compacted.create(broker, 'young', { 'min.compaction.lag.ms': '3600000' });
  await young.write(keyed('a=1 a=2'));
  await young.round('within min.compaction.lag.ms', false);
  const tidy = await Compacted.create(broker, 'tidy', { 'min.cleanable.dirty.ratio': '0.5' });
  await tidy.write(keyed(`a=1 a=2 ${[...'bcdefghijklmnopqrstuvwxyz'].map((key) => `${key}=1`).join(' ')}`));
  await tidy.round('all is dirty');
  await tidy.write(keyed('a=3'));
  await tidy.round('below min.cleanable.dirty.ratio', false);
  const overdue = await Compacted.create(broker, 'overdue', {
    'min.cleanable.dirty.ratio': '1',
    'max.compaction.lag.ms': '30000',
  });
  await overdue.write(keyed('a=1 a=2', Date.now() - minute));
  await overdue.round('after max.compaction.lag.ms');
}

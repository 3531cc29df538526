// Transactions, cooperative groups, compaction and replicas. Each function is one test.
import { expect } from 'vitest';
import type { Subject } from './checks.ts';
import { byPartition, type Client, commit, type Delivery, record } from './client.ts';
import { pollOptions } from './running.ts';
import { partitions, type Stage } from './stage.ts';

const at = (offset: number, text: string): Delivery => ({ offset, record: text });

async function expectState(stage: Stage, ends: readonly number[], ...readers: [Client, readonly Delivery[]][]) {
  const look = async () => [await stage.ends(), ...readers.map(([client]) => client.received)];
  await expect.poll(look, pollOptions).toEqual([ends, ...readers.map(([, deliveries]) => byPartition(deliveries))]);
}

/** A `read_committed` consumer and a `read_uncommitted` consumer, each in its own group. */
async function readers(stage: Stage, command: readonly string[]): Promise<[Client, Client]> {
  const careful = stage.start(command, 'careful', 'read-committed');
  const hasty = stage.start(command, 'hasty');
  for (const client of [careful, hasty]) await client.call('consume', stage.topic, `${stage.group}-${client.id}`);
  return [careful, hasty];
}

export async function commitOnce(stage: Stage, { command }: Subject): Promise<void> {
  const client = stage.start(command, `${stage.topic}-writer`, 'transactions');
  await stage.produce(client, [record(0, 'order-1', 'paid'), record(2, 'order-2', 'paid')]);
  await expectState(stage, [2, 0, 2]);
}

export async function commitAbortAndFence(stage: Stage, { command, fenced }: Subject): Promise<void> {
  const zombie = stage.start(command, 'zombie');
  const successor = stage.start(command, 'successor');
  const [careful, hasty] = await readers(stage, command);
  const begin = (client: Client, ...records: string[]) =>
    client.call('begin', `${stage.topic}-id`, stage.topic, ...records);
  const [first, second, aborted, behind, lost, last] = [0, 1, 0, 0, 1, 1].map((number, index) =>
    record(number, `order-${index}`, 'paid'),
  ) as [string, string, string, string, string, string];

  await begin(zombie, first, second);
  await zombie.call('end', 'commit');
  const committed = [at(0, first), at(0, second)];
  await expectState(stage, [2, 2, 0], [careful, committed], [hasty, committed]);

  await begin(zombie, aborted);
  await successor.call('produce', stage.topic, 'none', behind);
  const all = [...committed, at(2, aborted), at(3, behind)];
  // The admin client sees the same end offsets as a `read_committed` consumer.
  await expectState(stage, [2, 2, 0], [careful, committed], [hasty, all]);
  await zombie.call('end', 'abort');
  committed.push(at(3, behind));
  await expectState(stage, [5, 2, 0], [careful, committed], [hasty, all]);

  await begin(zombie, lost);
  await begin(successor, last);
  expect(await zombie.ask('end', 'commit')).toMatch(fenced!);
  await successor.call('end', 'commit');
  await expectState(
    stage,
    [5, 6, 0],
    [careful, [...committed, at(4, last)]],
    [hasty, [...all, at(2, lost), at(4, last)]],
  );
}

/** With `serve`, the replies to the first offsets and to the first commit are lost. */
export async function copyExactlyOnce(stage: Stage, { command }: Subject): Promise<void> {
  const source = `${stage.topic}-source`;
  const copier = stage.start(command, 'copier', 'read-committed');
  await copier.call('create-topic', source, 1);
  const first = record(0, 'a', '1');
  const twice = record(0, 'b', '2', { abort: 'once' });
  const last = record(0, 'c', '3');
  await copier.call('produce', source, 'none', first, twice, last);
  const [careful, hasty] = await readers(stage, command);
  if (stage.serve)
    for (const operation of ['send-offsets', 'commit-transaction'])
      await stage.order(`${operation}: lost-reply`, /armed: /);
  await copier.call('copy', `${stage.topic}-id`, source, stage.topic, stage.group);
  const committed = [at(0, first), at(4, twice), at(6, last)];
  await expectState(stage, [8, 0, 0], [careful, committed], [hasty, committed.toSpliced(1, 0, at(2, twice))]);
  await expect.poll(() => stage.committed(source), pollOptions).toEqual([3]);
  await stage.serve?.line(/knows nothing; the broker added the offset/);
  await stage.serve?.line(/knows nothing; the broker committed the transaction/);
}

export async function rebalanceCooperatively(stage: Stage, { command }: Subject): Promise<void> {
  const [first, second] = ['first', 'second'].map((id) => stage.start(command, id, 'cooperative')) as [Client, Client];
  const moves = ({ lines }: Client) => lines.filter((line) => /^(assigned|revoked) /.test(line));
  await stage.join(first);
  await stage.shared(first);
  await stage.join(second);
  const [moved, ...more] = (await stage.shared(first, second)).second!;
  const sent = await stage.produce(
    first,
    partitions.map((number) => record(number, 'k', 'v', commit)),
  );
  await expectState(stage, [1, 1, 1], [first, sent.toSpliced(moved!, 1)], [second, [sent[moved!]!]]);
  await expect.poll(() => stage.committed(), pollOptions).toEqual([1, 1, 1]);
  await second.end();
  await expect
    .poll(() => [more, moves(first), moves(second)], pollOptions)
    .toEqual([
      [],
      ['assigned 0,1,2', `revoked ${moved}`, `assigned ${moved}`],
      [`assigned ${moved}`, `revoked ${moved}`],
    ]);
  await stage.serve?.line(new RegExp(`second has no partition.*; ${stage.topic} \\[${moved}\\] unassigned until`));
}

/** The log cleaner runs every 15 seconds. */
export async function readCompacted(stage: Stage, { command, compressions }: Subject): Promise<void> {
  const topic = `${stage.topic}-compacted`;
  const settings = { 'cleanup.policy': 'compact', 'segment.ms': '1', 'min.cleanable.dirty.ratio': '0' };
  const configEntries = Object.entries(settings).map(([name, value]) => ({ name, value }));
  await stage.admin.createTopics({ topics: [{ topic, numPartitions: 1, configEntries }] });
  const client = stage.start(command, 'packer');
  const kept: Delivery[] = [];
  for (const compression of compressions) {
    const old = record(0, compression, 'old '.repeat(99));
    const latest = record(0, compression, 'new '.repeat(99));
    await client.call('produce', topic, compression, old, latest);
    kept.push(at(2 * kept.length + 1, latest));
  }
  await client.call('produce', topic, 'none', record(0, 'active', 'segment'));
  kept.push(at(2 * kept.length, record(0, 'active', 'segment')));
  await expect
    .poll(() => stage.offsetsIn(topic), { ...pollOptions, interval: 1000 })
    .toEqual(kept.map(({ offset }) => offset));
  await client.call('consume', topic, stage.group);
  await expect.poll(() => client.received, pollOptions).toEqual(kept);
}

/** Only the simulated cluster has nodes that `serve` can stop. */
export async function surviveElections(stage: Stage, { command }: Subject): Promise<void> {
  const topic = `${stage.topic}-replicated`;
  const configEntries = [{ name: 'min.insync.replicas', value: '2' }];
  await stage.admin.createTopics({ topics: [{ topic, numPartitions: 3, replicationFactor: 3, configEntries }] });
  const client = stage.start(command, 'survivor');
  await client.call('consume', topic, stage.group);
  const sent: Delivery[] = [];
  for (const [offset, order] of ['stop 1', 'start 1', 'stop 2'].entries()) {
    await stage.order(order, /: broker \d/);
    const records = partitions.map((number) => record(number, 'after', order));
    await client.call('produce', topic, 'none', ...records);
    sent.push(...records.map((text) => at(offset, text)));
    await expect.poll(() => client.received, pollOptions).toEqual(byPartition(sent));
  }
}

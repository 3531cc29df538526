// Checks that every client library must pass. Each function is one test.

import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import type { Feature } from './client.ts';
import { byPartition, type Client, commit, type Delivery, partitionOf, type Refused, record } from './client.ts';
import type { Library } from './libraries.ts';
import { pollOptions } from './running.ts';
import { partitions, type Stage } from './stage.ts';

export interface Subject extends Library {
  readonly command: readonly string[];
}

const everyByte = Uint8Array.from({ length: 256 }, (_, byte) => byte);

const oddRecords = [
  record(0, 'order-1', '{"total":900}', { type: 'OrderPaid', trace: everyByte }),
  record(1, null, 'без ключа'),
  record(2, 'tombstone', null),
  record(0, everyByte, everyByte.toReversed(), commit),
  record(1, 'empty', '', commit),
  record(2, 'escape', '\u001b[2J\n', commit),
];

async function expectReceived(client: Client, deliveries: readonly Delivery[]): Promise<void> {
  await expect.poll(() => client.received, pollOptions).toEqual(byPartition(deliveries));
}

async function expectCommitted(stage: Stage, offsets: readonly number[]): Promise<void> {
  await expect.poll(() => stage.committed(), pollOptions).toEqual(offsets);
}

/**
 * With `serve`, `second` is expired immediately. If `waitsForSession` is set, `first` is removed by its session
 * timeout.
 */
export async function shareAndResume(
  stage: Stage,
  subject: Subject,
  waitsForSession: boolean,
  feature?: Feature,
): Promise<void> {
  const { command, readsEmptyAsNull } = subject;
  const first = stage.start(command, 'first', feature);
  const second = stage.start(command, 'second', feature);
  const third = stage.start(command, 'third', feature);
  const toFirst = (await stage.produce(third, oddRecords)).map((sent) =>
    readsEmptyAsNull ? { ...sent, record: sent.record.replace('::', ':-:') } : sent,
  );
  await stage.join(first);
  await expectReceived(first, toFirst);
  await expectCommitted(stage, [2, 2, 2]);
  // Some clients silently fall back to the classic protocol.
  if (feature === 'consumer-protocol') await stage.serve!.line(/has rebalanced \(epoch /);

  await stage.join(second);
  const ofSecond = (await stage.shared(first, second)).second!;
  const isOfSecond = (delivery: Delivery) => ofSecond.includes(partitionOf(delivery.record));
  const shared = await stage.produce(
    third,
    partitions.map((number) => record(number, 'shared', 'done', commit)),
  );
  const leftBySecond = await stage.produce(
    third,
    ofSecond.map((number) => record(number, 'shared', 'uncommitted')),
  );
  toFirst.push(...shared.filter((delivery) => !isOfSecond(delivery)));
  await expectReceived(second, [...shared.filter(isOfSecond), ...leftBySecond]);
  await expectReceived(first, toFirst);
  await expectCommitted(stage, [3, 3, 3]);

  await second.kill();
  if (stage.serve) await stage.order('expire second', /expiring: /);
  await stage.shared(first);
  toFirst.push(...leftBySecond);
  await expectReceived(first, toFirst);

  toFirst.push(
    ...(await stage.produce(
      third,
      partitions.map((number) => record(number, 'alone', 'done', commit)),
    )),
  );
  const leftByFirst = await stage.produce(
    third,
    partitions.map((number) => record(number, 'alone', 'uncommitted')),
  );
  await expectReceived(first, [...toFirst, ...leftByFirst]);
  await expectCommitted(
    stage,
    leftByFirst.map(({ offset }) => offset),
  );

  await first.kill();
  if (!waitsForSession) await stage.order('expire first', /expiring: /);
  await expect.poll(() => stage.described(), pollOptions).toEqual({ state: 'Empty', members: {} });
  await stage.join(third);
  const last = await stage.produce(
    third,
    partitions.map((number) => record(number, 'last', 'done', commit)),
  );
  const ends = last.map(({ offset }) => offset + 1);
  await expectCommitted(stage, ends);

  expect(await third.end()).toBe(0);
  expect({ received: third.received, ends: await stage.ends(), group: await stage.described() }).toEqual({
    received: byPartition([...leftByFirst, ...last]),
    ends,
    group: { state: 'Empty', members: {} },
  });
}

/** The long value fills several blocks of snappy and lz4. */
export async function compress(stage: Stage, { command, compressions }: Subject): Promise<void> {
  const client = stage.start(command, 'packer');
  const digest = (number: number) => createHash('md5').update(String(number)).digest('hex');
  const long = Array.from({ length: 2000 }, (_, number) => `{"order":"${digest(number)}","state":"paid"}`).join('\n');
  const sent: Delivery[] = [];
  for (const compression of compressions) {
    const records = [
      record(0, compression, long),
      record(0, 'tombstone', null),
      record(1, compression, 'paid '.repeat(100)),
    ];
    sent.push(...(await stage.produce(client, records, compression)));
  }
  await stage.join(client);
  await expectReceived(client, sent);
}

export async function administer(stage: Stage, { command }: Subject): Promise<void> {
  const client = stage.start(command, 'admin');
  const topic = `${stage.topic}-new`;
  const topics = async () => (await client.call('topics')).filter((topic) => topic.startsWith(stage.topic));
  await client.call('create-topic', topic, 2);
  await expect.poll(topics, pollOptions).toEqual([`${topic}:2`, `${stage.topic}:3`]);
  await client.call('add-partitions', topic, 4);
  await expect.poll(topics, pollOptions).toEqual([`${topic}:4`, `${stage.topic}:3`]);
  await client.call('delete-topic', topic);
  await expect.poll(topics, pollOptions).toEqual([`${stage.topic}:3`]);
  expect(await client.ask('delete-topic', topic)).toMatch(/^failed .*(unknown.?topic|not host|not exist)/i);

  await stage.produce(
    client,
    [0, 1, 1, 2, 2, 2].map((number) => record(number, null, 'done', commit)),
  );
  await stage.join(client);
  await expectCommitted(stage, [1, 2, 3]);
  expect({
    groups: await client.call('groups'),
    members: await client.call('members', stage.group),
    offsets: await client.call('offsets', stage.group, stage.topic),
  }).toEqual({ groups: expect.arrayContaining([stage.group]), members: ['admin'], offsets: ['0:1', '1:2', '2:3'] });
}

export async function loseReplies(stage: Stage, { command, isIdempotent }: Subject): Promise<void> {
  const client = stage.start(command, 'unlucky');
  const paid = record(0, 'order-1', 'paid');
  const shipped = record(0, 'order-1', 'shipped', commit);
  await stage.order(`produce to ${stage.topic}: lost-reply`, /armed: /);
  await client.call('produce', stage.topic, 'none', paid);
  await stage.serve!.line(/knows nothing/);
  const stored = isIdempotent ? [paid] : [paid, paid];
  expect(await stage.ends()).toEqual([stored.length, 0, 0]);

  await stage.join(client);
  const from = stage.serve!.lines.length;
  await stage.order('commit-offset: lost-reply', /armed: /);
  await client.call('produce', stage.topic, 'none', shipped);
  await stage.serve!.line(/knows nothing/, from);
  await expectCommitted(stage, [stored.length + 1, -1, -1]);

  await client.call('produce', stage.topic, 'none', shipped);
  await expectCommitted(stage, [stored.length + 2, -1, -1]);
  await expectReceived(
    client,
    [...stored, shipped, shipped].map((record, offset) => ({ offset, record: record })),
  );
}

/** Needs `serve --tls`. The lost reply makes the consumer authenticate again. */
export async function authenticate(stage: Stage, { command }: Subject, feature: 'sasl' | 'scram'): Promise<void> {
  const client = stage.start(command, 'secure', feature);
  const sent = await stage.produce(client, [record(0, 'order-1', 'paid', commit)]);
  await stage.order('commit-offset: lost-reply', /armed/);
  await stage.join(client);
  await expectCommitted(stage, [1, -1, -1]);
  await expect.poll(() => client.received.slice(0, 1), pollOptions).toEqual(sent);
  expect(stage.serve!.lines.filter((line) => line.includes('is rejected'))).toEqual([]);
}

const reasons: Record<Refused, RegExp> = {
  tls: /is rejected: it .*does not trust the .*certificate\. Give it the file/,
  'consumer-protocol': /is rejected: it uses the consumer group protocol .* with --kafka/,
};

export async function beRefused(stage: Stage, { command, rejections }: Subject, feature: Refused): Promise<void> {
  const client = stage.start(command, 'demanding', feature);
  const paid = record(0, 'order-1', 'paid');
  const isMember = feature === 'consumer-protocol';
  if (isMember) await stage.produce(client, [paid]);
  client.write(isMember ? `consume ${stage.topic} ${stage.group}` : `produce ${stage.topic} none ${paid}`);
  await client.line(rejections[feature]!);
  await stage.serve!.line(reasons[feature]);
  expect(await stage.ends()).toEqual([isMember ? 1 : 0, 0, 0]);
}

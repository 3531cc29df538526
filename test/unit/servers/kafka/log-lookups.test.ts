import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Broker } from '../../../../src/servers/kafka/broker/broker.ts';
import { PartitionLog } from '../../../../src/servers/kafka/broker/partition-log.ts';
import { batch, WireClient } from '../../../support/kafka/wire-client.ts';

test('log lookups match a full scan', async () => {
  const change = fc.oneof(
    { weight: 5, arbitrary: fc.array(fc.nat(20), { minLength: 1, maxLength: 3 }) },
    fc.nat(15),
    fc.constantFrom('pauseReplication', 'resumeReplication', 'failOver'),
  );
  const property = fc.property(fc.array(change, { maxLength: 20 }), fc.nat(21), (changes, since) => {
    const log = new PartitionLog('t', 0);
    for (const step of changes) {
      if (typeof step === 'string') log[step]();
      else if (typeof step === 'number') log.deleteBefore(step);
      else {
        const { records, ...rest } = batch(step.map(String));
        log.append({ ...rest, records: records.map((one, index) => ({ ...one, timestamp: step[index] ?? 0 })) }, 0);
      }
    }
    const readable = log
      .batches()
      .flatMap(({ baseOffset, records }) =>
        records.map((one) => ({ offset: baseOffset + one.offsetDelta, timestamp: one.timestamp })),
      )
      .filter(({ offset }) => offset >= log.start && offset < log.highWatermark);
    const newest = Math.max(...readable.map(({ timestamp }) => timestamp));
    expect([log.firstRecordSince(since), log.newestRecord(), log.readableBytes(since, 10_000)]).toEqual([
      readable.find(({ timestamp }) => timestamp >= since) ?? null,
      readable.find(({ timestamp }) => timestamp === newest) ?? null,
      log.read(since, 10_000, true).bytes,
    ]);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test('after a failover, a client can find where its epoch ended, and is fenced until it knows the new one', () => {
  const broker = new Broker();
  broker.createTopic('t', 1);
  const client = new WireClient(broker);
  client.produce([batch(['a', 'b'])]);
  broker.pauseReplication('t');
  client.produce([batch(['lost'])], 1);
  broker.failOver('t', 0);
  broker.failOver('t', 0);
  client.produce([batch(['c'])]);
  const endOf = (leaderEpoch: number, currentLeaderEpoch = 2) => {
    const topics = [{ topic: 't', partitions: [{ partition: 0, currentLeaderEpoch, leaderEpoch }] }];
    const end = client.send('OffsetForLeaderEpoch', { topics })[0]?.topics[0]?.partitions[0];
    return end?.errorCode ?? [end?.leaderEpoch, end?.endOffset];
  };
  expect([endOf(0), endOf(1), endOf(2), endOf(3), endOf(0, 1), endOf(0, 3)]).toEqual([
    [0, 2],
    [0, 2],
    [2, 3],
    [-1, -1],
    'FENCED_LEADER_EPOCH',
    'UNKNOWN_LEADER_EPOCH',
  ]);
});

import { expect, test } from 'vitest';
import { KafkaUser } from '../../../support/kafka/kafka-user.ts';
import { rawClient } from '../../../support/kafka/scripted-cluster.ts';
import { linesOf, served } from '../../../support/kafka/served.ts';

test('injects a fault at the end of a transaction, and typed commands time it out and stop brokers', {
  tags: 'posix',
}, async () => {
  const { address, command, shown, stop } = await served([
    '--topic',
    't:1',
    '--fault',
    'commit-transaction: lost-reply',
  ]);
  const user = new KafkaUser(address);
  const producer = await user.initTransactions('copier');
  await user.produceIn(producer, 't', 'a', 0);
  expect(await (await rawClient(address)).ask('EndTxn', { ...producer, committed: true })).toBe(null);
  await user.produceIn({ ...producer, producerEpoch: 1 }, 't', 'b', 0);
  await shown(/value b\n/);
  for (const line of ['time-out copier', 'time-out app', 'stop 1']) await command(line);
  await user.ask('CreateTopics', { topics: [{ name: 'r', numPartitions: 1, replicationFactor: 2 }] });
  for (const line of ['stop 3', 'start 1', 'stall 2', 'stop 1', 'start 1']) await command(line);
  expect(linesOf((await stop()).out).slice(6)).toEqual([
    '· app has the transactional id copier (epoch 0)',
    '+ record 0 of t partition 0 from app, in the transaction of copier: no key, value a',
    '✓ the transaction of copier is committed',
    '+ record 1 of t partition 0: the commit marker of copier',
    '✗ commit-transaction by app: the reply is lost in the network',
    '▶ the client knows nothing; the broker committed the transaction',
    '+ record 2 of t partition 0 from app, in the transaction of copier: no key, value b',
    '» timing out: the transaction of copier',
    '- the transaction of copier is aborted: transaction.timeout.ms has passed',
    '+ record 3 of t partition 0: the abort marker of copier',
    '✗ not timed out: app has no open transaction',
    '✗ not understood: "stop 1". No topic has several replicas. Create one with a replication factor of 2 or more.',
    '+ topic r is created by app, with 1 partition',
    '✗ not understood: "stop 3". The brokers are numbered from 1 to 2.',
    '✗ not understood: "start 1". Broker 1 is running. Type "stall 1" or "stop 1".',
    '» stalled: broker 2 copies no records as a follower',
    '» stopped: broker 1',
    '· r partition 0: broker 2 is the new leader; in sync: 2',
    '» running: broker 1',
    '· r partition 0: in sync: 1, 2 (before: 2)',
  ]);
});

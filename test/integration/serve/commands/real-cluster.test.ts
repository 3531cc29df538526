// Another `serve` stands in for the real cluster.

import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { cli } from '../../../support/cli.ts';
import { clientOf, linesOf, served } from '../../../support/kafka/served.ts';

const small = fileURLToPath(new URL('small.yaml', import.meta.url));

async function startCluster(...args: string[]) {
  const cluster = await served(args);
  return { cluster, kafka: ['--kafka', `127.0.0.1:${cluster.address.port}`] };
}

test('a scenario is loaded into the cluster and cleaned up, and existing data stays inaccessible', {
  tags: 'posix',
}, async () => {
  const { cluster, kafka } = await startCluster('--topic', 'theirs');
  const { address, stop } = await served([small, '--branch', '2', ...kafka]);
  expect(await clientOf(address).produce('theirs', 'a')).toBe('TOPIC_AUTHORIZATION_FAILED');
  const { code, out, err } = await stop();
  expect({ code, err, lines: linesOf(out) }).toEqual({
    code: 130,
    err: '',
    lines: [
      'KAFKA_BROKERS=127.0.0.1:PORT',
      'KAFKA_USERNAME=inbox_sim',
      'KAFKA_PASSWORD=inbox_sim',
      'Requests are forwarded to the cluster at 127.0.0.1:PORT. Only new topics and groups are allowed, and they are removed on exit. SASL and TLS are optional. For a certificate file to trust, add --tls. Ctrl-C stops it.',
      'From small, branch two: 1 topic, 2 records, 1 committed offset. Not applied to the real cluster: group.initial.rebalance.delay.ms=0, t: segment.bytes=100.',
      '+ topic t is created, with 1 partition',
      '+ record 0 of t partition 0: key k, value first',
      '+ record 1 of t partition 0: no key, value second',
      '✓ group g: offset 1 of t partition 0 is committed',
      '✗ app is rejected: this run did not create topic theirs in the real cluster. Use a new name.',
      'Removing the topics and groups that this run created. Press Ctrl-C to skip.',
      'Removed from the cluster: topic t; group g.',
    ],
  });
  expect(await cli(['serve', '--topic', 'ours', '--topic', 'theirs', ...kafka])).toMatchObject({
    code: 2,
    out: '',
    err: 'inbox-sim: the cluster already has the topic theirs, and serve only modifies what it creates; use another name\n',
  });
  const told = linesOf((await cluster.stop()).out).map((line) => line.replace(/ by \S+?(?=,|$)/, ''));
  expect(told.filter((line) => /topic|record \d/.test(line))).toEqual([
    '+ topic theirs is created, with 1 partition',
    '+ topic t is created, with 1 partition',
    '+ record 0 of t partition 0: key k, value first',
    '+ record 1 of t partition 0: no key, value second',
    '- topic t is deleted',
    '+ topic ours is created, with 1 partition',
    '- topic ours is deleted',
  ]);
  expect(await cli(['serve', ...kafka])).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringMatching(/^inbox-sim: cannot use the Kafka cluster at 127\.0\.0\.1:\d+: /),
  });
});

test('a group that an outside client has joined stays in the cluster, and is reported', { tags: 'posix' }, async () => {
  const { cluster, kafka } = await startCluster();
  const { stop } = await served([small, '--branch', '2', ...kafka]);
  await clientOf(cluster.address, 'outsider').join('g');
  await cluster.shown(/outsider joins group g/);
  expect(await stop()).toMatchObject({ code: 1, err: 'inbox-sim: still in the cluster, delete manually: group g\n' });
});

test('a second Ctrl-C aborts the cleanup and lists what may remain', { tags: ['slow', 'posix'] }, async () => {
  const { cluster, kafka } = await startCluster();
  const { child, shown, stop } = await served(['--topic', 'ours', ...kafka]);
  cluster.child.kill('SIGSTOP');
  child.kill('SIGINT');
  await shown(/Removing the topics and groups that this run created/);
  // Signals within 500 ms count as one.
  await sleep(1000);
  expect(await stop()).toMatchObject({
    code: 130,
    err: 'inbox-sim: cleanup was interrupted; the cluster may still have: topic ours\n',
  });
});

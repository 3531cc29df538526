// Runs the proxy in front of two real brokers, which this file starts.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { kafkaClassPath, smallJvm } from '../../../scripts/kafka-jars.mjs';
import type { Address } from '../../../src/servers/wire/kafka/cluster.ts';
import { forwardedCluster } from '../../../src/servers/wire/kafka/forward/forwarded-cluster.ts';
import { forwardingSuite } from '../../support/kafka/forwarding-suite.ts';
import { errorsIn, forwardingPort, KafkaUser, recordsOf, settled } from '../../support/kafka/kafka-user.ts';

let listeners: Record<'plain' | 'sasl' | 'tls', Address>;

beforeAll(async () => {
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-kafka-'));
  const command = [...smallJvm, '-cp', kafkaClassPath(), join(import.meta.dirname, 'TwoBrokers.java'), folder];
  const java = spawn('java', command, { stdio: ['pipe', 'pipe', 'inherit'] });
  const exit = once(java, 'exit');
  const [line] = await Promise.race([once(java.stdout, 'data'), exit]);
  if (java.exitCode !== null) throw new Error('Kafka has not started');
  const [plain, sasl, tls] = String(line)
    .split(' ')
    .map((port) => ({ host: '127.0.0.1', port: Number(port) }));
  listeners = { plain: plain!, sasl: sasl!, tls: tls! };
  return async () => {
    java.stdin.end();
    await exit;
    rmSync(folder, { recursive: true, force: true });
  };
});

describe('a proxy in front of two real brokers', () => {
  it('reaches the leaders on both brokers through proxy addresses', async () => {
    const other = new KafkaUser(listeners.plain);
    const real = await vi.waitFor(async () => {
      const { brokers } = await other.ask('Metadata', { topics: [] });
      expect(brokers).toHaveLength(2);
      return brokers.map(({ port }) => port);
    }, 30_000);
    const { port, user } = await forwardingPort(listeners.plain);
    const { topicId, leaders } = await user.create('spread', 2);
    expect(new Set([...real, ...leaders.map(({ port }) => port)]).size).toBe(4);
    for (const index of [0, 1]) await user.produce('spread', recordsOf('paid'), { index });
    const topicData = [{ topicId, partitionData: [{ index: 0, records: recordsOf('astray') }] }];
    const astray = await user.askAt(leaders[1]!, 'Produce', { acks: 1, topicData });
    expect([errorsIn(astray), astray.nodeEndpoints]).toEqual([['NOT_LEADER_OR_FOLLOWER'], [leaders[0]]]);
    await user.commit('first-group', 'spread', 1);
    expect((await port.close())?.removed).toEqual({ topics: ['spread'], groups: ['first-group'] });
    await vi.waitFor(
      async () => expect((await other.ask('Metadata', { topics: null })).topics).toHaveLength(1),
      10_000,
    );
  });

  forwardingSuite(async () => ({ address: listeners.plain }));

  it('rejects a new-protocol group that a third party created after startup', async () => {
    const { user } = await forwardingPort(listeners.plain);
    const other = new KafkaUser(listeners.plain, 'other');
    const coordinator = await other.coordinatorOf('modern');
    const joining = { memberId: 'm', rebalanceTimeoutMs: 60_000, subscribedTopicNames: ['x'], topicPartitions: [] };
    await settled(() => other.askAt(coordinator, 'ConsumerGroupHeartbeat', { groupId: 'modern', ...joining }));
    expect(errorsIn(await user.ask('JoinGroup', { groupId: 'modern' }))).toEqual(['GROUP_AUTHORIZATION_FAILED']);
  });

  it.each(['sasl', 'tls'] as const)('fails to start if the upstream listener uses %s', async (reason) => {
    await expect(forwardedCluster(listeners[reason])).rejects.toMatchObject({ reason });
  });
});

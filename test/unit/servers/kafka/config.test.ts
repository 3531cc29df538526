import { describe, expect, test } from 'vitest';
import { brokerSettings, topicSettings } from '../../../../src/servers/kafka/config/broker-config.ts';
import {
  configureConsumer,
  configureProducer,
  consumerSettings,
  producerSettings,
} from '../../../../src/servers/kafka/config/client-config.ts';
import { configure, type Settings, validateSetting } from '../../../../src/servers/kafka/config/settings.ts';
import { answer } from '../../../support/kafka/rules/lab.ts';

const all: readonly Settings[] = [topicSettings, brokerSettings, consumerSettings, producerSettings];

test.each(all.map((settings) => [settings.component, settings] as const))(
  'the defaults of a %s are allowed',
  (_, settings) => {
    for (const [name, setting] of Object.entries(settings.simulated))
      expect([name, validateSetting(settings, name, setting.default)]).toEqual([name, null]);
  },
);

test.each(all.map((settings) => [settings.component, settings] as const))(
  'no %s setting is listed as both simulated and not simulated',
  (_, settings) => {
    expect(Object.keys(settings.notSimulated).filter((name) => name in settings.simulated)).toEqual([]);
  },
);

test("the defaults are Kafka's", () => {
  expect(configure(topicSettings, {})).toEqual({
    'cleanup.policy': 'delete',
    'retention.ms': 604_800_000,
    'retention.bytes': -1,
    'segment.bytes': 1_073_741_824,
    'segment.ms': 604_800_000,
    'message.timestamp.type': 'CreateTime',
    'message.timestamp.after.max.ms': 3_600_000,
    'delete.retention.ms': 86_400_000,
    'min.cleanable.dirty.ratio': 0.5,
    'min.compaction.lag.ms': 0,
    'max.compaction.lag.ms': Number.MAX_SAFE_INTEGER,
    'min.insync.replicas': 1,
    'unclean.leader.election.enable': false,
  });
  expect(configure(brokerSettings, {})).toEqual({
    'auto.create.topics.enable': true,
    'num.partitions': 1,
    'default.replication.factor': 1,
    'node.id': 1,
    'log.retention.ms': 604_800_000,
    'group.consumer.session.timeout.ms': 45_000,
    'group.consumer.heartbeat.interval.ms': 5_000,
    'group.consumer.assignment.interval.ms': 1_000,
    'group.initial.rebalance.delay.ms': 3000,
    'group.min.session.timeout.ms': 6000,
    'group.max.session.timeout.ms': 1_800_000,
    'offsets.retention.minutes': 10_080,
    'offsets.retention.check.interval.ms': 600_000,
    'log.retention.check.interval.ms': 300_000,
    'log.cleaner.backoff.ms': 15_000,
    'replica.lag.time.max.ms': 30_000,
    'transaction.max.timeout.ms': 900_000,
    'transaction.abort.timed.out.transaction.cleanup.interval.ms': 10_000,
    'transactional.id.expiration.ms': 604_800_000,
    'transaction.remove.expired.transaction.cleanup.interval.ms': 3_600_000,
  });
  expect(configureConsumer({})).toEqual({
    'group.instance.id': null,
    'client.id': null,
    'session.timeout.ms': 45_000,
    'heartbeat.interval.ms': 3000,
    'max.poll.interval.ms': 300_000,
    'max.poll.records': 500,
    'enable.auto.commit': true,
    'auto.commit.interval.ms': 5000,
    'metadata.max.age.ms': 300_000,
    'partition.assignment.strategy': 'range,cooperative-sticky',
    'group.protocol': 'classic',
    'group.remote.assignor': 'uniform',
    'isolation.level': 'read_uncommitted',
    'request.timeout.ms': 30_000,
    'default.api.timeout.ms': 60_000,
  });
  expect(configureProducer({})).toEqual({
    acks: 'all',
    'enable.idempotence': true,
    'max.in.flight.requests.per.connection': 5,
    'batch.size': 16_384,
    'metadata.max.age.ms': 300_000,
    retries: 2_147_483_647,
    'request.timeout.ms': 30_000,
    'delivery.timeout.ms': 120_000,
    'max.block.ms': 60_000,
    'partitioner.class': 'murmur2',
    'transactional.id': null,
    'transaction.timeout.ms': 60_000,
  });
});

describe('a setting', () => {
  test.each([
    [topicSettings, 'cleanup.policy', 'shrink', 'wrong-value'],
    [topicSettings, 'min.cleanable.dirty.ratio', 1.5, 'wrong-value'],
    [topicSettings, 'cleanup.policy', 'none', 'wrong-value'],
    [topicSettings, 'cleanup.policy', 1, 'wrong-value'],
    [topicSettings, 'compression.type', 'zstd', 'not-simulated'],
    [topicSettings, 'retention.ms', -2, 'wrong-value'],
    [topicSettings, 'retention.ms', '7d', 'wrong-value'],
    [topicSettings, 'retention.ms', 1.5, 'wrong-value'],
    [topicSettings, 'constructor', 1, 'unknown-name'],
    [consumerSettings, 'isolation.level', 'committed', 'wrong-value'],
    [consumerSettings, 'group.protocol', 'streams', 'wrong-value'],
    [consumerSettings, 'partition.assignment.strategy', 'cooperative-sticky, range', undefined],
    [consumerSettings, 'partition.assignment.strategy', 'range,', 'wrong-value'],
    [consumerSettings, 'enable.auto.commit', 'false', 'wrong-value'],
    [consumerSettings, 'client.id', 7, 'wrong-value'],
    [producerSettings, 'linger.ms', 5, 'not-simulated'],
    [producerSettings, 'acks', '2', 'wrong-value'],
    [brokerSettings, 'log.retention.hours', 1, 'not-simulated'],
  ] as const)('of %# %s=%s is %s', (settings, name, value, kind) => {
    expect(validateSetting(settings, name, value)?.kind).toBe(kind);
  });

  test('that is not simulated is named with the reason', () => {
    expect(validateSetting(consumerSettings, 'fetch.min.bytes', 1)).toEqual({
      kind: 'not-simulated',
      setting: 'fetch.min.bytes',
      reason: 'fetching',
    });
  });
});

test('an invalid configuration throws ConfigException', () => {
  expect([
    answer(() => configureConsumer({ 'session.timeout.ms': 3000 })),
    answer(() => configureConsumer({ 'max.poll.records': 0 })),
    answer(() => configure(topicSettings, { 'segment.bytes': 13 })),
  ]).toEqual(['ConfigException', 'ConfigException', 'ConfigException']);
});

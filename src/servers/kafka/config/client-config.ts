import { limits } from '../../../common/base/limits.ts';
import type { SettingConflict } from '../../../common/model/kafka-setting.ts';
import { ASSIGNOR_NAMES } from '../consumer/assignors/names.ts';
import { KafkaRejection } from '../errors.ts';
import { PARTITIONERS } from '../producer/partitioner.ts';
import { SERVER_ASSIGNORS } from '../protocol/consumer-group.ts';
import { configure, type Overrides, type ResolvedConfig, type Settings, type SettingTable } from './settings.ts';

const maxInt32 = 2 ** 31 - 1;
const maxIdempotentInFlight = 5;

/** How long the client waits for the reply to one request (rules P4, C10). */
const requestTimeout = { type: 'duration-ms', default: 30_000, min: 1, max: maxInt32, trigger: 'late-reply' } as const;

const consumerTable = {
  /** Makes the member static: it keeps its partitions across a restart (rule G7). */
  'group.instance.id': { type: 'text', default: null, needs: ['membership'], trigger: 'restart-in-session' },
  /** Null means the Java client's default, `consumer-<group>-1`. */
  'client.id': { type: 'text', default: null, needs: ['membership'] },
  'session.timeout.ms': {
    type: 'duration-ms',
    default: 45_000,
    min: 1,
    max: maxInt32,
    needs: ['membership'],
    trigger: 'silent-member',
  },
  'heartbeat.interval.ms': {
    type: 'duration-ms',
    default: 3_000,
    min: 1,
    max: maxInt32,
    needs: ['membership'],
    trigger: 'rebalance',
  },
  /** The longest time between two polls, and the rebalance timeout of the member (rules G3, G5). */
  'max.poll.interval.ms': {
    type: 'duration-ms',
    default: 300_000,
    min: 1,
    max: maxInt32,
    needs: ['membership'],
    trigger: 'slow-handler',
  },
  'max.poll.records': { type: 'int', default: 500, min: 1, max: maxInt32, offValue: 1, trigger: 'backlog' },
  'enable.auto.commit': { type: 'bool', default: true, offValue: false, trigger: 'auto-commit' },
  'auto.commit.interval.ms': {
    type: 'duration-ms',
    default: 5_000,
    min: 0,
    max: maxInt32,
    needs: ['auto-commit'],
    trigger: 'auto-commit',
  },
  /** How long the client caches a topic's partition count (rule L11). */
  'metadata.max.age.ms': {
    type: 'duration-ms',
    default: 300_000,
    min: 0,
    max: maxInt32,
    needs: ['partition-discovery'],
    trigger: 'added-partitions',
  },
  /** The assignors that the member offers, in order of preference (rule G16). */
  'partition.assignment.strategy': {
    type: 'enum',
    default: 'range,cooperative-sticky',
    values: ASSIGNOR_NAMES,
    isList: true,
    needs: ['membership'],
    trigger: 'several-members',
  },
  'group.protocol': {
    type: 'enum',
    default: 'classic',
    values: ['classic', 'consumer'],
    needs: ['membership'],
  },
  /** The assignor that a member with `group.protocol: consumer` asks the broker to use (rule G8). */
  'group.remote.assignor': {
    type: 'enum',
    default: 'uniform',
    values: SERVER_ASSIGNORS,
    trigger: 'several-members',
  },
  'isolation.level': {
    type: 'enum',
    default: 'read_uncommitted',
    values: ['read_uncommitted', 'read_committed'],
    contrast: 'read_committed',
    trigger: 'unfinished-transaction',
  },
  'request.timeout.ms': requestTimeout,
  /** How long a synchronous commit is retried (rule C10). */
  'default.api.timeout.ms': { type: 'duration-ms', default: 60_000, min: 1, max: maxInt32, trigger: 'long-wait' },
} as const satisfies SettingTable;

/** Mirrors Kafka's `ConsumerConfig`. */
export const consumerSettings: Settings<typeof consumerTable> = {
  component: 'consumer',
  simulated: consumerTable,
  notSimulated: {
    'auto.offset.reset': 'said-by-group',
    'bootstrap.servers': 'one-cluster',
    'client.rack': 'one-cluster',
    'exclude.internal.topics': 'one-topic',
    'fetch.max.bytes': 'fetching',
    'fetch.max.wait.ms': 'fetching',
    'fetch.min.bytes': 'fetching',
    'group.id': 'said-by-scenario',
    'interceptor.classes': 'no-client-code',
    'max.partition.fetch.bytes': 'fetching',
    'retry.backoff.ms': 'network',
    'share.acknowledgement.mode': 'share-groups',
  },
};
export type ConsumerConfig = ResolvedConfig<typeof consumerTable>;
export type ConsumerOverrides = Overrides<typeof consumerTable>;

/** The settings that the Java client rejects with each protocol. */
const foreignSettings = {
  classic: ['group.remote.assignor'],
  consumer: ['partition.assignment.strategy', 'heartbeat.interval.ms', 'session.timeout.ms'],
} as const;

export function findConsumerConflict(overrides: ConsumerOverrides): SettingConflict | null {
  const config = configure(consumerSettings, overrides);
  const protocol = config['group.protocol'];
  if (foreignSettings[protocol].some((name) => name in overrides)) return `${protocol}-protocol`;
  return config['heartbeat.interval.ms'] >= config['session.timeout.ms'] ? 'heartbeat' : null;
}

/** @throws KafkaRejection ConfigException for invalid or conflicting settings. */
export function configureConsumer(overrides: ConsumerOverrides): ConsumerConfig {
  const conflict = findConsumerConflict(overrides);
  if (conflict) throw new KafkaRejection('ConfigException', conflict);
  return configure(consumerSettings, overrides);
}

const producerTable = {
  acks: {
    type: 'enum',
    default: 'all',
    values: ['0', '1', 'all', '-1'],
    needs: ['sends'],
    contrast: '1',
    trigger: 'lagging-follower',
  },
  'enable.idempotence': { type: 'bool', default: true, needs: ['sends'], trigger: 'retried-send' },
  'max.in.flight.requests.per.connection': {
    type: 'int',
    default: 5,
    min: 1,
    max: maxInt32,
    needs: ['sends', 'ack-steps'],
    offValue: maxIdempotentInFlight,
    trigger: 'overtaking-ack',
  },
  /** Records without a key switch partitions after this many bytes (rule P1). */
  'batch.size': {
    type: 'int',
    default: limits.producerBatchBytes,
    min: 0,
    max: maxInt32,
    needs: ['sends', 'keyless-records'],
    trigger: 'keyless-records',
  },
  /** How long the client caches a topic's partition count (rules L11, P2). */
  'metadata.max.age.ms': {
    type: 'duration-ms',
    default: 300_000,
    min: 0,
    max: maxInt32,
    needs: ['sends'],
    trigger: 'added-partitions',
  },
  retries: {
    type: 'int',
    default: maxInt32,
    min: 0,
    max: maxInt32,
    needs: ['sends', 'replies'],
    offValue: 0,
    trigger: 'lost-send',
  },
  'request.timeout.ms': { ...requestTimeout, needs: ['sends'] },
  /** How long a send is retried (rule P4). */
  'delivery.timeout.ms': {
    type: 'duration-ms',
    default: 120_000,
    min: 1,
    max: maxInt32,
    needs: ['sends'],
    trigger: 'long-wait',
  },
  /** How long a send waits for its topic's metadata, and a transactional call for its reply (rules P4, X9). */
  'max.block.ms': {
    type: 'duration-ms',
    default: 60_000,
    min: 0,
    max: maxInt32,
    needs: ['sends'],
    trigger: 'long-wait',
  },
  /** Selects the client library whose partitioner is simulated (rule P2). */
  'partitioner.class': {
    type: 'enum',
    default: 'murmur2',
    values: PARTITIONERS,
    needs: ['sends', 'partition-choice'],
    trigger: 'other-partition',
  },
  /** Makes the producer transactional, and fences an earlier producer with the same id (rules X1, X4). */
  'transactional.id': { type: 'text', default: null, needs: ['sends'] },
  /** The coordinator aborts a transaction that stays open for longer (rule X5). */
  'transaction.timeout.ms': {
    type: 'duration-ms',
    default: 60_000,
    min: 1,
    max: maxInt32,
    needs: ['transactional-id'],
    trigger: 'open-transaction',
  },
} as const satisfies SettingTable;

/** Mirrors Kafka's `ProducerConfig`. */
export const producerSettings: Settings<typeof producerTable> = {
  component: 'producer',
  simulated: producerTable,
  notSimulated: {
    'bootstrap.servers': 'one-cluster',
    'buffer.memory': 'no-size-limit',
    'client.id': 'no-influence',
    'compression.type': 'uncompressed',
    'linger.ms': 'batch-of-one',
    'partitioner.ignore.keys': 'round-robin',
    'retry.backoff.ms': 'network',
  },
};
export type ProducerConfig = ResolvedConfig<typeof producerTable>;
export type ProducerOverrides = Overrides<typeof producerTable>;

/**
 * Idempotence requires acks=all, retries and at most 5 requests in flight (rule P5), and transactions require
 * idempotence. If idempotence is enabled only by default, violating one of the first two requirements silently disables
 * it instead of causing a conflict (`ProducerConfig.postProcessAndValidateIdempotenceConfigs`).
 */
export function findIdempotenceConflict(overrides: ProducerOverrides): SettingConflict | null {
  const config = configure(producerSettings, overrides);
  const isTransactional = config['transactional.id'] !== null;
  if (!config['enable.idempotence']) return isTransactional ? 'transactions-idempotence' : null;
  const isExplicit = isTransactional || overrides['enable.idempotence'] !== undefined;
  if (isExplicit && config.retries === 0) return 'idempotence-retries';
  if (isExplicit && !awaitsAllReplicas(config)) return 'idempotence-acks';
  return config['max.in.flight.requests.per.connection'] > maxIdempotentInFlight ? 'idempotence-in-flight' : null;
}

/** Java's default `linger.ms`. */
const lingerMilliseconds = 5;

/** The Java client raises `delivery.timeout.ms` to this, or rejects a lower value that is set explicitly. */
function findMinDeliveryTimeout(config: ProducerConfig): number {
  return config['request.timeout.ms'] + lingerMilliseconds;
}

export function findTimeoutConflict(overrides: ProducerOverrides): SettingConflict | null {
  const timeout = overrides['delivery.timeout.ms'];
  const isTooLow = timeout !== undefined && timeout < findMinDeliveryTimeout(configure(producerSettings, overrides));
  return isTooLow ? 'delivery-timeout' : null;
}

/** @throws KafkaRejection ConfigException for invalid or conflicting settings. */
export function configureProducer(overrides: ProducerOverrides): ProducerConfig {
  const conflict = findIdempotenceConflict(overrides);
  if (conflict) throw new KafkaRejection('ConfigException', conflict);
  const config = configure(producerSettings, overrides);
  const isIdempotent = config['enable.idempotence'] && config.retries > 0 && awaitsAllReplicas(config);
  return {
    ...config,
    acks: config.acks === '-1' ? 'all' : config.acks,
    'enable.idempotence': isIdempotent,
    'delivery.timeout.ms': Math.max(config['delivery.timeout.ms'], findMinDeliveryTimeout(config)),
  };
}

function awaitsAllReplicas({ acks }: ProducerConfig): boolean {
  return acks === 'all' || acks === '-1';
}

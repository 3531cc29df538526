import { limits } from '../../../common/base/limits.ts';
import type { Overrides, ResolvedConfig, Settings, SettingTable } from './settings.ts';

const day = 86_400_000;
const unlimited = Number.MAX_SAFE_INTEGER;
const maxInt32 = 2 ** 31 - 1;

const topicTable = {
  'cleanup.policy': {
    type: 'enum',
    default: 'delete',
    values: ['delete', 'compact', 'compact,delete', 'delete,compact'],
    trigger: 'compaction',
  },
  /** -1 keeps records forever (rule R2). */
  'retention.ms': {
    type: 'duration-ms',
    default: 7 * day,
    min: -1,
    max: unlimited,
    needs: ['delete-policy'],
    offValue: -1,
    trigger: 'old-segment',
  },
  /** Per partition; -1 means no limit (rule R3). */
  'retention.bytes': {
    type: 'int',
    default: -1,
    min: -1,
    max: unlimited,
    needs: ['delete-policy'],
    offValue: -1,
    trigger: 'large-log',
  },
  /** Kafka 4 requires at least 1 MiB, but lessons need segments of a few records. */
  'segment.bytes': { type: 'int', default: 2 ** 30, min: 14, max: maxInt32, trigger: 'segment-roll' },
  'segment.ms': { type: 'duration-ms', default: 7 * day, min: 1, max: unlimited, trigger: 'segment-roll' },
  'message.timestamp.type': {
    type: 'enum',
    default: 'CreateTime',
    values: ['CreateTime', 'LogAppendTime'],
    trigger: 'record-timestamp',
  },
  /** How far in the future a CreateTime may be (rule L10). */
  'message.timestamp.after.max.ms': {
    type: 'duration-ms',
    default: 3_600_000,
    min: 0,
    max: unlimited,
    needs: ['create-time'],
    trigger: 'record-timestamp',
  },
  /** How long a tombstone is retained after the first compaction that processes it (rule R8). */
  'delete.retention.ms': {
    type: 'duration-ms',
    default: day,
    min: 0,
    max: unlimited,
    needs: ['compact-policy'],
    trigger: 'tombstone',
  },
  'min.cleanable.dirty.ratio': {
    type: 'ratio',
    default: 0.5,
    min: 0,
    max: 1,
    needs: ['compact-policy'],
    trigger: 'compaction',
  },
  'min.compaction.lag.ms': {
    type: 'duration-ms',
    default: 0,
    min: 0,
    max: unlimited,
    needs: ['compact-policy'],
    trigger: 'compaction',
  },
  'max.compaction.lag.ms': {
    type: 'duration-ms',
    default: unlimited,
    min: 1,
    max: unlimited,
    needs: ['compact-policy'],
    trigger: 'compaction',
  },
  /** This setting and the next apply only if the topic declares replicas. */
  'min.insync.replicas': { type: 'int', default: 1, min: 1, max: maxInt32, trigger: 'few-in-sync' },
  'unclean.leader.election.enable': { type: 'bool', default: false, trigger: 'no-in-sync' },
} as const satisfies SettingTable;

/** Mirrors Kafka's `TopicConfig`. */
export const topicSettings: Settings<typeof topicTable> = {
  component: 'topic',
  simulated: topicTable,
  notSimulated: {
    'compression.type': 'uncompressed',
    'file.delete.delay.ms': 'no-files',
    'max.message.bytes': 'no-size-limit',
    'message.timestamp.before.max.ms': 'default-only',
    'remote.storage.enable': 'no-files',
    'segment.jitter.ms': 'repeatable',
  },
};
export type TopicConfig = ResolvedConfig<typeof topicTable>;
export type TopicOverrides = Overrides<typeof topicTable>;

const brokerTable = {
  /** Whether a real client's Metadata request creates the topics that it names (rule T4). */
  'auto.create.topics.enable': { type: 'bool', default: true, needs: ['real-clients'] },
  /** The default partition count for topics that real clients create. */
  'num.partitions': { type: 'int', default: 1, min: 1, max: limits.partitions, needs: ['real-clients'] },
  /** The default replica count for topics that real clients create. */
  'default.replication.factor': { type: 'int', default: 1, min: 1, max: limits.replicas, needs: ['real-clients'] },
  /** The id of the first node, as real clients see it. The other nodes have the following ids. */
  'node.id': { type: 'int', default: 1, min: 0, max: maxInt32 - limits.replicas, needs: ['real-node-ids'] },
  /** How long the first rebalance of an empty group waits for more members (rule G2). */
  'group.initial.rebalance.delay.ms': {
    type: 'duration-ms',
    default: 3_000,
    min: 0,
    max: maxInt32,
    needs: ['some-member', 'classic-protocol'],
    trigger: 'first-join',
  },
  'group.min.session.timeout.ms': {
    type: 'duration-ms',
    default: 6_000,
    min: 1,
    max: maxInt32,
    needs: ['some-member', 'classic-protocol'],
  },
  'group.max.session.timeout.ms': {
    type: 'duration-ms',
    default: 1_800_000,
    min: 1,
    max: maxInt32,
    needs: ['some-member', 'classic-protocol'],
  },
  /** With `group.protocol: consumer`, the broker decides these instead of the client (rule G8). */
  'group.consumer.session.timeout.ms': {
    type: 'duration-ms',
    default: 45_000,
    min: 1,
    max: maxInt32,
    needs: ['some-member', 'consumer-protocol'],
    trigger: 'silent-member',
  },
  'group.consumer.heartbeat.interval.ms': {
    type: 'duration-ms',
    default: 5_000,
    min: 1,
    max: maxInt32,
    needs: ['some-member', 'consumer-protocol'],
    trigger: 'rebalance',
  },
  'group.consumer.assignment.interval.ms': {
    type: 'duration-ms',
    default: 1_000,
    min: 0,
    max: maxInt32,
    needs: ['some-member', 'consumer-protocol'],
    trigger: 'rebalance',
  },
  /** How long unused committed offsets are kept (rule C14). */
  'offsets.retention.minutes': {
    type: 'int',
    default: 10_080,
    min: 1,
    max: maxInt32,
    needs: ['some-group'],
    trigger: 'unused-offsets',
  },
  'offsets.retention.check.interval.ms': {
    type: 'duration-ms',
    default: 600_000,
    min: 1,
    max: unlimited,
    needs: ['some-group'],
    trigger: 'unused-offsets',
  },
  /** The default `retention.ms` of every topic. */
  'log.retention.ms': {
    type: 'duration-ms',
    default: topicTable['retention.ms'].default,
    min: -1,
    max: unlimited,
    needs: ['some-deleting-topic'],
    offValue: -1,
    trigger: 'old-segment',
  },
  'log.retention.check.interval.ms': {
    type: 'duration-ms',
    default: 300_000,
    min: 1,
    max: unlimited,
    needs: ['some-deleting-topic'],
    trigger: 'old-segment',
  },
  /** How often the cleaner looks for a log to compact. */
  'log.cleaner.backoff.ms': {
    type: 'duration-ms',
    default: 15_000,
    min: 1,
    max: unlimited,
    needs: ['some-compacted-topic'],
    trigger: 'compaction',
  },
  /** A follower that lacks a record leaves the in-sync set if it has not caught up for this long (rule N1). */
  'replica.lag.time.max.ms': {
    type: 'duration-ms',
    default: 30_000,
    min: 2,
    max: unlimited,
    needs: ['some-replicas'],
    trigger: 'stalled-broker',
  },
  'transaction.max.timeout.ms': {
    type: 'duration-ms',
    default: 900_000,
    min: 1,
    max: maxInt32,
    needs: ['some-transactions'],
  },
  'transaction.abort.timed.out.transaction.cleanup.interval.ms': {
    type: 'duration-ms',
    default: 10_000,
    min: 1,
    max: maxInt32,
    needs: ['some-transactions'],
    trigger: 'open-transaction',
  },
  'transactional.id.expiration.ms': {
    type: 'duration-ms',
    default: 7 * day,
    min: 1,
    max: maxInt32,
    needs: ['some-transactions'],
    trigger: 'idle-transactional-id',
  },
  'transaction.remove.expired.transaction.cleanup.interval.ms': {
    type: 'duration-ms',
    default: 3_600_000,
    min: 1,
    max: maxInt32,
    needs: ['some-transactions'],
    trigger: 'idle-transactional-id',
  },
} as const satisfies SettingTable;

export const brokerSettings: Settings<typeof brokerTable> = {
  component: 'broker',
  simulated: brokerTable,
  notSimulated: {
    'delete.topic.enable': 'no-deletion',
    'group.max.size': 'no-size-limit',
    'log.retention.bytes': 'of-topic',
    'log.retention.hours': 'of-topic',
    'log.segment.bytes': 'of-topic',
    'min.insync.replicas': 'of-topic',
    'offset.metadata.max.bytes': 'default-only',
    'transaction.state.log.replication.factor': 'no-influence',
  },
};
export type BrokerConfig = ResolvedConfig<typeof brokerTable>;
export type BrokerOverrides = Overrides<typeof brokerTable>;

/** The topic settings for which the broker's settings replace Kafka's default. */
export function inheritedTopicSettings({ 'log.retention.ms': retention }: BrokerOverrides): TopicOverrides {
  return retention === undefined ? {} : { 'retention.ms': retention };
}

import { limits } from '../../base/limits.js';
import type { Overrides, ResolvedConfig, Settings, SettingTable } from './settings.js';

const day = 86_400_000;
const unlimited = Number.MAX_SAFE_INTEGER;
const int32 = 2 ** 31 - 1;

const topicTable = {
  'cleanup.policy': {
    type: 'enum',
    default: 'delete',
    values: ['delete'],
    notSimulated: { compact: 'compaction', 'compact,delete': 'compaction', 'delete,compact': 'compaction' },
  },
  /** -1 keeps records forever (rule R2). */
  'retention.ms': { type: 'duration-ms', default: 7 * day, min: -1, max: unlimited },
  /** Per partition; -1 means no limit (rule R3). */
  'retention.bytes': { type: 'int', default: -1, min: -1, max: unlimited },
  /** Kafka 4 requires at least 1 MiB, but lessons need segments of a few records. */
  'segment.bytes': { type: 'int', default: 2 ** 30, min: 14, max: int32 },
  'segment.ms': { type: 'duration-ms', default: 7 * day, min: 1, max: unlimited },
  'message.timestamp.type': { type: 'enum', default: 'CreateTime', values: ['CreateTime', 'LogAppendTime'] },
  /** How far in the future a CreateTime may be (rule L10). */
  'message.timestamp.after.max.ms': { type: 'duration-ms', default: 3_600_000, min: 0, max: unlimited },
} as const satisfies SettingTable;

/** Mirrors Kafka's `TopicConfig`. */
export const topicSettings: Settings<typeof topicTable> = {
  of: 'topic',
  known: topicTable,
  notSimulated: {
    'compression.type': 'uncompressed',
    'delete.retention.ms': 'compaction',
    'file.delete.delay.ms': 'no-files',
    'max.compaction.lag.ms': 'compaction',
    'max.message.bytes': 'no-size-limit',
    'message.timestamp.before.max.ms': 'default-only',
    'min.cleanable.dirty.ratio': 'compaction',
    'min.compaction.lag.ms': 'compaction',
    'min.insync.replicas': 'one-follower',
    'remote.storage.enable': 'no-files',
    'segment.jitter.ms': 'repeatable',
    'unclean.leader.election.enable': 'one-follower',
  },
};
export type TopicConfig = ResolvedConfig<typeof topicTable>;
export type TopicOverrides = Overrides<typeof topicTable>;

const brokerTable = {
  /** Whether a real client's Metadata request creates the topics that it names (rule T4). */
  'auto.create.topics.enable': { type: 'bool', default: true },
  /** For a topic that a real client creates without a number of its own. */
  'num.partitions': { type: 'int', default: 1, min: 1, max: limits.partitions },
  /** How long the first rebalance of an empty group waits for more members (rule G2). */
  'group.initial.rebalance.delay.ms': { type: 'duration-ms', default: 3_000, min: 0, max: int32 },
  'group.min.session.timeout.ms': { type: 'duration-ms', default: 6_000, min: 1, max: int32 },
  'group.max.session.timeout.ms': { type: 'duration-ms', default: 1_800_000, min: 1, max: int32 },
  /** How long unused committed offsets are kept (rule C14). */
  'offsets.retention.minutes': { type: 'int', default: 10_080, min: 1, max: int32 },
  'offsets.retention.check.interval.ms': { type: 'duration-ms', default: 600_000, min: 1, max: unlimited },
  'log.retention.check.interval.ms': { type: 'duration-ms', default: 300_000, min: 1, max: unlimited },
} as const satisfies SettingTable;

export const brokerSettings: Settings<typeof brokerTable> = {
  of: 'broker',
  known: brokerTable,
  notSimulated: {
    'delete.topic.enable': 'no-deletion',
    'group.consumer.session.timeout.ms': 'classic-protocol',
    'group.max.size': 'no-size-limit',
    'log.retention.bytes': 'of-topic',
    'log.retention.hours': 'of-topic',
    'log.retention.ms': 'of-topic',
    'log.segment.bytes': 'of-topic',
    'min.insync.replicas': 'one-follower',
    'offset.metadata.max.bytes': 'default-only',
    'transaction.state.log.replication.factor': 'transactions',
  },
};
export type BrokerConfig = ResolvedConfig<typeof brokerTable>;
export type BrokerOverrides = Overrides<typeof brokerTable>;

// Topic settings as real clients set and read them: all of Kafka's settings, as strings (rule T2).

import { KafkaRefusal } from '../errors.js';
import { type ConfigSynonym, configSources, configTypes, type DescribedSetting } from '../protocol/describe-configs.js';
import { type TopicConfig, type TopicOverrides, topicSettings } from './broker-config.js';
import { brokerNames } from './broker-names.js';
import { configure } from './settings.js';

export interface TopicSetup {
  /** The settings that were set explicitly. */
  readonly given: ReadonlyMap<string, string>;
  readonly config: TopicConfig;
  /** `max.message.bytes`. */
  readonly maxBatchBytes: number;
  /** `message.timestamp.before.max.ms`. */
  readonly maxRecordAge: number;
  /** Whether `cleanup.policy` has `compact`. Records then need a key. */
  readonly isCompacted: boolean;
  /** Whether `cleanup.policy` has `delete`. */
  readonly deletes: boolean;
}

interface KafkaSetting {
  readonly type: keyof typeof configTypes;
  readonly default: string;
  readonly accepts: (value: string) => boolean;
}

const maxLong = '9223372036854775807';
const maxArraySize = 2 ** 31 - 9;
/** The broker's `message.max.bytes`. */
export const defaultBatchBytes = 1_048_588;
const { known } = topicSettings;

function integerSetting(type: 'int' | 'long', initial: number | string, min: number, max?: number): KafkaSetting {
  const largest = BigInt(max ?? (type === 'int' ? 2 ** 31 - 1 : maxLong));
  const accepts = (value: string) => /^[+-]?\d{1,30}$/.test(value) && Number(value) >= min && BigInt(value) <= largest;
  return { type, default: String(initial), accepts };
}

function oneOf(initial: string, values: readonly string[]): KafkaSetting {
  return { type: 'string', default: initial, accepts: (value) => values.includes(value) };
}

const splitList = (list: string) => (list === '' ? [] : list.split(',').map((item) => item.trim()));
const flag: KafkaSetting = { type: 'boolean', default: 'false', accepts: (value) => /^(?:true|false)$/i.test(value) };
const replicas: KafkaSetting = {
  type: 'list',
  default: '',
  accepts: (value) => value === '*' || splitList(value).every((item) => /^(?:\d+:\d+)?$/.test(item)),
};

/** Mirrors Kafka's `LogConfig`. */
const kafkaSettings = new Map<string, KafkaSetting>(
  Object.entries({
    'cleanup.policy': {
      type: 'list',
      default: known['cleanup.policy'].default,
      accepts: (value) => splitList(value).every((item) => item === 'compact' || item === 'delete'),
    },
    'compression.gzip.level': integerSetting('int', -1, -1, 9),
    'compression.lz4.level': integerSetting('int', 9, 1, 17),
    'compression.type': oneOf('producer', ['uncompressed', 'zstd', 'lz4', 'snappy', 'gzip', 'producer']),
    'compression.zstd.level': integerSetting('int', 3, -131_072, 22),
    'delete.retention.ms': integerSetting('long', 86_400_000, 0),
    'errors.deadletterqueue.group.enable': flag,
    'file.delete.delay.ms': integerSetting('long', 60_000, 0),
    'flush.messages': integerSetting('long', maxLong, 1),
    'flush.ms': integerSetting('long', maxLong, 0),
    'follower.replication.throttled.replicas': replicas,
    'index.interval.bytes': integerSetting('int', 4096, 0),
    'leader.replication.throttled.replicas': replicas,
    'local.retention.bytes': integerSetting('long', -2, -2),
    'local.retention.ms': integerSetting('long', -2, -2),
    'max.compaction.lag.ms': integerSetting('long', maxLong, 1),
    'max.decompressed.message.bytes': integerSetting('int', maxArraySize, 1),
    'max.message.bytes': integerSetting('int', defaultBatchBytes, 0),
    'message.timestamp.after.max.ms': integerSetting('long', known['message.timestamp.after.max.ms'].default, 0),
    'message.timestamp.before.max.ms': integerSetting('long', maxLong, 0),
    'message.timestamp.type': oneOf(known['message.timestamp.type'].default, known['message.timestamp.type'].values),
    'min.cleanable.dirty.ratio': {
      type: 'double',
      default: '0.5',
      accepts: (value) => value !== '' && Number(value) >= 0 && Number(value) <= 1,
    },
    'min.compaction.lag.ms': integerSetting('long', 0, 0),
    'min.insync.replicas': integerSetting('int', 1, 1),
    preallocate: flag,
    'remote.copy.lag.bytes': integerSetting('long', -1, -1),
    'remote.copy.lag.ms': integerSetting('long', 0, -1),
    'remote.log.copy.disable': flag,
    'remote.log.delete.on.disable': flag,
    'remote.storage.enable': flag,
    'retention.bytes': integerSetting('long', known['retention.bytes'].default, -(2 ** 63)),
    'retention.ms': integerSetting('long', known['retention.ms'].default, -1),
    'segment.bytes': integerSetting('int', known['segment.bytes'].default, 2 ** 20),
    'segment.index.bytes': integerSetting('int', 10_485_760, 4),
    'segment.jitter.ms': integerSetting('long', 0, 0),
    'segment.ms': integerSetting('long', known['segment.ms'].default, 1),
    'unclean.leader.election.enable': flag,
  } satisfies Record<string, KafkaSetting>),
);

/** Kafka's own tests use this setting for segments below 1 MiB. DescribeConfigs omits it unless it is set. */
const smallSegments = { name: 'internal.segment.bytes', setting: integerSetting('int', 0, known['segment.bytes'].min) };

const settingOf = (name: string) => (name === smallSegments.name ? smallSegments.setting : kafkaSettings.get(name));

/** The settings that a client can give a topic, but a scenario cannot. */
export const clientOnlySettings: readonly string[] = [...kafkaSettings.keys()].filter((name) => !(name in known));

/**
 * The setup of a topic that exists from the start. The caller must have checked any of the `clientOnlySettings` with
 * `requestedSetup`.
 * @throws KafkaRefusal ConfigException
 */
export function declaredSetup(overrides: TopicOverrides): TopicSetup {
  const entries = Object.entries(overrides);
  const given = new Map(entries.map(([name, value]) => [name, String(value)]));
  const simulated = Object.fromEntries(entries.filter(([name]) => !clientOnlySettings.includes(name)));
  return { ...buildSetup(given), config: configure(topicSettings, simulated) };
}

/**
 * The setup that a client asks for.
 * @throws KafkaRefusal INVALID_CONFIG
 */
export function requestedSetup(configs: readonly { name: string; value: string | null }[]): TopicSetup {
  const given = new Map<string, string>();
  for (const { name, value } of configs) {
    const setting = settingOf(name);
    if (!setting) throw new KafkaRefusal('INVALID_CONFIG', `a topic has no setting ${name.slice(0, 200)}`);
    if (value === null || !setting.accepts(value.trim()))
      throw new KafkaRefusal('INVALID_CONFIG', `${name} cannot be ${value?.slice(0, 200) ?? null}`);
    given.set(name, value.trim());
  }
  if (getNumber(given, 'min.compaction.lag.ms') > getNumber(given, 'max.compaction.lag.ms'))
    throw new KafkaRefusal('INVALID_CONFIG', 'min.compaction.lag.ms cannot exceed max.compaction.lag.ms');
  return buildSetup(given);
}

/** Returns the name of a setting that enables behavior that is not simulated, or null. */
export function findUnsimulatedSetting({ given }: TopicSetup): string | null {
  if (getString(given, 'remote.storage.enable').toLowerCase() === 'true') return 'remote.storage.enable';
  return getNumber(given, 'max.decompressed.message.bytes') < maxArraySize ? 'max.decompressed.message.bytes' : null;
}

/** Describes every setting, sorted by name. */
export function describeSetup({ given }: TopicSetup): DescribedSetting[] {
  return [...new Set([...kafkaSettings.keys(), ...given.keys()])].sort().map((name) => {
    const synonyms = listSynonyms(name, given.get(name));
    return {
      name,
      value: getString(given, name),
      readOnly: false,
      configSource: synonyms[0]?.source ?? configSources.default,
      configType: configTypes[settingOf(name)?.type ?? 'string'],
      synonyms,
    };
  });
}

function listSynonyms(name: string, givenValue: string | undefined): ConfigSynonym[] {
  const synonyms: ConfigSynonym[] = [];
  const value = settingOf(name)?.default ?? '';
  const brokerName = brokerNames[name];
  if (givenValue !== undefined) synonyms.push({ name, value: givenValue, source: configSources.topic });
  // A new cluster sets this for all its brokers (KIP-966).
  if (name === 'min.insync.replicas') synonyms.push({ name, value, source: configSources.allBrokers });
  if (brokerName !== undefined) synonyms.push({ name: brokerName, value, source: configSources.default });
  return synonyms;
}

function buildSetup(given: ReadonlyMap<string, string>): TopicSetup {
  const policies = splitList(getString(given, 'cleanup.policy'));
  const isCompacted = policies.includes('compact');
  const deletes = policies.includes('delete');
  const compactPolicy = deletes ? 'compact,delete' : 'compact';
  return {
    given,
    config: {
      'cleanup.policy': isCompacted ? compactPolicy : 'delete',
      'retention.ms': deletes ? getNumber(given, 'retention.ms') : -1,
      'retention.bytes': deletes ? getNumber(given, 'retention.bytes') : -1,
      'segment.bytes': getNumber(given, given.has(smallSegments.name) ? smallSegments.name : 'segment.bytes'),
      'segment.ms': getNumber(given, 'segment.ms'),
      'message.timestamp.type':
        given.get('message.timestamp.type') === 'LogAppendTime' ? 'LogAppendTime' : 'CreateTime',
      'message.timestamp.after.max.ms': getNumber(given, 'message.timestamp.after.max.ms'),
      'delete.retention.ms': getNumber(given, 'delete.retention.ms'),
      'min.cleanable.dirty.ratio': getNumber(given, 'min.cleanable.dirty.ratio'),
      'min.compaction.lag.ms': getNumber(given, 'min.compaction.lag.ms'),
      'max.compaction.lag.ms': Math.min(getNumber(given, 'max.compaction.lag.ms'), Number.MAX_SAFE_INTEGER),
      'min.insync.replicas': getNumber(given, 'min.insync.replicas'),
      'unclean.leader.election.enable': getString(given, 'unclean.leader.election.enable').toLowerCase() === 'true',
    },
    maxBatchBytes: getNumber(given, 'max.message.bytes'),
    maxRecordAge: getNumber(given, 'message.timestamp.before.max.ms'),
    isCompacted,
    deletes,
  };
}

function getString(given: ReadonlyMap<string, string>, name: string): string {
  return given.get(name) ?? settingOf(name)?.default ?? '';
}

function getNumber(given: ReadonlyMap<string, string>, name: string): number {
  return Number(getString(given, name));
}

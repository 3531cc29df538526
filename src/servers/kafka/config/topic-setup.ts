// Topic settings as real clients set and read them: all of Kafka's settings, as strings (rule T2).

import { KafkaRejection } from '../errors.ts';
import { type ConfigSynonym, configSources, configTypes, type DescribedSetting } from '../protocol/describe-configs.ts';
import { type TopicConfig, type TopicOverrides, topicSettings } from './broker-config.ts';
import { brokerNames, optionalBrokerNames } from './broker-names.ts';
import { configure } from './settings.ts';

export interface TopicSetup {
  /** The settings that were set explicitly. */
  readonly explicitSettings: ReadonlyMap<string, string>;
  /** The defaults that come from the broker's settings. */
  readonly inherited: TopicOverrides;
  readonly config: TopicConfig;
  /** `max.message.bytes`. */
  readonly maxBatchBytes: number;
  /** `message.timestamp.before.max.ms`. */
  readonly maxRecordAge: number;
  /** Whether `cleanup.policy` has `compact`. Records then need a key. */
  readonly isCompacted: boolean;
  /** Whether `cleanup.policy` has `delete`. */
  readonly hasDeletePolicy: boolean;
}

interface KafkaSetting {
  readonly type: keyof typeof configTypes;
  readonly default: string;
  readonly accepts: (value: string) => boolean;
}

const maxLong = '9223372036854775807';
/** The length of the largest Java array. */
const maxArraySize = 2 ** 31 - 9;
/** How much of a client's input an error message quotes. */
const maxQuotedLength = 200;
const integerPattern = /^[+-]?\d{1,30}$/;
/** `partition:broker`, or nothing. */
const throttledReplicaPattern = /^(?:\d+:\d+)?$/;
/** The broker's `message.max.bytes`. */
export const defaultBatchBytes = 1_048_588;
const { simulated: simulatedSettings } = topicSettings;

function integerSetting(
  type: 'int' | 'long',
  {
    default: defaultValue,
    min,
    max,
  }: { readonly default: number | string; readonly min: number; readonly max?: number },
): KafkaSetting {
  const largest = BigInt(max ?? (type === 'int' ? 2 ** 31 - 1 : maxLong));
  const accepts = (value: string) => integerPattern.test(value) && Number(value) >= min && BigInt(value) <= largest;
  return { type, default: String(defaultValue), accepts };
}

function oneOf(defaultValue: string, values: readonly string[]): KafkaSetting {
  return { type: 'string', default: defaultValue, accepts: (value) => values.includes(value) };
}

export const splitList = (list: string) => (list === '' ? [] : list.split(',').map((item) => item.trim()));
const booleanSetting: KafkaSetting = {
  type: 'boolean',
  default: 'false',
  accepts: (value) => /^(?:true|false)$/i.test(value),
};
const throttledReplicasSetting: KafkaSetting = {
  type: 'list',
  default: '',
  accepts: (value) => value === '*' || splitList(value).every((item) => throttledReplicaPattern.test(item)),
};

/** Mirrors Kafka's `LogConfig`. */
const kafkaSettings = new Map<string, KafkaSetting>(
  Object.entries({
    'cleanup.policy': {
      type: 'list',
      default: simulatedSettings['cleanup.policy'].default,
      accepts: (value) => splitList(value).every((item) => item === 'compact' || item === 'delete'),
    },
    'compression.gzip.level': integerSetting('int', { default: -1, min: -1, max: 9 }),
    'compression.lz4.level': integerSetting('int', { default: 9, min: 1, max: 17 }),
    'compression.type': oneOf('producer', ['uncompressed', 'zstd', 'lz4', 'snappy', 'gzip', 'producer']),
    'compression.zstd.level': integerSetting('int', { default: 3, min: -131_072, max: 22 }),
    'delete.retention.ms': integerSetting('long', { default: 86_400_000, min: 0 }),
    'errors.deadletterqueue.group.enable': booleanSetting,
    'file.delete.delay.ms': integerSetting('long', { default: 60_000, min: 0 }),
    'flush.messages': integerSetting('long', { default: maxLong, min: 1 }),
    'flush.ms': integerSetting('long', { default: maxLong, min: 0 }),
    'follower.replication.throttled.replicas': throttledReplicasSetting,
    'index.interval.bytes': integerSetting('int', { default: 4096, min: 0 }),
    'leader.replication.throttled.replicas': throttledReplicasSetting,
    'local.retention.bytes': integerSetting('long', { default: -2, min: -2 }),
    'local.retention.ms': integerSetting('long', { default: -2, min: -2 }),
    'max.compaction.lag.ms': integerSetting('long', { default: maxLong, min: 1 }),
    'max.decompressed.message.bytes': integerSetting('int', { default: maxArraySize, min: 1 }),
    'max.message.bytes': integerSetting('int', { default: defaultBatchBytes, min: 0 }),
    'message.timestamp.after.max.ms': integerSetting('long', {
      default: simulatedSettings['message.timestamp.after.max.ms'].default,
      min: 0,
    }),
    'message.timestamp.before.max.ms': integerSetting('long', { default: maxLong, min: 0 }),
    'message.timestamp.type': oneOf(
      simulatedSettings['message.timestamp.type'].default,
      simulatedSettings['message.timestamp.type'].values,
    ),
    'min.cleanable.dirty.ratio': {
      type: 'double',
      default: '0.5',
      accepts: (value) => value !== '' && Number(value) >= 0 && Number(value) <= 1,
    },
    'min.compaction.lag.ms': integerSetting('long', { default: 0, min: 0 }),
    'min.insync.replicas': integerSetting('int', { default: 1, min: 1 }),
    preallocate: booleanSetting,
    'remote.copy.lag.bytes': integerSetting('long', { default: -1, min: -1 }),
    'remote.copy.lag.ms': integerSetting('long', { default: 0, min: -1 }),
    'remote.log.copy.disable': booleanSetting,
    'remote.log.delete.on.disable': booleanSetting,
    'remote.storage.enable': booleanSetting,
    'retention.bytes': integerSetting('long', {
      default: simulatedSettings['retention.bytes'].default,
      min: -(2 ** 63),
    }),
    'retention.ms': integerSetting('long', { default: simulatedSettings['retention.ms'].default, min: -1 }),
    'segment.bytes': integerSetting('int', { default: simulatedSettings['segment.bytes'].default, min: 2 ** 20 }),
    'segment.index.bytes': integerSetting('int', { default: 10_485_760, min: 4 }),
    'segment.jitter.ms': integerSetting('long', { default: 0, min: 0 }),
    'segment.ms': integerSetting('long', { default: simulatedSettings['segment.ms'].default, min: 1 }),
    'unclean.leader.election.enable': booleanSetting,
  } satisfies Record<string, KafkaSetting>),
);

/** Kafka's own tests use this setting for segments below 1 MiB. DescribeConfigs omits it unless it is set. */
const internalSegmentBytes = {
  name: 'internal.segment.bytes',
  setting: integerSetting('int', { default: 0, min: simulatedSettings['segment.bytes'].min }),
};

const findSetting = (name: string) =>
  name === internalSegmentBytes.name ? internalSegmentBytes.setting : kafkaSettings.get(name);

/** The settings that a client can give a topic, but a scenario cannot. */
export const clientOnlySettings: readonly string[] = [...kafkaSettings.keys()].filter(
  (name) => !(name in simulatedSettings),
);

/**
 * The setup of a topic that exists from the start. The caller must have checked any of the `clientOnlySettings` with
 * `requestedSetup`.
 * @throws KafkaRejection ConfigException
 */
export function declaredSetup(overrides: TopicOverrides, inherited: TopicOverrides): TopicSetup {
  const entries = Object.entries(overrides);
  const explicitSettings = toStrings(overrides);
  const simulated = Object.fromEntries(entries.filter(([name]) => !clientOnlySettings.includes(name)));
  const config = configure(topicSettings, { ...inherited, ...simulated });
  return { ...buildSetup(explicitSettings, inherited), config };
}

/**
 * The setup that a client asks for. `keptSettings` are not checked again, because a scenario may use values that Kafka
 * rejects.
 * @throws KafkaRejection INVALID_CONFIG
 */
export function requestedSetup(
  configs: readonly { name: string; value: string | null }[],
  inherited: TopicOverrides = {},
  keptSettings: Iterable<readonly [string, string]> = [],
): TopicSetup {
  const explicitSettings = new Map(keptSettings);
  for (const { name, value } of configs) {
    const setting = findSetting(name);
    if (!setting)
      throw new KafkaRejection('INVALID_CONFIG', `Unknown topic config name: ${name.slice(0, maxQuotedLength)}`);
    if (value === null || !setting.accepts(value.trim())) {
      const message = `Invalid value ${value?.slice(0, maxQuotedLength) ?? null} for configuration ${name}`;
      throw new KafkaRejection('INVALID_CONFIG', message);
    }
    explicitSettings.set(name, value.trim());
  }
  if (getNumber(explicitSettings, 'min.compaction.lag.ms') > getNumber(explicitSettings, 'max.compaction.lag.ms'))
    throw new KafkaRejection('INVALID_CONFIG', 'min.compaction.lag.ms cannot exceed max.compaction.lag.ms');
  return buildSetup(explicitSettings, inherited);
}

/** Returns the items of a list setting, or null for any other name. */
export function readListSetting({ explicitSettings }: TopicSetup, name: string): string[] | null {
  return findSetting(name)?.type === 'list' ? splitList(getString(explicitSettings, name)) : null;
}

/** Returns the name of a setting that enables behavior that is not simulated, or null. */
export function findUnsimulatedSetting({ explicitSettings }: TopicSetup): string | null {
  if (getString(explicitSettings, 'remote.storage.enable').toLowerCase() === 'true') return 'remote.storage.enable';
  return getNumber(explicitSettings, 'max.decompressed.message.bytes') < maxArraySize
    ? 'max.decompressed.message.bytes'
    : null;
}

/** Describes every setting, sorted by name. */
export function describeSetup({ explicitSettings, inherited }: TopicSetup): DescribedSetting[] {
  const inheritedSettings = toStrings(inherited);
  return [...new Set([...kafkaSettings.keys(), ...explicitSettings.keys()])].sort().map((name) => {
    const synonyms = listSynonyms(name, explicitSettings.get(name), inheritedSettings.get(name));
    return {
      name,
      value: synonyms[0]?.value ?? getString(explicitSettings, name),
      readOnly: false,
      configSource: synonyms[0]?.source ?? configSources.default,
      configType: configTypes[findSetting(name)?.type ?? 'string'],
      synonyms,
    };
  });
}

function listSynonyms(
  name: string,
  explicitValue: string | undefined,
  inheritedValue: string | undefined,
): ConfigSynonym[] {
  const synonyms: ConfigSynonym[] = [];
  const value = findSetting(name)?.default ?? '';
  const brokerName = brokerNames[name];
  if (explicitValue !== undefined) synonyms.push({ name, value: explicitValue, source: configSources.topic });
  if (inheritedValue !== undefined)
    synonyms.push({ name: optionalBrokerNames[name] ?? name, value: inheritedValue, source: configSources.brokerFile });
  // A new cluster sets this for all its brokers (KIP-966).
  if (name === 'min.insync.replicas') synonyms.push({ name, value, source: configSources.allBrokers });
  if (brokerName !== undefined) synonyms.push({ name: brokerName, value, source: configSources.default });
  return synonyms;
}

function buildSetup(explicitSettings: ReadonlyMap<string, string>, inherited: TopicOverrides): TopicSetup {
  const settings = new Map([...toStrings(inherited), ...explicitSettings]);
  const policies = splitList(getString(settings, 'cleanup.policy'));
  const isCompacted = policies.includes('compact');
  const hasDeletePolicy = policies.includes('delete');
  const compactPolicy = hasDeletePolicy ? 'compact,delete' : 'compact';
  return {
    explicitSettings,
    inherited,
    config: {
      'cleanup.policy': isCompacted ? compactPolicy : 'delete',
      'retention.ms': hasDeletePolicy ? getNumber(settings, 'retention.ms') : -1,
      'retention.bytes': hasDeletePolicy ? getNumber(settings, 'retention.bytes') : -1,
      'segment.bytes': getNumber(
        settings,
        settings.has(internalSegmentBytes.name) ? internalSegmentBytes.name : 'segment.bytes',
      ),
      'segment.ms': getNumber(settings, 'segment.ms'),
      'message.timestamp.type':
        settings.get('message.timestamp.type') === 'LogAppendTime' ? 'LogAppendTime' : 'CreateTime',
      'message.timestamp.after.max.ms': getNumber(settings, 'message.timestamp.after.max.ms'),
      'delete.retention.ms': getNumber(settings, 'delete.retention.ms'),
      'min.cleanable.dirty.ratio': getNumber(settings, 'min.cleanable.dirty.ratio'),
      'min.compaction.lag.ms': getNumber(settings, 'min.compaction.lag.ms'),
      'max.compaction.lag.ms': Math.min(getNumber(settings, 'max.compaction.lag.ms'), Number.MAX_SAFE_INTEGER),
      'min.insync.replicas': getNumber(settings, 'min.insync.replicas'),
      'unclean.leader.election.enable': getString(settings, 'unclean.leader.election.enable').toLowerCase() === 'true',
    },
    maxBatchBytes: getNumber(settings, 'max.message.bytes'),
    maxRecordAge: getNumber(settings, 'message.timestamp.before.max.ms'),
    isCompacted,
    hasDeletePolicy,
  };
}

function toStrings(settings: TopicOverrides): Map<string, string> {
  return new Map(Object.entries(settings).map(([name, value]) => [name, String(value)]));
}

function getString(explicitSettings: ReadonlyMap<string, string>, name: string): string {
  return explicitSettings.get(name) ?? findSetting(name)?.default ?? '';
}

function getNumber(explicitSettings: ReadonlyMap<string, string>, name: string): number {
  return Number(getString(explicitSettings, name));
}

import { limits } from '../common/base/limits.ts';
import { escapeControlChars } from '../common/text/visible.ts';
import { brokerSettings, topicSettings } from '../servers/kafka/config/broker-config.ts';
import { type Setting, type Settings, validateSetting } from '../servers/kafka/config/settings.ts';
import { clientOnlySettings, findUnsimulatedSetting, requestedSetup } from '../servers/kafka/config/topic-setup.ts';
import { KafkaRejection } from '../servers/kafka/errors.ts';
import { topicNamePattern } from '../servers/kafka/protocol/topic-name.ts';
import { type Credentials, credentialPattern, withDefaultCredentials } from '../servers/wire/kafka/sasl/credentials.ts';
import type { KafkaContents } from '../simulator/engine/kafka-contents.ts';
import type { ConfigValues } from '../simulator/scenario/setup.ts';
import { checkFields, checkInteger, checkObject, checkString, invalidArgument } from './checks.ts';
import type { KafkaOptions } from './server-types.ts';

const decimalNumber = /^-?\d+(?:\.\d+)?$/;

/** Converts the `topics` and `config` options of `startKafka()`. */
export function readKafkaContents(topics: unknown = {}, config: unknown = {}): KafkaContents {
  const optionsByTopic = checkObject('topics', topics, 'an object such as { orders: { partitions: 3 } }');
  return {
    settings: { 'group.initial.rebalance.delay.ms': 0, ...readConfig('config', config, brokerSettings) },
    topics: Object.entries(optionsByTopic).map(([name, options]) => readTopic(name, options)),
    records: [],
    offsets: [],
  };
}

export function readCredentials({ username, password }: KafkaOptions): Credentials {
  for (const [name, value] of Object.entries({ username, password })) {
    // The message does not quote the value, which may be a secret.
    if (value !== undefined && !credentialPattern.test(checkString(name, value)))
      throw new RangeError(`${name} must have 1 to 1000 characters, and no control characters`);
  }
  return withDefaultCredentials({ username, password });
}

export function checkTopicName(name: string, value: unknown): string {
  if (typeof value === 'string' && topicNamePattern.test(value)) return value;
  throw invalidArgument(name, value, 'a name of 1 to 249 ASCII letters, digits, ".", "_" or "-"', 'string');
}

function readTopic(name: string, options: unknown): KafkaContents['topics'][number] {
  const path = `topics.${checkTopicName('each key of topics', name)}`;
  const { partitions = 1, config = {} } = checkFields(path, options, ['partitions', 'config']);
  return {
    name,
    partitions: checkInteger(`${path}.partitions`, partitions, 1, limits.partitions),
    config: readConfig(`${path}.config`, config, topicSettings, clientOnlySettings),
  };
}

function readConfig(
  path: string,
  config: unknown,
  settings: Settings,
  otherNames: readonly string[] = [],
): ConfigValues {
  const names = [...Object.keys(settings.simulated), ...otherNames];
  const entries = Object.entries(checkFields(path, config, names)).map(([name, rawValue]) => {
    const setting = settings.simulated[name];
    if (!setting) return [name, readClientSetting(`${path}['${name}']`, name, rawValue)];
    const value = parseScalar(rawValue);
    if (validateSetting(settings, name, value) === null) return [name, value];
    throw invalidArgument(`${path}['${name}']`, rawValue, describeSetting(setting), typeof setting.default);
  });
  return Object.fromEntries(entries);
}

/** Accepts what CreateTopics accepts. */
function readClientSetting(path: string, name: string, rawValue: unknown): string {
  if (!['string', 'number', 'boolean'].includes(typeof rawValue))
    throw invalidArgument(path, rawValue, 'a string, a number or a boolean');
  const value = String(rawValue).trim();
  try {
    if (findUnsimulatedSetting(requestedSetup([{ name, value }])) === null) return value;
  } catch (error) {
    throw error instanceof KafkaRejection
      ? invalidArgument(path, rawValue, 'a value that Kafka accepts', typeof rawValue)
      : error;
  }
  throw new RangeError(escapeControlChars(`${path} cannot be ${value}: the simulated broker does not support that`));
}

/** Kafka's admin clients pass every value as a string. */
function parseScalar(value: unknown): unknown {
  if (value === 'true' || value === 'false') return value === 'true';
  return typeof value === 'string' && decimalNumber.test(value) ? Number(value) : value;
}

function describeSetting(setting: Setting): string {
  if (setting.type === 'bool') return 'true or false';
  if (setting.type === 'text') return 'a string';
  if (setting.type === 'enum') return `one of ${setting.values.map((value) => `'${value}'`).join(', ')}`;
  return `${setting.type === 'ratio' ? 'a number' : 'an integer'} from ${setting.min} to ${setting.max}`;
}

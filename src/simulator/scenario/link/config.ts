import { parseDuration } from '../../../common/base/time.ts';
import type { SettingConflict } from '../../../common/model/kafka-setting.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Entry } from '../../../common/yaml/collections.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { brokerSettings, topicSettings } from '../../../servers/kafka/config/broker-config.ts';
import {
  consumerSettings,
  findConsumerConflict,
  findIdempotenceConflict,
  findTimeoutConflict,
  producerSettings,
} from '../../../servers/kafka/config/client-config.ts';
import {
  configure,
  type Setting,
  type SettingProblem,
  type Settings,
  validateSetting,
} from '../../../servers/kafka/config/settings.ts';
import type { ConfigValues } from '../setup.ts';

const settingsByOwner = {
  topic: topicSettings,
  broker: brokerSettings,
  consumer: consumerSettings,
  producer: producerSettings,
} as const satisfies Record<string, Settings>;

export type ConfigOwner = keyof typeof settingsByOwner;

/** Returns undefined unless the setting is simulated. */
export function findSetting(owner: ConfigOwner, name: string): Setting | undefined {
  const { simulated }: Settings = settingsByOwner[owner];
  return Object.hasOwn(simulated, name) ? simulated[name] : undefined;
}

/** The owners that have a setting with this name, simulated or not. */
export function findOwners(name: string): ConfigOwner[] {
  const owners: readonly ConfigOwner[] = ['consumer', 'producer', 'topic', 'broker'];
  return owners.filter((owner) => validateSetting(settingsByOwner[owner], name, '')?.kind !== 'unknown-name');
}

export function describePlace(owner: ConfigOwner): LocalText {
  const client = { en: `under "${owner}" in a process or an actor`, ru: `внутри "${owner}" у процесса или актора` };
  const { en, ru } = {
    consumer: client,
    producer: client,
    topic: { en: 'under "config" in a topic', ru: 'внутри "config" у топика' },
    broker: { en: 'under the top-level key "broker"', ru: 'внутри ключа "broker" на верхнем уровне' },
  }[owner];
  return { en: `this Kafka setting belongs ${en}`, ru: `эта настройка Kafka пишется ${ru}` };
}

function reportUnknownSetting(name: Located<string>, { simulated }: Settings, reader: Reader): void {
  const [owner] = findOwners(name.value);
  if (!owner) reader.unknownName('setting', name, Object.keys(simulated));
  else {
    const args = { what: 'setting', name: name.value, nearest: [], known: [] } as const;
    reader.report('unknown-name', name.span, args, { advice: describePlace(owner) });
  }
}

/** Parses and validates Kafka settings. A duration may have a unit, as in `10s`; a bare number is in Kafka's unit. */
export function linkConfig(
  owner: ConfigOwner,
  entries: readonly Entry<Located<string>>[] | undefined,
  reader: Reader,
): ConfigValues {
  const settings: Settings = settingsByOwner[owner];
  const values: Record<string, string | number | boolean> = {};
  for (const { name, value } of entries ?? []) {
    const setting = findSetting(owner, name.value);
    const parsed = setting ? parseSetting(name.value, setting, value.value) : value.value;
    const problem = reclassifyByPrefix(validateSetting(settings, name.value, parsed), name.value);
    if (!problem) values[name.value] = parsed;
    else if (problem.kind === 'unknown-name') reportUnknownSetting(name, settings, reader);
    else if (problem.kind === 'not-simulated')
      reader.report('not-simulated', name.span, { setting: name.value, reason: problem.reason });
    else reportInvalidValue(value, problem.expected, reader);
  }
  const [first] = entries ?? [];
  const areAllValid = Object.keys(values).length === entries?.length;
  if (first && areAllValid) {
    const conflict = findConflict(owner, values);
    if (conflict) reader.report('conflicting-settings', first.name.span, { conflict });
  }
  return values;
}

/**
 * Reports the settings of share groups, and the other ones of KIP-848, as not simulated rather than unknown. There are many, so they are matched by
 * prefix.
 */
function reclassifyByPrefix(problem: SettingProblem | null, setting: string): SettingProblem | null {
  if (problem?.kind !== 'unknown-name') return problem;
  if (setting.startsWith('share.') || setting.startsWith('group.share.'))
    return { kind: 'not-simulated', setting, reason: 'share-groups' };
  return setting.startsWith('group.consumer.') ? { kind: 'not-simulated', setting, reason: 'default-only' } : problem;
}

function reportInvalidValue({ value, span }: Located<string>, setting: Setting, reader: Reader): void {
  switch (setting.type) {
    case 'bool':
      reader.wrongValue(span, 'boolean', value);
      break;
    case 'enum':
      reader.wrongValue(span, { is: 'words', words: setting.values }, value);
      break;
    case 'text':
      reader.wrongValue(span, 'text', value);
      break;
    case 'ratio':
      reader.wrongValue(span, 'ratio', value);
      break;
    case 'int':
    case 'duration-ms': {
      const expectedKind = setting.type === 'int' ? 'whole' : 'whole-or-duration';
      reader.wrongValue(span, { is: expectedKind, min: setting.min, max: setting.max }, value);
    }
  }
}

/** Finds contradictory settings. If idempotence is on only by default, the producer handles conflicts at run time. */
function findConflict(owner: ConfigOwner, values: ConfigValues): SettingConflict | null {
  if (owner === 'consumer') return findConsumerConflict(values);
  const needsIdempotence = values['enable.idempotence'] === true || 'transactional.id' in values;
  if (owner !== 'producer') return null;
  return (needsIdempotence ? findIdempotenceConflict(values) : null) ?? findTimeoutConflict(values);
}

/** Whether the consumer's session timeout is within the broker's bounds. Missing settings have Kafka's defaults. */
export function allowsSessionTimeout(consumer: ConfigValues, broker: ConfigValues): boolean {
  if (consumer['group.protocol'] === 'consumer') return true;
  const timeout = configure(consumerSettings, consumer)['session.timeout.ms'];
  const bounds = configure(brokerSettings, broker);
  return timeout >= bounds['group.min.session.timeout.ms'] && timeout <= bounds['group.max.session.timeout.ms'];
}

const ratioPattern = /^\d(?:\.\d{1,15})?$/;
const integerPattern = /^-?\d{1,15}$/;
const millisecondsPerMinute = 60_000;

/** Converts text to the setting's type. Invalid text is returned unchanged, and fails validation later. */
function parseSetting(name: string, setting: Setting, text: string): string | number | boolean {
  switch (setting.type) {
    case 'bool':
      if (text === 'true') return true;
      return text === 'false' ? false : text;
    case 'ratio':
      return ratioPattern.test(text) ? Number(text) : text;
    case 'int':
    case 'duration-ms': {
      if (integerPattern.test(text)) return Number(text);
      const milliseconds = parseDuration(text);
      if (milliseconds === null) return text;
      if (name.endsWith('.minutes')) return milliseconds / millisecondsPerMinute;
      return setting.type === 'duration-ms' ? milliseconds : text;
    }
    default:
      return text;
  }
}

import { formatDuration } from '../common/base/time.ts';
import type { NotSimulatedReason } from '../common/model/kafka-setting.ts';
import type { Language } from '../common/model/text.ts';
import { brokerSettings, topicSettings } from '../servers/kafka/config/broker-config.ts';
import { consumerSettings, producerSettings } from '../servers/kafka/config/client-config.ts';
import type { Setting, Settings } from '../servers/kafka/config/settings.ts';
import { diagnosticWordings } from '../simulator/report/errors/diagnostics.ts';
import { plainTerm, type Term } from './term.ts';
import { explainWordings } from './terms.ts';

/** Each family of settings, and the key paths under which a scenario sets them. */
const settingFamilies: readonly { readonly settings: Settings; readonly parents: readonly string[] }[] = [
  { settings: topicSettings, parents: ['topics.<name>.config'] },
  { settings: brokerSettings, parents: ['broker'] },
  { settings: consumerSettings, parents: ['processes.<name>.consumer', 'actors.<name>.consumer'] },
  { settings: producerSettings, parents: ['processes.<name>.producer', 'actors.<name>.producer'] },
];

/** The terms for Kafka settings and their values. If a setting is not simulated, its entry explains why. */
export function settingTerms(language: Language): Term[] {
  return settingFamilies.flatMap(({ settings, parents }) => [
    ...Object.entries(settings.simulated).flatMap(([name, setting]) =>
      buildSettingTerms(name, setting, parents, language),
    ),
    ...Object.entries(settings.notSimulated).map(([name, reason]) =>
      plainTerm('setting', name, [`${settings.component}: ${whyNotSimulated(name, reason, language)}`]),
    ),
  ]);
}

function buildSettingTerms(name: string, setting: Setting, parents: readonly string[], language: Language): Term[] {
  const wording = explainWordings[language];
  const text = wording.settings[name] ?? '';
  const keyPathsWithValue = (value: string) => parents.map((parent) => `${parent}: {${name}: ${value}}`);
  const { values = [] } = setting.type === 'enum' ? setting : {};
  const defaultValue = setting.type === 'duration-ms' ? formatDuration(setting.default) : setting.default;
  const paragraphs = [
    text,
    ...(values.length > 0 ? [wording.values(values.join(', '))] : []),
    ...(defaultValue === null ? [] : [wording.kafkaDefault(String(defaultValue))]),
  ];
  return [
    plainTerm('setting', name, paragraphs, keyPathsWithValue('...')),
    ...values.map((value) => plainTerm('value', value, [text], keyPathsWithValue(value))),
  ];
}

function whyNotSimulated(setting: string, reason: NotSimulatedReason, language: Language): string {
  return `${diagnosticWordings[language].sentences['not-simulated']({ setting, reason })}.`;
}

// Warns about settings and keys that cannot take effect in any branch.

import type { Span } from '../../../common/model/diagnostic.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Entry } from '../../../common/yaml/collections.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import { mergeSettings } from '../link/branch-overrides.ts';
import { type ConfigOwner, findSetting } from '../link/config.ts';
import { findByName } from '../link/symbol-table.ts';
import type { Scenario, Step } from '../scenario.ts';
import type { ActorSpec, ProcessSpec } from '../setup.ts';
import { listSentTopics } from './sent-topics.ts';
import { type SettingPlace, settingNeeds } from './setting-needs.ts';

/** One branch in one variant. */
export interface BranchUse {
  readonly name: string | null;
  /** The scenario with the branch's code and settings. */
  readonly setup: Scenario;
  readonly steps: readonly Step[];
}

/** A key in one branch. `why` is null if it can take effect there. */
interface KeyUse {
  readonly span: Span;
  readonly why: LocalText | null;
}

type SettingEntry = Entry<Located<string>>;

const texts = {
  setting: (name: string, { en, ru }: LocalText): LocalText => ({
    en: `${name} has no effect here: ${en}`,
    ru: `${name} здесь ни на что не влияет: ${ru}`,
  }),
  ownProducer: {
    en: 'an entry configures its own producer',
    ru: 'сервис из --entry настраивает свой продюсер сам',
  },
  topic: (topic: string): LocalText => ({
    en: `"topic" is where a plain "send" writes, and this code sends nothing to ${topic}; a consumer reads the topic of its group`,
    ru: `"topic" — это топик, куда пишет "send" без "to", а этот код ничего не отправляет в ${topic}; консьюмер читает топик своей группы`,
  }),
  deadLetter: (topic: string): LocalText => ({
    en: `nothing is sent to ${topic}: Kafka dead-letters no record by itself; add "send to ${topic}" to an "on" section of the code, or let an actor produce it`,
    ru: `в ${topic} ничего не отправляется: сама Kafka записи в DLQ не переносит; добавьте "send to ${topic}" в секцию "on" кода или отправьте запись актором`,
  }),
};

export function warnOfIneffectiveKeys(branches: readonly BranchUse[], parsed: ParsedScenario, reader: Reader): void {
  // A file without steps is a setup for `serve`.
  if (branches.every(({ steps }) => steps.length === 0)) return;
  const usesBySpan = new Map<number, KeyUse>();
  for (const branch of branches) {
    for (const use of [...listSettingUses(branch, parsed, reader), ...listKeyUses(branch, parsed, reader)])
      if (use.why === null || !usesBySpan.has(use.span.start)) usesBySpan.set(use.span.start, use);
  }
  for (const { span, why } of usesBySpan.values()) if (why) reader.report('no-effect', span, { why });
}

function listSettingUses(branch: BranchUse, parsed: ParsedScenario, reader: Reader): KeyUse[] {
  const { setup, steps } = branch;
  const check = (owner: ConfigOwner, entries: readonly SettingEntry[] = [], place: SettingPlace) =>
    entries.map(({ name }): KeyUse => {
      const missing = findMissingNeed(owner, name.value, place, reader.fileAt(name.span.start) !== undefined);
      return { span: name.span, why: missing && texts.setting(name.value, missing) };
    });
  const overrides = parsed.branches?.find(({ name }) => name.value === branch.name)?.value;
  const topicUses = setup.topics.flatMap(({ name, config }) => {
    const entries = listEntries(name, [parsed.topics, overrides?.topics], 'config');
    return check('topic', entries, { setup, steps, config });
  });
  const clientSections = [parsed.processes, parsed.actors, overrides?.processes, overrides?.actors];
  // An actor without steps has its own warning.
  const actors = setup.actors.filter(({ name }) => steps.some((step) => 'actor' in step && step.actor === name));
  const clientUses = [...setup.processes, ...actors].flatMap((participant) =>
    (['consumer', 'producer'] as const).flatMap((client) => {
      const config = client === 'producer' ? participant.producer : (participant.consumer?.config ?? {});
      if (Object.keys(config).length === 0) return [];
      const entries = listEntries(participant.name, clientSections, client);
      return check(client, entries, { setup, steps, config, participant });
    }),
  );
  const brokerEntries = mergeSettings(parsed.broker, overrides?.broker);
  return [...check('broker', brokerEntries, { setup, steps, config: setup.broker }), ...topicUses, ...clientUses];
}

/** The settings that the sections give to a topic or a participant. A later entry overrides an earlier one. */
function listEntries<Key extends string>(
  owner: string,
  sections: readonly (readonly Entry<{ readonly [_ in Key]?: readonly SettingEntry[] | undefined }>[] | undefined)[],
  key: Key,
): SettingEntry[] {
  const definitions = sections.flatMap((section) => section?.filter(({ name }) => name.value === owner) ?? []);
  const entries = definitions.flatMap(({ value }) => value[key] ?? []);
  return [...new Map(entries.map((entry) => [entry.name.value, entry])).values()];
}

function findMissingNeed(owner: ConfigOwner, name: string, place: SettingPlace, isIncluded: boolean): LocalText | null {
  const { needs = [], offValue } = findSetting(owner, name) ?? {};
  if (place.config[name] === offValue) return null;
  // A real client has its own settings, and may use any feature of the broker.
  if (isEntry(place.participant)) return owner === 'producer' && !place.setup.challenge ? texts.ownProducer : null;
  if (owner === 'broker' && place.setup.processes.some(isEntry)) return null;
  const missing = needs
    .map((need) => settingNeeds[need])
    .find((need) => (need.isLocal || !isIncluded) && !need.isMet(place));
  return missing?.text ?? null;
}

function isEntry(participant: ProcessSpec | ActorSpec | undefined): boolean {
  return participant !== undefined && 'module' in participant && participant.module?.isEntry === true;
}

/** Checks the keys that name a topic to send to. Other scenarios may send to a topic of an included file. */
function listKeyUses({ setup, steps }: BranchUse, parsed: ParsedScenario, reader: Reader): KeyUse[] {
  const check = (
    topic: Located<string> | undefined,
    senders: readonly (ProcessSpec | ActorSpec)[],
    why: typeof texts.topic,
  ) => {
    if (!topic || reader.fileAt(topic.span.start)) return [];
    const isUsed = senders.some((sender) => listSentTopics(sender, setup, steps).includes(topic.value));
    return { span: topic.span, why: isUsed ? null : why(topic.value) };
  };
  const topicUses = (parsed.processes ?? []).flatMap(({ name, value }) => {
    const process = findByName(setup.processes, name.value);
    return process ? check(value.topic, [process], texts.topic) : [];
  });
  const deadLetterUses = (parsed.groups ?? []).flatMap(({ name, value }) => {
    // An actor may declare a record as rejected, to show that nobody has dead-lettered it.
    const isRejected = (step: Step) =>
      step.concludes?.outcome === 'rejected' &&
      'actor' in step &&
      findByName(setup.actors, step.actor)?.consumer?.group === name.value;
    const uses = [check(value['dead-letter'], [...setup.processes, ...setup.actors], texts.deadLetter)].flat();
    return uses.map((use) => (use.why && steps.some(isRejected) ? { ...use, why: null } : use));
  });
  return [...topicUses, ...deadLetterUses];
}

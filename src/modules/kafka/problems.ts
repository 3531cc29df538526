// The ways in which a service's use of Kafka ends a run without a verdict.

import type { ModuleFailed } from '../../common/model/program-module.js';
import type { LocalText } from '../../common/model/text.js';
import { topicsOf } from '../../simulator/trace/world-event.js';
import type { ProgramProcess } from '../instance/operation-source.js';
import { type Culprit, fail, failUnsupported, withLog } from '../problems/problems.js';

function toYaml(name: string): string {
  return /^[a-z][\w.-]*$/i.test(name) ? name : JSON.stringify(name);
}

function section(key: string, lines: readonly string[]): string[] {
  return lines.length > 0 ? [`${key}:`, ...lines.map((line) => `  ${line}`)] : [];
}

function listTopicLines({ world }: ProgramProcess, topics: readonly string[]): string[] {
  const missing = topics.filter((topic) => !world.options.scenario.topics.some(({ name }) => name === topic));
  return section(
    'topics',
    missing.map((topic) => `${toYaml(topic)}: { partitions: 1 }`),
  );
}

function indent(lines: readonly string[]): string {
  return lines.map((line) => `  ${line}`).join('\n');
}

/** Returns null if the scenario has the topic. */
export function checkSentTopic(process: ProgramProcess, location: string | null, topic: string): ModuleFailed | null {
  const lines = indent(listTopicLines(process, [topic]));
  if (lines === '') return null;
  const text = {
    en: `sends to the topic "${topic}", which the scenario lacks. Add:\n${lines}`,
    ru: `пишет в топик "${topic}", которого нет в сценарии. Добавьте:\n${lines}`,
  };
  return fail('unsupported', { name: process.name, location }, text);
}

/** Returns null if the scenario has each group, and each group has its topics. */
export function checkSubscriptions(
  process: ProgramProcess,
  subscriptions: ReadonlyMap<string, readonly string[]>,
): ModuleFailed | null {
  const missing = [...subscriptions].flatMap(([group, topics]) => {
    const declared = process.world.recorder.monitor.world.groups.get(group);
    const known = declared ? topicsOf(declared) : [];
    if (topics.every((topic) => known.includes(topic))) return [];
    const names = [...new Set([...known, ...topics])].map(toYaml);
    const topicKey = names.length === 1 ? `topic: ${names}` : `topics: [${names.join(', ')}]`;
    return { group, topics, line: `${toYaml(group)}: { ${topicKey}, reset: ${declared?.reset ?? 'earliest'} }` };
  });
  const [first] = missing;
  if (!first) return null;
  const allTopics = [...new Set(missing.flatMap(({ topics }) => topics))];
  const groupLines = missing.map(({ line }) => line);
  const lines = indent([...listTopicLines(process, allTopics), ...section('groups', groupLines)]);
  const groups = nameGroups(missing.map(({ group }) => group));
  const text = {
    en: `reads ${allTopics.join(', ')} in ${groups.en}. The scenario needs:\n${lines}`,
    ru: `читает ${allTopics.join(', ')} в ${groups.ru}. В сценарии должно быть:\n${lines}`,
  };
  if (process.group && missing.every(({ group }) => group !== process.group?.name)) {
    text.en += `\nTo test this consumer, also give the process "group: ${toYaml(first.group)}".`;
    text.ru += `\nЧтобы проверить этот консьюмер, укажите у процесса "group: ${toYaml(first.group)}".`;
  }
  return fail('unsupported', { name: process.name, location: null }, text);
}

/** The Russian is in the prepositional case. */
function nameGroups(groups: readonly string[]): LocalText {
  const names = groups.map((group) => `"${group}"`).join(', ');
  return groups.length === 1
    ? { en: `the group ${names}`, ru: `группе ${names}` }
    : { en: `the groups ${names}`, ru: `группах ${names}` };
}

/** Returns null if, for each other group of the service, a process of the scenario reads or there is nothing to read. */
export function checkOtherGroups(
  { world, name, database }: ProgramProcess,
  groups: readonly string[],
): ModuleFailed | null {
  const state = world.recorder.monitor.world;
  const unread = groups.filter((group) => {
    const declared = state.groups.get(group);
    const logs = declared ? topicsOf(declared).flatMap((topic) => state.partitions.get(topic) ?? []) : [];
    return state.consumersOf(group).length === 0 && logs.some(({ records }) => records.length > 0);
  });
  if (unread.length === 0) return null;
  const processLines = unread.map((group, index) => {
    const processName = `${name}-consumer${index > 0 ? index + 1 : ''}`;
    return `${processName}: { program: handler, database: ${database.name}, group: ${toYaml(group)} }`;
  });
  const lines = indent(section('processes', processLines));
  const names = nameGroups(unread);
  const text = {
    en: `also has a consumer in ${names.en}, whose records no process reads. Add a process for each group, with the same file as its --entry:\n${lines}`,
    ru: `запускает ещё и консьюмер в ${names.ru}, но эти записи не читает ни один процесс. Добавьте по процессу на группу, с тем же файлом в --entry:\n${lines}`,
  };
  return fail('unsupported', { name, location: null }, text);
}

export const kafkaProblems = {
  ownOffsets: (culprit: Culprit) =>
    fail('unsupported', culprit, {
      en: 'calls seek() past records that its group has not committed, as a service does that keeps its offsets outside Kafka. The invariants read the committed offsets, and cannot judge it. To test it, also commit each offset that it seeks to.',
      ru: 'вызывает seek() за записи, которые его группа не закоммитила: так делают сервисы, хранящие offset вне Kafka. Инварианты читают закоммиченные offset и не могут его оценить. Для проверки коммитьте и каждый offset, на который делаете seek.',
    }),
  sharedGroup: (culprit: Culprit, group: string) =>
    failUnsupported(culprit, {
      en: `runs two consumers in the group "${group}", which is not simulated. If they do different work, give each its own groupId: otherwise each gets only some of its records.`,
      ru: `запускает два консьюмера в группе "${group}", а это не моделируется. Если у них разная работа, дайте каждому свой groupId, иначе каждый получит лишь часть своих записей.`,
    }),
  transactions: (culprit: Culprit) =>
    failUnsupported(culprit, {
      en: 'uses Kafka transactions, which an entry cannot use.',
      ru: 'использует транзакции Kafka, а --entry их не поддерживает.',
    }),
  unsupportedRequest: (culprit: Culprit, request: string) =>
    failUnsupported(culprit, {
      en: `sent the Kafka request ${request}, which an entry cannot use.`,
      ru: `отправил запрос Kafka ${request}, а --entry его не поддерживает.`,
    }),
  isolation: (culprit: Culprit, level: string) =>
    fail('unsupported', culprit, {
      en: `reads transactional records with another isolation level than its process in the scenario. Add this to the process:\n  consumer: { isolation.level: ${level} }`,
      ru: `читает транзакционные записи не с тем уровнем изоляции, что его процесс в сценарии. Добавьте процессу:\n  consumer: { isolation.level: ${level} }`,
    }),
  noConsumer: (culprit: Culprit, group: string, log: readonly string[]) =>
    fail(
      'unsupported',
      culprit,
      withLog(
        {
          en: `never subscribed to a topic in the group "${group}". Check its groupId, subscribe() and run().`,
          ru: `так и не подписался на топик в группе "${group}". Проверьте groupId, subscribe() и run().`,
        },
        log,
      ),
    ),
};

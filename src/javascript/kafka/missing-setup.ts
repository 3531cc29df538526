// Compares what a service does in Kafka with the topics, groups and processes of its scenario.

import { parseJson } from '../../common/model/json.ts';
import type { ModuleFailed } from '../../common/model/program-module.ts';
import type { LogRecord } from '../../common/model/record.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { GroupSpec } from '../../simulator/scenario/setup.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import type { ProgramProcess } from '../instance/operation-source.ts';
import { type AddedHandler, type Additions, deadLetterName, findProcessKey, replaceByName } from './additions.ts';
import { MissingSetup, readWorldOptions } from './discovery.ts';

function findGroup(process: ProgramProcess, name: string | undefined): GroupSpec | undefined {
  return readWorldOptions(process).branch.groups.find((group) => group.name === name);
}

function listMissingTopics({ world }: ProgramProcess, topics: readonly string[]): string[] {
  return [...new Set(topics)].filter((topic) => !world.options.scenario.topics.some(({ name }) => name === topic));
}

function addHandlers(process: ProgramProcess, groups: readonly string[]): AddedHandler[] {
  const { processes, actors } = process.world.options.scenario;
  const takenNames = new Set([...processes.map(findProcessKey), ...actors.map(({ name }) => name)]);
  const baseName = `${findProcessKey(process.spec)}-consumer`;
  return groups.map((group) => {
    let name = baseName;
    for (let number = 2; takenNames.has(name); number++) name = `${baseName}${number}`;
    takenNames.add(name);
    return { name, group, model: process.spec };
  });
}

/** A handler may also forward a record that it has handled, so a copy counts only if the handler could not do so. */
function isDeadLetter({ world, name, unit }: ProgramProcess, group: GroupSpec, sent: LogRecord): boolean {
  if (deadLetterName.test(sent.topic)) return true;
  const { events, monitor } = world.recorder;
  const logs = topicsOf(group).flatMap((topic) => monitor.world.partitions.get(topic) ?? []);
  const received = logs.flatMap(({ records }) => records.map(({ record }) => record.value));
  if (sent.value === null || !received.includes(sent.value)) return false;
  const isJson = (value: string | null) => parseJson(value) !== undefined;
  const hasFailed = events.some(
    (event) => event.kind === 'operation' && event.actor === name && event.unit === unit && event.client !== 'ok',
  );
  return hasFailed || (!isJson(sent.value) && received.some(isJson));
}

/** Returns null if the scenario has the topic. */
export function checkSentTopic(process: ProgramProcess, location: string | null, sent: LogRecord): ModuleFailed | null {
  const { topic } = sent;
  if (listMissingTopics(process, [topic]).length === 0) return null;
  const group = findGroup(process, process.group?.name);
  const parks = group && group.deadLetter === undefined && isDeadLetter(process, group, sent);
  const text = {
    en: `sends to the topic "${topic}", which the scenario lacks.`,
    ru: `пишет в топик "${topic}", которого нет в сценарии.`,
  };
  const groups = parks ? [{ ...group, deadLetter: topic }] : [];
  return new MissingSetup(process, location, text, { topics: [topic], groups, handlers: [] });
}

/** A group cannot read its own dead-letter topic. */
function extendGroup(name: string, declared: GroupSpec | undefined, subscribed: readonly string[]): GroupSpec {
  const topics = [...new Set([...(declared ? topicsOf(declared) : []), ...subscribed])];
  const { reset = 'earliest', committed = [], deadLetter } = declared ?? {};
  const keepsDeadLetter = deadLetter !== undefined && !topics.includes(deadLetter);
  return {
    name,
    topic: topics[0] ?? '',
    reset,
    committed,
    ...(topics.length > 1 && { topics }),
    ...(keepsDeadLetter && { deadLetter }),
  };
}

/** Each group needs a process. If the service has not joined that of its own process, one of `groups` replaces it. */
function assignHandlers(
  process: ProgramProcess,
  groups: readonly GroupSpec[],
  hasJoinedOwn: boolean,
): Omit<Additions, 'topics'> {
  const { group: own, world, spec } = process;
  const unread = groups.filter(({ name }) => world.recorder.monitor.world.consumersOf(name).length === 0);
  const sharesTopic = (group: GroupSpec) => own && topicsOf(own).some((topic) => topicsOf(group).includes(topic));
  const replacement = own && !hasJoinedOwn ? (unread.find(sharesTopic) ?? unread[0]) : undefined;
  const others = unread.flatMap((group) => (group === replacement ? [] : group.name));
  const handlers = addHandlers(process, others);
  if (!own || !replacement) return { groups, handlers };
  const renamed = extendGroup(replacement.name, { ...own, ...replacement }, []);
  const moved = { name: findProcessKey(spec), group: renamed.name, model: spec };
  return { groups: replaceByName(groups, [renamed]), handlers: [moved, ...handlers] };
}

/** Returns null if the scenario has each group, and each group has its topics. */
export function checkSubscriptions(
  process: ProgramProcess,
  subscriptions: ReadonlyMap<string, readonly string[]>,
  hasJoinedOwn: boolean,
): ModuleFailed | null {
  const missing = [...subscriptions].filter(([name, topics]) => {
    const declared = findGroup(process, name);
    return topics.some((topic) => !declared || !topicsOf(declared).includes(topic));
  });
  if (missing.length === 0) return null;
  const groups = missing.map(([name, topics]) => extendGroup(name, findGroup(process, name), topics));
  const topics = [...new Set(missing.flatMap(([, subscribed]) => subscribed))];
  const names = nameGroups(groups.map(({ name }) => name));
  const text = {
    en: `reads ${topics.join(', ')} in ${names.en}, but the scenario does not say so.`,
    ru: `читает ${topics.join(', ')} в ${names.ru}, а в сценарии это не описано.`,
  };
  const additions = { topics: listMissingTopics(process, topics), ...assignHandlers(process, groups, hasJoinedOwn) };
  return new MissingSetup(process, null, text, additions);
}

/** Returns null if, for each other group of the service, a process of the scenario reads or there is nothing to read. */
export function checkOtherGroups(process: ProgramProcess, groups: readonly string[]): ModuleFailed | null {
  const state = process.world.recorder.monitor.world;
  const unread = groups.filter((group) => {
    const declared = state.groups.get(group);
    const logs = declared ? topicsOf(declared).flatMap((topic) => state.partitions.get(topic) ?? []) : [];
    return state.consumersOf(group).length === 0 && logs.some(({ records }) => records.length > 0);
  });
  if (unread.length === 0) return null;
  const names = nameGroups(unread);
  const text = {
    en: `also has a consumer in ${names.en}, whose records no process reads.`,
    ru: `запускает ещё и консьюмер в ${names.ru}, но эти записи не читает ни один процесс.`,
  };
  return new MissingSetup(process, null, text, { topics: [], groups: [], handlers: addHandlers(process, unread) });
}

/** The Russian is in the prepositional case. */
function nameGroups(groups: readonly string[]): LocalText {
  const names = groups.map((group) => `"${group}"`).join(', ');
  return groups.length === 1
    ? { en: `the group ${names}`, ru: `группе ${names}` }
    : { en: `the groups ${names}`, ru: `группах ${names}` };
}

// What a scenario must declare before a service can run in it, and the YAML for that.

import { relative } from 'node:path';
import type { LocalText } from '../../common/model/text.ts';
import { quoteArgument } from '../../common/text/shell.ts';
import { yamlText } from '../../common/yaml/yaml-text.ts';
import type { GroupSpec, ProcessSpec } from '../../simulator/scenario/setup.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import type { ObservedModule } from '../scope/observed-module.ts';

/** A new handler, or one that needs another group. */
export interface AddedHandler {
  /** The key under `processes`. */
  readonly name: string;
  readonly group: string;
  /** The process whose entry and database it has. */
  readonly model: ProcessSpec;
}

/** A group or a handler replaces the one with the same name. */
export interface Additions {
  readonly topics: readonly string[];
  readonly groups: readonly GroupSpec[];
  readonly handlers: readonly AddedHandler[];
}

/** The part of a scenario that additions change. */
export interface DeclaredSetup {
  readonly groups: readonly GroupSpec[];
  readonly processes: readonly ProcessSpec[];
}

export const deadLetterName = /dlq|(?:^|[._-])dlt(?:$|[._-])|dead[._-]?letter|poison|parking|quarantine/i;

export const findProcessKey = ({ name, instanceOf }: ProcessSpec) => instanceOf ?? name;

export function replaceByName<Item extends { readonly name: string }>(
  items: readonly Item[],
  newItems: readonly Item[],
): Item[] {
  return [...new Map([...items, ...newItems].map((item) => [item.name, item])).values()];
}

export function mergeAdditions(earlier: Additions, later: Additions): Additions {
  return {
    topics: [...new Set([...earlier.topics, ...later.topics])],
    groups: replaceByName(earlier.groups, later.groups),
    handlers: replaceByName(earlier.handlers, later.handlers),
  };
}

/** With several topics, the offsets must name theirs. */
function writeCommitted({ topic, committed }: GroupSpec): string {
  const offsets = committed.map(({ partition, offset }) => `${partition}: ${offset}`);
  return `committed: { ${yamlText(topic)}: { ${offsets.join(', ')} } }`;
}

function writeGroup(group: GroupSpec, declared: GroupSpec | undefined): string {
  const topics = topicsOf(group).map(yamlText);
  const gainsList = declared && !declared.topics && topics.length > 1;
  const keys = [
    topics.length === 1 ? `topic: ${topics}` : `topics: [${topics.join(', ')}]`,
    `reset: ${group.reset}`,
    ...(group.deadLetter === undefined ? [] : [`dead-letter: ${yamlText(group.deadLetter)}`]),
    ...(gainsList && group.committed.length > 0 ? [writeCommitted(group)] : []),
  ];
  const removed = [
    ...(gainsList ? ['"topic"'] : []),
    ...(declared?.deadLetter !== undefined && group.deadLetter === undefined ? ['"dead-letter"'] : []),
  ];
  return `${yamlText(group.name)}: { ${keys.join(', ')} }${removed.length > 0 ? ` # remove ${removed.join(', ')}` : ''}`;
}

function writeHandler({ name, group, model }: AddedHandler): string {
  return `${yamlText(name)}: { program: handler, database: ${yamlText(model.database ?? '')}, group: ${yamlText(group)} }`;
}

function writeBlock({ topics, groups, handlers }: Additions, declared: DeclaredSetup): string {
  const findDeclared = ({ name }: GroupSpec) => declared.groups.find((group) => group.name === name);
  const sections = {
    topics: topics.map((topic) => `${yamlText(topic)}: { partitions: 1 }`),
    groups: groups.map((group) => writeGroup(group, findDeclared(group))),
    processes: handlers.map(writeHandler),
  };
  return Object.entries(sections)
    .flatMap(([key, lines]) => (lines.length > 0 ? [`  ${key}:`, ...lines.map((line) => `    ${line}`)] : []))
    .join('\n');
}

/** The groups that the additions leave without a process. */
function listAbandonedGroups({ handlers }: Additions, { processes }: DeclaredSetup): string[] {
  const isMoved = (spec: ProcessSpec) => handlers.some(({ name }) => name === findProcessKey(spec));
  const listGroups = (specs: readonly ProcessSpec[]) => specs.flatMap(({ consumer }) => consumer?.group ?? []);
  const used = [...listGroups(processes.filter((spec) => !isMoved(spec))), ...handlers.map(({ group }) => group)];
  return [...new Set(listGroups(processes.filter(isMoved)))].filter((group) => !used.includes(group));
}

function describeNewProcesses({ handlers }: Additions, { processes }: DeclaredSetup): LocalText[] {
  const added = handlers.filter(({ name }) => !processes.some((spec) => findProcessKey(spec) === name));
  if (!added[0]) return [];
  const step = `run: ${added[0].name}`;
  const flags = added.map(({ name, model }) => {
    const file = relative('.', (model.module as ObservedModule).file ?? '').replaceAll('\\', '/');
    return `--entry ${quoteArgument(`${name}=${file}`)}`;
  });
  return [
    {
      en: `Give each new process a step, such as "${step}", and pass ${flags.join(' ')}`,
      ru: `Добавьте каждому новому процессу шаг, например "${step}", и передайте ${flags.join(' ')}`,
    },
  ];
}

/** Says what to change, with one block of YAML. */
export function describeAdditions(additions: Additions, declared: DeclaredSetup): LocalText {
  const block = writeBlock(additions, declared);
  const paragraphs = [
    {
      en: `Merge these lines into the scenario. Where a name exists, update it and keep its other keys:\n${block}`,
      ru: `Добавьте эти строки в разделы сценария. Если имя уже есть, обновите его ключи, а остальные оставьте:\n${block}`,
    },
    ...listAbandonedGroups(additions, declared).map((group) => ({
      en: `Remove the group "${group}", which the service did not join.`,
      ru: `Удалите группу "${group}": сервис в неё не вошёл.`,
    })),
    ...describeNewProcesses(additions, declared),
  ];
  return { en: paragraphs.map(({ en }) => en).join('\n'), ru: paragraphs.map(({ ru }) => ru).join('\n') };
}

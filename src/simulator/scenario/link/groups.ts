import type { ResetPolicy } from '../../../common/model/names.ts';
import type { Located } from '../../../common/yaml/reader.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { ParsedBranch, ParsedScenario } from '../grammar/scenario.ts';
import type { GroupSpec } from '../setup.ts';
import { splitByTopic } from './by-topic.ts';
import { findByName, type SymbolTable } from './symbol-table.ts';

type ParsedGroup = NonNullable<ParsedScenario['groups']>[number]['value'];

export function linkGroups(parsed: ParsedScenario, symbols: SymbolTable): GroupSpec[] {
  return (parsed.groups ?? []).flatMap(({ name, value }) => {
    const { reset, committed, 'dead-letter': deadLetter } = value;
    const topics = linkGroupTopics(value, symbols);
    const [topic] = topics;
    if (topic === undefined) {
      symbols.reader.markBroken(name.value);
      return [];
    }
    if (deadLetter && topics.includes(deadLetter.value))
      symbols.reader.wrongValue(deadLetter.span, 'other-topic', deadLetter.value);
    else if (deadLetter) symbols.topic(deadLetter);
    return {
      name: name.value,
      topic,
      ...(topics.length > 1 && { topics }),
      reset: (reset?.value as ResetPolicy | undefined) ?? 'latest',
      ...(deadLetter && { deadLetter: deadLetter.value }),
      committed: committed ? linkCommitted(committed, topics, symbols) : [],
    };
  });
}

/** Resolves a group's topics. Returns an empty list after reporting an error. */
function linkGroupTopics({ topics }: ParsedGroup, symbols: SymbolTable): string[] {
  const seen = new Set<string>();
  const valid = topics.filter((topic) => {
    if (seen.has(topic.value))
      return symbols.reader.report('duplicate-name', topic.span, { what: 'topic', name: topic.value });
    seen.add(topic.value);
    return symbols.topic(topic);
  });
  return valid.length === topics.length ? [...seen] : [];
}

/** The scenario's groups with a branch's overrides applied. */
export function overrideGroups(changes: NonNullable<ParsedBranch['groups']>, symbols: SymbolTable): GroupSpec[] {
  for (const { name } of changes) symbols.group(name);
  return symbols.groups.map((group) => {
    const change = changes.find(({ name }) => name.value === group.name)?.value;
    if (!change) return group;
    return {
      ...group,
      reset: (change.reset?.value as ResetPolicy | undefined) ?? group.reset,
      committed: change.committed ? linkCommitted(change.committed, topicsOf(group), symbols) : group.committed,
    };
  });
}

function linkCommitted(
  committed: NonNullable<ParsedGroup['committed']>,
  topics: readonly string[],
  symbols: SymbolTable,
): GroupSpec['committed'] {
  return splitByTopic(committed, topics, symbols, '{0: 1}').flatMap(({ topic, value: offsets }) =>
    offsets.map(({ name, value }) => {
      symbols.checkPartitionName(name, topic);
      return { ...(topics.length > 1 && { topic }), partition: Number(name.value), offset: value.value };
    }),
  );
}

/** Reports an error if the step dead-letters records with `word` but the consumer's group has no dead-letter topic. */
export function requireDeadLetter(word: Located<string>, actor: string, group: string, symbols: SymbolTable): void {
  const spec = findByName(symbols.groups, group);
  if (!spec || spec.deadLetter !== undefined || symbols.reader.isBroken(group)) return;
  symbols.reader.report('actor-lacks', word.span, { actor, lack: 'dead-letter', action: word.value });
}

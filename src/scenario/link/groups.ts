import type { ResetPolicy } from '../../model/names.js';
import type { ReadBranch, ReadScenario } from '../grammar/scenario.js';
import type { GroupSpec } from '../setup.js';
import type { Entry } from '../yaml/collections.js';
import type { Located } from '../yaml/reader.js';
import { findByName, type SymbolTable } from './symbol-table.js';

export function linkGroups(read: ReadScenario, symbols: SymbolTable): GroupSpec[] {
  return (read.groups ?? []).flatMap(({ name, value }) => {
    const { topic, reset, committed = [], 'dead-letter': deadLetter } = value;
    if (!symbols.topic(topic)) return symbols.reader.markBroken(name.value) ?? [];
    if (deadLetter?.value === topic.value) symbols.reader.wrongValue(deadLetter.span, 'other-topic', deadLetter.value);
    else if (deadLetter) symbols.topic(deadLetter);
    return {
      name: name.value,
      topic: topic.value,
      reset: (reset?.value as ResetPolicy | undefined) ?? 'latest',
      ...(deadLetter && { deadLetter: deadLetter.value }),
      committed: linkCommitted(committed, topic.value, symbols),
    };
  });
}

/** The scenario's groups with a branch's overrides applied. */
export function overrideGroups(changes: NonNullable<ReadBranch['groups']>, symbols: SymbolTable): GroupSpec[] {
  for (const { name } of changes) symbols.group(name);
  return symbols.groups.map((group) => {
    const change = changes.find(({ name }) => name.value === group.name)?.value;
    if (!change) return group;
    return {
      ...group,
      reset: (change.reset?.value as ResetPolicy | undefined) ?? group.reset,
      committed: change.committed ? linkCommitted(change.committed, group.topic, symbols) : group.committed,
    };
  });
}

function linkCommitted(
  committed: readonly Entry<Located<number>>[],
  topic: string,
  symbols: SymbolTable,
): GroupSpec['committed'] {
  return committed.map(({ name, value }) => {
    symbols.checkPartitionName(name, topic);
    return { partition: Number(name.value), offset: value.value };
  });
}

/** Reports `word`, which parks records, unless the consumer's group has a dead-letter topic. */
export function requireDeadLetter(word: Located<string>, actor: string, group: string, symbols: SymbolTable): void {
  const spec = findByName(symbols.groups, group);
  if (!spec || spec.deadLetter !== undefined || symbols.reader.isBroken(group)) return;
  symbols.reader.report('actor-lacks', word.span, { actor, lack: 'dead-letter', action: word.value });
}

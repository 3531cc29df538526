// Links a topic, a process or an actor again, with the keys that a branch overrides.

import type { Entry } from '../../../common/yaml/collections.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { type ParsedProcess, ruleByProgram } from '../grammar/process.ts';
import type { ParsedBranch, ParsedScenario } from '../grammar/scenario.ts';
import type { ActorSpec, ProcessSpec, TopicSpec } from '../setup.ts';
import { linkActor } from './actors.ts';
import { linkProcess } from './processes.ts';
import { findByName, type SymbolTable } from './symbol-table.ts';
import { linkTopics } from './topics.ts';

type ProcessOverride = NonNullable<ParsedBranch['processes']>[number];
type KafkaSettings = Pick<ParsedProcess, 'consumer' | 'producer'>;
type Settings = Entry<Located<string>>[];

const processKeys = ['code', 'group', 'consumer', 'producer'] as const;
const actorKeys = ['listing', 'consumer', 'producer'] as const;

/** Returns all topics. */
export function overrideTopics(
  parsed: ParsedScenario,
  overrides: NonNullable<ParsedBranch['topics']>,
  symbols: SymbolTable,
): TopicSpec[] {
  const changedEntries = overrides.flatMap(({ name, value }) => {
    const entry = symbols.topic(name) && parsed.topics?.find((topic) => topic.name.value === name.value);
    return entry
      ? { ...entry, value: { ...entry.value, config: mergeSettings(entry.value.config, value.config) } }
      : [];
  });
  const changedTopics = linkTopics({ ...parsed, topics: changedEntries }, symbols.reader);
  return symbols.topics.map((spec) => {
    const changed = findByName(changedTopics, spec.name);
    return changed ? { ...spec, config: changed.config } : spec;
  });
}

/** Returns all processes. If several overrides name one process, the later ones take precedence. */
export function overrideProcesses(
  { processes: declared = [] }: ParsedScenario,
  overrides: readonly ProcessOverride[],
  symbols: SymbolTable,
): ProcessSpec[] {
  const validOverrides = overrides.filter((override) => checkProcessOverride(override, symbols));
  return symbols.processes.map((spec) => {
    const entry = declared.find(({ name }) => name.value === spec.name);
    const changes = validOverrides.filter(({ name }) => name.value === spec.name);
    if (!entry || changes.length === 0) return spec;
    return linkProcess({ ...entry, value: changes.reduce(applyProcessOverride, entry.value) }, symbols) ?? spec;
  });
}

function checkProcessOverride({ name, value }: ProcessOverride, { processes, reader }: SymbolTable): boolean {
  const candidates = value.code ? processes.filter((spec) => spec.module || 'code' in spec.programOptions) : processes;
  const spec = candidates.find((candidate) => candidate.name === name.value);
  if (!spec) {
    reader.unknownName(
      'process',
      name,
      candidates.map((candidate) => candidate.name),
    );
    return false;
  }
  const programKeys = ruleByProgram.get(spec.program)?.fields ?? {};
  const known = processKeys.filter((key) => key in programKeys);
  const unknownKey = processKeys.find((key) => value[key] && !known.includes(key));
  if (unknownKey) reader.report('unknown-key', value.span, { key: unknownKey, step: false, nearest: [], known });
  else requireAnyKey(name, value, known, reader);
  return !unknownKey;
}

function applyProcessOverride(process: ParsedProcess, { value }: ProcessOverride): ParsedProcess {
  const { code } = value;
  const programOptions = process.programOptions.map((option) =>
    code && option.name.value === 'code' ? { ...option, value: code } : option,
  );
  return { ...process, ...mergeKafkaSettings(process, value), group: value.group ?? process.group, programOptions };
}

/** Returns all actors. */
export function overrideActors(
  { actors: declared = [] }: ParsedScenario,
  overrides: NonNullable<ParsedBranch['actors']>,
  symbols: SymbolTable,
): ActorSpec[] {
  const names = declared.map(({ name }) => name.value);
  for (const { name, value } of overrides) {
    if (names.includes(name.value)) requireAnyKey(name, value, actorKeys, symbols.reader);
    else symbols.reader.unknownName('process-or-actor', name, names);
  }
  return symbols.actors.map((spec) => {
    const entry = declared.find(({ name }) => name.value === spec.name);
    const change = overrides.find(({ name }) => name.value === spec.name)?.value;
    if (!entry || !change) return spec;
    const listing = change.listing ?? entry.value.listing;
    const value = { ...entry.value, ...mergeKafkaSettings(entry.value, change), listing };
    return linkActor({ ...entry, value }, symbols) ?? spec;
  });
}

function requireAnyKey(name: Located<string>, override: object, keys: readonly string[], reader: Reader): void {
  const hasKey = Object.entries(override).some(([key, value]) => keys.includes(key) && value !== undefined);
  if (!hasKey && !reader.isBroken(name.value)) reader.report('missing-key', name.span, { keys });
}

function mergeKafkaSettings(declared: KafkaSettings, changes: KafkaSettings) {
  return {
    consumer: mergeSettings(declared.consumer, changes.consumer),
    producer: mergeSettings(declared.producer, changes.producer),
  };
}

/** The changes come first, because a conflict between settings is reported at the first one. */
export function mergeSettings(declared: Settings | undefined, changes: Settings | undefined): Settings | undefined {
  if (!changes) return declared;
  const changedNames = changes.map(({ name }) => name.value);
  return [...changes, ...(declared ?? []).filter(({ name }) => !changedNames.includes(name.value))];
}

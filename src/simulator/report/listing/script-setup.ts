import { limits } from '../../../common/base/limits.ts';
import { formatDuration } from '../../../common/base/time.ts';
import type { RoleBinding } from '../../../common/model/sql.ts';
import type { Language } from '../../../common/model/text.ts';
import { excerpt } from '../../../common/text/excerpt.ts';
import { widthOf, wrapParagraph } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { findProcessListing } from '../../engine/listings/find-listings.ts';
import { processVariant } from '../../engine/participants/variant.ts';
import { resolveSchema } from '../../engine/world/databases.ts';
import { inputWordings } from '../../messages/challenge-inputs.ts';
import type { Wording } from '../../messages/wordings.ts';
import { formatOptionValue } from '../../programs/option.ts';
import { programOf } from '../../programs/registry.ts';
import { eventParts, initialRecordText } from '../../scenario/record-text.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import type { ActorSpec, ConfigValues, ConsumerSpec, DatabaseSpec, ProcessSpec } from '../../scenario/setup.ts';
import { isInlineProgram } from '../narration/inline-program.ts';
import { rowText } from './expectation-text.ts';
import { describeInputs } from './generated-inputs.ts';

interface Entry {
  readonly text: string;
  /** Lines of a schema, printed between the text and the details. */
  readonly sql?: readonly string[];
  readonly code?: string | undefined;
  readonly details: readonly string[];
}

/** The setup section of `show`: databases, Kafka, events, participants and custom invariants. */
export function setupLines(scenario: Scenario, wording: Wording, language: Language, columns: number): string[] {
  const { script } = wording;
  const { databases, topics, broker, events, processes } = scenario;
  const customInvariants = new Map(
    scenario.branches.flatMap((branch) =>
      branch.customInvariants.map((invariant) => [invariant.name, invariant] as const),
    ),
  );
  const actors = scenario.actors.filter((actor) => hasSettings(actor) || actor.listing);
  const section = (heading: string, entries: readonly Entry[]) =>
    entries.length === 0 ? [] : ['', heading, ...entryLines(entries, wording, columns)];
  const databaseEntries = databases.map((database) => databaseEntry(database, processes, wording));
  const topicEntries = topics.map((topic) => topicEntry(topic, events, wording));
  const brokerEntries = Object.keys(broker).length === 0 ? [] : [entry(settingTexts(broker).join(', '))];
  const eventEntries = events.map((event) => eventEntry(event, wording));
  const inputs = scenario.challenge?.kind === 'fix' ? scenario.challenge.inputs : null;
  const processEntries = processes.map((process) => processEntry(process, wording));
  const actorEntries = actors.map((actor) => actorEntry(actor, wording));
  const invariantEntries = [...customInvariants.values()].map(({ name, database, sql, message }) => ({
    text: `${name} (${database}): ${message[language]}`,
    details: [oneLine(sql)],
  }));
  return [
    ...section(script.databases, databaseEntries),
    ...section(script.topics, topicEntries),
    ...section(script.broker, brokerEntries),
    ...section(script.events, eventEntries),
    ...section(
      inputWordings[language].heading,
      inputs ? describeInputs(inputs).map((text) => entry(text[language])) : [],
    ),
    ...section(script.processes, processEntries),
    ...section(script.actors, actorEntries),
    ...section(script.customInvariants, invariantEntries),
  ];
}

function topicEntry(topic: Scenario['topics'][number], events: Scenario['events'], { script }: Wording): Entry {
  const { name, partitions, replicas, config, eventId, records = [] } = topic;
  return {
    text: joinParts([
      `${name}: ${script.partitions(partitions)}`,
      ...(replicas ? [`replicas ${replicas}`] : []),
      ...(eventId ? [`event-id ${eventId.join(' | ')}`] : []),
      ...settingTexts(config),
    ]),
    details: records.map((record) => `${script.record} ${initialRecordText(record, events)}`),
  };
}

function eventEntry(event: Scenario['events'][number], wording: Wording): Entry {
  const { value, ...otherParts } = eventParts(event);
  const parts = Object.entries(otherParts).flatMap(([part, text]) =>
    text === null ? [] : [`${part} ${excerpt(text, limits.report.valueChars, wording)}`],
  );
  return { text: `${event.name}: ${parts.join(', ')}`, details: [value ?? wording.script.tombstone] };
}

/** The schemas, the settings and the code that a branch overrides, followed by a blank line. */
export function branchOverrideLines(
  scenario: Scenario,
  branch: BranchSpec,
  wording: Wording,
  columns: number,
): string[] {
  const databases = (branch.databases ?? [])
    .filter(({ line }, index) => line !== scenario.databases[index]?.line)
    .map((database) => databaseEntry(database, scenario.processes, wording));
  const topics = (branch.topics ?? [])
    .filter((topic) => !scenario.topics.includes(topic))
    .map((topic) => topicEntry({ ...topic, records: [] }, scenario.events, wording));
  const processes = (branch.processes ?? [])
    .filter((process) => !scenario.processes.includes(process))
    .map((process) => processEntry(process, wording));
  const actors = (branch.actors ?? [])
    .filter((actor) => !scenario.actors.includes(actor))
    .map((actor) => actorEntry(actor, wording));
  const section = (heading: string, entries: readonly Entry[]) =>
    entries.length === 0 ? [] : [heading, ...entryLines(entries, wording, columns), ''];
  return [
    ...section(wording.script.databases, databases),
    ...section(wording.script.topics, topics),
    ...section(wording.script.broker, branch.broker ? [entry(settingTexts(branch.broker).join(', '))] : []),
    ...section(wording.script.processes, processes),
    ...section(wording.script.actors, actors),
  ];
}

function processEntry(process: ProcessSpec, wording: Wording): Entry {
  return { text: processText(process, wording), code: findProcessListing(process, undefined)?.text, details: [] };
}

function actorEntry(actor: ActorSpec, wording: Wording): Entry {
  return { text: actorText(actor, wording), code: actor.listing, details: [] };
}

function entryLines(entries: readonly Entry[], wording: Wording, columns: number): string[] {
  const numberLine = (line: string, index: number) => {
    const [first = '', ...rest] = sqlLines(excerpt(line, limits.report.passageChars, wording), 9, columns);
    return [(String(index + 1).padStart(7) + first.slice(7)).trimEnd(), ...rest];
  };
  return entries.flatMap(({ text, sql = [], code, details }, index) => [
    ...wrapIndented(excerpt(text, limits.report.passageChars, wording), 3, columns),
    ...sql.flatMap((line) => sqlLines(excerpt(line, limits.report.passageChars, wording), 6, columns)),
    // Instances share the code below the last one.
    ...(code && code !== entries[index + 1]?.code ? code.trimEnd().split('\n').flatMap(numberLine) : []),
    ...details.flatMap((detail) => wrapIndented(excerpt(detail, limits.report.passageChars, wording), 6, columns)),
  ]);
}

/** Wraps with a hanging indent, and keeps the author's indentation. */
function wrapIndented(text: string, indent: number, columns: number): string[] {
  const authorIndent = Math.min(text.length - text.trimStart().length, Math.trunc(columns / 4));
  const [first = '', ...rest] = wrapParagraph(text.trim(), indent + authorIndent + 3, columns);
  return [' '.repeat(indent + authorIndent) + first.trimStart(), ...rest];
}

/** Formats one SQL line. Whitespace is preserved if the line fits, so that column definitions stay aligned. */
function sqlLines(line: string, indent: number, columns: number): string[] {
  const aligned = ' '.repeat(indent) + escapeControlChars(line.trimEnd());
  return widthOf(aligned) <= columns && !line.includes('\t') ? [aligned] : wrapIndented(line, indent, columns);
}

/** Whether an actor has any configuration to show. An actor that only produces may have none. */
function hasSettings({ sessions, consumer, producer, memory }: ActorSpec): boolean {
  return consumer !== null || [sessions, producer, memory].some((part) => Object.keys(part).length > 0);
}

function databaseEntry(database: DatabaseSpec, processes: readonly ProcessSpec[], { script }: Wording): Entry {
  const { name, schema, replica, bindings, rows } = database;
  if (replica) {
    const lag = replica.lagMilliseconds === null ? 'manual' : formatDuration(replica.lagMilliseconds);
    return entry(`${name}: ${script.replicaOf(replica.of)}, lag ${lag}`);
  }
  const source = schema.kind === 'built-in' ? script.builtIn(schema.name) : (schema.from ?? script.inlineSql);
  const files = schema.kind === 'custom' ? schema.files : [];
  const { sql, changedBy } = shownSchema(database, processes);
  return {
    text: joinParts([`${name}: ${source}`, ...changedBy.map((variant) => `variant ${variant}`)]),
    sql: sql.split('\n').filter((line) => line.trim() !== ''),
    details: [
      ...files.flatMap((file) => (file.name === source ? [] : `${script.runsFile} ${file.name}`)),
      ...(bindings ?? []).map(({ role, table, eventColumn, pendingColumns, pendingValues, group }) =>
        joinParts([
          `${role} ${table} (${eventColumn})`,
          ...(pendingColumns === undefined ? [] : [`pending ${pendingText(pendingColumns, pendingValues)}`]),
          ...(group === undefined ? [] : [`group ${group}`]),
        ]),
      ),
      ...rows.map(({ table, columns, row }) => {
        const displayedRow =
          columns === null
            ? row
            : Object.fromEntries(columns.map((column, columnIndex) => [column, row[columnIndex] ?? null]));
        return `${script.row} ${table} ${rowText(displayedRow)}`;
      }),
    ],
  };
}

function pendingText(columns: readonly string[], values: RoleBinding['pendingValues']): string {
  if (!values) return columns.join(', ');
  const formatValues = (columnIndex: number) => (values[columnIndex] ?? []).map((value) => value ?? 'NULL').join(', ');
  return `{${columns.map((column, columnIndex) => `${column}: [${formatValues(columnIndex)}]`).join(', ')}}`;
}

/** The schema that a run creates, and the variants that replace or extend it. */
function shownSchema(database: DatabaseSpec, processes: readonly ProcessSpec[]): { sql: string; changedBy: string[] } {
  const { name, schema } = database;
  const variants = processes
    .filter((spec) => spec.database === name)
    .map((spec) => processVariant(spec, undefined).variant)
    .filter((variant) => variant.addition?.sql || (variant.schema && schema.kind === 'built-in'));
  const changedBy = [...new Set(variants.map((variant) => variant.name))];
  if (schema.kind === 'built-in') return { sql: resolveSchema(database, processes, undefined).sql, changedBy };
  // A schema file can be a whole pg_dump, so the heading only names it.
  const inline = schema.from === null ? schema.sql : '';
  const additions = new Set(variants.flatMap(({ addition }) => addition?.sql ?? []));
  return { sql: [inline, ...additions].join('\n'), changedBy };
}

function processText(spec: ProcessSpec, wording: Wording): string {
  const { name, program, variant, database, consumer, topic, producer, programOptions } = spec;
  const changedOptions = programOf(spec).programOptions.flatMap((option) => {
    const value = programOptions[option.name];
    if (value === undefined || value === option.defaultValue || option.range.kind === 'code') return [];
    return `${option.name} ${formatOptionValue(option, value)}`;
  });
  const parts = [
    `program ${program}`,
    ...(isInlineProgram(program) ? [] : [`variant ${variant}`]),
    ...(database === null ? [] : [`database ${database}`]),
    ...(consumer ? consumerParts(consumer, wording, !consumer.isImplicit) : []),
    ...(topic === null ? [] : [`topic ${topic}`]),
    ...settingTexts(producer, 'producer '),
    ...changedOptions,
  ];
  return `${name}: ${joinParts(parts)}`;
}

function actorText({ name, sessions, consumer, producer, memory }: ActorSpec, wording: Wording): string {
  const databases = Object.entries(sessions).map(([session, database]) =>
    session === '' ? `database ${database}` : `session ${session}: ${database}`,
  );
  const memoryEntries = Object.entries(memory).map(([key, value]) => `${key}: ${value ?? 'NULL'}`);
  const parts = [
    ...databases,
    ...(consumer ? consumerParts(consumer, wording) : []),
    ...settingTexts(producer, 'producer '),
    ...(memoryEntries.length > 0 ? [`memory {${memoryEntries.join(', ')}}`] : []),
  ];
  return `${name}: ${joinParts(parts)}`;
}

function consumerParts(
  { group, partitions, discoversPartitions, keepsOffsets, config }: ConsumerSpec,
  { script }: Wording,
  showsAssignment = true,
): string[] {
  const assignment = partitions === null ? script.subscribes : `partitions [${partitions.join(', ')}]`;
  return [
    `group ${group}`,
    ...(showsAssignment ? [assignment] : []),
    ...(discoversPartitions ? ['discover-partitions'] : []),
    ...(keepsOffsets ? ['keeps-offsets'] : []),
    ...settingTexts(config, 'consumer '),
  ];
}

function settingTexts(config: ConfigValues, prefix = ''): string[] {
  return Object.entries(config).map(([name, value]) => `${prefix}${name}=${value}`);
}

function joinParts(parts: readonly string[]): string {
  return parts.join(', ');
}

function entry(text: string): Entry {
  return { text, details: [] };
}

function oneLine(statement: string): string {
  return statement.trim().replace(/\s+/g, ' ');
}

// Lists what a branch overrides, so that the reader sees why the same steps end differently. `NewListings` shows its code.

import { limits } from '../../../common/base/limits.ts';
import { splitStatements } from '../../../servers/postgres/sql/split.ts';
import { findByName } from '../../scenario/link/symbol-table.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import type { ActorSpec, ConfigValues, ProcessSpec, SchemaSource } from '../../scenario/setup.ts';
import { type Formatter, indent } from '../formatter.ts';

const en = {
  changes: (subject: string) => `This branch changes ${subject}:`,
  topic: (name: string) => `topic ${name}`,
  broker: 'the broker',
  group: (name: string) => `group ${name}`,
  schema: (database: string) => `the schema of ${database}`,
  insteadOf: (value: string) => `instead of ${value}`,
};

const ru: typeof en = {
  changes: (subject) => `Эта ветка меняет ${subject}:`,
  topic: (name) => `топик ${name}`,
  broker: 'настройки брокера',
  group: (name) => `группу ${name}`,
  schema: (database) => `схему базы ${database}`,
  insteadOf: (value) => `вместо ${value}`,
};

const texts = { en, ru };

export function branchChangeLines(scenario: Scenario, branch: BranchSpec, format: Formatter): string[] {
  const words = texts[format.language];
  const settingLines = (subject: string, declared: ConfigValues = {}, changed: ConfigValues = {}) => {
    const settings = Object.entries(changed)
      .filter(([name, value]) => value !== declared[name])
      .map(([name, value]) => `${name}=${value}${name in declared ? ` ${words.insteadOf(`${declared[name]}`)}` : ''}`);
    return settings.length === 0 ? [] : format.item(`${words.changes(subject)} ${settings.join(', ')}`);
  };
  const participants = [...scenario.processes, ...scenario.actors];
  return [
    ...(branch.topics ?? []).flatMap(({ name, config }) =>
      settingLines(words.topic(name), findByName(scenario.topics, name)?.config, config),
    ),
    ...settingLines(words.broker, scenario.broker, branch.broker),
    ...(branch.declaredGroups ?? []).flatMap(({ name, reset }) =>
      settingLines(words.group(name), { reset }, { reset: findByName(branch.groups, name)?.reset ?? reset }),
    ),
    ...[...(branch.processes ?? []), ...(branch.actors ?? [])].flatMap((spec) =>
      settingLines(spec.name, listSettings(findByName(participants, spec.name)), listSettings(spec)),
    ),
    ...(branch.databases ?? []).flatMap(({ name, schema, replica }) => {
      const declared = findByName(scenario.databases, name);
      const lines = declared && !replica ? schemaDiffLines(declared.schema, schema, format) : [];
      return lines.length === 0 ? [] : [...format.item(words.changes(words.schema(name))), ...lines];
    }),
  ];
}

function listSettings(participant: ProcessSpec | ActorSpec | undefined): ConfigValues {
  const { consumer, producer } = participant ?? {};
  return { ...(consumer && { group: consumer.group }), ...consumer?.config, ...producer };
}

/** The statements that the branch removes and adds. */
function schemaDiffLines(declared: SchemaSource, changed: SchemaSource, format: Formatter): string[] {
  const before = listStatements(declared);
  const after = listStatements(changed);
  const describeMissing = (sign: string, statements: ReadonlySet<string>, others: ReadonlySet<string>) => {
    const missing = [...statements].filter((statement) => !others.has(statement));
    const shown = missing.slice(0, limits.report.statements);
    const rest = missing.length > shown.length ? [format.wording.furtherItems(missing.length - shown.length)] : [];
    return [...shown, ...rest].flatMap((text) => format.item(`${sign} ${text}`, indent + 2));
  };
  return [...describeMissing('-', before, after), ...describeMissing('+', after, before)];
}

function listStatements(schema: SchemaSource): Set<string> {
  if (schema.kind === 'built-in') return new Set([`schema: ${schema.name}`]);
  const { sql } = schema;
  return new Set(splitStatements(sql).map(({ start, end }) => sql.slice(start, end).replace(/\s+/g, ' ').trim()));
}

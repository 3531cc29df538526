import type { Span } from '../../../common/model/diagnostic.ts';
import { findModule } from '../../../common/model/program-module.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Entry } from '../../../common/yaml/collections.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import { formatOptionValue, type OptionValues } from '../../programs/option.ts';
import type { Program } from '../../programs/program.ts';
import { programOf, programs } from '../../programs/registry.ts';
import { type ResolvedVariant, resolveVariant, variantOptionNames } from '../../programs/resolve-variant.ts';
import type { ParsedProcess } from '../grammar/process.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { ProcessSpec } from '../setup.ts';
import { checkReserved, linkConsumer } from './actors.ts';
import { type LinkedCode, linkCode, noCode } from './code.ts';
import { linkConfig } from './config.ts';
import { requireDeadLetter } from './groups.ts';
import { checkSharedDatabases } from './shared-databases.ts';
import type { DatabaseSymbol, SymbolTable } from './symbol-table.ts';

export function linkProcesses(parsed: ParsedScenario, symbols: SymbolTable): ProcessSpec[] {
  const processes = (parsed.processes ?? []).flatMap((entry) => linkProcess(entry, symbols) ?? []);
  checkSharedDatabases(processes, parsed.processes ?? [], symbols.reader);
  checkStartValues(processes, parsed.processes ?? [], symbols);
  return processes;
}

/** Reports processes that store different start values in the same database. */
function checkStartValues(
  processes: readonly ProcessSpec[],
  entries: readonly Entry<ParsedProcess>[],
  { reader }: SymbolTable,
): void {
  for (const spec of processes) {
    const startSqlByOption = programOf(spec).startSql?.(spec.programOptions) ?? {};
    const explicitOptions = entries.find(({ name }) => name.value === spec.name)?.value.programOptions ?? [];
    for (const { name, value } of explicitOptions.filter((option) => option.name.value in startSqlByOption)) {
      const first = processes.find(
        ({ database, programOptions }) => database === spec.database && name.value in programOptions,
      );
      if (!first || first.programOptions[name.value] === value.value) continue;
      reportConflict(value.span, reader, {
        program: spec.program,
        setting: `${name.value}: ${value.value}`,
        otherSetting: `${name.value}: ${first.programOptions[name.value]}`,
        why: {
          en: `${first.name} and ${spec.name} share this value in their database; set it once`,
          ru: `у ${first.name} и ${spec.name} это значение общее, оно хранится в базе; задайте его один раз`,
        },
      });
    }
  }
}

export function linkProcess({ name, value }: Entry<ParsedProcess>, symbols: SymbolTable): ProcessSpec | undefined {
  const { reader } = symbols;
  checkReserved(name, symbols);
  const program = programs.find((candidate) => candidate.name === value.program.value);
  if (!program) {
    reader.unknownName(
      'program',
      value.program,
      programs.map((candidate) => candidate.name),
    );
    return reader.markBroken(name.value);
  }
  if (value.variant) checkVariant(value.variant, program, symbols);
  if (value.database) symbols.database(value.database);
  const consumer = value.group && linkConsumer({ ...value, group: value.group }, symbols, true);
  const topic = value.topic && symbols.topic(value.topic);
  if (value.group && !consumer) return reader.markBroken(name.value);
  if (value.topic && !topic) return reader.markBroken(name.value);
  const transactional = value.producer?.find((setting) => setting.name.value === 'transactional.id');
  if (transactional)
    reader.report('process-acts', transactional.name.span, { process: name.value, action: 'transactional.id' });
  const hasCode = program.programOptions.some(({ range }) => range.kind === 'code');
  const module = findModule(name.value, program.name);
  const programOptions: OptionValues = Object.fromEntries(
    module ? [] : value.programOptions.map((option) => [option.name.value, option.value.value]),
  );
  const resolved = resolveVariant(program, value.variant?.value ?? null, programOptions);
  checkOptions(value, program, resolved, symbols);
  const code = hasCode && !module ? requireCode(value, symbols) : noCode;
  if (value.variant && consumer && resolved.variant.sends?.produce)
    requireDeadLetter(value.variant, name.value, consumer.group, symbols);
  return {
    name: name.value,
    ...(value.instanceOf && { instanceOf: value.instanceOf }),
    program: program.name,
    variant: resolved.variant.name,
    database: value.database?.value ?? null,
    consumer: consumer ?? null,
    topic: value.topic?.value ?? null,
    ...code,
    expectedErrors: (value['expected-errors'] ?? []).map((error) => error.value),
    producer: linkConfig('producer', value.producer, reader),
    programOptions,
    ...(module && { module }),
  };
}

function requireCode(process: ParsedProcess, symbols: SymbolTable): LinkedCode {
  const code = process.programOptions.find(({ name }) => name.value === 'code')?.value;
  if (code) return linkCode(code, process, symbols);
  symbols.reader.report('missing-key', process.program.span, { keys: ['code'] });
  return noCode;
}

function checkVariant(
  variant: NonNullable<ParsedProcess['variant']>,
  { variants }: Program,
  { reader }: SymbolTable,
): void {
  if (variants.some(({ name }) => name === variant.value)) return;
  reader.unknownName(
    'variant',
    variant,
    variants.map(({ name }) => name),
  );
}

/** Reports conflicting options, pointing at the one to change. */
function checkOptions(
  value: ParsedProcess,
  program: Program,
  { variant, programOptions }: ResolvedVariant,
  { reader }: SymbolTable,
): void {
  const explicitNames = value.programOptions.map(({ name }) => name.value);
  const conflict = program.conflict?.(programOptions, explicitNames);
  const formatSetting = (name: string) => {
    const option = program.programOptions.find((candidate) => candidate.name === name);
    return `${name}: ${option ? formatOptionValue(option, programOptions[name] ?? '') : ''}`;
  };
  if (conflict) {
    const explicitValue = value.programOptions.find(({ name }) => name.value === conflict.option)?.value;
    const { span } = explicitValue ?? value.variant ?? value.program;
    reportConflict(span, reader, {
      program: program.name,
      setting: formatSetting(conflict.option),
      otherSetting: formatSetting(conflict.otherOption),
      why: conflict.why,
    });
    return;
  }
  // A named variant fixes some options, and the scenario must not contradict them.
  if (!value.variant || value.variant.value === variant.name) return;
  const fixedOptions = variantOptionNames(program);
  const contradictingOption = value.programOptions.find(({ name }) => fixedOptions.includes(name.value));
  if (!contradictingOption) return;
  reportConflict(contradictingOption.value.span, reader, {
    program: program.name,
    setting: formatSetting(contradictingOption.name.value),
    otherSetting: `variant: ${value.variant.value}`,
    why: { en: 'this variant needs a different value', ru: 'этому варианту нужно другое значение' },
  });
}

interface ConflictingSettings {
  readonly program: string;
  /** Both settings have the form `name: value`. */
  readonly setting: string;
  readonly otherSetting: string;
  readonly why: LocalText;
}

function reportConflict(
  span: Span,
  reader: Reader,
  { program, setting, otherSetting, why }: ConflictingSettings,
): void {
  // The stored diagnostic calls an option a `knob`.
  reader.report('knobs-conflict', span, { program, knob: setting, other: otherSetting, why });
}

/** Adds the tables that the processes' variants create in this database. */
export function withAddedTables(database: DatabaseSymbol, processes: readonly ProcessSpec[]): DatabaseSymbol {
  const { name, tables } = database;
  if (tables === null) return database;
  const processesOnDatabase = processes.filter((process) => process.database === name);
  const addedTables = processesOnDatabase.flatMap(
    (spec) => resolveVariant(programOf(spec), spec.variant, spec.programOptions).variant.addition?.tables ?? [],
  );
  return { ...database, tables: [...tables, ...new Set(addedTables)] };
}

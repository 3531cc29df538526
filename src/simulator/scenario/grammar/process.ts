import { isMap, isScalar, type Node } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import { enumValueCode } from '../../../common/model/expected.ts';
import {
  type Entry,
  type Field,
  list,
  mapping,
  oneOrMore,
  optional,
  required,
} from '../../../common/yaml/collections.ts';
import { type Located, pairsOf, sourceOf } from '../../../common/yaml/reader.ts';
import {
  described,
  duration,
  instant,
  integer,
  oneOf,
  type Read,
  type Rule,
  text,
  trueOrFalse,
} from '../../../common/yaml/rules.ts';
import type { ProgramOption } from '../../programs/option.ts';
import type { PortName, Program } from '../../programs/program.ts';
import { programs } from '../../programs/registry.ts';
import { config } from './config.ts';
import { databaseName, name, partition, topicName } from './names.ts';

/** The keys that make a process or an actor a Kafka consumer. */
export const consumerFields = {
  group: optional(name),
  partitions: optional(list(partition)),
  subscribe: optional(trueOrFalse),
  'discover-partitions': optional(
    described(
      'The consumer is not a member, but reads added partitions too, within metadata.max.age.ms or after a restart.',
      trueOrFalse,
    ),
  ),
  consumer: optional(config),
};

const instances = described(
  'The number of instances. With 2, the process "worker" runs as "worker-1" and "worker-2".',
  integer(1, limits.instances),
);

const running = described(
  'Whether the process runs before the first step. By default it does, unless a branch first names it with "start".',
  trueOrFalse,
);

const keepsOffsets = described(
  'The offsets of the group do not expire while the process runs, even if it is not a member. "explore" uses this.',
  trueOrFalse,
);

const expectedErrors = described(
  'The SQLSTATEs of invalid SQL that the process runs on purpose, such as 42P01. Any other invalid SQL fails the run.',
  oneOrMore(text),
);

/** The keys that each port of a program adds to its process. */
const fieldsByPort: Readonly<Record<PortName, Readonly<Record<string, Field<unknown, boolean>>>>> = {
  database: { database: required(databaseName), 'expected-errors': optional(expectedErrors) },
  consumer: { ...consumerFields, group: required(name), 'keeps-offsets': optional(keepsOffsets) },
  producer: { topic: required(topicName), producer: optional(config) },
  producerTo: { topic: optional(topicName), producer: optional(config) },
  requests: {},
  changes: {},
  effects: {},
};

/** A process as written. Its program decides which keys are allowed. */
export interface ParsedProcess {
  readonly program: Located<string>;
  readonly variant?: Located<string> | undefined;
  readonly instances?: Located<number> | undefined;
  readonly running?: Located<boolean> | undefined;
  /** Set by `expandInstances`. */
  readonly instanceOf?: string;
  readonly database?: Located<string> | undefined;
  readonly 'expected-errors'?: readonly Located<string>[] | undefined;
  readonly group?: Located<string> | undefined;
  readonly partitions?: readonly Located<number>[] | undefined;
  readonly subscribe?: Located<boolean> | undefined;
  readonly 'discover-partitions'?: Located<boolean> | undefined;
  readonly 'keeps-offsets'?: Located<boolean> | undefined;
  readonly consumer?: Read<typeof config> | undefined;
  readonly topic?: Located<string> | undefined;
  readonly producer?: Read<typeof config> | undefined;
  readonly programOptions: readonly Entry<Located<string>>[];
  readonly span: Span;
}

/** Reads an option's value as the string that the program gets. Durations become milliseconds. */
function optionRule({ range, summary }: ProgramOption): Rule<Located<string>> {
  const rule: Rule<Located<string> | Located<number>> = rangeRule(range);
  return {
    ...described(`${summary.en[0]?.toUpperCase()}${summary.en.slice(1)}.`, rule),
    read: (node, reader) => {
      const parsed = rule.read(node, reader);
      return parsed && { value: String(parsed.value), span: parsed.span };
    },
  };
}

function rangeRule(range: ProgramOption['range']): Rule<Located<string> | Located<number>> {
  // `knob-value` is the stored diagnostic code for the value of an option.
  if (range.kind === 'words') return oneOf(enumValueCode, Object.keys(range.words));
  if (range.kind === 'whole') return integer(range.min, range.max);
  const rulesByKind = { duration, instant, code: text };
  return rulesByKind[range.kind];
}

function buildProcessFields(candidates: readonly Program[]) {
  const ports = candidates.flatMap((program) => program.ports.map((port) => fieldsByPort[port]));
  const programOptions = candidates.flatMap((program) =>
    program.programOptions.map((option) => [option.name, optional(optionRule(option))] as const),
  );
  return {
    program: required(name),
    variant: optional(name),
    ...Object.assign({}, ...ports),
    ...Object.fromEntries(programOptions),
    instances: optional(instances),
    running: optional(running),
  } as Readonly<Record<string, Field<unknown, boolean>>>;
}

export const ruleByProgram = new Map(
  programs.map((program) => [program.name, mapping(buildProcessFields([program]), 'process')]),
);

/** Allows the keys of all programs and requires only `program`. Editors get this schema. */
const anyProgramRule = mapping(
  {
    ...Object.fromEntries(Object.entries(buildProcessFields(programs)).map(([key, { rule }]) => [key, optional(rule)])),
    program: required(name),
  } as Readonly<Record<string, Field<unknown, boolean>>>,
  'process',
);

const optionNames = new Set(programs.flatMap(({ programOptions }) => programOptions.map((option) => option.name)));

/** Reads a process with the keys of its program, or of all programs if the program is unknown. */
export const process: Rule<ParsedProcess> = {
  expects: anyProgramRule.expects,
  schema: anyProgramRule.schema,
  read: (node, reader) => {
    const rule = ruleByProgram.get(programName(node)) ?? anyProgramRule;
    const parsed = rule.read(node, reader) as (Record<string, unknown> & { readonly span: Span }) | undefined;
    if (!parsed) return undefined;
    const programOptions = pairsOf(node).flatMap(({ key }): Entry<Located<string>>[] => {
      const option = isScalar(key) ? sourceOf(key) : '';
      const value = optionNames.has(option) ? (parsed[option] as Located<string> | undefined) : undefined;
      return value ? [{ name: { value: option, span: value.span }, value }] : [];
    });
    return { ...parsed, programOptions } as unknown as ParsedProcess;
  },
};

function programName(node: Node): string {
  const pair = isMap(node) ? pairsOf(node).find(({ key }) => isScalar(key) && sourceOf(key) === 'program') : undefined;
  return isScalar(pair?.value) ? sourceOf(pair.value) : '';
}

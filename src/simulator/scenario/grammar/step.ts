import { isMap, isScalar, type Node, Pair, Scalar, YAMLMap } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import { BARE_STEPS } from '../../../common/model/actor-step-traits.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import {
  ACTOR_STEPS,
  type ActorStep,
  findWorldStep,
  OUTCOMES,
  RESERVED_WORDS,
  selectModifiers,
  WORLD_STEPS,
  type WorldStep,
} from '../../../common/model/names.ts';
import { list, localText, mapping, optional, required, shorthand } from '../../../common/yaml/collections.ts';
import {
  isRestOfText,
  type Located,
  type NodePair,
  pairsOf,
  type Reader,
  sourceOf,
  spanOf,
  valueNode,
} from '../../../common/yaml/reader.ts';
import { described, integer, type JsonSchema, oneOf, type Read, type Rule, text } from '../../../common/yaml/rules.ts';
import { actorStepType, stepType, worldStepType } from '../steps/registry.ts';
import { ask } from './ask.ts';
import { stepExpectation } from './expectation.ts';
import { faultSchema } from './fault.ts';
import { readsItem, writesItem } from './item.ts';
import { partition, variableName } from './names.ts';
import { use } from './use.ts';
import { template, value } from './values.ts';

/** Keeps the YAML node. The linker reads it with `readFaults` once it knows the step's operations. */
const rawFault: Rule<Node> = { expects: 'fault', schema: faultSchema, read: (node) => node };

const modifierRules = {
  as: described('The name under which the actor saves the rows or records of this step.', variableName),
  params: described('The values of $1, $2, ...', list(value)),
  each: described('Runs the operation once for each row or record saved under this name.', variableName),
  unless: described('Skips the operation if a row or record is saved under this name.', variableName),
  fault: described('Injects a fault into an operation of this step.', rawFault),
  'first-partition': described('The partition that this step fetches from first, if it has a record.', partition),
  expect: described('The expected result of this step, and the expected state after it.', stepExpectation),
  concludes: described(
    'The outcome that the actor declares for the last fetched record, or for those in "record".',
    shorthand('outcome', mapping({ outcome: required(oneOf('outcome', OUTCOMES)), record: optional(template) })),
  ),
  writes: writesItem,
  reads: readsItem,
  label: described('Names this step, so that an earlier fault can last until it begins.', text),
  times: described(
    'Repeats the step. "expect" applies to the last repeat, and keys such as "fault" and "say" to the first.',
    integer(1, limits.repeats),
  ),
  ask: described('A question shown before this step: plain text, or multiple choice.', ask),
  say: described('A comment to print in the report.', localText),
};

type Modifiers = {
  readonly [M in keyof typeof modifierRules]?: {
    readonly key: Located<string>;
    readonly parsed: Read<(typeof modifierRules)[M]>;
  };
};

/** The action of a step before linking. `args` is the value that the step type's grammar returned. */
export type ParsedAction = (
  | { readonly kind: 'world'; readonly word: WorldStep; readonly args: unknown }
  | { readonly kind: 'actor'; readonly word: ActorStep; readonly args: unknown }
  /** Either the key or the operation is wrong. Only the linker knows the participants, so it decides which. */
  | { readonly kind: 'unknown'; readonly operation: Located<string> | undefined }
) & { readonly key: Located<string>; readonly value: Node; readonly span: Span };

export interface ParsedStep {
  readonly node: Node;
  readonly span: Span;
  /** Undefined if the action is missing, invalid or not the only one. */
  readonly action: ParsedAction | undefined;
  /** All keys that are not modifiers. The linker reports an error if there are several. */
  readonly actions: readonly Located<string>[];
  readonly modifiers: Modifiers;
}

/** The keys of `run` that may also stand beside it. They are not reserved, so an actor may have such a name. */
export const runKeys = ['request', 'until'];

/** The words that can follow an actor's name. SQL is written as plain text instead. */
export const operationWords = ACTOR_STEPS.filter((word) => word !== 'sql');

/** SQL statements of a single word. */
export const oneWordStatements = [
  'BEGIN',
  'COMMIT',
  'END',
  'ROLLBACK',
  'ABORT',
  'ANALYZE',
  'CHECKPOINT',
  'VACUUM',
] as const;

/** For editors: SQL or a bare operation. Any other single word suggests a misspelled key, as in `rum: history`. */
const sqlSchema: JsonSchema = {
  type: 'string',
  description: `One SQL statement, or ${BARE_STEPS.join(', ')}. If you meant neither, check the spelling of the key.`,
  if: { pattern: `[\\s;(/*'"]|^(${oneWordStatements.join('|').toLowerCase()})$` },
  else: { enum: [...BARE_STEPS, ...oneWordStatements] },
};

export const step: Rule<ParsedStep> = {
  expects: 'step',
  schema: stepSchema(),
  read: (node, reader) => {
    if (!isMap(node)) return reader.wrongType(node, step.expects);
    const modifiers: Record<string, unknown> = {};
    const keys: StepKey[] = [];
    const modifierKeys = selectModifiers(pairsOf(node).map(({ key }) => String(key)));
    for (const pair of pairsOf(node)) {
      const key = text.read(pair.key, reader);
      if (!key) continue;
      if (isRestOfText(pair, node)) {
        reader.report('unquoted-text', key.span, { rest: key.value });
        continue;
      }
      if (modifierKeys.includes(key.value)) {
        const rule: Rule<unknown> = modifierRules[key.value as keyof typeof modifierRules];
        const parsed = rule.read(valueNode(pair), reader);
        if (parsed !== undefined) modifiers[key.value] = { key, parsed };
      } else keys.push({ key, pair });
    }
    const actions = foldRunKeys(keys);
    const [first] = actions;
    return {
      node,
      span: spanOf(node),
      action: first && actions.length === 1 ? readAction(first.key, valueNode(first.pair), reader) : undefined,
      actions: actions.map(({ key }) => key),
      modifiers: modifiers as Modifiers,
    };
  },
};

interface StepKey {
  readonly key: Located<string>;
  readonly pair: NodePair;
}

/** Reads `run: api` with `request` or `until` beside it as `run: {process: api, request: ...}`. */
function foldRunKeys(keys: readonly StepKey[]): readonly StepKey[] {
  const run = keys.find(({ key }) => key.value === 'run');
  const besideRun = keys.filter(({ key }) => runKeys.includes(key.value));
  if (!run || besideRun.length === 0) return keys;
  const runValue = valueNode(run.pair);
  const range = runValue.range ?? null;
  const name = Object.assign(new Scalar('process'), { range, source: 'process' });
  const runPairs = isMap(runValue) ? runValue.items : [new Pair(name, runValue)];
  const folded = Object.assign(new YAMLMap(), { range, items: [...runPairs, ...besideRun.map(({ pair }) => pair)] });
  const others = keys.filter((key) => key !== run && !besideRun.includes(key));
  return [{ key: run.key, pair: new Pair(run.pair.key, folded) as NodePair }, ...others];
}

function readAction(key: Located<string>, node: Node, reader: Reader): ParsedAction | undefined {
  const source = { key, value: node, span: spanOf(node) };
  const word = findWorldStep(key.value, isScalar(node) && node.value);
  if (word !== undefined) return readWorldAction(word === 'run' && runsAll(node) ? 'run-all' : word, source, reader);
  const readActorWord = (word: ActorStep, value: Node): ParsedAction | undefined => {
    const args = actorStepType(word).grammar.read(value, reader);
    return args === undefined ? undefined : { ...source, kind: 'actor', word, args };
  };
  if (isScalar(node) && node.value !== null) {
    const bareStep = BARE_STEPS.find((candidate) => candidate === sourceOf(node).trim());
    return bareStep ? { ...source, kind: 'actor', word: bareStep, args: null } : readActorWord('sql', node);
  }
  const [pair, ...others] = pairsOf(node);
  const operation = pair && text.read(pair.key, reader);
  const operationWord = operationWords.find((candidate) => candidate === operation?.value);
  if (!pair || others.length > 0 || operationWord === undefined) return { ...source, kind: 'unknown', operation };
  return readActorWord(operationWord, valueNode(pair));
}

export function readWorldAction(
  word: WorldStep,
  { key, value, span }: Pick<ParsedAction, 'key' | 'value' | 'span'>,
  reader: Reader,
): ParsedAction | undefined {
  const args = worldStepType(word).grammar.read(value, reader);
  return args === undefined ? undefined : { kind: 'world', word, key, value, args, span };
}

/** Whether the value of `run` is just `until: idle`. */
function runsAll(node: Node): boolean {
  const [pair, ...others] = pairsOf(node);
  return others.length === 0 && String(pair?.key) === 'until' && String(pair?.value) === 'idle';
}

/** For editors: the step types and modifiers. Any other key is taken as the name of an actor. */
function stepSchema(): JsonSchema {
  const schemas = (words: readonly ActorStep[]) =>
    Object.fromEntries(words.map((word) => [word, stepType(word).grammar.schema]));
  const keywordRules = [
    ...WORLD_STEPS.map((word) => [word, stepType(word).grammar] as const),
    ...Object.entries(modifierRules),
  ];
  const keywords = Object.fromEntries(
    keywordRules.map(([name, { schema }]) => [
      name,
      RESERVED_WORDS.some((word) => word === name)
        ? schema
        : { description: schema.description, anyOf: [schema, text.schema, { type: 'object' }] },
    ]),
  );
  // These keys are not reserved, so an actor with an operation may have such a name too.
  const useKeys = Object.entries(use.fields).map(([key, { rule }]) => [
    key,
    { description: rule.schema.description, anyOf: [text.schema, { type: 'object' }] },
  ]);
  const besideRun = runKeys.map((key) => [
    key,
    { description: `The same as "${key}" inside "run".`, anyOf: [text.schema, { type: 'object' }] },
  ]);
  return {
    type: 'object',
    properties: { ...keywords, ...Object.fromEntries([...besideRun, ...useKeys]) },
    additionalProperties: {
      description: 'An actor with one SQL statement, or with one operation.',
      oneOf: [
        sqlSchema,
        use.schema,
        {
          type: 'object',
          properties: schemas(operationWords),
          minProperties: 1,
          maxProperties: 1,
          additionalProperties: false,
        },
      ],
    },
    minProperties: 1,
  };
}

export const steps = list(step);

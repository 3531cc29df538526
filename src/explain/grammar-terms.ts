import { DELAY_KINDS, FAULT_KINDS } from '../common/model/fault.ts';
import { ACTOR_STEPS, INVARIANTS, OUTCOMES, RESET_POLICIES, WORLD_STEPS } from '../common/model/names.ts';
import { DATA_INVARIANTS } from '../simulator/invariants/data/spec.ts';
import { allOperations, programOperations } from '../simulator/programs/operations.ts';
import { programs } from '../simulator/programs/registry.ts';
import { builtInSchemas } from '../simulator/programs/schemas.ts';
import { oneWordStatements } from '../simulator/scenario/grammar/step.ts';
import { type GrammarKey, grammarKeys } from './grammar-keys.ts';
import type { ExplainWording } from './messages/explain.en.ts';
import { stepExamples } from './step-examples.ts';
import { plainTerm, type Term } from './term.ts';
import type { TermKind } from './term-kinds.ts';

/** Fallback parents. A key with no description under its own parent uses the description under one of these. */
const fallbackParents: Readonly<Record<string, string | readonly string[]>> = {
  actors: 'processes',
  produce: 'events',
  records: ['produce', 'events'],
  expect: 'end',
  accept: 'refuse',
  ...Object.fromEntries(DATA_INVARIANTS.map((kind) => [kind, 'copy-matches-source'])),
  seek: 'commit-offset',
  'send-offsets': 'commit-offset',
  resume: 'pause',
};

/** Values that the JSON Schema does not list, because their key also takes other text. */
const unlistedValues: Readonly<Record<string, readonly string[]>> = {
  'groups.reset': [...RESET_POLICIES, 'by_duration'],
  'run.until': ['idle'],
  'delete-records.before': ['end'],
  'reset-offsets.to': ['earliest', 'latest'],
};

const kindOfValue = new Map<string, TermKind>([
  ...FAULT_KINDS.filter((name) => name !== 'error').map((name) => [name, 'fault'] as const),
  ...INVARIANTS.map((name) => [name, 'invariant'] as const),
  ...OUTCOMES.map((name) => [name, 'outcome'] as const),
]);
const stepTypes: readonly string[] = [...WORLD_STEPS, ...ACTOR_STEPS, 'do'];
const optionNames = programs.flatMap(({ programOptions }) => programOptions.map(({ name }) => name));

/**
 * Builds the terms for steps, operations, keys and values. Terms for faults, invariants, outcomes and program options
 * get only key paths here, because `termsIn` provides their text.
 */
export function grammarTerms(wording: ExplainWording): Term[] {
  const delayPaths = [...DELAY_KINDS, 'noticed'].map((key) => `steps.fault.<operation>.${key}: later`);
  return [
    ...grammarKeys().flatMap((key) => buildKeyTerms(key, wording)),
    {
      ...plainTerm('step', 'sql', [wording.keys['steps.sql'] ?? ''], ['steps.<actor>', 'define.<name>.sql']),
      correctExample: stepExamples.sql ?? null,
    },
    ...oneWordStatements.map((name) => plainTerm('value', name, [wording.oneWordSql], [`steps.<actor>: ${name}`])),
    ...Object.entries(builtInSchemas).map(([name, { sql, tables }]) => ({
      ...plainTerm('value', name, [wording.builtInSchema(tables.join(', '))], [`databases.<name>.schema: ${name}`]),
      correctExample: `schema: |\n  ${sql.replace(/\n+/g, '\n  ')}`,
    })),
    plainTerm('value', 'later', [wording.later], delayPaths),
    ...Object.entries(wording.selectors).map(([name, text]) => plainTerm('word', name, [text])),
  ];
}

function buildKeyTerms(key: GrammarKey, wording: ExplainWording): Term[] {
  const { name, parents, innerKeys } = key;
  const parentKeys = parents.map((path) => path.findLast((part) => !part.startsWith('<')) ?? '');
  const isInStep = parentKeys.includes('steps');
  // A step is written the same way in every list of steps.
  const places = (isInStep ? parents.slice(0, 1) : parents).map((path) => [...path, name].join('.'));
  if (parentKeys.includes('fault') && allOperations.includes(name)) {
    const faults = key.values.map((fault) => plainTerm('fault', fault, [], [`steps.fault.<operation>: ${fault}`]));
    return [operationTerm(name, places, wording), ...faults];
  }
  if (parentKeys.includes('fault') && FAULT_KINDS.some((kind) => kind === name))
    return [plainTerm('fault', name, [], places)];
  if (parentKeys.includes('processes') && optionNames.includes(name))
    return [plainTerm('program-option', name, [], places)];
  const text = describeKey(key, parentKeys, wording);
  const paragraphs = [text, ...(innerKeys.length > 0 ? [wording.innerKeys(innerKeys.join(', '))] : [])];
  const values = [...key.values, ...(unlistedValues[`${parentKeys[0]}.${name}`] ?? [])];
  return [
    {
      ...plainTerm(isInStep && stepTypes.includes(name) ? 'step' : 'key', name, paragraphs, places),
      correctExample: isInStep ? (stepExamples[name] ?? null) : null,
    },
    ...values.map((value) => {
      const kind = kindOfValue.get(value);
      const valuePlaces = places.map((place) => `${place}: ${value}`);
      if (kind) return plainTerm(kind, value, [], valuePlaces);
      // The text of a key explains its values.
      return plainTerm('value', value, [text], valuePlaces);
    }),
  ];
}

/** Returns a key's description, falling back to the grammar's English text if there is no translation. */
function describeKey(
  { name, description }: GrammarKey,
  parentKeys: readonly string[],
  { keys }: ExplainWording,
): string {
  // A mapping that appears under several keys uses the first one that has a description.
  const candidates = [...parentKeys, ...parentKeys.flatMap((parentKey) => fallbackParents[parentKey] ?? [])];
  const keyPaths = candidates.map((parentKey) => (parentKey === '' ? name : `${parentKey}.${name}`));
  const [text] = keyPaths.flatMap((keyPath) => keys[keyPath] ?? []);
  return text ?? description ?? '';
}

function operationTerm(name: string, places: readonly string[], wording: ExplainWording): Term {
  const text = wording.operations[name] ?? '';
  const senders = programs
    .filter((program) => programOperations(program).includes(name))
    .map((program) => program.name);
  if (senders.length === 0) return plainTerm('operation', name, [text], places);
  return plainTerm(
    'operation',
    name,
    [text, wording.sentBy(senders.join(', '))],
    [...places, `steps.run.until: ${name}`],
  );
}

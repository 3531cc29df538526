// The words that are valid at a position: those in the JSON Schema, and names that only the linker checks.

import { limits } from '../../common/base/limits.ts';
import { DELAY_KINDS } from '../../common/model/fault.ts';
import { nameInstances } from '../../common/model/instance-name.ts';
import { INVARIANTS, NEXT_LINE, RESET_POLICIES } from '../../common/model/names.ts';
import type { LocalText } from '../../common/model/text.ts';
import { brokerSettings, topicSettings } from '../../servers/kafka/config/broker-config.ts';
import { consumerSettings, producerSettings } from '../../servers/kafka/config/client-config.ts';
import type { Settings } from '../../servers/kafka/config/settings.ts';
import { findDefinedTables } from '../../servers/postgres/sql/defined-tables.ts';
import { tableKeys } from '../../simulator/invariants/data/spec.ts';
import { listCommands } from '../../simulator/programs/inline/commands.ts';
import { inlinePrograms } from '../../simulator/programs/inline/programs.ts';
import { sqlVerbs } from '../../simulator/programs/inline/sql-words.ts';
import { allOperations, programOperations } from '../../simulator/programs/operations.ts';
import { programs } from '../../simulator/programs/registry.ts';
import { builtInSchemas } from '../../simulator/programs/schemas.ts';
import { ruleByProgram } from '../../simulator/scenario/grammar/process.ts';
import { nodesAt, type OutlineNode } from './outline.ts';
import { allowedKeys, allowedValues, type SchemaNode } from './schema-place.ts';

export interface Word {
  readonly label: string;
  /** The key under which the scenario declares this name. Absent for a keyword. */
  readonly declaredIn?: string;
  /** Present for a word that `explain` does not describe. */
  readonly meaning?: LocalText;
}

export interface CompletionContext {
  readonly root: OutlineNode;
  readonly node: OutlineNode;
  readonly place: SchemaNode;
}

type FindWords = (context: CompletionContext) => readonly (Word | string)[];
/** A pattern for a schema node's `shape`, followed by the functions that supply its completions. */
type WordRule = readonly [RegExp, ...FindWords[]];

function namesDeclaredIn(...sections: string[]): FindWords {
  return ({ root }) =>
    sections.flatMap((declaredIn) => nodesAt(root, declaredIn, '*').map(({ key }) => ({ label: key, declaredIn })));
}

/** The values of one key in all steps. */
function declaredInSteps(declaredIn: string): FindWords {
  return ({ root }) =>
    [['steps'], ['branches', '*', 'steps'], ['define'], ['define', '*']]
      .flatMap((stepsPath) => nodesAt(root, ...stepsPath, '*', declaredIn))
      .map(({ value }) => ({ label: value, declaredIn }));
}

/** The names by which steps refer to a process. */
function listInstances(process: OutlineNode): string[] {
  const count = Number(nodesAt(process, 'instances')[0]?.value);
  return count >= 1 ? nameInstances(process.key, Math.min(count, limits.instances)) : [process.key];
}

const instances: FindWords = ({ root }) =>
  nodesAt(root, 'processes', '*')
    .flatMap(listInstances)
    .map((label) => ({ label, declaredIn: 'processes' }));

const participants: FindWords = (context) => [...instances(context), ...namesDeclaredIn('actors')(context)];

const sessions: FindWords = ({ root }) =>
  nodesAt(root, 'actors', '*').flatMap((actor) =>
    nodesAt(actor, 'sessions', '*').map(({ key }) => ({ label: `${actor.key}.${key}`, declaredIn: 'sessions' })),
  );

/** Suggests producer names. An actor that only produces records needs no declaration. */
const tablePaths = Object.entries(tableKeys).flatMap(([kind, keys]) => keys.map((key) => `${kind}/${key}`));

const senders: FindWords = ({ root }) => {
  const producerEntries = [['steps'], ['branches', '*', 'steps']]
    .flatMap((stepsPath) => nodesAt(root, ...stepsPath, '*', '*'))
    .filter((entry) => entry.key !== 'fault' && nodesAt(entry, 'produce').length > 0);
  return [...new Set(['publisher', ...producerEntries.map(({ key }) => key)])].map((label) => ({
    label,
    declaredIn: 'actors',
  }));
};

/** Only a group with several topics names them in its offsets and assignments. */
const groupTopics: FindWords = ({ root }) =>
  nodesAt(root, 'groups', '*', 'topics', '*').map(({ value }) => ({ label: value, declaredIn: 'topics' }));

const transactionalIds: FindWords = ({ root }) =>
  nodesAt(root, 'actors', '*', 'producer', 'transactional.id').map(({ value }) => ({
    label: value,
    declaredIn: 'actors',
  }));

const customInvariants: FindWords = ({ root }) => {
  const invariants = [...nodesAt(root, 'invariants', '*'), ...nodesAt(root, 'branches', '*', 'invariants', '*')];
  const names = invariants.flatMap((node) => [...nodesAt(node, 'name'), ...nodesAt(node, '*', 'name')]);
  return names.map(({ value }) => ({
    label: value,
    declaredIn: 'invariants',
  }));
};

const tables: FindWords = ({ root }) =>
  nodesAt(root, 'databases', '*')
    .slice(0, limits.databases)
    .flatMap((database) => {
      const primary = nodesAt(database, 'replica-of')[0]?.value ?? database.key;
      const schema = nodesAt(root, 'databases', primary, 'schema')[0]?.value ?? '';
      const [, builtInSchema] = Object.entries(builtInSchemas).find(([name]) => name === schema) ?? [];
      const builtInTables = builtInSchema?.tables;
      // The outline keeps the header of a block scalar.
      const createdTables = findDefinedTables(schema.replace(/^[|>]\S*/, '')).tables.map(({ name }) => name);
      const addedTables = nodesAt(root, 'processes', '*')
        .filter((process) => nodesAt(process, 'database')[0]?.value === primary)
        .flatMap((process) => programOf(process)?.variants ?? [])
        .flatMap(({ addition }) => addition?.tables ?? []);
      return [...(builtInTables ?? createdTables), ...addedTables].map((name) => ({
        label: `${database.key}.${name}`,
        declaredIn: 'databases',
      }));
    });

/** The program of the process that is declared or run around the cursor. Undefined if there is none. */
function enclosingProgram({ root, node, place }: CompletionContext) {
  let process = place.keys[0] === 'processes' ? place.keys[1] : undefined;
  for (let ancestor: OutlineNode | null = node; ancestor && !process; ancestor = ancestor.parent)
    process = [...nodesAt(ancestor, 'run', 'process'), ...nodesAt(ancestor, 'run')][0]?.value;
  return nodesAt(root, 'processes', '*')
    .filter((entry) => [entry.key, ...listInstances(entry)].includes(process ?? ''))
    .map(programOf)[0];
}

function programOf(process: OutlineNode) {
  const [programNode] = nodesAt(process, 'program');
  return programs.find(({ name }) => name === programNode?.value);
}

const variants: FindWords = (context) => {
  const program = enclosingProgram(context);
  const usedPrograms = nodesAt(context.root, 'processes', '*', 'program').map(({ value }) => value);
  const candidatePrograms = program ? [program] : programs.filter(({ name }) => usedPrograms.includes(name));
  return candidatePrograms.flatMap((candidate) => candidate.variants.map(({ name }) => name));
};

function operations(context: CompletionContext): readonly string[] {
  const program = enclosingProgram(context);
  return program ? programOperations(program) : allOperations;
}

const nextLine: FindWords = (context) => {
  const meaning = {
    en: 'Pauses before the next line that sends an operation.',
    ru: 'Пауза перед следующей строкой, в которой есть операция.',
  };
  return inlinePrograms.some((program) => program === enclosingProgram(context)) ? [{ label: NEXT_LINE, meaning }] : [];
};

const settings: readonly (readonly [string, Settings])[] = [
  ['/config', topicSettings],
  ['^/broker', brokerSettings],
  ['/consumer', consumerSettings],
  ['/producer', producerSettings],
];

function settingValues({ simulated }: Settings): FindWords {
  return ({ node }) => {
    const setting = simulated[node.key];
    if (setting?.type === 'bool') return ['true', 'false'];
    return setting?.type === 'enum' ? setting.values : [];
  };
}

const keyRules: readonly WordRule[] = [
  [/^\/steps$/, namesDeclaredIn('actors'), instances, sessions, senders],
  [/\/(expect|check|end)\/(offsets|lag|assignment)$|^\/branches\/\*\/groups$/, namesDeclaredIn('groups')],
  [
    /\/(offsets\/\*|lag\/\*|log|last-stable-offset|high-watermark|(expect|check|end)\/replicas)$/,
    namesDeclaredIn('topics'),
  ],
  [/\/(assignment\/\*\/\*|paused\/\*|groups\/\*\/committed)$/, groupTopics],
  [/\/(assignment\/\*|resumed|paused)$/, participants],
  [/\/(expect|check|end)\/transactions$/, transactionalIds],
  [/^\/challenge\/losses$/, customInvariants, () => INVARIANTS],
  [/^\/branches\/\*\/topics$/, namesDeclaredIn('topics')],
  [/^\/challenge\/searches$/, namesDeclaredIn('branches')],
  [/\/lsn$|^\/branches\/\*\/databases$|^\/challenge\/.*\/schema$/, namesDeclaredIn('databases')],
  [/^\/branches\/\*\/processes$|^\/challenge\/.*\/(code|instances)$/, namesDeclaredIn('processes')],
  [/\/tables$/, tables],
  [/\/violates$/, namesDeclaredIn('variants'), variants],
  [/^\/variants\/\*$/, namesDeclaredIn('define')],
  [
    /\/request$/,
    (context) => (enclosingProgram(context)?.request ?? []).map((label) => ({ label, declaredIn: 'program' })),
  ],
  ...settings.map(([shape, { simulated }]): WordRule => [new RegExp(`${shape}$`), () => Object.keys(simulated)]),
];

const valueRules: readonly WordRule[] = [
  [/\/(run|process|recreate-slot|steps\/(start|stop))$/, instances],
  [/\/(runs-last|sleeps|endpoint)$/, namesDeclaredIn('processes')],
  [/\/(crash|restart|freeze|thaw|without)$/, participants],
  [/\/(kill-session|blocked|resumed)$/, participants, sessions],
  [
    /\/(topic|groups\/\*\/topics|dead-letter|pause-replication|resume-replication|fail-over)$/,
    namesDeclaredIn('topics'),
  ],
  [/\/(group|rebalance)$/, namesDeclaredIn('groups')],
  [/\/(database|replica-of|replay|replica|sessions\/\*)$/, namesDeclaredIn('databases')],
  [/(?<!\/fault)\/(produce|enqueue|records|log\/\*\/\*)$|^(?!\/databases).*\/event$/, namesDeclaredIn('events')],
  [new RegExp(`/(${tablePaths.join('|')})$`), tables],
  [/\/do$/, namesDeclaredIn('define')],
  [/\/(each|unless)$/, declaredInSteps('as')],
  [new RegExp(`/(${DELAY_KINDS.join('|')}|noticed)$`), declaredInSteps('label'), () => ['later']],
  [/\/violates(\/\*)?$/, customInvariants, () => INVARIANTS],
  [/\/program$/, () => programs.map(({ name }) => name)],
  [/\/variant$/, variants],
  [/\/schema$/, () => Object.keys(builtInSchemas)],
  [/\/reset$/, () => RESET_POLICIES],
  [/\/reset-offsets\/to$/, () => ['earliest', 'latest']],
  [/\/before$/, () => ['end']],
  [/\/run\/until$/, () => ['idle'], nextLine, operations],
  [/\/operation$/, operations],
  ...settings.map(([shape, settingTable]): WordRule => [new RegExp(`${shape}/\\*$`), settingValues(settingTable)]),
];

export function keysAt(context: CompletionContext): Word[] {
  return wordsAt(context, keyRules, schemaKeysAt(context));
}

/** The commands that start with `typed`, in inline code. Enter accepts a suggestion, so a line of SQL must get none. */
export function commandsAt({ root, node, place }: CompletionContext, typed: string): Word[] {
  if (!/\/processes\/\*\/code$|^\/challenge\/.*\/code\/\*$/.test(place.shape) || sqlVerbs.has(typed)) return [];
  const process = place.keys[0] === 'challenge' ? node.key : node.parent?.key;
  const [program] = nodesAt(root, 'processes', process ?? '', 'program');
  return listCommands(program?.value)
    .flatMap(({ forms, meaning }) => forms.map((label) => ({ label, meaning })))
    .filter(({ label }) => label.startsWith(typed));
}

export function valuesAt(context: CompletionContext): Word[] {
  return wordsAt(context, valueRules, allowedValues(context.place));
}

/**
 * The schema allows the keys and operations of all programs, but the loader accepts only those of the selected program.
 */
function schemaKeysAt(context: CompletionContext): string[] {
  const { place } = context;
  const rule = place.shape === '/processes/*' && ruleByProgram.get(enclosingProgram(context)?.name ?? '');
  if (rule) return allowedKeys({ forms: [rule.schema] });
  if (place.shape !== '/steps/fault') return allowedKeys(place);
  return [...operations(context), ...allowedKeys(place).filter((key) => !allOperations.includes(key))];
}

function wordsAt(context: CompletionContext, rules: readonly WordRule[], schemaWords: readonly string[]): Word[] {
  const wordSources = rules.flatMap(([shape, ...sources]) => (shape.test(context.place.shape) ? sources : []));
  return [...wordSources.flatMap((find) => find(context)), ...schemaWords]
    .map((word) => (typeof word === 'string' ? { label: word } : word))
    .filter(({ label }) => label !== '');
}

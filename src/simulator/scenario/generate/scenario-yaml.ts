import { Document, isMap, isScalar, isSeq, type Node, type Pair, Scalar, visit, YAMLMap, YAMLSeq } from 'yaml';
import { assertDefined } from '../../../common/base/assert.ts';
import { formatDuration } from '../../../common/base/time.ts';
import { declaredName, listDeclared } from '../../../common/model/instance-name.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { normalizeSource } from '../../../common/yaml/normalize-source.ts';
import { keepNumberText } from '../../../common/yaml/number-text.ts';
import { parseYaml } from '../../../common/yaml/syntax.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { withSeededFunctions } from '../../../servers/postgres/sql/unrepeatable.ts';
import { programOf } from '../../programs/registry.ts';
import {
  type ResolvedVariant,
  resolveVariant,
  retainedOptions,
  switchVariant,
} from '../../programs/resolve-variant.ts';
import { topicsOf } from '../../trace/world-event.ts';
import { invalidStatementCodes, listDeclaredErrors } from '../declared-errors.ts';
import { invariantNameOf } from '../expand/shared-setup.ts';
import { type Scenario, withBranchCode } from '../scenario.ts';
import type { ProcessSpec, SchemaFile } from '../setup.ts';
import { writeConsumerSettings } from './consumer-settings.ts';
import type { Derivation, PartitionSplit } from './derivation.ts';
import { expandedSteps } from './expanded-steps.ts';
import { joinInstances, overrideKeys, splitInstances } from './instance-entries.ts';
import { type InstanceCounts, nameExtraInstances } from './instances.ts';
import { assignPartitions, spreadRecords } from './partitioning.ts';
import { writeRunning } from './running.ts';
import type { Schedule } from './schedule.ts';
import { asMap, requestLiteralTag, stepNode } from './step-node.ts';

/** A scenario's setup, with the changes to make before it is explored or run interactively. */
export interface BaseScenario extends InstanceCounts {
  /** The YAML that `scenario` was loaded from. */
  readonly source: string;
  readonly scenario: Scenario;
  /** The branch name; null if the scenario has no branches. */
  readonly branch: string | null;
  /** The variant for every process whose program has it; null keeps the configured variants. */
  readonly variant: string | null;
  /** Replaces each buggy variant with its program's default. */
  readonly useCorrectVariants?: boolean;
  /**
   * Keeps group subscriptions, intervals, and the faults and texts of steps. If false, they are removed, so that
   * participants can act in any order while no time passes. Replay tokens store this key.
   */
  readonly asWritten?: boolean;
  /** Writes out an auto-commit that is only the default, for a file that a user keeps. */
  readonly writesAutoCommit?: boolean;
  /** The database of the actor `guest`, if it has one. */
  readonly guest?: string | undefined;
  /** The group in which `guest` fetches and commits offsets. */
  readonly guestGroup?: string | undefined;
  /** For each of these groups, the name of an actor to add to it. */
  readonly groupActors?: ReadonlyMap<string, string>;
  /** The same for actors with a database. */
  readonly databaseActors?: ReadonlyMap<string, string>;
  /** Spreads the records of each topic over this many partitions, and deals those to the instances of each consumer. */
  readonly partitions?: number | undefined;
  readonly split?: PartitionSplit | undefined;
  /** The topics that get `spread`, and keep their partitions. */
  readonly spread?: readonly string[] | undefined;
  /** Set if a condition derived this scenario from the user's. */
  readonly origin?: { readonly base: BaseScenario; readonly derivation: Derivation };
  /** The `recovery` to set, and the custom invariants that get `when: eventually`. Null removes the author's key. Replay tokens store these keys. */
  readonly recovery?: { readonly milliseconds: number; readonly eventually: readonly string[] } | null | undefined;
}

/** The parts of a generated scenario that do not come from the setup. */
export interface ScenarioScript extends Schedule {
  readonly id: string;
  readonly title: LocalText;
  readonly teaches: LocalText | null;
  /** Drops the author's comments, which may describe other steps, branches or variants. */
  readonly withoutComments?: boolean;
  /** The expected final state, in the shape of the YAML key `end`. */
  readonly end: Readonly<Record<string, unknown>>;
}

/** The actor that runs the user's own SQL and Kafka operations in interactive play. */
export const guestName = 'guest';

const noComments = { comment: null, commentBefore: null };

const setupKeys = ['databases', 'topics', 'broker', 'events', 'groups', 'processes', 'actors', 'invariants'] as const;

const copiedKeys: readonly string[] = [...setupKeys, 'recovery', 'steps'];

/** A search generates dozens of scenarios from one, and a copy of its nodes is much cheaper than parsing it again. */
const parsedRoots = new WeakMap<Scenario, YAMLMap>();

function readRoot({ source, scenario }: BaseScenario): YAMLMap {
  const root =
    scenario.sharedSetup?.root ??
    parsedRoots.get(scenario) ??
    assertDefined(parseYaml(normalizeSource(source)).document, 'document').contents;
  parsedRoots.set(scenario, asMap(root));
  return asMap(root);
}

/** Leaves out the prose and the other branches, which are most of a lesson and are slow to copy. */
function cloneKeys(owner: YAMLMap): YAMLMap {
  const copy = new YAMLMap();
  copy.items = owner.items.filter(({ key }) => copiedKeys.includes(String(key))).map((pair) => pair.clone());
  return copy;
}

/**
 * Generates the YAML of a scenario from an existing setup and new steps. Edits the author's YAML nodes instead of
 * serializing the `Scenario`, so that the setup keeps its style and comments.
 */
export function generateScenarioYaml(base: BaseScenario, script: ScenarioScript): string {
  const original = readRoot(base);
  const root = cloneKeys(original);
  const branch = cloneKeys(asMap(asMap(original.get('branches')).get(base.branch ?? '')));
  for (const owner of [root, branch]) splitInstances(asMap(owner.get('processes')), base.scenario.processes);
  moveBrokerSettings(branch, root);
  const document = new Document<Node>({}, { customTags: (tags) => [...keepNumberText(tags), requestLiteralTag] });
  const result = new YAMLMap();
  const setTopLevelKey = (key: string, value: unknown) => result.set(document.createNode(key), value);
  setTopLevelKey('id', script.id);
  setTopLevelKey('title', document.createNode(script.title));
  if (script.teaches) setTopLevelKey('teaches', document.createNode(script.teaches));
  const addActor = (name: string, definition: object) => {
    const actors = asMap(root.get('actors'));
    actors.set(name, document.createNode(definition));
    root.set('actors', actors);
  };
  if (base.guest !== undefined || base.guestGroup !== undefined)
    addActor(guestName, { database: base.guest, group: base.guestGroup });
  for (const [group, name] of base.groupActors ?? []) addActor(name, { group });
  for (const [database, name] of base.databaseActors ?? []) addActor(name, { database });
  if (base.partitions) spreadRecords(root, base.partitions, document);
  if (base.split) spreadRecords(root, base.split.partitions, document, base.split.spreadTopics);
  for (const topic of base.spread ?? []) asMap(asMap(root.get('topics')).get(topic)).set('spread', true);
  const originalSteps = expandedSteps(base.scenario, base.branch, base.variant) ?? [
    ...itemsOf(root.get('steps')),
    ...itemsOf(branch.get('steps')),
  ];
  const steps = new YAMLSeq();
  steps.items = script.steps.map((step) => stepNode(step, originalSteps, document, base.asWritten));
  writeRunning(asMap(root.get('processes')), base, steps.items as Node[]);
  const expectsDrain = [script.end.violates].flat().includes('drained');
  const addsDrain = !base.asWritten || expectsDrain;
  for (const key of setupKeys) {
    const omittedNames = script.without[key] ?? [];
    const node =
      key === 'invariants' ? mergeInvariants(root, branch, omittedNames, document, addsDrain) : root.get(key, true);
    if (isMap(node)) for (const name of omittedNames) node.delete(name);
    if (key !== 'invariants') overrideEntries(asMap(node), asMap(branch.get(key)));
    if (key === 'databases') inlineFiles(asMap(node), base);
    if (!base.asWritten && (key === 'databases' || key === 'processes')) seedRandomFunctions(asMap(node));
    if (key === 'processes') setProcesses(asMap(node), base, omittedNames, document);
    if (key === 'invariants') markEventual(itemsOf(node), base.recovery?.eventually ?? []);
    if (isSeq(node) || (isMap(node) && node.items.length > 0)) setTopLevelKey(key, node);
  }
  const recovery = base.recovery ? formatDuration(base.recovery.milliseconds) : root.get('recovery', true);
  if (recovery && base.recovery !== null) setTopLevelKey('recovery', recovery);
  setTopLevelKey('steps', steps);
  const end = document.createNode({}) as YAMLMap;
  for (const [key, value] of Object.entries(script.end)) end.set(key, endNode(value, document));
  setTopLevelKey('end', end);
  document.contents = result;
  // All keys were parsed as strings. Convert numeric keys back, or they would be quoted.
  visit(document, {
    Pair: (_, { key }) => {
      if (isScalar(key) && /^\d+$/.test(String(key.value))) key.value = Number(key.value);
    },
  });
  if (script.withoutComments) visit(document, { Node: (_, node) => void Object.assign(node, noComments) });
  return document.toString({ lineWidth: 0, flowCollectionPadding: true });
}

/** Unlike the other sections, `broker` has no named entries, and a branch may have it alone. */
function moveBrokerSettings(branch: YAMLMap, root: YAMLMap): void {
  if (!branch.has('broker')) return;
  const settings = asMap(root.get('broker'));
  for (const { key, value } of asMap(branch.get('broker')).items) settings.set(key, value);
  root.set('broker', settings);
  branch.delete('broker');
}

function itemsOf(node: unknown): readonly Node[] {
  return isSeq(node) ? (node.items as Node[]) : [];
}

/**
 * Merges the invariants of the scenario and the branch. With `addsDrain`, adds `drained`, which makes every process
 * restart at the end and run until idle.
 */
function mergeInvariants(
  root: YAMLMap,
  branch: YAMLMap,
  omittedNames: readonly string[],
  document: Document<Node>,
  addsDrain: boolean,
): YAMLSeq {
  const invariants = new YAMLSeq();
  const listed = [...itemsOf(root.get('invariants')), ...itemsOf(branch.get('invariants'))];
  const listsDrain = listed.some((item) => invariantNameOf(item) === 'drained');
  const allInvariants = addsDrain && !listsDrain ? [...listed, document.createNode('drained')] : listed;
  invariants.items = allInvariants.filter((item) => !omittedNames.includes(invariantNameOf(item)));
  return invariants;
}

function seedRandomFunctions(definitions: YAMLMap): void {
  for (const { value } of definitions.items) {
    const sql = asMap(value).get('schema', true) ?? asMap(value).get('code', true);
    if (isScalar(sql) && typeof sql.value === 'string') sql.value = withSeededFunctions(sql.value);
  }
}

function markEventual(invariants: readonly Node[], names: readonly string[]): void {
  for (const node of invariants)
    if (isMap(node) && names.includes(invariantNameOf(node))) node.set('when', 'eventually');
}

/** Inlines schema files, because the generated scenario may be saved in another folder. */
function inlineFiles(databases: YAMLMap, { scenario, branch }: BaseScenario): void {
  const specs = scenario.branches.find(({ name }) => name === branch)?.databases ?? scenario.databases;
  for (const { name, schema } of specs) {
    if (schema.kind !== 'custom' || schema.from === null) continue;
    const sql = new Scalar(readableSql(schema.sql, schema.files));
    sql.type = 'BLOCK_LITERAL';
    const database = asMap(databases.get(name));
    database.set('schema', sql);
    // YAML does not allow block scalars in a flow mapping.
    database.flow = false;
    databases.flow = false;
  }
}

/**
 * Labels each migration with its file name. The COMMITs between them are kept, because a migration may use an enum
 * value added by an earlier one.
 */
function readableSql(sql: string, files: readonly SchemaFile[]): string {
  const isSingleFile = files[0]?.end === sql.length;
  if (isSingleFile) return sql;
  const migrations = files.map(({ name, start, end }) => {
    const text = sql.slice(start, end);
    const lastToken = tokenize(text).findLast(({ kind }) => kind !== 'comment');
    const lacksSemicolon = lastToken !== undefined && lastToken.text !== ';';
    const terminatedText = lacksSemicolon ? `${text.slice(0, lastToken.end)};${text.slice(lastToken.end)}` : text;
    return `-- ${name.replace(/\s/g, ' ')}\n${terminatedText}\nCOMMIT;\n`;
  });
  return migrations.join('\n');
}

function overrideEntries(entries: YAMLMap, changes: YAMLMap): void {
  for (const change of changes.items as Pair<Node, Node>[])
    overrideKeys(asMap(entries.get(change.key)), asMap(change.value));
}

function setProcesses(
  processes: YAMLMap,
  base: BaseScenario,
  omittedNames: readonly string[],
  document: Document<Node>,
): void {
  const { scenario, variant, useCorrectVariants = false, asWritten = false } = base;
  const branch = scenario.branches.find(({ name }) => name === base.branch);
  const steps = branch?.steps ?? [];
  for (const spec of withBranchCode(scenario, branch).processes) {
    const node = processes.get(spec.name);
    if (!isMap(node)) continue;
    const program = programOf(spec);
    const current = resolveRunningVariant(spec, variant);
    const targetVariant = useCorrectVariants && !current.variant.correct ? program.defaultVariant : variant;
    writeVariant(node, spec, targetVariant, document);
    if (!asWritten) removeWaits(node, spec, targetVariant);
    writeConsumerSettings(node, spec, base, document);
    // The new steps have no `expect`, so the process itself must list the errors that the author expected.
    const declaredErrors = listDeclaredErrors(spec.name, steps).filter((code) => invalidStatementCodes.test(code));
    if (declaredErrors.length > 0)
      node.set('expected-errors', document.createNode([...spec.expectedErrors, ...declaredErrors]));
  }
  const pairByName = new Map(processes.items.map((pair) => [String(pair.key), pair]));
  processes.items = listDeclared(scenario.processes).flatMap(({ name: process, instanceOf, consumer }) => {
    const specs = scenario.processes.filter((spec) => declaredName(spec) === process && pairByName.has(spec.name));
    const extraInstances = specs.flatMap((spec) =>
      nameExtraInstances(spec, base)
        .filter((name) => !omittedNames.includes(name))
        .map((name) => document.createPair(name, asMap(processes.get(spec.name)).clone())),
    );
    const instances = [...specs.flatMap(({ name }) => pairByName.get(name) ?? []), ...extraInstances];
    const entries = instances.map(({ value }) => asMap(value));
    const partitions = base.split?.process === process ? base.split.partitions : base.partitions;
    if (consumer && partitions) assignPartitions(entries, partitions, document);
    else if (readsSpreadTopic(consumer?.group, base)) for (const entry of entries) entry.delete('partitions');
    // The instances read the same partitions on purpose.
    if (consumer && (extraInstances.length > 0 || !asWritten))
      for (const entry of entries)
        if (!entry.has('subscribe') && !entry.has('partitions')) entry.set('subscribe', false);
    return instanceOf ? joinInstances(instanceOf, instances) : instances;
  });
}

/** Such a consumer must also read the added partitions. */
function readsSpreadTopic(group: string | undefined, { scenario, split }: BaseScenario): boolean {
  const topics = scenario.branches[0]?.groups.filter(({ name }) => name === group).flatMap(topicsOf) ?? [];
  return topics.some((topic) => split?.spreadTopics.includes(topic));
}

/** The variant called `name` if the process's program has it; otherwise the configured one. */
function resolveRunningVariant(spec: ProcessSpec, name: string | null): ResolvedVariant {
  const program = programOf(spec);
  const switched = name === null ? null : switchVariant(program, name, spec.programOptions);
  return switched ?? resolveVariant(program, spec.variant, spec.programOptions);
}

function writeVariant(node: YAMLMap, spec: ProcessSpec, variant: string | null, document: Document<Node>): void {
  const program = programOf(spec);
  const switched = variant === null ? null : switchVariant(program, variant, spec.programOptions);
  if (!switched) return;
  const keptOptions = retainedOptions(program, switched.variant.name, spec.programOptions);
  for (const option of Object.keys(spec.programOptions)) if (!(option in keptOptions)) node.delete(option);
  node.set('variant', document.createNode(switched.variant.name));
}

/** Lets a process work while no time passes: it never sleeps. */
function removeWaits(node: YAMLMap, spec: ProcessSpec, variant: string | null): void {
  const program = programOf(spec);
  const { programOptions } = resolveRunningVariant(spec, variant);
  for (const { name, range } of program.programOptions) {
    const isActiveDuration = range.kind === 'duration' && name in programOptions;
    if (isActiveDuration && !program.conflict?.(programOptions, [name])) node.set(name, new Scalar('0ms'));
  }
}

/** Puts each table or group on one line. */
function endNode(value: unknown, document: Document<Node>): Node {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return document.createNode(value, { flow: true });
  const node = document.createNode({}) as YAMLMap;
  for (const [key, member] of Object.entries(value)) node.set(key, document.createNode(member, { flow: true }));
  return node;
}

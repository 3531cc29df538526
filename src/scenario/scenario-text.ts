import { Document, isMap, isScalar, isSeq, type Node, type Pair, Scalar, visit, YAMLMap, YAMLSeq } from 'yaml';
import { present } from '../base/assert.js';
import type { Arrival } from '../model/fault.js';
import type { LocalText } from '../model/text.js';
import { programOf } from '../programs/registry.js';
import { makingKnobs, otherVariant, setVariant } from '../programs/variant-of.js';
import { readableText } from './readable-text.js';
import type { Scenario } from './scenario.js';
import type { Place, Schedule, ScheduledFault, ScheduledStep } from './schedule.js';
import type { ProcessSpec } from './setup.js';
import { parseYaml } from './yaml/syntax.js';

/** A scenario in which nobody says who acts when: what becomes of the world that its author has set up. */
export interface FreeWorld {
  /** The text of the author, and what was read from it. */
  readonly source: string;
  readonly scenario: Scenario;
  /** The name of the branch; null in a scenario without branches. */
  readonly branch: string | null;
  /** What every process runs whose program has it; null leaves each its own. */
  readonly variant: string | null;
  /** Whether whoever would run a wrong variant runs the usual one of its program instead. */
  readonly mended?: boolean;
  /**
   * Whether it stays as its author has set it up: members of groups, intervals, and what the steps say. Otherwise everybody is
   * free, and time stands still.
   */
  readonly asWritten?: boolean;
  /** The database of the actor `guest`, who belongs to nobody's story in this world; absent where there is none. */
  readonly guest?: string | undefined;
  /** The group in which `guest` fetches and commits offsets. */
  readonly guestGroup?: string | undefined;
  /** How many processes do the same work, at least, where that lies in a store: they read one topic, or one outbox. */
  readonly processes: number;
}

/** What a scenario says besides its world. */
export interface Story extends Schedule {
  readonly id: string;
  readonly title: LocalText;
  readonly teaches: LocalText | null;
  /** Drops the author's comments, which may describe other steps, branches or variants. */
  readonly withoutComments?: boolean;
  /** What must be so at the end, as a scenario writes it. */
  readonly end: Readonly<Record<string, unknown>>;
}

/** Whoever plays by hand, and may write SQL of their own. */
export const guestName = 'guest';

const noComments = { comment: null, commentBefore: null };

const worldKeys = ['databases', 'topics', 'broker', 'events', 'groups', 'processes', 'actors', 'invariants'] as const;

/** The world with a story of its own, as the text of a scenario. What the author wrote of the world stays as it was. */
export function scenarioText(world: FreeWorld, story: Story): string {
  const { contents } = present(parseYaml(readableText(world.source)).document, 'document');
  const root = mapOf(contents);
  const branch = mapOf(mapOf(root.get('branches')).get(world.branch ?? ''));
  const text = new Document<Node>({});
  const result = new YAMLMap();
  const put = (key: string, value: unknown) => result.set(text.createNode(key), value);
  put('id', story.id);
  put('title', text.createNode(story.title));
  if (story.teaches) put('teaches', text.createNode(story.teaches));
  if (world.guest !== undefined || world.guestGroup !== undefined) {
    const actors = mapOf(root.get('actors'));
    actors.set(guestName, text.createNode({ database: world.guest, group: world.guestGroup }));
    root.set('actors', actors);
  }
  for (const key of worldKeys) {
    const node =
      key === 'invariants'
        ? invariantsOf(root, branch, story.without[key] ?? [], text, world.asWritten)
        : root.get(key, true);
    if (isMap(node)) for (const name of story.without[key] ?? []) node.delete(name);
    if (key === 'databases') inlineFiles(mapOf(node), world.scenario);
    if (key === 'groups') restate(mapOf(node), mapOf(branch.get('groups')));
    if (key === 'processes') setProcesses(mapOf(node), world, story.without.processes ?? [], text);
    if (isSeq(node) || (isMap(node) && node.items.length > 0)) put(key, node);
  }
  const own = [...itemsOf(root.get('steps')), ...itemsOf(branch.get('steps'))];
  const steps = new YAMLSeq();
  steps.items = story.steps.map((step) => stepNode(step, own, text, world.asWritten));
  put('steps', steps);
  const end = text.createNode({}) as YAMLMap;
  for (const [key, value] of Object.entries(story.end)) end.set(key, endNode(value, text));
  put('end', end);
  text.contents = result;
  // Keys have been read as texts, and a number would be quoted.
  visit(text, {
    Pair: (_, { key }) => {
      if (isScalar(key) && /^\d+$/.test(String(key.value))) key.value = Number(key.value);
    },
  });
  if (story.withoutComments) visit(text, { Node: (_, node) => void Object.assign(node, noComments) });
  return text.toString({ lineWidth: 0, flowCollectionPadding: true });
}

function mapOf(node: unknown): YAMLMap {
  return isMap(node) ? node : new YAMLMap();
}

function itemsOf(node: unknown): readonly Node[] {
  return isSeq(node) ? (node.items as Node[]) : [];
}

/** Those of the scenario and of the branch; `drained` among them lets everything restart at the end and work until idle. */
function invariantsOf(
  root: YAMLMap,
  branch: YAMLMap,
  without: readonly string[],
  text: Document<Node>,
  asWritten = false,
): YAMLSeq {
  const invariants = new YAMLSeq();
  const nameOf = (item: Node) => String(isScalar(item) ? item.value : mapOf(item).get('name'));
  const listed = [...itemsOf(root.get('invariants')), ...itemsOf(branch.get('invariants'))];
  const all =
    asWritten || listed.some((item) => nameOf(item) === 'drained') ? listed : [...listed, text.createNode('drained')];
  invariants.items = all.filter((item) => !without.includes(nameOf(item)));
  return invariants;
}

/** The files of a scenario lie beside it, and not beside what is made of it. */
function inlineFiles(databases: YAMLMap, { databases: specs }: Scenario): void {
  for (const { name, schema } of specs) {
    if (schema.kind !== 'own' || schema.from === null) continue;
    const sql = new Scalar(schema.sql);
    sql.type = 'BLOCK_LITERAL';
    mapOf(databases.get(name)).set('schema', sql);
  }
}

/** What a branch says anew of the groups. */
function restate(groups: YAMLMap, changes: YAMLMap): void {
  for (const change of changes.items as Pair<Node, Node>[]) {
    for (const part of mapOf(change.value).items) mapOf(groups.get(change.key)).set(part.key, part.value);
  }
}

function setProcesses(
  processes: YAMLMap,
  { scenario, variant, mended = false, asWritten = false, processes: count }: FreeWorld,
  without: readonly string[],
  text: Document<Node>,
): void {
  for (const spec of scenario.processes) {
    const node = processes.get(spec.name);
    if (!isMap(node)) continue;
    const program = programOf(spec);
    const set =
      (variant !== null && otherVariant(program, variant, spec.knobs)) || setVariant(program, spec.variant, spec.knobs);
    const wanted = mended && !set.variant.correct ? program.defaultVariant : variant;
    setVariantOf(node, spec, wanted, text);
    if (!asWritten) setFree(node, spec, wanted);
  }
  const items = processes.items as Pair<Node, Node>[];
  processes.items = items.flatMap((pair) => {
    const spec = scenario.processes.find(({ name }) => isScalar(pair.key) && pair.key.value === name);
    const copies = spec ? copiesOf(spec, scenario.processes, count).filter((name) => !without.includes(name)) : [];
    return [pair, ...copies.map((name) => text.createPair(name, (pair.value as Node).clone()))];
  }) as typeof processes.items;
}

/** Names for the processes that have to join the first of those who do the same work until there are `count`. */
function copiesOf(spec: ProcessSpec, all: readonly ProcessSpec[], count: number): string[] {
  const work = ({ program, database, reader, topic }: ProcessSpec) =>
    [program, database, reader?.group, topic].join('\0');
  const peers = all.filter((each) => work(each) === work(spec));
  // A service works for whoever asks it, and nobody asks another one.
  if (peers[0] !== spec || programOf(spec).request) return [];
  const names: string[] = [];
  for (let number = 2; peers.length + names.length < count; number++) {
    const name = `${spec.name}-${number}`;
    if (all.every((each) => each.name !== name)) names.push(name);
  }
  return names;
}

function setVariantOf(node: YAMLMap, spec: ProcessSpec, variant: string | null, text: Document<Node>): void {
  const program = programOf(spec);
  const other = variant === null ? null : otherVariant(program, variant, spec.knobs);
  if (!other) return;
  for (const knob of makingKnobs(program)) node.delete(knob);
  node.set('variant', text.createNode(other.variant.name));
}

/** A process as it runs when time stands still: it waits for nothing, and takes its partitions for itself. */
function setFree(node: YAMLMap, spec: ProcessSpec, variant: string | null): void {
  const program = programOf(spec);
  node.delete('subscribe');
  const other = variant === null ? null : otherVariant(program, variant, spec.knobs);
  const { knobs } = other ?? setVariant(program, spec.variant, spec.knobs);
  for (const { name, range } of program.knobs) {
    if (range.kind === 'duration' && !program.conflict?.(knobs, [name])) node.set(name, new Scalar('0ms'));
  }
}

/** What only belongs to the order in which the author had the steps taken. */
const ofTheOrder = ['expect', 'fault', 'first-partition', 'say', 'ask', 'label'];
/** What is no longer so once somebody has changed something before the step. */
const ofTheStory = ['expect'];

function stepNode(step: ScheduledStep, own: readonly Node[], text: Document<Node>, asWritten = false): Node {
  const label = step.label === undefined ? {} : { label: step.label };
  if ('step' in step) {
    const node = mapOf(own[step.step]?.clone());
    for (const key of asWritten ? ofTheStory : ofTheOrder) node.delete(key);
    if (step.silent) for (const key of ['say', 'ask']) node.delete(key);
    if (step.firstPartition !== undefined) node.set('first-partition', step.firstPartition);
    if (step.faults) setFaults(node, step.faults, text);
    if (step.errors) node.set('expect', errorNode(step.errors, text));
    if (step.label !== undefined) node.set('label', text.createNode(step.label));
    return node;
  }
  if ('restart' in step) return text.createNode({ restart: step.restart, ...label });
  if ('yaml' in step) {
    const node = present(parseYaml(step.yaml).document?.contents, 'step') as Node;
    if (step.faults && isMap(node)) setFaults(node, step.faults, text);
    if (step.errors && isMap(node)) node.set('expect', errorNode(step.errors, text));
    return node;
  }
  if ('crash' in step) return text.createNode({ crash: step.crash, ...label });
  const { run, until, request, faults = [], outcome } = step;
  const turn = { process: run, ...(until ? { until: placeOf(until) } : {}), ...(request ? { request } : {}) };
  const node = text.createNode({}) as YAMLMap;
  node.set('run', text.createNode(until || request ? turn : run, { flow: true }));
  if (step.firstPartition !== undefined) node.set('first-partition', step.firstPartition);
  setFaults(node, faults, text);
  if (outcome) node.set('expect', text.createNode({ outcome }, { flow: true }));
  if (step.label !== undefined) node.set('label', text.createNode(step.label));
  return node;
}

function setFaults(node: YAMLMap, faults: readonly ScheduledFault[], text: Document<Node>): void {
  if (faults.length === 0) node.delete('fault');
  else node.set('fault', text.createNode(faultsNode(faults), { flow: true }));
}

/** That a step comes to errors: one for each of its operations, `-` for none. */
function errorNode(errors: readonly string[], text: Document<Node>): Node {
  const [only] = errors;
  return text.createNode({ error: errors.length === 1 ? only : errors }, { flow: true });
}

/** What is said of each table or group stands in a line. */
function endNode(value: unknown, text: Document<Node>): Node {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return text.createNode(value, { flow: true });
  const node = text.createNode({}) as YAMLMap;
  for (const [key, each] of Object.entries(value)) node.set(key, text.createNode(each, { flow: true }));
  return node;
}

function placeOf(until: Place | 'idle'): unknown {
  if (until === 'idle') return until;
  const { operation, occurrence } = until;
  return occurrence === 1 ? operation : { operation, occurrence };
}

/** Faults by their operations, each as short as the language allows. */
function faultsNode(faults: readonly ScheduledFault[]): object {
  const operations = [...new Set(faults.map(({ operation }) => operation))];
  return Object.fromEntries(
    operations.map((operation) => {
      const forms = faults.filter((fault) => fault.operation === operation).map(faultForm);
      const [only] = forms;
      return [
        operation,
        forms.length === 1 ? only : forms.map((form) => (typeof form === 'string' ? { kind: form } : form)),
      ];
    }),
  );
}

function faultForm({ fault, occurrence }: ScheduledFault): string | object {
  const place = occurrence === 1 ? {} : { occurrence };
  if (fault.kind === 'error') return { error: fault.code, ...place };
  if (fault.kind === 'delay' || fault.kind === 'late-reply') return { [fault.kind]: arrivalOf(fault.until), ...place };
  if ('connection' in fault) return { ...fault, ...place };
  if ('noticed' in fault && fault.noticed) return { kind: fault.kind, noticed: arrivalOf(fault.noticed), ...place };
  return occurrence === 1 ? fault.kind : { kind: fault.kind, ...place };
}

function arrivalOf(arrival: Arrival): string {
  if (arrival.at === 'step') return arrival.label;
  return arrival.at === 'end' ? 'later' : `${arrival.milliseconds}ms`;
}

import { sum } from '../../../common/base/sum.ts';
import type { NameKind } from '../../../common/model/expected.ts';
import { INVARIANTS } from '../../../common/model/names.ts';
import { isEntryConsumer } from '../../../common/model/program-module.ts';
import { parseSessionName, sessionName } from '../../../common/model/session-name.ts';
import type { Entry } from '../../../common/yaml/collections.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { programs } from '../../programs/registry.ts';
import type { ActorSpec, ConfigValues, EventSpec, GroupSpec, ProcessSpec, TopicSpec } from '../setup.ts';
import type { TableNames } from './table-names.ts';

const maxListedPartitions = 8;

/** The facts about a database that are known without running PostgreSQL. */
export interface DatabaseSymbol extends TableNames {
  readonly name: string;
  readonly isReplica: boolean;
  /** True for a replica and for its primary. Only these track a WAL position. */
  readonly hasWalPosition: boolean;
}

/**
 * The definitions of a scenario, filled in as the linker proceeds. A lookup that takes a `Located` name reports an
 * error if the name is unknown; one that takes a string does not.
 */
export class SymbolTable {
  readonly reader: Reader;
  topics: readonly TopicSpec[] = [];
  broker: ConfigValues = {};
  databases: readonly DatabaseSymbol[] = [];
  events: readonly EventSpec[] = [];
  groups: readonly GroupSpec[] = [];
  /** The scenario-defined variants, the default first. */
  scenarioVariants: readonly string[] = [];
  processes: readonly ProcessSpec[] = [];
  actors: readonly ActorSpec[] = [];
  invariants: readonly string[] = [];
  /** False if the list of invariants has an error. Any invariant name is then accepted, to avoid follow-up errors. */
  invariantsAreValid = true;
  readonly #raisedPartitionCounts = new Map<string, number>();

  constructor(reader: Reader) {
    this.reader = reader;
  }

  /** A copy that one branch may change without affecting the others. */
  forBranch(): SymbolTable {
    return Object.assign(new SymbolTable(this.reader), this);
  }

  topic(name: Located<string>): TopicSpec | undefined {
    return this.#find('topic', name, this.topics);
  }

  database(name: Located<string>): DatabaseSymbol | undefined {
    return this.#find('database', name, this.databases);
  }

  event(name: Located<string>): EventSpec | undefined {
    return this.#find('event', name, this.events);
  }

  group(name: Located<string>): GroupSpec | undefined {
    const own = findByName(this.groups, name.value) ? undefined : this.groupOfConsumer(name.value);
    if (own === undefined) return this.#find('group', name, this.groups);
    const args = { what: 'group', name: name.value, nearest: [own], known: [own] } as const;
    return this.reader.report('unknown-name', name.span, args, { edit: { span: name.span, text: own } });
  }

  groupOfConsumer(name: string): string | undefined {
    return (findByName(this.processes, name) ?? this.actor(name))?.consumer?.group;
  }

  /** The participant that a name refers to. The number of a process's only instance is optional. */
  resolveName(name: string): string {
    const instances = this.hasInstances(name) ? this.processes.filter(({ instanceOf }) => instanceOf === name) : [];
    return instances.length === 1 ? `${name}-1` : name;
  }

  process(written: Located<string>): ProcessSpec | undefined {
    const name = { ...written, value: this.resolveName(written.value) };
    if (this.hasInstances(name.value)) return this.#requireInstance(name);
    return this.#find('process', name, this.processes);
  }

  participant(name: Located<string>): ProcessSpec | ActorSpec | undefined {
    const found = findByName(this.processes, this.resolveName(name.value)) ?? this.actor(name.value);
    if (!found && this.hasInstances(name.value)) return this.#requireInstance(name);
    return found ?? this.reader.unknownName('process-or-actor', name, this.participantNames());
  }

  /** Links a step whose only argument is a participant. */
  linkActor(name: Located<string>): { actor: string } | undefined {
    const participant = this.participant(name);
    return participant && { actor: participant.name };
  }

  /** Whether `name` is a process with `instances`. Only its instances are participants. */
  hasInstances(name: string): boolean {
    return findByName(this.processes, `${name}-1`)?.instanceOf === name;
  }

  #requireInstance({ value, span }: Located<string>): undefined {
    const names = this.processes.flatMap(({ name, instanceOf }) => (instanceOf === value ? name : [])).join(', ');
    const text = { en: `one instance of this process (${names})`, ru: `имя одного из инстансов процесса (${names})` };
    return this.reader.wrongValue(span, { is: 'described', text }, value);
  }

  /** Lists participant names for error messages. Empty once the error limit is reached. */
  participantNames(): string[] {
    if (this.reader.isAtLimit('unknown-name')) return [];
    return [...this.processes, ...this.actors].map(({ name }) => name);
  }

  /** Whether `name`, written as `participant` or `actor.session`, is a session. */
  isSession(name: string): boolean {
    const { actor, session } = parseSessionName(name);
    const spec = this.actor(actor);
    if (spec) return Object.hasOwn(spec.sessions, session);
    // A process has only the default session.
    return session === '' && findByName(this.processes, this.resolveName(actor)) !== undefined;
  }

  /** Lists session names for error messages. Empty once the error limit is reached. */
  sessionNames(): string[] {
    if (this.reader.isAtLimit('unknown-name')) return [];
    const actorSessions = this.actors.flatMap(({ name, sessions }) =>
      Object.keys(sessions).map((session) => sessionName(name, session)),
    );
    return [...this.processes.map(({ name }) => name), ...actorSessions];
  }

  /** The subscribers of a group. Consumers with manually assigned partitions take no part in a rebalance. */
  membersOf(group: string): string[] {
    return [...this.processes, ...this.actors].flatMap((participant) => {
      const { name, consumer } = participant;
      const subscribes = consumer?.partitions === null || (consumer?.isImplicit && 'program' in participant);
      return consumer?.group === group && (subscribes || isEntryConsumer(participant)) ? [name] : [];
    });
  }

  isParticipant(name: string): boolean {
    return findByName(this.processes, name) !== undefined || findByName(this.actors, name) !== undefined;
  }

  actor(name: string): ActorSpec | undefined {
    return findByName(this.actors, name);
  }

  invariant(name: Located<string>): string | undefined {
    if (!this.invariantsAreValid || this.invariants.includes(name.value)) return name.value;
    if (!INVARIANTS.some((builtIn) => builtIn === name.value))
      return this.reader.unknownName('listed-invariant', name, this.invariants);
    if (this.reader.isBroken(name.value)) return undefined;
    const args = { what: 'listed-invariant', name: name.value, nearest: [], known: this.invariants } as const;
    const advice = { en: 'add it to "invariants"', ru: 'добавьте его в "invariants"' };
    return this.reader.report('unknown-name', name.span, args, { advice });
  }

  /** Raises the topic's partition count to `partitions` for the rest of the branch. */
  addPartitions(topic: string, partitions: number): void {
    this.#raisedPartitionCounts.set(topic, Math.max(partitions, this.partitionCount(topic)));
  }

  get totalPartitions(): number {
    return sum(this.topics.map(({ name, partitions }) => this.#raisedPartitionCounts.get(name) ?? partitions));
  }

  partitionCount(topic: string): number {
    return this.#raisedPartitionCounts.get(topic) ?? findByName(this.topics, topic)?.partitions ?? 0;
  }

  /** The topic that has the most partitions. */
  largestTopic(topics: readonly string[]): string {
    return topics.reduce(
      (max, topic) => (this.partitionCount(topic) > this.partitionCount(max) ? topic : max),
      topics[0] ?? '',
    );
  }

  /** Reports a number above `count`. Brokers are numbered from 1. */
  checkBroker({ value, span }: Located<number>, count: number): boolean {
    if (value <= count) return true;
    const known = Array.from({ length: count }, (_, index) => String(index + 1));
    this.reader.report('unknown-name', span, { what: 'broker', name: String(value), nearest: [], known });
    return false;
  }

  checkPartition({ value, span }: Located<number>, topic: string): boolean {
    const count = this.partitionCount(topic);
    if (value < count) return true;
    this.reader.report('unknown-name', span, {
      what: 'partition-of-topic',
      of: topic,
      name: String(value),
      nearest: [],
      known:
        count > maxListedPartitions ? [`0..${count - 1}`] : Array.from({ length: count }, (_, index) => String(index)),
    });
    return false;
  }

  checkPartitionName(name: Located<string>, topic: string): boolean {
    return this.checkPartition({ value: Number(name.value), span: name.span }, topic);
  }

  /** Resolves `database.table` or `database.schema.table`. */
  linkTable(name: Located<string>): { database: string; table: string } {
    const [database = '', ...rest] = name.value.split('.');
    const symbol = findByName(this.databases, database);
    const table = symbol?.shownName(rest.join('.')) ?? '';
    const knownTables = symbol?.tables;
    // Null means that the tables are unknown until the schema runs, so any name is accepted.
    if (knownTables === null || knownTables?.includes(table)) return { database, table };
    // The process that adds the table may be missing because of an earlier error.
    const isAddedByProgram = programs.some(({ variants }) =>
      variants.some(({ addition }) => addition?.tables.includes(table)),
    );
    if (isAddedByProgram && this.reader.hasBrokenNames) return { database, table };
    const databases = this.reader.isAtLimit('unknown-name') ? [] : this.databases;
    const known = databases.flatMap(({ name, tables }) => (tables ?? []).map((table) => `${name}.${table}`));
    this.reader.unknownName('table', name, known);
    return { database, table };
  }

  checkVariant(name: Located<string>): void {
    const variants = this.processes.flatMap(
      (process) => programs.find((program) => program.name === process.program)?.variants ?? [],
    );
    // The processes may be missing because of an earlier error.
    const hasNoVariants = variants.length === 0 && this.scenarioVariants.length === 0;
    if (this.reader.hasBrokenNames || (hasNoVariants && this.reader.diagnostics.length > 0)) return;
    this.#find('variant', name, [...this.scenarioVariants.map((variantName) => ({ name: variantName })), ...variants]);
  }

  /** Reports each entry whose name is also in `others`. */
  checkNameClashes(nameKind: NameKind, entries: readonly Entry<unknown>[], others: readonly string[]): void {
    const taken = new Set(others);
    for (const { name } of entries) {
      if (taken.has(name.value)) this.reader.report('duplicate-name', name.span, { what: nameKind, name: name.value });
    }
  }

  #find<T extends { readonly name: string }>(
    nameKind: NameKind,
    name: Located<string>,
    candidates: readonly T[],
  ): T | undefined {
    const found = findByName(candidates, name.value);
    if (found) return found;
    const names = this.reader.isAtLimit('unknown-name') ? [] : candidates.map((candidate) => candidate.name);
    return this.reader.unknownName(nameKind, name, [...new Set(names)]);
  }
}

/** Caches an index by name for each searched list. */
const indexes = new WeakMap<readonly object[], ReadonlyMap<string, object>>();

/** Finds the first item with this name. The list must not change afterwards, because its index is cached. */
export function findByName<T extends { readonly name: string }>(items: readonly T[], name: string): T | undefined {
  let index = indexes.get(items) as ReadonlyMap<string, T> | undefined;
  if (!index) {
    index = new Map(items.toReversed().map((item) => [item.name, item]));
    indexes.set(items, index);
  }
  return index.get(name);
}

import { isMap } from 'yaml';
import { limits } from '../../../common/base/limits.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import { INVARIANTS, type InvariantName, RESERVED_WORDS } from '../../../common/model/names.ts';
import type { Headers } from '../../../common/model/record.ts';
import { toLocalText } from '../../../common/yaml/collections.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { unsignedInteger } from '../../../common/yaml/rules.ts';
import { findNamedDatabase } from '../../../servers/postgres/sql/qualifiers.ts';
import { isQuery } from '../../../servers/postgres/sql/writes.ts';
import { DATA_INVARIANTS, type DataInvariantSpec } from '../../invariants/data/spec.ts';
import { programOf } from '../../programs/registry.ts';
import type { ExpandedScenario } from '../expand/scenario.ts';
import { emptyStateExpectation } from '../expectation.ts';
import { firstCharacterOf } from '../first-character.ts';
import type { ParsedBranch, ParsedScenario } from '../grammar/scenario.ts';
import type { ParsedStep } from '../grammar/step.ts';
import { constantPayload, type Payload } from '../grammar/values.ts';
import type { BranchSpec, Scenario } from '../scenario.ts';
import type { ActorSpec, CustomInvariantSpec, DatabaseSpec, EventSpec } from '../setup.ts';
import { defaultVariantName } from '../variants.ts';
import { markAbsentProcesses } from './absent-processes.ts';
import { checkFormerNames, linkActors } from './actors.ts';
import { BranchErrors } from './branch-errors.ts';
import { mergeSettings, overrideActors, overrideProcesses, overrideTopics } from './branch-overrides.ts';
import { linkChallenge } from './challenge.ts';
import { linkConfig } from './config.ts';
import { linkDataInvariant } from './data-invariants.ts';
import { linkDatabases, type ReadFile } from './databases.ts';
import { linkState } from './expectation.ts';
import { linkGroups, overrideGroups } from './groups.ts';
import { withInitialRecords } from './initial-records.ts';
import { linkProcesses, withAddedTables } from './processes.ts';
import { warnOfNonStringEventId } from './record.ts';
import { linkStatement } from './statement.ts';
import { StepLinker } from './steps.ts';
import { findByName, SymbolTable } from './symbol-table.ts';
import { linkTopics } from './topics.ts';

type ParsedInvariant = NonNullable<ParsedBranch['invariants']>[number];

/** Turns the grammar's output into a `Scenario`: resolves names and applies defaults. Errors go to `reader`. */
export class Linker {
  readonly expanded: ExpandedScenario;
  readonly reader: Reader;
  readonly readFile: ReadFile;
  readonly symbols: SymbolTable;
  readonly parsed: ParsedScenario;
  #stepCount = 0;
  readonly #branchErrors: BranchErrors;
  readonly #branchSchemaFiles: string[] = [];

  constructor(expanded: ExpandedScenario, reader: Reader, readFile: ReadFile) {
    this.expanded = expanded;
    this.reader = reader;
    this.readFile = readFile;
    this.parsed = expanded.parsed;
    this.symbols = new SymbolTable(reader);
    this.#branchErrors = new BranchErrors(reader);
  }

  /** Links the scenario. `computeHash` receives the contents of its SQL files. */
  link(computeHash: (files: readonly string[]) => string): Scenario {
    const { parsed, symbols, reader } = this;
    symbols.topics = linkTopics(parsed, reader);
    symbols.broker = linkConfig('broker', parsed.broker, reader);
    const { databases, files } = linkDatabases(parsed, symbols, this.readFile);
    symbols.events = (parsed.events ?? []).flatMap((entry) => this.#linkEvent(entry) ?? []);
    symbols.topics = withInitialRecords(parsed, symbols);
    symbols.groups = linkGroups(parsed, symbols);
    symbols.processes = linkProcesses(parsed, symbols);
    symbols.databases = symbols.databases.map((database) => withAddedTables(database, symbols.processes));
    symbols.actors = linkActors(parsed, symbols);
    symbols.actors = [...symbols.actors, ...this.#findImplicitProducers().map(implicitProducer)];
    checkFormerNames(parsed, symbols);
    const variants = this.#linkVariants();
    this.#branchErrors.nameBranches();
    const scenario: Scenario = {
      id: parsed.id.value,
      hash: computeHash([...files, ...this.#branchSchemaFiles]),
      title: parsed.title ? toLocalText(parsed.title) : { en: parsed.id.value, ru: parsed.id.value },
      hasTitle: parsed.title !== undefined,
      ...(parsed.intro && { intro: toLocalText(parsed.intro) }),
      teaches: parsed.teaches ? toLocalText(parsed.teaches) : null,
      ...(parsed.survives && { survives: parsed.survives.map(({ value }) => value) }),
      databases,
      topics: symbols.topics,
      events: symbols.events,
      processes: markAbsentProcesses(symbols.processes, variants.branches, parsed),
      actors: symbols.actors,
      broker: symbols.broker,
      ...variants,
    };
    return parsed.challenge ? { ...scenario, challenge: linkChallenge(parsed.challenge, scenario, symbols) } : scenario;
  }

  #linkVariants(): Pick<Scenario, 'branches' | 'variants'> {
    const { variants } = this.expanded;
    if (variants.length === 0) return { branches: this.#linkBranches(this.parsed) };
    const programVariantNames = this.symbols.processes.flatMap((process) =>
      programOf(process).variants.map(({ name }) => name),
    );
    for (const { name } of variants.filter((variant) => programVariantNames.includes(variant.name.value))) {
      this.reader.report('duplicate-name', name.span, { what: 'variant', name: name.value });
    }
    this.symbols.scenarioVariants = [defaultVariantName, ...variants.map(({ name }) => name.value)];
    const defaultBranches = this.#linkBranches(this.parsed);
    const linkedVariants = variants.map(({ name, parsed }) => ({
      name: name.value,
      branches: this.#linkBranches(parsed),
    }));
    return {
      branches: defaultBranches.map((branch, index) => ({
        ...branch,
        byVariant: new Map(linkedVariants.map(({ name, branches }) => [name, branches[index] ?? branch])),
      })),
      variants: variants.map(({ name, replaces }) => ({ name: name.value, replaces })),
    };
  }

  #linkBranches(parsed: ParsedScenario): BranchSpec[] {
    if (!parsed.branches || parsed.branches.length === 0) return [this.#linkBranch(parsed, null, {})];
    return parsed.branches.flatMap(({ name, value }) => {
      // The branch itself counts as one step, so that empty branches are limited too.
      this.#stepCount += (parsed.steps?.length ?? 0) + (value.steps?.length ?? 0) + 1;
      if (this.#stepCount <= limits.steps)
        return [this.#branchErrors.record(name.value, value.span, () => this.#linkBranch(parsed, name.value, value))];
      this.reader.wrongValue(name.span, { is: 'at-most-steps', count: limits.steps });
      return [];
    });
  }

  #linkBranch(parsed: ParsedScenario, name: string | null, branch: Partial<ParsedBranch>): BranchSpec {
    const symbols = this.symbols.forBranch();
    const end = branch.end ?? parsed.end;
    const databases = branch.databases && this.#overrideSchemas(parsed, branch.databases, symbols);
    const topics = branch.topics && overrideTopics(parsed, branch.topics, symbols);
    if (branch.broker) symbols.broker = linkConfig('broker', mergeSettings(parsed.broker, branch.broker), this.reader);
    if (branch.processes) symbols.processes = overrideProcesses(parsed, branch.processes, symbols);
    if (branch.actors) symbols.actors = overrideActors(parsed, branch.actors, symbols);
    const { processes, actors } = symbols;
    const groups = overrideGroups(branch.groups ?? [], symbols);
    const invariants = this.#linkInvariants([...(parsed.invariants ?? []), ...(branch.invariants ?? [])], symbols);
    const waitsForWork = invariants.customInvariants.some(({ when }) => when === 'eventually');
    const recoveryMilliseconds = parsed.recovery?.value ?? (waitsForWork ? limits.recovery.milliseconds : null);
    const parsedSteps = [...(parsed.steps ?? []), ...(branch.steps ?? [])];
    const steps = new StepLinker(symbols).link(parsedSteps);
    const linkedEnd = end ? linkState(end, symbols) : emptyStateExpectation;
    return {
      name,
      title: branch.title ? toLocalText(branch.title) : null,
      ...(branch['always-shown']?.value && { isAlwaysShown: true }),
      ...(databases && { databases }),
      ...(topics && { topics }),
      ...(branch.broker && { broker: symbols.broker }),
      ...(branch.processes && { processes }),
      ...(branch.actors && { actors }),
      groups,
      ...(branch.groups && { declaredGroups: symbols.groups }),
      ...invariants,
      ...(recoveryMilliseconds !== null && { recoveryMilliseconds }),
      steps,
      ...(this.expanded.isExpanded ? { stepNodes: parsedSteps.map(({ node }) => node) } : {}),
      end: linkedEnd,
    };
  }

  /** Links the databases again with a branch's schemas. Also sets `symbols.databases`. */
  #overrideSchemas(
    parsed: ParsedScenario,
    overrides: NonNullable<ParsedBranch['databases']>,
    symbols: SymbolTable,
  ): readonly DatabaseSpec[] {
    const shared = parsed.databases ?? [];
    const names = shared.map(({ name }) => name.value);
    for (const { name } of overrides) if (!names.includes(name.value)) this.reader.unknownName('database', name, names);
    const merged = shared.map((entry) => {
      const override = overrides.find(({ name }) => name.value === entry.name.value);
      return override ? { ...override, value: { ...entry.value, ...override.value } } : entry;
    });
    const { databases, files } = linkDatabases({ ...parsed, databases: merged }, symbols, this.readFile);
    symbols.databases = symbols.databases.map((database) => withAddedTables(database, symbols.processes));
    this.#branchSchemaFiles.push(...files);
    return databases;
  }

  #linkEvent({ name, value }: NonNullable<ParsedScenario['events']>[number]): EventSpec | undefined {
    const { symbols, reader } = this;
    const topic = symbols.topic(value.topic);
    if (!topic) return reader.markBroken(name.value);
    const requireConstant = (payload: Payload, span: Span) => {
      const constant = constantPayload(payload);
      if (constant === undefined) reader.report('wrong-expression', span, { found: '${...}', why: 'event' });
      return constant ?? null;
    };
    const partitionText = value.partition ? requireConstant(value.partition.template, value.partition.span) : null;
    const partition =
      partitionText === null || !value.partition
        ? null
        : this.#linkEventPartition({ value: partitionText, span: value.partition.span }, topic.name);
    warnOfNonStringEventId(value.value, topic.name, symbols);
    const text = requireConstant(value.value.payload, value.value.span);
    return {
      name: name.value,
      topic: topic.name,
      partition,
      key: value.key ? requireConstant(value.key.template, value.key.span) : null,
      value: text,
      headers: (value.headers ?? []).flatMap(
        (header): Headers =>
          header.map((entry) => [entry.name.value, requireConstant(entry.value.template, entry.value.span)] as const),
      ),
      timestamp: value.timestamp ? Date.parse(value.timestamp.value) : null,
    };
  }

  /** Returns null after an error. If a step adds the partition, the step that sends the event checks it. */
  #linkEventPartition({ value: text, span }: Located<string>, topic: string): number | null {
    if (!unsignedInteger.test(text)) {
      this.reader.wrongValue(span, 'partition-number', text);
      return null;
    }
    const value = Number(text);
    return this.#addsPartition(topic, value) || this.symbols.checkPartition({ value, span }, topic) ? value : null;
  }

  #addsPartition(topic: string, partition: number): boolean {
    const { steps = [], branches = [] } = this.parsed;
    return [...steps, ...branches.flatMap(({ value }) => value.steps ?? [])].some(({ node }) => {
      const added = isMap(node) && node.get('add-partitions');
      return isMap(added) && added.get('topic') === topic && Number(added.get('partitions')) > partition;
    });
  }

  /** The names that produce or enqueue in some step but have no definition. */
  #findImplicitProducers(): string[] {
    const { expanded, symbols } = this;
    const allSteps: ParsedStep[] = [expanded, ...expanded.variants].flatMap(({ parsed }) => [
      ...(parsed.steps ?? []),
      ...(parsed.branches ?? []).flatMap(({ value }) => value.steps ?? []),
    ]);
    const names = allSteps.flatMap(({ action }) =>
      action?.kind === 'actor' && (action.word === 'produce' || action.word === 'enqueue') ? [action.key.value] : [],
    );
    return [...new Set(names)].filter(
      (name) =>
        !symbols.isParticipant(name) &&
        !symbols.hasInstances(name) &&
        !this.reader.isBroken(name) &&
        !(RESERVED_WORDS as readonly string[]).includes(name),
    );
  }

  /** Links a branch's invariants and sets `symbols.invariants`, the names that `violates` may use. */
  #linkInvariants(
    parsed: readonly ParsedInvariant[],
    symbols: SymbolTable,
  ): Pick<BranchSpec, 'invariants' | 'dataInvariants' | 'customInvariants'> {
    const { reader } = this;
    const diagnosticsBefore = reader.diagnostics.length;
    const invariants: InvariantName[] = [];
    const customInvariants: CustomInvariantSpec[] = [];
    const dataInvariants: DataInvariantSpec[] = [];
    const linkedNames = () => [...invariants, ...[...dataInvariants, ...customInvariants].map(({ name }) => name)];
    for (const item of parsed) {
      const isDataInvariant = !('sql' in item) && !('value' in item);
      if (isDataInvariant) {
        const spec = linkDataInvariant(item, linkedNames(), symbols);
        if (spec) dataInvariants.push(spec);
        continue;
      }
      const name = 'sql' in item ? item.name : item;
      if (linkedNames().includes(name.value)) {
        reader.report('duplicate-name', name.span, { what: 'invariant', name: name.value });
        continue;
      }
      if ('sql' in item) {
        const custom = this.#linkCustomInvariant(item, symbols);
        if (custom) customInvariants.push(custom);
        continue;
      }
      const builtIn = INVARIANTS.find((name) => name === item.value);
      if (builtIn) invariants.push(builtIn);
      else reader.unknownName('invariant', item, [...INVARIANTS, ...DATA_INVARIANTS]);
    }
    symbols.invariants = linkedNames();
    symbols.invariantsAreValid =
      reader.diagnostics.length === diagnosticsBefore && linkedNames().length >= parsed.length;
    return { invariants, dataInvariants, customInvariants };
  }

  #linkCustomInvariant(
    item: Extract<ParsedInvariant, { sql: unknown }>,
    symbols: SymbolTable,
  ): CustomInvariantSpec | undefined {
    const { reader } = this;
    const { name, sql, database, message, when } = item;
    if ((INVARIANTS as readonly string[]).includes(name.value)) {
      return reader.report('reserved-name', name.span, { name: name.value });
    }
    const { databases } = symbols;
    const qualifier = findNamedDatabase(
      sql.value,
      databases.map((candidate) => candidate.name),
    );
    const impliedDatabase = databases.length <= 1 ? databases[0] : findByName(databases, qualifier ?? '');
    const targetDatabase = database ? symbols.database(database) : impliedDatabase;
    if (!targetDatabase) {
      return database ? undefined : reader.report('missing-key', firstCharacterOf(item.span), { keys: ['database'] });
    }
    const statement = linkStatement(sql, [], reader, 'invariant');
    if (!statement) return undefined;
    if (!isQuery(sql.value)) return reader.wrongValue(sql.span, 'invariant-query', sql.value);
    if (statement.statement.parameters.length > 0) {
      return reader.report('wrong-expression', sql.span, { found: '${...}', why: 'invariant' });
    }
    return {
      name: name.value,
      line: reader.lineOf(name),
      database: targetDatabase.name,
      ...(qualifier && { scope: 'all-databases' }),
      sql: sql.value,
      message: toLocalText(message),
      ...(when && { when: when.value }),
    };
  }
}

/** An actor that only produces needs no definition. */
function implicitProducer(name: string): ActorSpec {
  return { name, sessions: {}, consumer: null, producer: {}, memory: {} };
}

import { createHash } from 'node:crypto';
import { compareStrings } from '../../common/base/compare.ts';
import { findOperation } from '../model/call-operation.ts';
import type { PeriodicRule } from '../model/periodic-rows.ts';
import type { State, Table } from '../model/state.ts';
import type { Input } from '../service-file/service.ts';
import { type Comparison, StateComparator } from './comparison.ts';
import { findUndeletedRows } from './deleted-rows.ts';
import { diagnose } from './diagnose.ts';
import type { Diagnosis, Difference, IgnoredItem, Question, Sink } from './difference.ts';
import { type Entry, type Leaf, rowEntry, sinkKey } from './entries.ts';
import { type Fact, normalizeFact } from './facts.ts';
import { KnownValues } from './known-values.ts';
import { asChangedDuplicate, mapIdsToFound, toDifference } from './mismatches.ts';
import { findReorderings } from './order.ts';
import { BaselineAnalysis, type Observations } from './roles/baseline-analysis.ts';
import { callSignature } from './roles/call-roles.ts';
import { duplicatesEntry, ignoreEntriesFor } from './roles/comparison-rules.ts';
import { isInputData } from './roles/input-data.ts';
import { isHeuristic, type Role, type RoleFilter } from './roles/role.ts';
import { Roles } from './roles/roles.ts';
import { scanTokens } from './scan.ts';
import { Seed } from './seed.ts';

export interface StateCheckerOptions extends Observations {
  readonly input: readonly Input[];
  /** The response bodies of the stubs. */
  readonly answers: readonly string[];
  readonly ignore: readonly string[];
  readonly compare: readonly string[];
  /** The rows that the states already omit. */
  readonly periodicRules?: readonly PeriodicRule[];
  /**
   * Returns Unix time in milliseconds. Used to distinguish a recent timestamp from an amount, and to detect that
   * midnight has passed.
   */
  readonly clock?: () => number;
}

/** If a service loads more rows than this at startup, fingerprints are computed relative to that state, for speed. */
const LARGE_TABLE = 1000;
const KINDS: readonly Sink['kind'][] = ['table', 'topic', 'stub'];
const compareSinks = (one: Sink, other: Sink): number =>
  KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind) || compareStrings(one.name, other.name);

/**
 * Checks whether a state matches the fault-free state, and classifies any difference. It compares twice: strictly,
 * using only evidence, and leniently, also using heuristics such as column names. A mismatch in both comparisons is a
 * difference. A mismatch in only the strict one is a question for the user.
 */
export class StateChecker {
  readonly roles: Roles;
  private readonly runs: StateCheckerOptions['runs'];
  private readonly input: readonly Input[];
  private readonly readTopics: readonly string[];
  private readonly seed: Seed;
  private readonly ignoredByKey = new Map<string, IgnoredItem>();
  /** The topics whose event order differs even between the baseline runs. */
  private unorderedTopics: ReadonlySet<string> | null = null;
  /**
   * The state that fingerprints are relative to: the seed or, before the baseline exists, the first state
   * fingerprinted.
   */
  private origin: Seed | null;
  private originVersion = 0;

  constructor(options: StateCheckerOptions) {
    const { runs, input, answers, clock = Date.now } = options;
    this.runs = runs;
    this.input = input;
    this.readTopics = options.readTopics;
    this.seed = new Seed(runs.flatMap((run) => run.slice(0, 1)));
    this.origin = runs.length > 0 ? this.seed : null;
    const knownValues = new KnownValues(input, answers, this.seed, clock());
    this.roles = new Roles(new BaselineAnalysis(options, this.seed, knownValues), options, clock);
    for (const { table, labels, parent } of options.periodicRules ?? []) {
      const columns = this.seed.tables.get(table)?.columns;
      const [label = parent && { column: parent.column, value: '…' }] = labels;
      const field = label ? `${columns?.[label.column]?.name}=${label.value}` : null;
      this.ignoredByKey.set(`${table} ${field}`, { sink: { kind: 'table', name: table }, field, why: 'background' });
    }
  }

  /** Returns the differences between two states, excluding those that {@link questions} reports. */
  compare(expected: State, found: State): Difference[] {
    return toDifferences(this.compareLeniently(expected, found), expected);
  }

  /**
   * For two states that {@link compare} considers equal, returns the differences that it ignored only because of a
   * heuristic.
   */
  questions(expected: State, found: State): Question[] {
    const { comparison, heuristicRoles } = this.compareStrictly(expected, found);
    if (comparison.mismatches.length === 0) return [];
    const questions = [...heuristicRoles.values()].map(({ entry, source, kind }): Question => {
      const withoutRole = this.comparator((role) => !isHeuristic(role) || role.entry !== entry).compare(
        expected,
        found,
      );
      const mismatches = withoutRole.mismatches.map((mismatch) =>
        asChangedDuplicate(
          mismatch,
          withoutRole.found,
          ({ leaf }) => `${mismatch.fact.entry.sink.name}.${leaf.field}` === entry,
        ),
      );
      return {
        entry,
        isByName: source === 'name',
        ...((kind === 'attempts' || kind === 'unrelated') && { bookkeeping: kind }),
        ...(kind === 'new-call' && { isNewCall: true }),
        differences: toDifferences({ ...withoutRole, mismatches }, expected),
      };
    });
    const answerableQuestions = questions.filter(({ differences }) => differences.length > 0);
    if (answerableQuestions.length > 0) return answerableQuestions;
    // Two roles hide the difference independently, so neither is the sole cause. Allowing copies hides the least.
    const differences = toDifferences(comparison, expected);
    const hidesAlone = ({ entry }: Role) =>
      this.comparator((role) => !isHeuristic(role) || role.entry === entry).compare(expected, found).mismatches
        .length === 0;
    const copiesRole = [...heuristicRoles.values()].find((role) => role.kind === 'once' && hidesAlone(role));
    if (copiesRole) return [{ entry: copiesRole.entry, isByName: false, differences }];
    // Ask about the sink itself, unless ignoring it would also hide the loss of an input's work.
    const holdsWork = (difference: Difference) =>
      difference.sink.kind === 'table'
        ? !this.lacksInputData([difference], [expected, found])
        : this.isTouched(difference.sink);
    const namesWork = differences.some((difference) => difference.kind !== 'changed' && holdsWork(difference));
    const entries = namesWork ? [...heuristicRoles.keys()] : new Set(differences.flatMap(ignoreEntriesFor));
    return [...entries].map((entry) => ({ entry, isByName: true, differences }));
  }

  /** For two otherwise equal states, returns the events that are out of order within their key. */
  reorderings(expected: State, found: State): Difference[] {
    const findBetween = (one: State, other: State) => {
      const comparison = this.compareLeniently(one, other);
      return findReorderings(comparison.expected, comparison.found, comparison.matching);
    };
    if (this.unorderedTopics === null) {
      const [first, second] = this.runs.map((run) => run.at(-1));
      const baselineReorderings = first && second ? findBetween(first, second) : [];
      this.unorderedTopics = new Set(baselineReorderings.map(({ sink }) => sink.name));
    }
    return findBetween(expected, found).filter(({ sink }) => !this.unorderedTopics?.has(sink.name));
  }

  /** Whether the tables are equal including their bookkeeping columns, so that no retry or lease can be pending. */
  hasSameRows(one: State, other: State): boolean {
    if (this.roles.unrelatedRows.existIn(one) !== this.roles.unrelatedRows.existIn(other)) return false;
    const tablesOf = (state: State): State => ({ ...state, records: [], calls: [] });
    // Work may be pending even in a queue that the user ignores.
    const queues = this.roles.tablesWithRole('inbox', 'outbox', 'queue');
    const isIgnoredQueue = ({ kind, entry }: Role) => kind === 'ignored' && queues.includes(entry);
    const comparator = this.comparator(
      (role) => !isIgnoredQueue(role) && role.kind !== 'bookkeeping' && role.kind !== 'stamp' && !isHeuristic(role),
    );
    return comparator.compare(tablesOf(one), tablesOf(other)).mismatches.length === 0;
  }

  /** Returns a hash of the state that does not depend on ignored values. */
  fingerprint(rawState: State): string {
    const comparator = new StateComparator(this.roles, this.seed, () => true);
    const state = comparator.selectRows(rawState);
    const isNewAndLarge = ({ name, rows }: Table) =>
      rows.length > LARGE_TABLE + 2 * (this.origin?.tables.get(name)?.rows.length ?? 0);
    if (this.origin === null || (this.runs.length === 0 && state.tables.some(isNewAndLarge))) {
      this.origin = new Seed([state]);
      this.originVersion++;
    }
    const counts = new Map<string, number>();
    const countEntries = (entries: readonly Entry[], step: number) => {
      const { facts, readOnlyCalls } = comparator.merge(comparator.toFacts(entries));
      for (const shape of facts.filter((fact) => !readOnlyCalls.has(fact)).map(normalizeFact))
        counts.set(shape, (counts.get(shape) ?? 0) + step);
    };
    countEntries(this.origin.entries(state, comparator.isCompared), 1);
    countEntries(this.origin.removed(state, comparator.isCompared), -1);
    const lines = [...counts].filter(([, count]) => count !== 0).map(([shape, count]) => `${count} ${shape}`);
    return createHash('sha256')
      .update(JSON.stringify([this.originVersion, lines.sort()]))
      .digest('hex');
  }

  /**
   * Classifies the difference. `before` is the checkpoint before the faulted input, from the same baseline run as
   * `expected`. Set `hasExtraInput` if `found` got an input that `expected` did not: extra rows and events are then no
   * sign of duplicated work.
   */
  diagnose(
    { before, expected, found }: { before: State; expected: State; found: State },
    { hasExtraInput = false } = {},
  ): Diagnosis {
    const run = this.runs.find((candidate) => candidate.includes(before));
    const nextCheckpoint = run?.[run.indexOf(before) + 1];
    const changesUpTo = (state: State) => this.compareLeniently(before, state).mismatches;
    const after = nextCheckpoint !== undefined && changesUpTo(nextCheckpoint).length > 0 ? nextCheckpoint : expected;
    const touchedSinks = changesUpTo(after).map(({ fact }) => fact.entry.sink);
    const entries = this.seed.entries(found, this.comparator(() => true).isCompared);
    // A failed request should have no effect. If it had a partial effect, compare with its full result to identify what
    // is missing.
    const reference = before === expected ? after : expected;
    const comparison = this.compareLeniently(reference, found);
    const mismatches = comparison.mismatches.filter(({ kind }) => !hasExtraInput || kind !== 'extra');
    return diagnose({
      ...comparison,
      mismatches,
      undeleted: findUndeletedRows(mismatches, () => [changesUpTo(reference), changesUpTo(found)]),
      input: this.input,
      readTopics: this.readTopics,
      roles: this.roles,
      entries,
      before,
      after,
      touchedSinks,
    });
  }

  /** Whether the input changes this table, topic or stub in the baseline. */
  isTouched(sink: Sink): boolean {
    const first = this.runs[0]?.[0];
    const last = this.runs[0]?.at(-1);
    const changes = first && last ? this.compareLeniently(first, last).mismatches : [];
    return changes.some(({ fact }) => sinkKey(fact.entry.sink) === sinkKey(sink));
  }

  /**
   * Returns `ignore` entries to suggest if the states differ only in fields that no input sets, or only in repeats of
   * operations that a header names. Their method is always POST, so it does not say whether a repeat is harmless.
   */
  suggestIgnoreEntries(expected: State, found: State): string[] {
    const comparison = this.compareLeniently(expected, found);
    const repeatedOperations = comparison.mismatches.flatMap((mismatch) => {
      const { entry } = mismatch.fact;
      const isRepeat = mismatch.kind === 'extra' && mismatch.isCopy;
      return isRepeat && entry.call && findOperation(entry.call) ? duplicatesEntry(callSignature(entry)) : [];
    });
    if (repeatedOperations.length === comparison.mismatches.length) return [...new Set(repeatedOperations)];
    const isUnset = comparison.mismatches.every(
      (mismatch) =>
        mismatch.kind === 'changed' &&
        mismatch.changes.every(
          ({ found: cell }) => cell && this.roles.fieldRole(mismatch.fact.entry, cell.leaf).kind === 'unset',
        ),
    );
    return isUnset ? [...new Set(toDifferences(comparison, expected).flatMap(ignoreEntriesFor))] : [];
  }

  /**
   * Whether only tables differ, no input updates them, and they hold no value from an input in these states. A row that
   * refers to another one counts as holding its values.
   */
  lacksInputData(differences: readonly Difference[], states: readonly State[]): boolean {
    const { observed } = this.roles.evidence;
    const names = new Set(differences.map(({ sink }) => sink.name));
    const { knownValues } = observed;
    const isInputTime = (text: string) =>
      scanTokens(text).some((token) => token.kind === 'time' && knownValues.hasInstant(token.instant));
    const isFromInput = (leaf: Leaf) =>
      leaf.text !== null &&
      (isInputData(knownValues, leaf) || Boolean(leaf.column?.references) || isInputTime(leaf.text));
    const holdsInputData = (table: Table) =>
      observed.isUpdated(table) || table.rows.some((row) => rowEntry(table, row).leaves.some(isFromInput));
    return (
      differences.every(({ sink }) => sink.kind === 'table') &&
      !states.some(({ tables }) => tables.some((table) => names.has(table.name) && holdsInputData(table)))
    );
  }

  /** Returns everything that comparisons so far have normalized or ignored based on evidence. */
  ignoredItems(): IgnoredItem[] {
    return [...this.ignoredByKey.values()].sort(
      (one, other) => compareSinks(one.sink, other.sink) || compareStrings(one.field ?? '', other.field ?? ''),
    );
  }

  /**
   * Compares using evidence only. Also returns the heuristic roles that were not applied, keyed by their `ignore`
   * entry.
   */
  private compareStrictly(expected: State, found: State) {
    const heuristicRoles = new Map<string, Role>();
    const comparator = this.comparator((role) => {
      if (isHeuristic(role)) heuristicRoles.set(role.entry, role);
      return !isHeuristic(role);
    });
    return { comparison: comparator.compare(expected, found), heuristicRoles };
  }

  private compareLeniently(expected: State, found: State): Comparison {
    const { unrelatedRows } = this.roles;
    const { comparison, heuristicRoles } = this.compareStrictly(
      unrelatedRows.removeFrom(expected),
      unrelatedRows.removeFrom(found),
    );
    if (comparison.mismatches.length === 0 || heuristicRoles.size === 0) return comparison;
    return this.comparator(() => true).compare(expected, found);
  }

  private comparator(isTrustedRole: RoleFilter): StateComparator {
    return new StateComparator(this.roles, this.seed, isTrustedRole, (item) => {
      this.ignoredByKey.set(`${sinkKey(item.sink)} ${item.field} ${item.why}`, item);
    });
  }
}

function toDifferences({ mismatches, matching, expected }: Comparison, state: State): Difference[] {
  if (mismatches.length === 0) return [];
  const counterparts = mapIdsToFound(matching);
  const sinkKeyOf = ({ entry }: Fact) => sinkKey(entry.sink);
  const facts = Map.groupBy(expected, sinkKeyOf);
  return [...Map.groupBy(mismatches, ({ fact }) => sinkKeyOf(fact))]
    .flatMap(([key, group]) => {
      const table = state.tables.find(({ name }) => key === `table ${name}`);
      const count = table?.rows.length ?? (facts.get(key) ?? []).reduce((sum, { copies }) => sum + copies, 0);
      const countKind = (kind: 'extra' | 'missing') => group.filter((mismatch) => mismatch.kind === kind).length;
      const surplus = countKind('extra') - countKind('missing');
      return group.map((mismatch) => toDifference(mismatch, { found: count + surplus, expected: count }, counterparts));
    })
    .sort((one, other) => compareSinks(one.sink, other.sink));
}

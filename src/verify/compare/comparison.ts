import { addTo } from '../../common/base/groups.ts';
import type { State, Table } from '../model/state.ts';
import { deletedRowFilter, findDeletedRows } from './deleted-rows.ts';
import type { IgnoredItem, Sink } from './difference.ts';
import { type MergedFacts, mergeDuplicates } from './duplicates.ts';
import { type Entry, fieldKey, type Leaf, type Pair } from './entries.ts';
import { type Cell, type Fact, idPart, normalizeFact, wildcardPart } from './facts.ts';
import { sortMaps } from './map-order.ts';
import { type Matching, matchFacts } from './matching.ts';
import { findMismatches, type Mismatch } from './mismatches.ts';
import { findUndoneCalls, type UndoneCalls } from './resources.ts';
import { type IgnoredKind, isHeuristic, isIgnoredRole, type Role, type RoleFilter } from './roles/role.ts';
import type { Roles } from './roles/roles.ts';
import type { Seed } from './seed.ts';
import { matchTimes } from './times.ts';

export interface Comparison {
  readonly expected: readonly Fact[];
  readonly found: readonly Fact[];
  readonly matching: Matching;
  readonly mismatches: readonly Mismatch[];
}

/** What is known about the found state, beyond the facts that are compared. */
interface FoundContext {
  readonly state: State;
  readonly entries: readonly Entry[];
  readonly readOnlyCalls: ReadonlySet<Fact>;
  readonly undoneCalls: UndoneCalls;
}

/** Identifies a row by its primary key. An entry without one is its own identity. */
function rowKey(entry: Entry): string | Entry {
  const key = entry.leaves.filter(({ column }) => column?.isKey && column.sequence === null).map(({ text }) => text);
  return key.length > 0 ? JSON.stringify([entry.sink.name, key]) : entry;
}

/**
 * Compares states, applying the roles that `isTrustedRole` accepts. Anything with another role is compared as business data.
 */
export class StateComparator {
  private readonly roles: Roles;
  private readonly seed: Seed;
  private readonly isTrustedRole: RoleFilter;
  /** Called for each table, topic, stub or field that is normalized or ignored based on evidence. */
  private readonly onIgnored: (item: IgnoredItem) => void;

  constructor(roles: Roles, seed: Seed, isTrustedRole: RoleFilter, onIgnored: (item: IgnoredItem) => void = () => {}) {
    this.roles = roles;
    this.seed = seed;
    this.isTrustedRole = isTrustedRole;
    this.onIgnored = onIgnored;
  }

  compare(expectedState: State, foundState: State): Comparison {
    const states = [expectedState, foundState].map((state) => this.selectRows(state));
    const entries = states.map((state) => this.seed.entries(state, this.isCompared, states));
    const factsByState = entries.map((stateEntries) => this.toFacts(stateEntries));
    const labelTime = matchTimes(
      factsByState.flatMap((facts, stateIndex) =>
        facts.flatMap(({ entry, cells }) =>
          cells.map(({ leaf, parts }) => ({
            field: fieldKey(entry, leaf),
            parts,
            period: (states[stateIndex] ?? foundState).period,
          })),
        ),
      ),
    );
    const withLabeledTimes = (cell: Cell) => ({ ...cell, parts: cell.parts.map(labelTime) });
    const [expectedFacts = [], foundFacts = []] = factsByState.map((facts) =>
      facts.map((fact) => ({ ...fact, cells: fact.cells.map(withLabeledTimes) })),
    );
    const undoneCalls = findUndoneCalls(expectedFacts, foundFacts);
    const expected = this.merge(expectedFacts);
    const found = this.merge(foundFacts.filter((fact) => !undoneCalls.certain.has(fact)));
    const [, foundEntries = []] = entries;
    const context = { state: foundState, entries: foundEntries, readOnlyCalls: found.readOnlyCalls, undoneCalls };
    const withoutOverwritten = ({ facts, overwrittenCalls }: MergedFacts) =>
      facts.filter((fact) => !overwrittenCalls.has(fact));
    const lastWrites = this.compareFacts(withoutOverwritten(expected), withoutOverwritten(found), context);
    const hasHistory = expected.overwrittenCalls.size + found.overwrittenCalls.size > 0;
    if (!hasHistory || !this.differsInResource(lastWrites)) return lastWrites;
    // Only the earlier calls show whether a resource is wrong because a call was lost, or because one was repeated.
    const allWrites = this.compareFacts(expected.facts, found.facts, context);
    return this.differsInResource(allWrites) ? allWrites : lastWrites;
  }

  private differsInResource({ mismatches }: Comparison): boolean {
    return mismatches.some(({ fact }) => fact.entry.call && this.roles.duplicatesRole(fact).kind === 'replacing');
  }

  private compareFacts(expected: readonly Fact[], found: readonly Fact[], context: FoundContext): Comparison {
    const matching = matchFacts(expected, found);
    // An inbox may record a duplicate by updating the row of the first delivery.
    const isDuplicateMarker = (entry: Entry) =>
      entry.table !== null &&
      this.roles.sinkRole(entry.sink, entry.table).kind === 'inbox' &&
      this.isIgnoredEntry(entry);
    const markedRowKeys = new Set(context.entries.filter(isDuplicateMarker).map(rowKey));
    // A deleted row may stand in for an expected one, but is never reported: the database does not hold it.
    const isDeleted = deletedRowFilter(context.state);
    const surplus = matching.extra.filter((fact) => !context.readOnlyCalls.has(fact) && !isDeleted(fact.entry));
    const extra = surplus.filter(
      ({ entry }) => !context.undoneCalls.ifUnmatched.has(entry) && !this.isStartupCall(entry),
    );
    const failedRows = extra.length > 0 ? this.groupFailedRows(found) : new Map<string, Role[]>();
    const isFailedAttempt = (fact: Fact) => {
      const role = failedRows.get(normalizeFact(fact))?.pop();
      return role !== undefined && this.isTrustedRole(role);
    };
    const mismatches = findMismatches({ ...matching, extra }, expected).filter((mismatch) => {
      const { kind, fact } = mismatch;
      if (kind === 'missing') return !markedRowKeys.has(rowKey(fact.entry));
      if (kind === 'extra') return !this.isRepeatedRejection(mismatch) && !isFailedAttempt(fact);
      return true;
    });
    return { expected, found, matching, mismatches };
  }

  private isStartupCall(entry: Entry): boolean {
    const role = this.roles.startupCallRole(entry);
    return role !== null && this.appliesRole(role, entry.sink, null, 'startup');
  }

  merge(facts: readonly Fact[]): MergedFacts {
    return mergeDuplicates(facts, this.roles, (role) => {
      if (role.kind === 'login' || role.kind === 'read')
        this.appliesRole(role, { kind: 'stub', name: role.entry.replace('copies of ', '') }, null, role.kind);
      return this.isTrustedRole(role);
    });
  }

  readonly isCompared = (table: Table): boolean => !this.isIgnoredSink({ kind: 'table', name: table.name }, table);

  toFacts(entries: readonly Entry[]): Fact[] {
    return entries.flatMap((entry) => {
      if (this.isIgnoredSink(entry.sink, entry.table) || this.isIgnoredEntry(entry)) return [];
      const isMap = (pair: Pair) => {
        const role = this.roles.mapRole(entry.sink, pair);
        return role !== null && this.isTrustedRole(role);
      };
      const cells = entry.leaves.flatMap((leaf) => this.toCell(entry, leaf) ?? []);
      return [{ entry, cells: sortMaps(cells, isMap), copies: 1 }];
    });
  }

  /** Returns the state with the rows that this comparison counts. */
  selectRows(state: State): State {
    return this.withCleanedRows(this.roles.unrelatedRows.removeFrom(state, this.isTrustedRole));
  }

  /**
   * Restores the outbox rows that the service deleted after publishing, so that cleanup does not count as a difference.
   */
  private withCleanedRows(state: State): State {
    if (state.deleted.length === 0) return state;
    const tables = state.tables.map((table) => {
      const rows = findDeletedRows(state, table);
      if (rows.length === 0 || !this.roles.isCleanedUp(table.name)) return table;
      this.onIgnored({ sink: { kind: 'table', name: table.name }, field: null, why: 'cleanup' });
      return { ...table, rows: [...table.rows, ...rows] };
    });
    return { ...state, tables };
  }

  /**
   * Groups failed rows by normalized content, because the matching may have paired a failed row instead of an equal
   * successful one.
   */
  private groupFailedRows(facts: readonly Fact[]): Map<string, Role[]> {
    const rows = new Map<string, Role[]>();
    for (const fact of facts) {
      const role = this.roles.failedRowRole(fact.entry);
      if (role) addTo(rows, normalizeFact(fact), role);
    }
    return rows;
  }

  private isRepeatedRejection({ fact, isCopy }: Extract<Mismatch, { kind: 'extra' }>): boolean {
    const role = isCopy ? this.roles.repeatedRejectionRole(fact.entry.sink) : null;
    return role !== null && this.isTrustedRole(role);
  }

  private toCell(entry: Entry, leaf: Leaf): Cell | null {
    const { sink } = entry;
    const role = this.roles.fieldRole(entry, leaf);
    if (isIgnoredRole(role) && this.appliesRole(role, sink, leaf.field, role.kind)) return null;
    const faultMark = isIgnoredRole(role) ? null : this.roles.faultMarkRole(entry, leaf);
    if (faultMark && this.isTrustedRole(faultMark)) return this.toCell(entry, faultMark.baselineValue);
    // A null counts as a missing field, so an object whose fields are all ignored equals null or an empty object.
    if (leaf.text === null || leaf.text === '{}') return null;
    if (role.kind === 'stamp' && this.appliesRole(role, sink, leaf.field, 'time'))
      return { leaf, parts: [wildcardPart(leaf.text)] };
    const parts = this.roles.splitValue(entry, leaf);
    if (role.kind === 'number-id' && parts.every(({ kind }) => kind === 'text') && this.isTrustedRole(role))
      return { leaf, parts: [idPart('sequence', leaf.text, `${fieldKey(entry, leaf)} ${leaf.text}`)] };
    for (const { kind } of parts) if (kind !== 'text') this.onIgnored({ sink, field: leaf.field, why: kind });
    // In a row, an offset only identifies the delivery that wrote it, so any value is accepted. In an event, it may be
    // the event id.
    return {
      leaf,
      parts: entry.table ? parts.map((part) => (part.kind === 'offset' ? wildcardPart(part.text) : part)) : parts,
    };
  }

  private isIgnoredSink(sink: Sink, table: Table | null): boolean {
    const role = this.roles.sinkRole(sink, table);
    return isIgnoredRole(role) && this.appliesRole(role, sink, null, role.kind);
  }

  private isIgnoredEntry(entry: Entry): boolean {
    const role = this.roles.entryRole(entry);
    return role !== null && this.appliesRole(role, entry.sink, null, role.kind);
  }

  /** Returns whether this comparison applies the role. If the role is based on evidence, also reports it as ignored. */
  private appliesRole(role: Role, sink: Sink, field: string | null, why: IgnoredItem['why'] | IgnoredKind): boolean {
    const isGuess = isHeuristic(role) || why === 'note' || why === 'attempts' || why === 'new-call';
    if (!isGuess) this.onIgnored({ sink, field, why });
    return this.isTrustedRole(role);
  }
}

import type { State, Table } from '../state.js';
import { type Merged, mergeCopies } from './copies.js';
import type { Place, SetAside } from './difference.js';
import { type Entry, fieldKey, type Leaf } from './entries.js';
import { type Cell, type Fact, renamed, shapeOf, varying } from './facts.js';
import { addTo } from './groups.js';
import { type Matching, match } from './matching.js';
import { type Mismatch, mismatchesOf } from './mismatches.js';
import { isAdvice, isLeftOut, type Role, type Trust } from './roles/role.js';
import type { Roles } from './roles/roles.js';
import type { Seed } from './seed.js';
import { matchTimes } from './times.js';

export interface Comparison {
  readonly expected: readonly Fact[];
  readonly found: readonly Fact[];
  readonly matching: Matching;
  readonly mismatches: readonly Mismatch[];
}

/** Identifies a row by its primary key. An entry without one is its own identity. */
function rowKey(entry: Entry): string | Entry {
  const key = entry.leaves.filter(({ column }) => column?.isKey && column.sequence === null).map(({ text }) => text);
  return key.length > 0 ? JSON.stringify([entry.place.name, key]) : entry;
}

/**
 * Compares states, applying the roles that `trusts` accepts. Anything with another role is compared as business data.
 */
export class Comparer {
  constructor(
    private readonly roles: Roles,
    private readonly seed: Seed,
    private readonly trusts: Trust,
    /** Called for each place or field that is normalized or ignored based on evidence. */
    private readonly note: (setAside: SetAside) => void = () => {},
  ) {}

  compare(expectedState: State, foundState: State): Comparison {
    const states = [expectedState, foundState].map((state) => this.withCleanedRows(state));
    const entries = states.map((state) => this.seed.entries(state, states, this.isCompared));
    const sides = entries.map((each) => this.factsOf(each));
    const matched = matchTimes(
      sides.flatMap((facts, side) =>
        facts.flatMap(({ entry, cells }) =>
          cells.map(({ leaf, parts }) => ({
            field: fieldKey(entry, leaf),
            parts,
            period: (states[side] ?? foundState).period,
          })),
        ),
      ),
    );
    const timed = (cell: Cell) => ({ ...cell, parts: cell.parts.map(matched) });
    const [ours, theirs] = sides.map((facts) =>
      this.merge(facts.map((fact) => ({ ...fact, cells: fact.cells.map(timed) }))),
    );
    const [expected = [], found = []] = [ours?.facts, theirs?.facts];
    const matching = match(expected, found);
    // An inbox may record a duplicate by updating the row of the first delivery.
    const isNote = (entry: Entry) =>
      entry.table !== null &&
      this.roles.ofPlace(entry.place, entry.table).kind === 'inbox' &&
      this.isLeftOutEntry(entry);
    const noted = new Set(entries[1]?.filter(isNote).map(rowKey));
    const extra = matching.extra.filter((fact) => !theirs?.harmless.has(fact));
    const failed = extra.length > 0 ? this.failedRowsOf(found) : new Map<string, Role[]>();
    const isFailedAttempt = (fact: Fact) => {
      const role = failed.get(shapeOf(fact))?.pop();
      return role !== undefined && this.trusts(role);
    };
    const mismatches = mismatchesOf({ ...matching, extra }, expected).filter(({ kind, fact }) =>
      kind === 'missing' ? !noted.has(rowKey(fact.entry)) : kind !== 'extra' || !isFailedAttempt(fact),
    );
    return { expected, found, matching, mismatches };
  }

  merge(facts: readonly Fact[]): Merged {
    return mergeCopies(facts, this.roles, (role) => {
      if (role.kind === 'login' || role.kind === 'read')
        this.follows(role, { kind: 'stub', name: role.entry.replace('copies of ', '') }, null, role.kind);
      return this.trusts(role);
    });
  }

  readonly isCompared = (table: Table): boolean => !this.isLeftOutPlace({ kind: 'table', name: table.name }, table);

  factsOf(entries: readonly Entry[]): Fact[] {
    return entries.flatMap((entry) => {
      if (this.isLeftOutPlace(entry.place, entry.table) || this.isLeftOutEntry(entry)) return [];
      return [{ entry, cells: entry.leaves.flatMap((leaf) => this.cellOf(entry, leaf) ?? []), copies: 1 }];
    });
  }

  /**
   * Restores the outbox rows that the service deleted after publishing, so that cleanup does not count as a difference.
   */
  withCleanedRows(state: State): State {
    if (state.deleted.length === 0) return state;
    const tables = state.tables.map((table) => {
      const rows = state.deleted.flatMap((each) => (each.table === table.name ? [each.row] : []));
      if (rows.length === 0 || !this.roles.isCleanedUp(table.name)) return table;
      this.note({ place: { kind: 'table', name: table.name }, field: null, why: 'cleanup' });
      return { ...table, rows: [...table.rows, ...rows] };
    });
    return { ...state, tables };
  }

  /**
   * Groups failed rows by normalized content, because the matching may have paired a failed row instead of an equal
   * successful one.
   */
  private failedRowsOf(facts: readonly Fact[]): Map<string, Role[]> {
    const rows = new Map<string, Role[]>();
    for (const fact of facts) {
      const role = this.roles.ofFailedRow(fact.entry);
      if (role) addTo(rows, shapeOf(fact), role);
    }
    return rows;
  }

  private cellOf(entry: Entry, leaf: Leaf): Cell | null {
    const { place } = entry;
    const role = this.roles.ofField(entry, leaf);
    if (isLeftOut(role) && this.follows(role, place, leaf.field, role.kind)) return null;
    const mark = isLeftOut(role) ? null : this.roles.ofMark(entry, leaf);
    if (mark && this.trusts(mark)) return this.cellOf(entry, mark.clean);
    // A null counts as a missing field, so an object whose fields are all ignored equals null or an empty object.
    if (leaf.text === null || leaf.text === '{}') return null;
    if (role.kind === 'stamp' && this.follows(role, place, leaf.field, 'time'))
      return { leaf, parts: [varying(leaf.text)] };
    const parts = this.roles.partsOf(entry, leaf);
    if (role.kind === 'number-id' && parts.every(({ kind }) => kind === 'text') && this.trusts(role))
      return { leaf, parts: [renamed('sequence', leaf.text, `${fieldKey(entry, leaf)} ${leaf.text}`)] };
    for (const { kind } of parts) if (kind !== 'text') this.note({ place, field: leaf.field, why: kind });
    // In a row, an offset only identifies the delivery that wrote it, so any value is accepted. In an event, it may be
    // the event id.
    return {
      leaf,
      parts: entry.table ? parts.map((part) => (part.kind === 'offset' ? varying(part.text) : part)) : parts,
    };
  }

  private isLeftOutPlace(place: Place, table: Table | null): boolean {
    const role = this.roles.ofPlace(place, table);
    return isLeftOut(role) && this.follows(role, place, null, role.kind);
  }

  private isLeftOutEntry(entry: Entry): boolean {
    const role = this.roles.ofEntry(entry);
    return role !== null && this.follows(role, entry.place, null, role.kind);
  }

  private follows(role: Role, place: Place, field: string | null, why: SetAside['why'] | 'note'): boolean {
    if (!isAdvice(role) && why !== 'note') this.note({ place, field, why });
    return this.trusts(role);
  }
}

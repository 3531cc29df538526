import type { State, Table } from '../model/state.ts';
import { callEntry, type Entry, type Row, recordEntry, rowEntry } from './entries.ts';
import { mayBeIdempotencyKey } from './roles/libraries.ts';

/** How many rows `diffRows` looks ahead for a match before it treats a row as moved or new. */
const LOOKAHEAD = 8;

/** How a table differs from the seed. `removed` maps each serialized row to its count. */
interface Delta {
  readonly added: readonly Row[];
  readonly removed: ReadonlyMap<string, number>;
}

const serializeRow = (row: Row): string => JSON.stringify(row);
const isSameRow = (one: Row, other: Row | undefined): boolean =>
  one.length === other?.length && one.every((value, index) => value === other[index]);

/** The rows that every run starts with. An unchanged row costs one comparison, and is never parsed. */
export class Seed {
  readonly tables = new Map<string, Table>();
  private readonly deltas = new WeakMap<Table, Delta>();
  private readonly columns = new Map<string, ReadonlySet<string | null>>();

  constructor(starts: readonly State[]) {
    const [first, ...others] = starts;
    for (const table of first?.tables ?? []) {
      let rows = table.rows;
      for (const other of others) {
        const otherRows = other.tables.find(({ name }) => name === table.name)?.rows ?? [];
        const varyingRows = new Set(diffRows(otherRows, rows).added);
        rows = rows.filter((row) => !varyingRows.has(row));
      }
      this.tables.set(table.name, { ...table, rows });
    }
  }

  values(table: string, column: string): ReadonlySet<string | null> {
    const key = `${table} ${column}`;
    let values = this.columns.get(key);
    if (values === undefined) {
      const seed = this.tables.get(table);
      const index = seed?.columns.findIndex(({ name }) => name === column) ?? -1;
      values = new Set(seed?.rows.map((row) => row[index] ?? null));
      this.columns.set(key, values);
    }
    return values;
  }

  /** Returns the entries in `state`, excluding seed rows that are unchanged both there and in all of `others`. */
  entries(state: State, isWanted: (table: Table) => boolean, others: readonly State[] = []): Entry[] {
    const rows = state.tables.filter(isWanted).flatMap((table) => {
      const tableDelta = this.delta(table);
      const removedElsewhere = new Map<string, number>();
      for (const other of others) {
        const otherTable = other.tables.find(({ name }) => name === table.name) ?? { ...table, rows: [] };
        for (const [text, count] of this.delta(otherTable).removed) {
          removedElsewhere.set(text, Math.max(count, removedElsewhere.get(text) ?? 0));
        }
      }
      const keptRows = [...removedElsewhere].flatMap(([text, count]) =>
        Array.from({ length: count - (tableDelta.removed.get(text) ?? 0) }, (): Row => JSON.parse(text)),
      );
      return [...keptRows, ...tableDelta.added].map((row) => rowEntry(table, row));
    });
    return [
      ...rows,
      ...state.records.map(recordEntry),
      ...state.calls.map((call) => callEntry(call, mayBeIdempotencyKey)),
    ];
  }

  /** The seed rows that `state` has changed or deleted. */
  removed(state: State, isWanted: (table: Table) => boolean): Entry[] {
    return state.tables
      .filter(isWanted)
      .flatMap((table) =>
        [...this.delta(table).removed].flatMap(([text, count]) =>
          Array.from({ length: count }, () => rowEntry(table, JSON.parse(text))),
        ),
      );
  }

  private delta(table: Table): Delta {
    let delta = this.deltas.get(table);
    if (delta === undefined) {
      delta = diffRows(this.tables.get(table.name)?.rows ?? [], table.rows);
      this.deltas.set(table, delta);
    }
    return delta;
  }
}

/** The difference between two lists of rows. They are usually in the same order, so one pass matches most rows. */
export function diffRows(old: readonly Row[], rows: readonly Row[]): Delta {
  const removed = new Map<string, number>();
  const markRemoved = (row: Row) => removed.set(serializeRow(row), (removed.get(serializeRow(row)) ?? 0) + 1);
  const unmatched: Row[] = [];
  let oldIndex = 0;
  for (const row of rows) {
    let skipped = 0;
    while (skipped < LOOKAHEAD && !isSameRow(row, old[oldIndex + skipped])) skipped++;
    if (skipped === LOOKAHEAD) unmatched.push(row);
    else {
      if (skipped > 0) old.slice(oldIndex, oldIndex + skipped).forEach(markRemoved);
      oldIndex += skipped + 1;
    }
  }
  old.slice(oldIndex).forEach(markRemoved);
  const added = unmatched.filter((row) => {
    const text = serializeRow(row);
    const count = removed.get(text) ?? 0;
    if (count > 1) removed.set(text, count - 1);
    else removed.delete(text);
    return count === 0;
  });
  return { added, removed };
}

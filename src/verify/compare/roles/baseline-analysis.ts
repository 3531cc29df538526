import { addTo } from '../../../common/base/groups.ts';
import type { RowChange } from '../../../common/model/sql.ts';
import { splitTable } from '../../model/database-names.ts';
import type { Shift, State, Table } from '../../model/state.ts';
import type { Sink } from '../difference.ts';
import { type Entry, fieldKey, type Leaf, type Row, rowEntry, sinkKey } from '../entries.ts';
import type { KnownValues } from '../known-values.ts';
import { diffRows, type Seed } from '../seed.ts';

type Commit = readonly RowChange[];

/** Below this, two measured durations are often equal by chance. */
const LARGE_NUMBER = 30;

/** The data that the servers recorded during the baseline runs. */
export interface Observations {
  /** The checkpoints of each baseline run; index 0 is before the first input. Empty until the baseline has run. */
  readonly runs: readonly (readonly State[])[];
  /** A baseline run whose sequences and offsets start higher than in the first run. It may be the second of `runs`. */
  readonly shifted: { readonly run: readonly State[]; readonly shift: Shift } | null;
  /** The commits of the first run, from its first input on. */
  readonly commits: readonly Commit[];
  /**
   * For each of `commits`, the last offset fetched before it, by topic and partition. Set only with several databases.
   */
  readonly fetchedBefore?: readonly ReadonlyMap<string, number>[];
  /** For each of `commits`, the number of produce requests before it. */
  readonly producedBefore?: readonly number[];
  /** The tables that the service writes at startup or while idle. `idleCommits` has the commits made while idle. */
  readonly background: readonly string[];
  readonly idleCommits: readonly Commit[];
  /** The tables that the idle service polls, and the topics that it reads. */
  readonly polled: readonly string[];
  readonly readTopics: readonly string[];
}

/** A row inserted by an input in the first run. */
export interface NewRow {
  readonly first: Entry;
  /** The latest version of the row. For a deleted row, the one before the deletion. */
  last: Entry;
  /** The commit that inserted the row, if it was captured. */
  readonly commit?: Commit;
  /** The other tables written by that commit. */
  readonly insertedWith: readonly string[];
  /** Whether a later commit updated or deleted the row. */
  isMarked: boolean;
  isDeleted: boolean;
  /** Whether a produce followed the insert, and then a commit that wrote only this table marked the row. */
  isMarkedAfterProduce?: boolean;
}

/** Indexes the baseline observations for role inference. */
export class BaselineAnalysis {
  readonly observations: Observations;
  readonly seed: Seed;
  readonly knownValues: KnownValues;
  /** For each run, every version of each row that is not in the seed, and the records and calls. */
  readonly entries: readonly (readonly Entry[])[];
  /** The tables at the end of the first run. */
  readonly tables: readonly Table[];
  readonly newRows = new Map<string, NewRow[]>();
  /** The tables, topics and stubs that the input changes. */
  readonly writtenSinks = new Set<string>();
  /** For each field, the amounts by which inputs have changed it in existing rows. NaN if the value is not a number. */
  readonly deltas = new Map<string, number[]>();
  private readonly values = new Map<string, Leaf[]>();
  private readonly intermediateValues = new Set<string>();

  constructor(observations: Observations, seed: Seed, knownValues: KnownValues) {
    this.observations = observations;
    this.seed = seed;
    this.knownValues = knownValues;
    const [first = []] = observations.runs;
    this.entries = observations.runs.map((run) => distinctEntries(run, seed));
    this.tables = first.at(-1)?.tables ?? [];
    for (const entry of this.entries.flat()) {
      if (entry.table === null) this.writtenSinks.add(sinkKey(entry.sink));
      for (const leaf of entry.leaves) addTo(this.values, fieldKey(entry, leaf), leaf);
    }
    for (const run of observations.runs) {
      for (const [input, stateAfter] of run.slice(1).entries()) {
        const stateBefore = run[input];
        for (const table of stateAfter.tables) this.learnDeltas(stateBefore, table, input);
      }
    }
    this.indexCommits();
    for (const table of this.tables) this.addUnseenRows(table, first[0]);
  }

  /** Strips the database prefix, which says nothing about a table's role. */
  unqualifiedName({ kind, name }: Sink): string {
    return kind === 'table' && this.observations.fetchedBefore ? splitTable(name).table : name;
  }

  /** The values of this field at the checkpoints of all runs. */
  fieldValues(entry: Entry, leaf: Leaf): readonly Leaf[] {
    return this.values.get(fieldKey(entry, leaf)) ?? [];
  }

  /** Whether the field has numbers that differ from row to row, and are too large to be the same in every run by chance. */
  isComputed(entry: Entry, leaf: Leaf): boolean {
    const leavesByNumber = Map.groupBy(this.fieldValues(entry, leaf), ({ text }) => Number(text));
    const isSameInEveryRun = [...leavesByNumber.values()].every(({ length }) => length % this.entries.length === 0);
    return (
      isSameInEveryRun &&
      leavesByNumber.size > 1 &&
      [...leavesByNumber.keys()].some((number) => Math.abs(number) >= LARGE_NUMBER)
    );
  }

  /** Whether a row had this value before an update. For example, an order is `new` before it is `paid`. */
  isIntermediateValue(entry: Entry, leaf: Leaf): boolean {
    return this.intermediateValues.has(`${fieldKey(entry, leaf)} ${leaf.text}`);
  }

  /** Whether any input updates a pre-existing row of the table. */
  isUpdated({ name, columns }: Table): boolean {
    return columns.some((column) => this.deltas.has(`table ${name} ${column.name}`));
  }

  private learnDeltas(before: State | undefined, table: Table, input: number): void {
    const { added, removed } = diffRows(before?.tables.find(({ name }) => name === table.name)?.rows ?? [], table.rows);
    if (added.length > 0 || removed.size > 0) this.writtenSinks.add(`table ${table.name}`);
    // Skip a repeated input: an inbox may count its deliveries.
    if (this.knownValues.messages[input]?.isRepeat) return;
    const oldRows = Map.groupBy(
      [...removed.keys()].map((text): Row => JSON.parse(text)),
      (row) => rowKey(table, row),
    );
    for (const row of added) {
      let old = oldRows.get(rowKey(table, row))?.[0];
      if (table.rows.length === 1) old ??= singleRow(oldRows, table);
      if (old === undefined) continue;
      const oldTexts = new Map(rowEntry(table, old).leaves.map(({ path, text }) => [path, text]));
      const entry = rowEntry(table, row);
      for (const leaf of entry.leaves) {
        const oldText = oldTexts.get(leaf.path);
        if (oldText === leaf.text) continue;
        const delta = Number(leaf.text ?? Number.NaN) - Number(oldText ?? 0);
        addTo(this.deltas, fieldKey(entry, leaf), delta);
      }
    }
  }

  private indexCommits(): void {
    const newRowsByContent = new Map<string, NewRow>();
    const { commits, producedBefore = [] } = this.observations;
    const produceCounts = new Map<Commit | undefined, number | undefined>(
      commits.map((commit, index) => [commit, producedBefore[index]]),
    );
    for (const commit of commits) {
      const tableNames = [...new Set(commit.map(({ table }) => table))];
      for (const { table: name, before, after } of commit) {
        const table = this.tables.find((candidate) => candidate.name === name);
        if (!table || !(before || after)) continue;
        this.writtenSinks.add(`table ${name}`);
        const last = rowEntry(table, after ?? before ?? []);
        let newRow = before ? newRowsByContent.get(JSON.stringify([name, before])) : undefined;
        if (!before) {
          const insertedWith = tableNames.filter((otherName) => otherName !== name);
          newRow = { first: last, last, commit, insertedWith, isMarked: false, isDeleted: false };
          addTo(this.newRows, name, newRow);
        } else {
          const old = rowEntry(table, before);
          for (const leaf of old.leaves) this.intermediateValues.add(`${fieldKey(old, leaf)} ${leaf.text}`);
        }
        if (!newRow) continue;
        Object.assign(newRow, { last, isMarked: newRow.commit !== commit, isDeleted: after === null });
        const hasProducedSinceInsert = produceCounts.get(commit) !== produceCounts.get(newRow.commit);
        newRow.isMarkedAfterProduce ||= tableNames.length === 1 && hasProducedSinceInsert;
        newRowsByContent.set(JSON.stringify([name, after]), newRow);
      }
    }
  }

  /** Adds the rows missing from the captured commits: very long rows, and rows in a table that a function created. */
  private addUnseenRows(table: Table, start: State | undefined): void {
    if (this.newRows.has(table.name)) return;
    const old = start?.tables.find(({ name }) => name === table.name)?.rows ?? [];
    const { added, removed } = diffRows(old, table.rows);
    if (removed.size > 0) return;
    for (const row of added) {
      const first = rowEntry(table, row);
      addTo(this.newRows, table.name, { first, last: first, insertedWith: [], isMarked: false, isDeleted: false });
    }
  }
}

/** Returns the primary key, or the first column if the table has none. */
function rowKey({ columns }: Table, row: Row): string {
  return JSON.stringify(columns.some(({ isKey }) => isKey) ? row.filter((_, index) => columns[index]?.isKey) : row[0]);
}

/** Returns the only old row of a table without a primary key. A single row can be matched without one. */
function singleRow(oldRows: ReadonlyMap<string, Row[]>, { columns }: Table): Row | undefined {
  return oldRows.size === 1 && !columns.some(({ isKey }) => isKey) ? [...oldRows.values()][0]?.[0] : undefined;
}

/**
 * Returns a run's entries without duplicates. A relay may publish an event twice in just one baseline run, and the runs
 * must still be comparable.
 */
export function distinctEntries(run: readonly State[], seed: Seed): Entry[] {
  const entries = new Map<unknown, Entry>();
  for (const state of run) {
    // Records and calls accumulate, so the last checkpoint has them all.
    const checkpoint = state === run.at(-1) ? state : { ...state, records: [], calls: [] };
    for (const entry of seed.entries(checkpoint, () => true))
      entries.set(entry.call ?? JSON.stringify([entry.sink, entry.item]), entry);
  }
  return [...entries.values()];
}

import type { RowChange } from '../../../common/model/sql.ts';
import type { Table } from '../../model/state.ts';
import type { Entry } from '../entries.ts';
import type { BaselineAnalysis } from './baseline-analysis.ts';

type Commit = readonly RowChange[];

export function changedColumns({ before, after }: RowChange): number[] {
  return before && after ? after.flatMap((value, index) => (value === before[index] ? [] : index)) : [];
}

/**
 * Separates background writes, which the service also makes while idle, from writes caused by the input. One table may
 * have both.
 */
export class BackgroundWrites {
  private readonly observed: BaselineAnalysis;
  /** The row changes from commits that resemble no background commit. */
  private readonly inputChanges: readonly RowChange[];
  private readonly idleChanges: readonly RowChange[];

  constructor(observed: BaselineAnalysis) {
    this.observed = observed;
    const { commits, idleCommits } = observed.observations;
    const commitSignature = (commit: Commit) =>
      JSON.stringify([...new Set(commit.map((row) => `${row.table} ${row.kind} ${changedColumns(row)}`))].sort());
    const idleSignatures = new Set(idleCommits.map(commitSignature));
    const idleDeltas = new Set(idleCommits.flat().flatMap(columnDeltas));
    const addsInputAmount = (row: RowChange) =>
      columnDeltas(row).some((step) => !idleDeltas.has(step) && observed.knownValues.isInput(step));
    this.inputChanges = commits
      .filter((commit) => !idleSignatures.has(commitSignature(commit)) || commit.some(addsInputAmount))
      .flat();
    this.idleChanges = idleCommits.flat();
  }

  /** Whether the table receives only background writes. */
  hasTable({ name }: Table): boolean {
    const { observations, entries } = this.observed;
    if (!observations.background.includes(name) || this.inputChanges.some(({ table }) => table === name)) return false;
    return !entries.flat().some((entry) => entry.table?.name === name && this.holdsInput(entry));
  }

  hasColumn({ name, columns }: Table, column: string): boolean {
    const index = columns.findIndex((candidate) => candidate.name === column);
    const changesColumn = (row: RowChange) => row.table === name && changedColumns(row).includes(index);
    return (
      this.observed.observations.background.includes(name) &&
      this.idleChanges.some(changesColumn) &&
      !this.inputChanges.some(changesColumn)
    );
  }

  /** Whether the row resembles those inserted in the background, in a table that the input also writes. */
  hasRow(entry: Entry): boolean {
    const { name } = entry.sink;
    if (!this.observed.observations.background.includes(name) || this.holdsInput(entry)) return false;
    // Values with digits, such as counters and times, differ from one background row to the next.
    const hasDigit = (text: string | null | undefined) => /\d/.test(text ?? '');
    const isSimilarChange = ({ table, kind, after }: RowChange) =>
      table === name &&
      kind === 'insert' &&
      entry.item.every(([, text], index) => text === after?.[index] || (hasDigit(text) && hasDigit(after?.[index])));
    return this.idleChanges.some(isSimilarChange) && !this.inputChanges.some(isSimilarChange);
  }

  /**
   * Whether the entry contains an input value. Only strings count, because a counter may equal an input number by
   * chance.
   */
  private holdsInput({ leaves }: Entry): boolean {
    return leaves.some(
      (leaf) => leaf.type === 'text' && /\D/.test(leaf.text ?? '') && this.observed.knownValues.isFromInput(leaf),
    );
  }
}

function columnDeltas(row: RowChange): string[] {
  return changedColumns(row).map((index) => String(Math.abs(Number(row.after?.[index]) - Number(row.before?.[index]))));
}

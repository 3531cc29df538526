import type { RowChange } from '../../../common/model/sql.js';
import type { Table } from '../../state.js';
import type { Entry } from '../entries.js';
import type { Observed } from './observed.js';

type Commit = readonly RowChange[];

function changedColumns({ before, after }: RowChange): number[] {
  return before && after ? after.flatMap((value, at) => (value === before[at] ? [] : at)) : [];
}

/**
 * Separates background writes, which the service also makes while idle, from writes caused by the input. One table may
 * have both.
 */
export class Background {
  /** The row changes from commits that resemble no background commit. */
  private readonly work: readonly RowChange[];
  private readonly idle: readonly RowChange[];

  constructor(private readonly observed: Observed) {
    const { commits, idleCommits } = observed.seen;
    const shapeOf = (commit: Commit) =>
      JSON.stringify([...new Set(commit.map((row) => `${row.table} ${row.kind} ${changedColumns(row)}`))].sort());
    const shapes = new Set(idleCommits.map(shapeOf));
    const idleSteps = new Set(idleCommits.flat().flatMap(stepsOf));
    const addsInput = (row: RowChange) =>
      stepsOf(row).some((step) => !idleSteps.has(step) && observed.given.isInput(step));
    this.work = commits.filter((commit) => !shapes.has(shapeOf(commit)) || commit.some(addsInput)).flat();
    this.idle = idleCommits.flat();
  }

  /** Whether the table receives only background writes. */
  hasTable({ name }: Table): boolean {
    const { seen, entries } = this.observed;
    if (!seen.background.includes(name) || this.work.some(({ table }) => table === name)) return false;
    return !entries.flat().some((entry) => entry.table?.name === name && this.holdsInput(entry));
  }

  hasColumn({ name, columns }: Table, column: string): boolean {
    const at = columns.findIndex((each) => each.name === column);
    const changes = (row: RowChange) => row.table === name && changedColumns(row).includes(at);
    return this.observed.seen.background.includes(name) && this.idle.some(changes) && !this.work.some(changes);
  }

  /** Whether the row resembles those inserted in the background, in a table that the input also writes. */
  hasRow(entry: Entry): boolean {
    const { name } = entry.place;
    if (!this.observed.seen.background.includes(name) || this.holdsInput(entry)) return false;
    const isLike = ({ table, kind, after }: RowChange) =>
      table === name &&
      kind === 'insert' &&
      entry.item.every(
        ([, text], at) => text === after?.[at] || (/\d/.test(text ?? '') && /\d/.test(after?.[at] ?? '')),
      );
    return this.idle.some(isLike) && !this.work.some(isLike);
  }

  /**
   * Whether the entry contains an input value. Only strings count, because a counter may equal an input number by
   * chance.
   */
  private holdsInput({ leaves }: Entry): boolean {
    return leaves.some(
      (leaf) => leaf.type === 'text' && /\D/.test(leaf.text ?? '') && this.observed.given.isFromInput(leaf),
    );
  }
}

function stepsOf(row: RowChange): string[] {
  return changedColumns(row).map((at) => String(Math.abs(Number(row.after?.[at]) - Number(row.before?.[at]))));
}

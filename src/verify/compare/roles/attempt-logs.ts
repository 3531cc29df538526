// Detects the tables in which a job queue logs its attempts. A correct retry adds rows to them.

import type { Table } from '../../model/state.ts';
import type { Sink } from '../difference.ts';
import { type Entry, isWholeColumn, type Leaf } from '../entries.ts';
import { isTrivialValue } from '../known-values.ts';
import type { BaselineAnalysis, NewRow } from './baseline-analysis.ts';
import { isInputData } from './input-data.ts';
import type { MessageTables } from './message-tables.ts';
import { isInputLink, type MessageIndex } from './messages.ts';
import { isIdName } from './names.ts';

interface LogEvidence {
  readonly observed: BaselineAnalysis;
  readonly messages: MessageIndex;
  readonly messageTables: MessageTables;
  sinksWith(link: string): Sink[];
}

export class AttemptLogs {
  private readonly evidence: LogEvidence;
  readonly tables: readonly string[];
  readonly jobTables: readonly string[];

  constructor(evidence: LogEvidence) {
    this.evidence = evidence;
    const { tables } = evidence.observed;
    this.jobTables = tables.flatMap(({ name }) => (this.holdsJobs(name) ? name : []));
    this.tables = tables.flatMap((table) =>
      this.jobTables.some((jobs) => this.isLogOf(jobs, table)) ? table.name : [],
    );
  }

  /** Whether a row in a table that the baseline never writes only logs a job's attempt, or sums up an attempt log. */
  hasLateRow(row: Entry): boolean {
    const { observed } = this.evidence;
    const targets = row.leaves.flatMap(({ column }) => column?.references?.table ?? []);
    // A count may equal an input number by chance.
    const isInput = (leaf: Leaf) =>
      leaf.type === 'number'
        ? !leaf.column?.sequence && observed.knownValues.isInputAs(leaf.name, leaf.text ?? '')
        : isInputData(observed.knownValues, leaf);
    if (!row.table || observed.writtenSinks.has(`table ${row.sink.name}`) || row.leaves.some(isInput)) return false;
    if (targets.length > 0) return targets.every((name) => this.jobTables.includes(name));
    return this.isLogSummary(row);
  }

  /** Whether the row has only counts, times and the log's own values, like the number of attempts for each task name. */
  private isLogSummary({ leaves }: Entry): boolean {
    const logLeaves = this.tables.flatMap((name) => this.rowsOf(name)).flatMap(({ first }) => first.leaves);
    const isInLog = ({ name, text }: Leaf) => logLeaves.some((leaf) => leaf.name === name && leaf.text === text);
    const isTime = ({ type, column }: Leaf) => type === 'time' || /^(?:timestamp|date$)/.test(column?.type ?? '');
    const fitsSummary = (leaf: Leaf) => {
      if (leaf.type === 'number') return !isIdName(leaf.name) || Boolean(leaf.column?.sequence);
      // A text that the log does not have may refer to a business row, even in a column that is named as in the log.
      const mayBeNew = leaf.text === null || leaf.type === 'word' || isTime(leaf);
      return mayBeNew ? logLeaves.some(({ name }) => name === leaf.name) : isInLog(leaf);
    };
    // Unrelated rows often share a number, a flag or a time, so only a name ties the row to the log.
    const isName = (leaf: Leaf) => leaf.type !== 'number' && !isTime(leaf) && !isTrivialValue(leaf.text);
    return leaves.every(fitsSummary) && leaves.some((leaf) => isName(leaf) && isInLog(leaf));
  }

  private rowsOf(table: string): readonly NewRow[] {
    return this.evidence.observed.newRows.get(table) ?? [];
  }

  /** A table of orders with a status is a queue too, but a row that refers to it is business data. */
  private holdsJobs(table: string): boolean {
    const { observed, messageTables } = this.evidence;
    const isInput = (leaf: Leaf) => isInputData(observed.knownValues, leaf);
    const isJob = ({ first, isMarked, isDeleted }: NewRow) => {
      const isPayloadOnly =
        messageTables.tables.get(table)?.holdsOnlyMessages || !first.leaves.filter(isWholeColumn).some(isInput);
      const hasBusinessRow = observed.tables.some(({ name }) => name !== table && this.hasInput(name));
      return isMarked && (isDeleted || (isPayloadOnly && hasBusinessRow));
    };
    return this.rowsOf(table).length > 0 && this.rowsOf(table).every(isJob);
  }

  private isLogOf(jobs: string, table: Table): boolean {
    const { observed, messages } = this.evidence;
    const rows = this.rowsOf(table.name);
    const isClaimOrRelease = ({ commit }: NewRow) =>
      commit?.some((change) => change.table === jobs && change.kind !== 'insert');
    const isWrittenWithJob = ({ insertedWith }: NewRow) => insertedWith.includes(jobs);
    // Otherwise the row is all that the job does.
    const hasOtherWork =
      messages.sent.length > 0 ||
      observed.observations.commits.some(
        (commit) =>
          !commit.some((change) => change.table === jobs && change.kind === 'insert') &&
          commit.some((change) => ![jobs, table.name, ...observed.observations.background].includes(change.table)),
      );
    if (!hasOtherWork || !rows.some(isClaimOrRelease) || !rows.every(isWrittenWithJob)) return false;
    return rows.every(({ last }) => last.leaves.every((leaf) => !this.isBusinessValue(last, leaf, jobs)));
  }

  private isBusinessValue(row: Entry, leaf: Leaf, jobs: string): boolean {
    const { observed, messages } = this.evidence;
    const ownTables = [jobs, row.sink.name, ...observed.observations.background];
    const target = leaf.column?.references?.table;
    if (target) return !ownTables.includes(target) || isInputData(observed.knownValues, leaf);
    const links = messages.leafLinks(row, leaf);
    if (links.length === 0) return leaf.type === 'number' && observed.isComputed(row, leaf);
    const jobKeys = this.rowsOf(jobs).flatMap(({ first }) => [
      ...messages.entryLinks(
        first,
        first.leaves.filter(({ column }) => column?.isKey && !column.references),
      ),
    ]);
    return links.some((link) => {
      const otherSinks = this.evidence
        .sinksWith(link)
        .filter(({ kind, name }) => kind !== 'table' || !ownTables.includes(name));
      // Events, calls and the queue's other tables may carry the id of a job.
      if (jobKeys.includes(link))
        return isInputLink(link) || otherSinks.some(({ kind, name }) => kind === 'table' && this.hasInput(name));
      return isInputLink(link) || otherSinks.length > 0;
    });
  }

  private hasInput(table: string): boolean {
    return this.rowsOf(table).some(({ first }) =>
      first.leaves.some((leaf) => isInputData(this.evidence.observed.knownValues, leaf)),
    );
  }
}

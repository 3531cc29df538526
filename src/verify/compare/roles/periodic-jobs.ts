// Tells the rows of a periodic job from those of real jobs in the same tables, using a run without any input.

import type { Row } from '../../../common/model/sql.ts';
import { type Commit, findInputCommits } from '../../baseline/input-commits.ts';
import { type BaselineRun, extractCommits } from '../../model/checkpoint.ts';
import { hasLabels, PeriodicRows, type PeriodicRule, rowVersions } from '../../model/periodic-rows.ts';
import type { Table } from '../../model/state.ts';
import { type Leaf, rowEntry } from '../entries.ts';
import { isTrivialValue, type KnownValues } from '../known-values.ts';
import { changedColumns } from './background.ts';
import { isIdName } from './names.ts';

type ObservedRun = Pick<BaselineRun, 'checkpoints' | 'commits' | 'end'>;

interface LabelEvidence {
  readonly idleCommits: readonly Commit[];
  /** For each baseline run, the commits that can be traced to an input. */
  readonly inputRuns: readonly (readonly Commit[])[];
  /** All commits of the baseline runs, including those of periodic jobs. */
  readonly baselineCommits: readonly Commit[];
  readonly knownValues: KnownValues;
}

const changesIn = (commits: readonly Commit[], table: string) =>
  commits.flat().filter((change) => change.table === table);
const insertedRows = (commits: readonly Commit[], table: string): Row[] =>
  changesIn(commits, table).flatMap(({ kind, after }) => (kind === 'insert' && after ? [after] : []));

/** Whether a table that the inputs insert into also gets rows at startup, or rows that cannot be traced to an input. */
export function mayHavePeriodicJobs(runs: readonly ObservedRun[], knownValues: KnownValues): boolean {
  const initialRows = ({ checkpoints }: ObservedRun, table: string) =>
    JSON.stringify(checkpoints[0]?.state.tables.find(({ name }) => name === table)?.rows);
  return runs.some(({ checkpoints, commits, end }) => {
    const earlyCommits = extractCommits(checkpoints[0]?.sideEffects ?? []);
    const inputCommits = findInputCommits(commits, end.tables, knownValues, earlyCommits);
    return end.tables.some(({ name }) => {
      const tracedCount = insertedRows(inputCommits, name).length;
      const hasUntracedRows = insertedRows([...earlyCommits, ...commits], name).length > tracedCount;
      return tracedCount > 0 && (hasUntracedRows || new Set(runs.map((run) => initialRows(run, name))).size > 1);
    });
  });
}

/** `idleCommits` are all commits of a run that got no input. Returns no rules unless a table is shared. */
export function learnPeriodicRules(
  idleCommits: readonly Commit[],
  runs: readonly Pick<ObservedRun, 'commits' | 'end'>[],
  knownValues: KnownValues,
): PeriodicRule[] {
  const tables = runs[0]?.end.tables ?? [];
  const inputRuns = runs.map(({ commits }) => findInputCommits(commits, tables, knownValues, idleCommits));
  const sharedTables = tables.filter(({ name }) => insertedRows(inputRuns.flat(), name).length > 0);
  const evidence = { idleCommits, inputRuns, baselineCommits: runs.flatMap(({ commits }) => commits), knownValues };
  const candidates = sharedTables.flatMap((table) => findLabelRules(table, evidence));
  const isChild = ({ name, columns }: Table) =>
    columns.some(({ references }) => candidates.some(({ table }) => table === references?.table && table !== name));
  const labelledTables = tables.filter(
    (table) => candidates.some((rule) => rule.table === table.name) && !isChild(table),
  );
  const labelRules = candidates.filter((rule) => labelledTables.some(({ name }) => name === rule.table));
  const childRules = sharedTables
    .filter((table) => !labelledTables.includes(table))
    .flatMap((table) => labelledTables.flatMap((parent) => findChildRules(table, parent, idleCommits)));
  const rules = [...labelRules, ...childRules];
  // A scheduler may note each tick in a table of its own.
  const periodicRows = new PeriodicRows(rules);
  const jobCommits = idleCommits.filter((commit) => periodicRows.filterCommit(commit)?.length !== commit.length);
  const otherCommits = runs.flatMap(({ commits }) => {
    const runRows = new PeriodicRows(rules);
    return commits.filter((commit) => runRows.filterCommit(commit)?.length === commit.length);
  });
  const ownTables = tables.filter(
    ({ name }) =>
      changesIn(jobCommits, name).length > 0 && changesIn([...otherCommits, ...inputRuns.flat()], name).length === 0,
  );
  return [...rules, ...ownTables.map(({ name }) => ({ table: name, labels: [] }))];
}

/** A label is a text that never changes, and that no row of an input has in that column. */
function findLabelRules(table: Table, evidence: LabelEvidence): PeriodicRule[] {
  const { name, columns } = table;
  const { idleCommits, inputRuns } = evidence;
  const idleRows = insertedRows(idleCommits, name);
  const inputRows = inputRuns.map((commits) => insertedRows(commits, name));
  const mutableColumns = new Set(changesIn([...idleCommits, ...inputRuns.flat()], name).flatMap(changedColumns));
  const isLabel = (value: string, column: number) => {
    const hasValue = (row: Row) => row[column] === value;
    const isText = /^(?:text|varchar|bpchar|enum)$/.test(columns[column]?.type ?? '');
    const isFixed = isText && !mutableColumns.has(column) && isConstant(value, column, table, evidence);
    return isFixed && !inputRows.every((rows) => rows.some(hasValue));
  };
  const hasInputText = createInputTextTest(table, mutableColumns, evidence);
  const rules = idleRows.map((row) => ({
    table: name,
    labels: row.flatMap((value, column) => (value !== null && isLabel(value, column) ? { column, value } : [])),
    hasInputText,
  }));
  return [...new Map(rules.map((rule) => [JSON.stringify(rule), rule])).values()].filter((rule) => {
    const writesRow = (commit: Commit) =>
      changesIn([commit], name)
        .flatMap(rowVersions)
        .some((row) => hasLabels(row, rule));
    // Seed data is written only once. In one run, a worker may happen to claim a periodic job along with a real one.
    const isBusinessRow =
      idleCommits.filter(writesRow).length < 2 || inputRuns.every((commits) => commits.some(writesRow));
    return rule.labels.length > 0 && !isBusinessRow;
  });
}

/**
 * Whether later jobs will have the value too. A generated id, a counter or a time would not match them, and nearly
 * always has a digit. A name such as `sweep_v2` has one too, so a value with a digit counts if it is seen to repeat.
 */
function isConstant(value: string, column: number, { name, columns }: Table, evidence: LabelEvidence): boolean {
  if (!/\d/.test(value)) return true;
  const hasValue = (row: Row) => row[column] === value;
  const insertsValue = (commit: Commit) => insertedRows([commit], name).some(hasValue);
  // The id of a process repeats too, but only within one run.
  if (evidence.idleCommits.filter(insertsValue).length > 1 && evidence.baselineCommits.some(insertsValue)) return true;
  // The baseline may end before a slow timer fires.
  const idleRows = insertedRows(evidence.idleCommits, name);
  return idleRows.length > 1 && idleRows.every(hasValue) && !isIdName(columns[column]?.name ?? '');
}

/**
 * Labels do not cover every column, so a real job may have them all. Its input data gives it away. A number does not
 * count, because a counter may equal an input by chance. Nor does a later update, in which a job may list what it swept.
 */
function createInputTextTest(table: Table, mutableColumns: ReadonlySet<number>, evidence: LabelEvidence) {
  const leavesOf = (row: Row) => rowEntry(table, row).leaves;
  const valueKey = ({ field, text }: Leaf) => `${field}=${text}`;
  const idleValues = new Set(insertedRows(evidence.idleCommits, table.name).flatMap(leavesOf).map(valueKey));
  const fixedColumns = table.columns.filter((_, index) => !mutableColumns.has(index));
  const isInputText = (leaf: Leaf) => {
    const isText = leaf.type === 'text' && Number.isNaN(Number(leaf.text)) && !isTrivialValue(leaf.text);
    const isFixed = fixedColumns.some((column) => column === leaf.column);
    return isText && isFixed && evidence.knownValues.isFromInput(leaf) && !idleValues.has(valueKey(leaf));
  };
  return (row: Row) => leavesOf(row).some(isInputText);
}

/** Finds the columns that hold a job's key, according to the schema or in every row that the idle service inserts. */
function findChildRules({ name, columns }: Table, parent: Table, idleCommits: readonly Commit[]): PeriodicRule[] {
  const key = parent.columns.findLastIndex(({ isKey }) => isKey);
  const jobKeys = new Set(insertedRows(idleCommits, parent.name).map((row) => row[key]));
  const rows = insertedRows(idleCommits, name);
  return columns.flatMap(({ name: columnName, references, sequence }, column) => {
    const mayRefer = references ? references.table === parent.name : sequence === null && isIdName(columnName);
    const holdsKey = mayRefer && rows.length > 0 && rows.every((row) => jobKeys.has(row[column]));
    return holdsKey ? { table: name, labels: [], parent: { column, table: parent.name, key } } : [];
  });
}

import type { RowChange } from '../../common/model/sql.ts';
import { type Leaf, rowEntry } from '../compare/entries.ts';
import { isTrivialValue, type KnownValues } from '../compare/known-values.ts';
import { changedColumns } from '../compare/roles/background.ts';
import type { BaselineAnalysis } from '../compare/roles/baseline-analysis.ts';
import { isInputData } from '../compare/roles/input-data.ts';
import { type BaselineRun, extractCommits } from '../model/checkpoint.ts';
import { rowVersions } from '../model/periodic-rows.ts';
import { sideEffectKey, toCommitEffect } from '../model/side-effect.ts';
import type { Table } from '../model/state.ts';
import { primaryKeyText } from './input-changes.ts';

export type Commit = readonly RowChange[];

/**
 * Returns the commits that can be traced to an input: they write its data, or change a row that such a commit inserted.
 * A value that `idleCommits` also write to the same field, such as a retry limit, equals an input only by chance.
 */
export function findInputCommits(
  commits: readonly Commit[],
  tables: readonly Table[],
  knownValues: KnownValues,
  idleCommits: readonly Commit[] = [],
): Commit[] {
  const versionsOf = (change: RowChange) =>
    tables.flatMap((table) => (table.name === change.table ? rowVersions(change).map((row) => ({ table, row })) : []));
  const leavesOf = (change: RowChange) => versionsOf(change).flatMap(({ table, row }) => rowEntry(table, row).leaves);
  const keysOf = (change: RowChange) =>
    versionsOf(change).map(({ table, row }) => `${table.name} ${primaryKeyText(table, row)}`);
  const valueKey = ({ field, text }: Leaf) => `${field}=${text}`;
  const idleValues = new Set(idleCommits.flat().flatMap(leavesOf).map(valueKey));
  const insertedKeys = new Set<string>();
  const addsInputAmount = (change: RowChange) =>
    changedColumns(change).some((index) => {
      const delta = String(
        Math.abs(Number(change.after?.[index] ?? Number.NaN) - Number(change.before?.[index] ?? Number.NaN)),
      );
      return !isTrivialValue(delta) && knownValues.isInput(delta);
    });
  const isTraced = (change: RowChange) =>
    leavesOf(change).some((leaf) => isInputData(knownValues, leaf) && !idleValues.has(valueKey(leaf))) ||
    addsInputAmount(change) ||
    (change.kind !== 'insert' && keysOf(change).some((key) => insertedKeys.has(key)));
  const inputCommits: Commit[] = [];
  for (const commit of commits) {
    if (!commit.some(isTraced)) continue;
    inputCommits.push(commit);
    for (const key of commit.filter(({ kind }) => kind === 'insert').flatMap(keysOf)) insertedKeys.add(key);
  }
  return inputCommits;
}

/** Returns the side effect keys of the commits that inputs cause, and that the idle service never makes. */
export function findInputCommitKeys({ checkpoints }: BaselineRun, observed: BaselineAnalysis): string[] {
  const { observations, tables, knownValues } = observed;
  const keyOf = (commit: Commit) => sideEffectKey(toCommitEffect(commit));
  const idleKeys = new Set(
    [...extractCommits(checkpoints[0]?.sideEffects ?? []), ...observations.idleCommits].map(keyOf),
  );
  return findInputCommits(observations.commits, tables, knownValues)
    .map(keyOf)
    .filter((key) => !idleKeys.has(key));
}

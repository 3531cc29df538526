// Looks up the row of a mismatch in the baseline's checkpoints.

import type { State } from '../model/state.ts';
import { type Entry, rowEntry } from './entries.ts';
import type { Mismatch } from './mismatches.ts';

/**
 * Finds the same row in another checkpoint of the same run. If the table has no primary key, the first column is used.
 */
export function findRow(state: State, entry: Entry): Entry | undefined {
  const table = state.tables.find(({ name }) => name === entry.sink.name);
  if (table === undefined) return undefined;
  const keys = table.columns.flatMap(({ isKey }, index) => (isKey ? [index] : []));
  const keyIndexes = keys.length > 0 ? keys : [0];
  const values = entry.item.map(([, value]) => value);
  const isSame = (row: readonly (string | null)[]) => keyIndexes.every((index) => row[index] === values[index]);
  const row = table.rows.length === 1 && keys.length === 0 ? table.rows[0] : table.rows.find(isSame);
  return row && rowEntry(table, row);
}

/** Whether a changed row still has the values that it had before the input. */
export function isUnchangedRow(mismatch: Mismatch, before: State): boolean {
  if (mismatch.kind !== 'changed' || mismatch.fact.entry.table === null) return false;
  const rowBefore = findRow(before, mismatch.expected.entry);
  const oldText = (path: string) => rowBefore?.leaves.find((leaf) => leaf.path === path)?.text;
  return mismatch.changes.every(({ path, found }) => (found?.leaf.text ?? null) === oldText(path));
}

import type { Baseline } from '../../baseline/baseline.ts';
import type { Difference } from '../../compare/difference.ts';
import { rowEntry, sinkKey } from '../../compare/entries.ts';
import type { State } from '../../model/state.ts';

/**
 * Returns the differences in which the state is as an earlier input left it, although the last of `inputs` changed
 * that. A consumer that rightly skips the outdated event lacks the earlier input's work instead.
 */
export function findStaleDifferences(baseline: Baseline, inputs: readonly number[], found: State): Difference[] {
  const { checker, runs, mayShift } = baseline;
  const checkpoints = inputs.flatMap((input) => runs[0].checkpoints[input + 1] ?? []);
  const earlier = checkpoints.at(-2)?.state;
  const final = checkpoints.at(-1)?.state;
  if (!final) return [];
  const laterChanges = earlier ? checker.compare(final, earlier) : [];
  const earlierDifferences = earlier ? checker.compare(earlier, found) : [];
  const writtenRows = checkpoints.flatMap(({ sideEffects }) => sideEffects.flatMap(({ rows }) => rows));
  // Only a shifted baseline run reveals the columns that hold an offset, which is lower in another partition.
  const offsets = mayShift ? [] : found.records.map(({ offset }) => String(offset));
  const wasWritten = (name: string, field: string, value: string | null) => {
    const table = final.tables.find((candidate) => candidate.name === name);
    const leaves = writtenRows.flatMap((row) =>
      table && row.table === name && row.after ? rowEntry(table, row.after).leaves : [],
    );
    return leaves.some(({ path, text }) => path === field && text === value) && !offsets.includes(value ?? '');
  };
  return checker.compare(final, found).filter((difference) => {
    const { sink } = difference;
    const has = (differences: readonly Difference[], kind: Difference['kind']) =>
      differences.some((other) => other.kind === kind && sinkKey(other.sink) === sinkKey(sink));
    if (checker.roles.holdsOnlyMessages(sink)) return false;
    if (difference.kind === 'changed' && sink.kind === 'table')
      return difference.fields.some(({ field, found: value }) => wasWritten(sink.name, field, value));
    const isAsEarlier = earlierDifferences.every((other) => sinkKey(other.sink) !== sinkKey(sink));
    return isAsEarlier && has(laterChanges, difference.kind);
  });
}

// Recognizes a job that a worker marked as failed, in a business table that is also its queue.

import { isUnchangedRow } from './checkpoint-rows.ts';
import type { DiagnosisInput } from './diagnosis-input.ts';
import { type Entry, sinkKey } from './entries.ts';
import type { Mismatch } from './mismatches.ts';
import { isFailureStatus } from './roles/dead-letters.ts';

/**
 * Returns the failed jobs, unless another row of their table differs too. A job with a visible effect is left out as
 * well: a payment that is charged but marked as failed is wrong, not parked.
 */
export function findFailedJobs(evidence: DiagnosisInput): Entry[] {
  const rowsByTable = Map.groupBy(evidence.mismatches, ({ fact }) => sinkKey(fact.entry.sink));
  return [...rowsByTable.values()]
    .filter((rows) => rows.every((row) => isFailedJob(row, evidence)))
    .flatMap((rows) => rows.map(({ fact }) => fact.entry))
    .filter((job) => !hasEffect(job, evidence));
}

/** A job's row holds a whole message, and the service polls its table and finishes the row in a later commit. */
function isFailedJob(mismatch: Mismatch, { roles }: DiagnosisInput): boolean {
  const { observed, messages } = roles.evidence;
  const { entry } = mismatch.fact;
  if (mismatch.kind !== 'changed' || !entry.table || !observed.observations.polled.includes(entry.sink.name))
    return false;
  const isFinishedLater = observed.newRows.get(entry.sink.name)?.some(({ isMarked }) => isMarked) ?? false;
  const hasFailed = mismatch.changes.some(
    ({ found }) => found !== undefined && isFailureStatus(found.leaf, observed.fieldValues(entry, found.leaf)),
  );
  return isFinishedLater && hasFailed && messages.containsWholeMessage(entry.leaves);
}

/** Whether a row, event or call that follows the job's insert in the baseline exists, even with other values. */
function hasEffect({ sink }: Entry, { mismatches, touchedSinks, roles, before }: DiagnosisInput): boolean {
  const newRows = roles.evidence.observed.newRows.get(sink.name) ?? [];
  const insertedTables = [sink.name, ...newRows.flatMap(({ insertedWith }) => insertedWith)];
  const laterSinks = touchedSinks.filter(({ kind, name }) => kind !== 'table' || !insertedTables.includes(name));
  const undone = Map.groupBy(
    mismatches.filter((mismatch) => mismatch.kind === 'missing' || isUnchangedRow(mismatch, before)),
    ({ fact }) => sinkKey(fact.entry.sink),
  );
  return [...Map.groupBy(laterSinks, sinkKey)].some(([key, writes]) => (undone.get(key)?.length ?? 0) < writes.length);
}

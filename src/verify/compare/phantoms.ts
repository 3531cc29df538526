// Recognizes a phantom event: one that was published for data that was never stored.

import { findRow, isUnchangedRow } from './checkpoint-rows.ts';
import { type DiagnosisInput, isOutbox, isRow, MAX_CHANGED_ROWS, sinkOf } from './diagnosis-input.ts';
import type { Diagnosis } from './difference.ts';
import { type Entry, sinkKey } from './entries.ts';
import { type Cell, cellIds, type Fact } from './facts.ts';
import type { Mismatch } from './mismatches.ts';

interface PhantomEvidence {
  readonly evidence: DiagnosisInput;
  readonly refersToMissingRow: boolean;
  /** What the counts of rows and events suggest; null if something more specific explains the difference. */
  readonly byCounts: Diagnosis | null;
  /** Whether a write of the faulted input is missing. */
  readonly lacksNewRow: boolean;
  readonly extra: readonly Mismatch[];
}

/** Any one sign is enough. Each says itself which other diagnoses it overrules, so their order does not matter. */
const signs: Readonly<Record<string, (facts: PhantomEvidence) => boolean>> = {
  refersToMissingRow: ({ refersToMissingRow }) => refersToMissingRow,
  publishedWithoutWrites: ({ evidence, byCounts }) => byCounts !== null && isPublishedWithoutWrites(evidence),
  publishedWithoutOutbox: ({ evidence, byCounts, lacksNewRow }) =>
    byCounts?.name === 'lost' &&
    lacksNewRow &&
    evidence.touchedSinks.some(({ kind }) => kind === 'topic') &&
    !evidence.touchedSinks.some((sink) => isOutbox(sink, evidence)) &&
    evidence.mismatches.every((mismatch) => isRow(mismatch) || mismatch.kind === 'changed'),
  publishedForNoInput: ({ evidence, byCounts, extra }) =>
    byCounts?.name === 'different' &&
    evidence.touchedSinks.length === 0 &&
    !evidence.mismatches.some(isRow) &&
    extra.length > 0 &&
    extra.every(({ fact }) => fact.entry.call === null),
};

export function findPhantom(facts: PhantomEvidence): Diagnosis | null {
  if (Object.values(signs).some((shows) => shows(facts))) return { name: 'half-done', event: 'phantom' };
  // The outbox row may be the only write that was committed.
  const { evidence, byCounts } = facts;
  const touchedSinks = evidence.touchedSinks.filter(
    (sink) => !isOutbox(sink, evidence) || !evidence.roles.holdsOnlyMessages(sink),
  );
  const isFromOutbox = byCounts?.name === 'lost' && isPublishedWithoutWrites({ ...evidence, touchedSinks });
  return isFromOutbox ? { name: 'half-done', event: 'phantom', isFromOutbox } : null;
}

/**
 * Whether one of the input's events was published although none of its writes committed. An event that the service
 * consumes itself does not count, because the writes may be meant to follow it.
 */
function isPublishedWithoutWrites(evidence: DiagnosisInput): boolean {
  const { mismatches, undeleted, touchedSinks, before, after, readTopics } = evidence;
  const isUndone = (mismatch: Mismatch) => {
    if (mismatch.kind === 'missing') return findRow(after, mismatch.fact.entry) !== undefined;
    return undeleted.has(mismatch) || isUnchangedRow(mismatch, before);
  };
  const undoneRowsBySink = Map.groupBy(mismatches.filter(isRow).slice(0, MAX_CHANGED_ROWS).filter(isUndone), sinkOf);
  const mismatchesBySink = Map.groupBy(mismatches, sinkOf);
  const writes = touchedSinks.filter(({ kind }) => kind === 'table');
  const events = touchedSinks.filter(({ kind, name }) => kind === 'topic' && !readTopics.includes(name));
  const areAllWritesUndone = [...Map.groupBy(writes, sinkKey)].every(
    ([table, tableWrites]) => (undoneRowsBySink.get(table)?.length ?? 0) >= tableWrites.length,
  );
  const isAnyEventPublished = [...Map.groupBy(events, sinkKey)].some(
    ([topic, topicEvents]) => (mismatchesBySink.get(topic)?.length ?? 0) < topicEvents.length,
  );
  return writes.length > 0 && areAllWritesUndone && isAnyEventPublished;
}

/**
 * Returns a predicate for phantom events. A phantom refers to a missing row, in a field that refers to stored rows in
 * the baseline.
 */
export function phantomEventFilter(evidence: DiagnosisInput): (mismatch: Mismatch) => boolean {
  const { expected, found } = evidence;
  const storedIds = (facts: readonly Fact[]) =>
    new Set(
      facts.flatMap(({ entry, cells }) =>
        entry.table === null || evidence.roles.holdsOnlyMessages(entry.sink) ? [] : cells.flatMap(cellIds),
      ),
    );
  const expectedStoredIds = storedIds(expected);
  const foundStoredIds = storedIds(found);
  const referenceFields = new Set(
    expected.flatMap(({ entry, cells }) =>
      cells
        .filter((cell) => cellIds(cell).some((id) => expectedStoredIds.has(id)))
        .map(({ leaf }) => `${sinkKey(entry.sink)} ${leaf.field}`),
    ),
  );
  const refersToMissingRow = (entry: Entry, cell: Cell) => {
    if (!referenceFields.has(`${sinkKey(entry.sink)} ${cell.leaf.field}`)) return false;
    const ids = cellIds(cell);
    return ids.length > 0 && !ids.some((id) => foundStoredIds.has(id));
  };
  return ({ fact: { entry, cells } }) =>
    entry.sink.kind === 'topic' && cells.some((cell) => refersToMissingRow(entry, cell));
}

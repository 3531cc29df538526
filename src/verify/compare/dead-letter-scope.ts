// A dead letter excuses only its own work. This file finds missing work that belongs to another record.

import type { DiagnosisInput } from './diagnosis-input.ts';
import { type Entry, fieldKey, type Leaf, listEntries, sinkKey, splitName } from './entries.ts';
import { isTrivialValue } from './known-values.ts';
import { mapIdsToFound, textInFound } from './mismatches.ts';

/** One id field of the records in a topic, with the records that have each id. */
type RecordsById = ReadonlyMap<string, readonly (readonly Leaf[])[]>;

/** A row, event or call of the expected state, with the generated ids of the found state. */
interface Work {
  readonly entry: Entry;
  readonly isMissing: boolean;
}

/** Equal numbers are often a coincidence, so a number is an id only together with the name of its field. */
function toId({ name, text, column }: Leaf): string | null {
  if (!text || column?.sequence) return null;
  return Number.isNaN(Number(text)) ? text : `${splitName(name).join('')}=${text}`;
}

const idsIn = ({ leaves }: Entry): string[] => leaves.flatMap((leaf) => toId(leaf) ?? []);

/**
 * Whether a record that the service neither dead-lettered nor still stores has lost its work. That takes proof: a field
 * of the expected state holds the id of a dead-lettered record and the id of this one, and the latter is gone.
 */
export function hasLostOtherRecord(deadLetters: readonly Entry[], evidence: DiagnosisInput): boolean {
  if (!evidence.mismatches.some(({ kind }) => kind === 'missing')) return false;
  const expectedWork = listExpectedWork(evidence);
  const waitingTexts = listWaitingTexts(deadLetters, evidence);
  return listIdFields(evidence).some((recordsById) => {
    // A dead letter without a recognizable id may stand for any record.
    if (!deadLetters.every((entry) => idsIn(entry).some((id) => recordsById.has(id)))) return false;
    const deadIds = deadLetters.flatMap(idsIn).filter((id) => recordsById.has(id));
    const unfinishedIds = deadIds.filter((id) => !isFinished(id, expectedWork, evidence));
    const unfinishedRecords = unfinishedIds.flatMap((id) => recordsById.get(id) ?? []);
    return findVanishedIds(deadIds, waitingTexts, expectedWork, evidence).some((id) => {
      const records = recordsById.get(id);
      if (records === undefined) return false;
      return (
        isDoneWithout(id, unfinishedIds, expectedWork, evidence) || !shareEntity(records, unfinishedRecords, evidence)
      );
    });
  });
}

function listExpectedWork({ expected, matching, mismatches }: DiagnosisInput): Work[] {
  const counterparts = mapIdsToFound(matching);
  const missing = new Set(mismatches.flatMap(({ kind, fact }) => (kind === 'missing' ? fact : [])));
  return expected.map((fact) => {
    const leaves = fact.cells.map((cell) => ({
      ...cell.leaf,
      text: cell.leaf.text && textInFound(cell, counterparts),
    }));
    return { entry: { ...fact.entry, leaves }, isMissing: missing.has(fact) };
  });
}

/** Covers the input records, and the records that the service sends to itself. A request may have been refused. */
function listIdFields({ input, entries, readTopics, roles }: DiagnosisInput): RecordsById[] {
  const inputRecords = roles.evidence.observed.knownValues.messages.flatMap(({ content, envelope }, index) => {
    const item = input[index];
    return item?.kind === 'send' ? { topic: item.topic, leaves: [...envelope, ...content] } : [];
  });
  const ownRecords = entries.flatMap(({ sink, leaves }) =>
    sink.kind === 'topic' && readTopics.includes(sink.name) ? { topic: sink.name, leaves } : [],
  );
  const ids = [...inputRecords, ...ownRecords].flatMap(({ topic, leaves }) =>
    leaves.flatMap((leaf) => {
      const id = roles.mayHoldId(leaf.name) ? toId(leaf) : null;
      return id === null ? [] : { field: `${topic} ${leaf.field}`, id, leaves };
    }),
  );
  return [...Map.groupBy(ids, ({ field }) => field).values()].map(
    (fieldIds) =>
      new Map([...Map.groupBy(fieldIds, ({ id }) => id)].map(([id, uses]) => [id, uses.map(({ leaves }) => leaves)])),
  );
}

/** Whether the record has work that bears its id, and none of that work is missing or wrong. */
function isFinished(id: string, expectedWork: readonly Work[], { mismatches }: DiagnosisInput): boolean {
  const ownWork = expectedWork.filter(({ entry }) => idsIn(entry).includes(id));
  const isWrong = mismatches.some(({ kind, fact }) => kind === 'changed' && idsIn(fact.entry).includes(id));
  return ownWork.length > 0 && !isWrong && !ownWork.some(({ isMissing }) => isMissing);
}

/** Returns the ids that are gone from a field in which a dead-lettered record leaves its id, and wait nowhere else. */
function findVanishedIds(
  deadIds: readonly string[],
  waitingTexts: ReadonlySet<string | null>,
  expectedWork: readonly Work[],
  evidence: DiagnosisInput,
): string[] {
  const valuesOf = (entry: Entry) =>
    entry.leaves.flatMap((leaf) => {
      const id = toId(leaf);
      return id === null ? [] : { id, text: leaf.text, field: fieldKey(entry, leaf) };
    });
  const deadIdFields = new Set(
    expectedWork.flatMap(({ entry }) =>
      valuesOf(entry).flatMap(({ id, field }) => (deadIds.includes(id) ? field : [])),
    ),
  );
  const foundValues = new Set(
    evidence.found.flatMap(({ entry }) => valuesOf(entry).map(({ id, field }) => `${field} ${id}`)),
  );
  return expectedWork
    .flatMap(({ entry, isMissing }) => (isMissing ? valuesOf(entry) : []))
    .filter(({ id, field }) => deadIdFields.has(field) && !foundValues.has(`${field} ${id}`))
    .flatMap(({ id, text }) => (waitingTexts.has(text) ? [] : id));
}

/** A record may wait in any unexpected row, or behind a dead letter in the same table, whose status may be ignored. */
function listWaitingTexts(deadLetters: readonly Entry[], { mismatches, entries }: DiagnosisInput): Set<string | null> {
  const deadLetterSinks = new Set(deadLetters.map(({ sink }) => sinkKey(sink)));
  const waitingEntries = [
    ...mismatches.flatMap(({ kind, fact }) => (kind === 'missing' ? [] : fact.entry)),
    ...entries.filter(({ sink }) => deadLetterSinks.has(sinkKey(sink))),
  ];
  return new Set(waitingEntries.flatMap(({ leaves }) => leaves.map(({ text }) => text)));
}

/** Whether the baseline has done a record's work before that of any dead letter, so that it needs none of them. */
function isDoneWithout(
  id: string,
  deadIds: readonly string[],
  expectedWork: readonly Work[],
  { after }: DiagnosisInput,
): boolean {
  const missingWork = expectedWork.filter(({ entry, isMissing }) => isMissing && idsIn(entry).includes(id));
  const sinks = new Map(missingWork.map(({ entry: { sink } }) => [sinkKey(sink), sink]));
  return [...sinks.values()].some((sink) => {
    const doneIds = new Set(listEntries(after, sink).flatMap(idsIn));
    const isDeadSink = expectedWork.some(
      ({ entry }) => sinkKey(entry.sink) === sinkKey(sink) && idsIn(entry).some((other) => deadIds.includes(other)),
    );
    return isDeadSink && doneIds.has(id) && !deadIds.some((deadId) => doneIds.has(deadId));
  });
}

/** A record may depend on a dead letter if they share a key, an id, or a value that a business table stores. */
function shareEntity(
  records: readonly (readonly Leaf[])[],
  deadRecords: readonly (readonly Leaf[])[],
  { roles, after }: DiagnosisInput,
): boolean {
  const deadTexts = new Set(deadRecords.flat().map(({ text }) => text));
  const businessTables = after.tables.filter(({ name }) => !roles.holdsOnlyMessages({ kind: 'table', name }));
  const isStored = (text: string | null) => businessTables.some(({ rows }) => rows.some((row) => row.includes(text)));
  const isShared = (leaf: Leaf) =>
    deadTexts.has(leaf.text) &&
    (roles.mayHoldId(leaf.name) ? leaf.text !== null : !isTrivialValue(leaf.text) && isStored(leaf.text));
  return records.flat().some(isShared);
}

// Infers the role of a field. Evidence-based rules take precedence, and the field name counts only if none of them
// applies.

import type { Entry, Leaf } from '../entries.ts';
import { fieldKey, isInArray, isWholeColumn } from '../entries.ts';
import { isTrivialValue } from '../known-values.ts';
import { isServerPosition, isToolField } from './libraries.ts';
import type { MessageTable } from './message-tables.ts';
import { isInputLink } from './messages.ts';
import { isBareIdName, isBookkeepingName, isEventIdName, isIdName, isSendTimeName, isVersionName } from './names.ts';
import type { FieldRole, InferredRole } from './role.ts';
import type { RoleEvidence } from './role-evidence.ts';
import { wordsIn } from './words.ts';

type InferredFieldRole = InferredRole<FieldRole>;

const businessRole: InferredFieldRole = { kind: 'work', source: 'observation' };

export function inferFieldRole(entry: Entry, leaf: Leaf, evidence: RoleEvidence): InferredFieldRole {
  const { observed } = evidence;
  const values = observed.fieldValues(entry, leaf);
  const isFromInput = values.some((value) => observed.knownValues.isFromInput(value));
  if (leaf.column && isServerPosition(leaf.column.type)) return { kind: 'tooling', source: 'schema' };
  if (isToolField(leaf, entry)) return { kind: 'tooling', source: 'library' };
  const specificRole = entry.table
    ? inferColumnRole(entry, leaf, evidence)
    : inferMessageFieldRole(entry, leaf, evidence);
  if (specificRole) return specificRole;
  const deltas = observed.deltas.get(fieldKey(entry, leaf)) ?? [];
  // A row version increases with every update, even one that changes nothing else.
  const isRowVersion =
    isVersionName(leaf.name) &&
    !isFromInput &&
    entry.table !== null &&
    deltas.every((delta) => delta === 1) &&
    hasOtherDataColumn(entry, leaf) &&
    !isReferencedElsewhere(entry, values, evidence);
  if (isRowVersion) return { kind: 'bookkeeping', source: 'name' };
  if (isFromInput || leaf.column?.isKey) return businessRole;

  const isNeverUpdated = deltas.length === 0;
  if (isNeverUpdated && !observed.isComputed(entry, leaf) && isBookkeepingName(leaf.name))
    return { kind: 'bookkeeping', source: 'name' };
  if (isIdName(leaf.name) && !leaf.column?.references && isIntegerOfUnknownOrigin(entry, values[0] ?? leaf, evidence))
    return { kind: 'number-id', source: 'name' };
  const isAlwaysEmpty = values.every(({ text }) => text === null || text === '');
  return isNeverUpdated && isAlwaysEmpty ? { kind: 'unset', source: 'observation' } : businessRole;
}

function isIntegerOfUnknownOrigin(entry: Entry, leaf: Leaf, { generated: { sequences } }: RoleEvidence): boolean {
  const [word, secondWord] = wordsIn(entry, leaf);
  if (!word || secondWord || !/^\d+$/.test(leaf.text ?? '')) return false;
  return sequences.hasUnshiftedKeys || !sequences.isKnown(word);
}

/**
 * Whether another row or a message refers to the version. If so, it is business data and not just an optimistic lock.
 */
function isReferencedElsewhere({ sink }: Entry, values: readonly Leaf[], { observed }: RoleEvidence): boolean {
  const texts = new Set(values.map(({ text }) => text));
  const citesVersion = ({ name, text }: Leaf) => isVersionName(name) && !isTrivialValue(text) && texts.has(text);
  return (observed.entries[0] ?? []).some((other) => other.sink.name !== sink.name && other.leaves.some(citesVersion));
}

function hasOtherDataColumn({ table }: Entry, { column }: Leaf): boolean {
  return table?.columns.some((other) => other !== column && !other.isKey && !/^(time|date)/.test(other.type)) ?? false;
}

function inferColumnRole(entry: Entry, leaf: Leaf, evidence: RoleEvidence): InferredFieldRole | null {
  const { table } = entry;
  if (!table || !leaf.column) return null;
  if (evidence.background.hasColumn(table, leaf.column.name)) return { kind: 'background', source: 'observation' };
  // A reference to a worker's registration changes with every restart.
  const target = evidence.observed.tables.find(({ name }) => name === leaf.column?.references?.table);
  const isClaim = evidence.observed.isIntermediateValue(entry, { ...leaf, text: null });
  if (target && isClaim && evidence.background.hasTable(target) && evidence.attemptLogs.jobTables.includes(table.name))
    return { kind: 'bookkeeping', source: 'observation' };
  const messageTable = evidence.messageTables.tables.get(table.name);
  const isGuessedOutbox = messageTable?.kind === 'unsent-outbox' && messageTable.source !== 'observation';
  if (!messageTable || isGuessedOutbox) return null;
  return inferMessageColumnRole(entry, leaf, messageTable, evidence);
}

/**
 * In an inbox or outbox, a column is bookkeeping if its value neither comes from the input nor is published in a
 * message.
 */
function inferMessageColumnRole(
  entry: Entry,
  leaf: Leaf,
  table: MessageTable,
  evidence: RoleEvidence,
): InferredFieldRole | null {
  const { messages, generated, observed } = evidence;
  const versions = table.rows.map(({ first, last }) => ({
    row: last,
    first: first.leaves.find(({ field }) => field === leaf.field),
    last: last.leaves.find(({ field }) => field === leaf.field),
  }));
  const lastValues = versions.flatMap(({ last }) => last ?? []);
  const links = versions.flatMap(({ row, last }) => (last ? messages.leafLinks(row, last) : []));
  const hasOwnId = versions.some(
    ({ row, last }) => last && evidence.messageIdsIn(row, last).some((link) => evidence.isShared(link, row)),
  );
  if (table.kind === 'outbox' && !leaf.column?.sequence && hasOwnId)
    return { kind: 'message-id', source: 'observation' };
  const isChanged = versions.some(({ first, last }) => first?.text !== last?.text);
  const isInPayload = !isWholeColumn(leaf) && lastValues.length > 0;
  const isFromInput = lastValues.some((value) => observed.knownValues.isFromInput(value));
  const isPassedOn = links.some((link) => isInputLink(link) || evidence.isShared(link, entry));
  const isMessageData = !isChanged && (isInPayload || isFromInput || isPassedOn);
  if (leaf.column?.isKey || isMessageData) return null;

  // If the table also holds business data, only the columns that its relay changes are certainly bookkeeping.
  const source = table.source === 'observation' && (table.holdsOnlyMessages || isChanged) ? 'observation' : 'likeness';
  const parts = versions.flatMap(({ row, last }) => (last ? generated.splitValue(row, last) : []));
  const isTime = /^time/.test(leaf.column?.type ?? '') || parts.some(({ kind }) => kind === 'time');
  if (isTime) return { kind: isChanged || parts.length > 0 ? 'stamp' : 'bookkeeping', source };
  // A status shows whether the work is still pending, so it is always compared.
  const isStatus = isChanged && lastValues.every(({ type, text }) => type !== 'number' && /^\D+$/.test(text ?? ''));
  if (isStatus) return businessRole;
  const isGenerated = parts.some(({ kind }) => kind !== 'text');
  if (isGenerated || lastValues.every(({ text }) => isTrivialValue(text))) return { kind: 'bookkeeping', source };
  // A value that differs from row to row is computed from the input.
  if (new Set(lastValues.map(({ text }) => text)).size > 1 && !isChanged) return null;
  if (!table.holdsOnlyMessages) return null;
  return { kind: 'bookkeeping', source: table.kind === 'inbox' && !isChanged ? 'likeness' : source };
}

function inferMessageFieldRole(entry: Entry, leaf: Leaf, evidence: RoleEvidence): InferredFieldRole | null {
  const { messages, generated } = evidence;
  if (entry.sink.kind !== 'topic') return null;
  // Ids differ from run to run and links are known only for the first run, so use a record of that run as the sample.
  const sample = messages.sent.find(
    ({ sink, leaves }) =>
      sink.name === entry.sink.name && leaves.some(({ field, text }) => field === leaf.field && text !== null),
  );
  const sampleLeaf = sample?.leaves.find(({ field }) => field === leaf.field);
  if (!sample || !sampleLeaf) return null;
  const links = messages.leafLinks(sample, sampleLeaf);
  const otherLeaves = sample.leaves.filter((other) => other !== sampleLeaf && !isInArray(other));
  const isStoredId = (candidate: Leaf) =>
    evidence.messageIdsIn(sample, candidate).some((link) => isInputLink(link) || evidence.isStored(link));
  const isUnstoredId =
    links.length > 0 &&
    links.every((link) => !isInputLink(link) && !evidence.isStored(link)) &&
    !generated.splitValue(sample, sampleLeaf).some(({ kind }) => kind === 'sequence');
  if (isUnstoredId) {
    const isInKeyOrHeader = !leaf.field.startsWith('value');
    const isNamedId = isEventIdName(leaf.name) || isBareIdName(leaf.name);
    const hasNamedId = otherLeaves.some(({ name }) => isEventIdName(name));
    // A consumer deduplicates by the stored id. So a new id in the key or a header is harmless, unless its name marks
    // it as the event id.
    if (isInKeyOrHeader && !isNamedId && otherLeaves.some(isStoredId))
      return { kind: 'transport', source: 'observation' };
    if (isInKeyOrHeader && hasNamedId) return { kind: 'transport', source: 'name' };
    return isBookkeepingName(leaf.name)
      ? { kind: 'transport', source: 'name' }
      : { kind: 'message-id', source: 'observation' };
  }
  if (evidence.messageIdsIn(sample, sampleLeaf).length > 0 && !isInArray(leaf))
    return { kind: 'message-id', source: 'observation' };
  if (links.some((link) => evidence.isRowKey(link))) return { kind: 'row-key', source: 'observation' };
  const isTime = generated.splitValue(sample, sampleLeaf).some(({ kind }) => kind === 'time');
  const hasIdField = otherLeaves.some(({ name, field }) => field !== 'key' && isIdName(name));
  return isTime && (isSendTimeName(leaf.name) || hasIdField) ? { kind: 'stamp', source: 'name' } : null;
}

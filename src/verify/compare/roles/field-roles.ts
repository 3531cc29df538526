// Infers the role of a field. Evidence-based rules take precedence, and the field name counts only if none of them
// applies.

import type { Entry, Leaf } from '../entries.js';
import { fieldKey } from '../entries.js';
import { isTrivialValue } from '../known-values.js';
import { isServerPosition, isToolField } from './libraries.js';
import type { MessageTable } from './message-tables.js';
import { isInputLink } from './messages.js';
import { isBareIdName, isBookkeepingName, isEventIdName, isIdName, isSendTimeName, isVersionName } from './names.js';
import type { FieldRole } from './role.js';
import type { RoleEvidence } from './role-evidence.js';
import { wordsIn } from './words.js';

type InferredRole = readonly [FieldRole['kind'], FieldRole['source']];

const businessRole: InferredRole = ['work', 'observation'];

export function inferFieldRole(entry: Entry, leaf: Leaf, evidence: RoleEvidence): InferredRole {
  const { observed, generated } = evidence;
  const values = observed.fieldValues(entry, leaf);
  const isFromInput = values.some((value) => observed.knownValues.isFromInput(value));
  if (leaf.column && isServerPosition(leaf.column.type)) return ['tooling', 'schema'];
  if (isToolField(leaf, entry)) return ['tooling', 'library'];
  const found = entry.table ? inferColumnRole(entry, leaf, evidence) : inferMessageFieldRole(entry, leaf, evidence);
  if (found) return found;
  const steps = observed.deltas.get(fieldKey(entry, leaf)) ?? [];
  // A row version increases with every update, even one that changes nothing else.
  if (
    isVersionName(leaf.name) &&
    !isFromInput &&
    entry.table &&
    steps.every((step) => step === 1) &&
    hasOtherDataColumn(entry, leaf) &&
    !isReferencedElsewhere(entry, values, evidence)
  )
    return ['bookkeeping', 'name'];
  if (isFromInput || leaf.column?.isKey) return businessRole;
  if (steps.length === 0 && !observed.isComputed(entry, leaf) && isBookkeepingName(leaf.name))
    return ['bookkeeping', 'name'];
  const [word, second] = wordsIn(entry, values[0] ?? leaf);
  const isUnexplained =
    word &&
    !leaf.column?.references &&
    !second &&
    (generated.sequences.hasUnshiftedKeys || !generated.sequences.isKnown(word));
  if (isUnexplained && /^\d+$/.test(word.leaf.text ?? '') && isIdName(leaf.name)) return ['number-id', 'name'];
  return steps.length === 0 && values.every(({ text }) => text === null || text === '')
    ? ['unset', 'observation']
    : businessRole;
}

/**
 * Whether another row or a message refers to the version. If so, it is business data and not just an optimistic lock.
 */
function isReferencedElsewhere({ place }: Entry, values: readonly Leaf[], { observed }: RoleEvidence): boolean {
  const texts = new Set(values.map(({ text }) => text));
  const citesVersion = ({ name, text }: Leaf) => isVersionName(name) && !isTrivialValue(text) && texts.has(text);
  return (observed.entries[0] ?? []).some(
    (other) => other.place.name !== place.name && other.leaves.some(citesVersion),
  );
}

function hasOtherDataColumn({ table }: Entry, { column }: Leaf): boolean {
  return table?.columns.some((other) => other !== column && !other.isKey && !/^(time|date)/.test(other.type)) ?? false;
}

function inferColumnRole(entry: Entry, leaf: Leaf, evidence: RoleEvidence): InferredRole | null {
  const { table } = entry;
  if (!table || !leaf.column) return null;
  if (evidence.background.hasColumn(table, leaf.column.name)) return ['background', 'observation'];
  const messageTable = evidence.messageTables.tables.get(table.name);
  if (!messageTable || (messageTable.kind === 'unsent-outbox' && messageTable.source !== 'observation')) return null;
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
): InferredRole | null {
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
  if (table.kind === 'outbox' && !leaf.column?.sequence && hasOwnId) return ['message-id', 'observation'];
  const isChanged = versions.some(({ first, last }) => first?.text !== last?.text);
  const isContent = leaf.field !== leaf.column?.name && lastValues.length > 0 && !isChanged;
  const isPassedOn = links.some((link) => isInputLink(link) || evidence.isShared(link, entry));
  if (
    leaf.column?.isKey ||
    isContent ||
    (!isChanged && lastValues.some((leaf) => observed.knownValues.isFromInput(leaf))) ||
    (isPassedOn && !isChanged)
  )
    return null;
  // If the table also holds business data, only the columns that its relay changes are certainly bookkeeping.
  const source = table.source === 'observation' && (table.holdsOnlyMessages || isChanged) ? 'observation' : 'likeness';
  const parts = versions.flatMap(({ row, last }) => (last ? generated.splitValue(row, last) : []));
  if (/^time/.test(leaf.column?.type ?? '') || parts.some(({ kind }) => kind === 'time'))
    return [isChanged || parts.length > 0 ? 'stamp' : 'bookkeeping', source];
  // A status shows whether the work is still pending, so it is always compared.
  if (isChanged && lastValues.every(({ type, text }) => type !== 'number' && /^\D+$/.test(text ?? '')))
    return businessRole;
  if (parts.some(({ kind }) => kind !== 'text') || lastValues.every(({ text }) => isTrivialValue(text)))
    return ['bookkeeping', source];
  // A value that differs from row to row is computed from the input.
  if (new Set(lastValues.map(({ text }) => text)).size > 1 && !isChanged) return null;
  if (!table.holdsOnlyMessages) return null;
  return ['bookkeeping', table.kind === 'inbox' && !isChanged ? 'likeness' : source];
}

function inferMessageFieldRole(entry: Entry, leaf: Leaf, evidence: RoleEvidence): InferredRole | null {
  const { messages, generated } = evidence;
  if (entry.place.kind !== 'topic') return null;
  // Ids differ from run to run and links are known only for the first run, so use a record of that run as the sample.
  const sample = messages.sent.find(
    ({ place, leaves }) =>
      place.name === entry.place.name && leaves.some(({ field, text }) => field === leaf.field && text !== null),
  );
  const sampleLeaf = sample?.leaves.find(({ field }) => field === leaf.field);
  if (!sample || !sampleLeaf) return null;
  const links = messages.leafLinks(sample, sampleLeaf);
  const others = sample.leaves.filter((other) => other !== sampleLeaf && !other.path.includes('['));
  const isStoredId = (candidate: Leaf) =>
    evidence.messageIdsIn(sample, candidate).some((link) => isInputLink(link) || evidence.isStored(link));
  const isFresh =
    links.length > 0 &&
    links.every((link) => !isInputLink(link) && !evidence.isStored(link)) &&
    !generated.splitValue(sample, sampleLeaf).some(({ kind }) => kind === 'sequence');
  if (isFresh) {
    const isOutside = !leaf.field.startsWith('value');
    const isNamedId = isEventIdName(leaf.name) || isBareIdName(leaf.name);
    const hasNamedId = others.some(({ name }) => isEventIdName(name));
    // A consumer deduplicates by the stored id. So a new id in the key or a header is harmless, unless its name marks
    // it as the event id.
    if (isOutside && !isNamedId && others.some(isStoredId)) return ['transport', 'observation'];
    if (isOutside && hasNamedId) return ['transport', 'name'];
    return isBookkeepingName(leaf.name) ? ['transport', 'name'] : ['message-id', 'observation'];
  }
  if (evidence.messageIdsIn(sample, sampleLeaf).length > 0 && !leaf.path.includes('['))
    return ['message-id', 'observation'];
  if (links.some((link) => evidence.isRowKey(link))) return ['row-key', 'observation'];
  const isTime = generated.splitValue(sample, sampleLeaf).some(({ kind }) => kind === 'time');
  return isTime && (isSendTimeName(leaf.name) || others.some(({ name, field }) => field !== 'key' && isIdName(name)))
    ? ['stamp', 'name']
    : null;
}

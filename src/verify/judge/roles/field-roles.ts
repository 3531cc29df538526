// Infers the role of a field. Evidence-based rules take precedence, and the field name counts only if none of them
// applies.

import type { Entry, Leaf } from '../entries.js';
import { fieldKey } from '../entries.js';
import { isBlank } from '../given.js';
import type { Learnt } from './learnt.js';
import { isServerPosition, isToolField } from './libraries.js';
import type { MessageTable } from './message-tables.js';
import { isGivenLink } from './messages.js';
import { isBareIdName, isEventIdName, isHandlingName, isIdName, isSendTimeName, isVersionName } from './names.js';
import type { FieldRole } from './role.js';
import { wordsIn } from './words.js';

type Found = readonly [FieldRole['kind'], FieldRole['source']];

const work: Found = ['work', 'observation'];

export function fieldRoleOf(entry: Entry, leaf: Leaf, learnt: Learnt): Found {
  const { observed, generated } = learnt;
  const values = observed.valuesOf(entry, leaf);
  const isGiven = values.some((value) => observed.given.isFromInput(value));
  if (leaf.column && isServerPosition(leaf.column.type)) return ['tooling', 'schema'];
  if (isToolField(leaf, entry)) return ['tooling', 'library'];
  const found = entry.table ? columnRoleOf(entry, leaf, learnt) : messageFieldRoleOf(entry, leaf, learnt);
  if (found) return found;
  const steps = observed.steps.get(fieldKey(entry, leaf)) ?? [];
  // A row version increases with every update, even one that changes nothing else.
  if (
    isVersionName(leaf.name) &&
    !isGiven &&
    entry.table &&
    steps.every((step) => step === 1) &&
    hasContentBeside(entry, leaf) &&
    !isCitedElsewhere(entry, values, learnt)
  )
    return ['bookkeeping', 'name'];
  if (isGiven || leaf.column?.isKey) return work;
  if (steps.length === 0 && !observed.isComputed(entry, leaf) && isHandlingName(leaf.name))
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
    : work;
}

/** If another row or a message refers to the version, it is business data and not just an optimistic lock. */
function isCitedElsewhere({ place }: Entry, values: readonly Leaf[], { observed }: Learnt): boolean {
  const texts = new Set(values.map(({ text }) => text));
  const cites = ({ name, text }: Leaf) => isVersionName(name) && !isBlank(text) && texts.has(text);
  return (observed.entries[0] ?? []).some((other) => other.place.name !== place.name && other.leaves.some(cites));
}

function hasContentBeside({ table }: Entry, { column }: Leaf): boolean {
  return table?.columns.some((other) => other !== column && !other.isKey && !/^(time|date)/.test(other.type)) ?? false;
}

function columnRoleOf(entry: Entry, leaf: Leaf, learnt: Learnt): Found | null {
  const { table } = entry;
  if (!table || !leaf.column) return null;
  if (learnt.background.hasColumn(table, leaf.column.name)) return ['background', 'observation'];
  const messageTable = learnt.messageTables.tables.get(table.name);
  if (!messageTable || (messageTable.kind === 'unsent-outbox' && messageTable.source !== 'observation')) return null;
  return messageColumnRoleOf(entry, leaf, messageTable, learnt);
}

/**
 * In an inbox or outbox, a column is bookkeeping if its value neither comes from the input nor is published in a
 * message.
 */
function messageColumnRoleOf(entry: Entry, leaf: Leaf, table: MessageTable, learnt: Learnt): Found | null {
  const { messages, generated, observed } = learnt;
  const versions = table.rows.map(({ first, last }) => ({
    row: last,
    first: first.leaves.find(({ field }) => field === leaf.field),
    last: last.leaves.find(({ field }) => field === leaf.field),
  }));
  const lasts = versions.flatMap(({ last }) => last ?? []);
  const links = versions.flatMap(({ row, last }) => (last ? messages.linksOfLeaf(row, last) : []));
  const hasOwnId = versions.some(
    ({ row, last }) => last && learnt.messageIdsIn(row, last).some((link) => learnt.isShared(link, row)),
  );
  if (table.kind === 'outbox' && !leaf.column?.sequence && hasOwnId) return ['message-id', 'observation'];
  const isChanged = versions.some(({ first, last }) => first?.text !== last?.text);
  const isContent = leaf.field !== leaf.column?.name && lasts.length > 0 && !isChanged;
  const isPassedOn = links.some((link) => isGivenLink(link) || learnt.isShared(link, entry));
  if (
    leaf.column?.isKey ||
    isContent ||
    (!isChanged && lasts.some((each) => observed.given.isFromInput(each))) ||
    (isPassedOn && !isChanged)
  )
    return null;
  // If the table also holds business data, only the columns that its relay changes are certainly bookkeeping.
  const source = table.source === 'observation' && (table.isPure || isChanged) ? 'observation' : 'likeness';
  const parts = versions.flatMap(({ row, last }) => (last ? generated.partsOf(row, last) : []));
  if (/^time/.test(leaf.column?.type ?? '') || parts.some(({ kind }) => kind === 'time'))
    return [isChanged || parts.length > 0 ? 'stamp' : 'bookkeeping', source];
  // A status shows whether the work is still pending, so it is always compared.
  if (isChanged && lasts.every(({ type, text }) => type !== 'number' && /^\D+$/.test(text ?? ''))) return work;
  if (parts.some(({ kind }) => kind !== 'text') || lasts.every(({ text }) => isBlank(text)))
    return ['bookkeeping', source];
  // A value that differs from row to row is computed from the input.
  if (new Set(lasts.map(({ text }) => text)).size > 1 && !isChanged) return null;
  if (!table.isPure) return null;
  return ['bookkeeping', table.kind === 'inbox' && !isChanged ? 'likeness' : source];
}

function messageFieldRoleOf(entry: Entry, leaf: Leaf, learnt: Learnt): Found | null {
  const { messages, generated } = learnt;
  if (entry.place.kind !== 'topic') return null;
  // Ids differ from run to run and links are known only for the first run, so use a record of that run as the sample.
  const sample = messages.sent.find(
    ({ place, leaves }) =>
      place.name === entry.place.name && leaves.some(({ field, text }) => field === leaf.field && text !== null),
  );
  const own = sample?.leaves.find(({ field }) => field === leaf.field);
  if (!sample || !own) return null;
  const links = messages.linksOfLeaf(sample, own);
  const others = sample.leaves.filter((other) => other !== own && !other.path.includes('['));
  const isStoredId = (each: Leaf) =>
    learnt.messageIdsIn(sample, each).some((link) => isGivenLink(link) || learnt.isStored(link));
  const isFresh =
    links.length > 0 &&
    links.every((link) => !isGivenLink(link) && !learnt.isStored(link)) &&
    !generated.partsOf(sample, own).some(({ kind }) => kind === 'sequence');
  if (isFresh) {
    const isOutside = !leaf.field.startsWith('value');
    const isNamedId = isEventIdName(leaf.name) || isBareIdName(leaf.name);
    const hasNamedId = others.some(({ name }) => isEventIdName(name));
    // A consumer deduplicates by the stored id. So a new id in the key or a header is harmless, unless its name marks
    // it as the event id.
    if (isOutside && !isNamedId && others.some(isStoredId)) return ['transport', 'observation'];
    if (isOutside && hasNamedId) return ['transport', 'name'];
    return isHandlingName(leaf.name) ? ['transport', 'name'] : ['message-id', 'observation'];
  }
  if (learnt.messageIdsIn(sample, own).length > 0 && !leaf.path.includes('[')) return ['message-id', 'observation'];
  if (links.some((link) => learnt.isRowKey(link))) return ['row-key', 'observation'];
  const isTime = generated.partsOf(sample, own).some(({ kind }) => kind === 'time');
  return isTime && (isSendTimeName(leaf.name) || others.some(({ name, field }) => field !== 'key' && isIdName(name)))
    ? ['stamp', 'name']
    : null;
}

// Heuristics that recognize fault marks: values that a service writes after a fault, such as an attempt count or an
// error message.

import { type Entry, fieldKey, type Leaf } from '../entries.ts';
import type { BaselineAnalysis } from './baseline-analysis.ts';

/** An upper bound on attempt counts. No schedule causes this many failures. */
const MAX_COUNT = 30;

/**
 * Returns the column's fault-free value if the leaf looks like a fault mark, and null otherwise. The column must be 0
 * or empty in every baseline row. A fault mark is one of:
 * - a small count;
 * - a sentence that is not in the input;
 * - a timestamp in a row that has either of those.
 */
export function valueWithoutFault(entry: Entry, leaf: Leaf, observed: BaselineAnalysis): Leaf | null {
  const { text, column, field } = leaf;
  if (!text || !column || column.isKey || column.references || field !== column.name) return null;
  const isCount = /^int/.test(column.type) && Number(text) > 0 && Number(text) < MAX_COUNT;
  const hasMarkFormat = isCount || isSentence(leaf) || isTime(leaf);
  if (!hasMarkFormat || observed.knownValues.isFromInput(leaf)) return null;
  const values = observed.fieldValues(entry, leaf);
  const isUnused = (value: Leaf) => (isCount ? value.text === '0' : !value.text);
  if (observed.deltas.has(fieldKey(entry, leaf)) || !values.every(isUnused)) return null;
  const isMark =
    !isTime(leaf) || entry.leaves.some((other) => !isTime(other) && valueWithoutFault(entry, other, observed));
  return isMark ? (values[0] ?? null) : null;
}

/**
 * Whether the leaf is a status that no baseline row ever has, such as that of a job which was undone. A status column is
 * one in which all baseline rows start with one word, and end with another.
 */
export function isUnseenStatus(entry: Entry, leaf: Leaf, observed: BaselineAnalysis): boolean {
  const isWord = (text: string | null | undefined) => /^\p{L}[\p{L}_-]+$/u.test(text ?? '');
  const textIn = ({ leaves }: Entry) => leaves.find(({ path }) => path === leaf.path)?.text;
  const rows = observed.newRows.get(entry.sink.name) ?? [];
  const [initial, ...otherInitials] = new Set(rows.map(({ first }) => textIn(first)));
  const [final, ...otherFinals] = new Set(rows.map(({ last }) => textIn(last)));
  const isStatus = otherInitials.length + otherFinals.length === 0 && initial !== final && isWord(initial);
  if (!isStatus || !isWord(final) || !isWord(leaf.text) || leaf.text === final) return false;
  return !observed.isIntermediateValue(entry, leaf) && !observed.knownValues.isFromInput(leaf);
}

const isTime = ({ column }: Leaf): boolean => column?.type.startsWith('timestamp') ?? false;

/** Whether a text column holds several words, as an error message does. */
export const isSentence = ({ column, text }: Leaf): boolean =>
  /^(text|varchar)/.test(column?.type ?? '') && /\p{L}:? \S/u.test(text ?? '');

// Recognises by their shape the values that a service writes after a fault, such as a count of attempts or an error
// text.

import { type Entry, fieldKey, type Leaf } from '../entries.js';
import type { Observed } from './observed.js';

/** No schedule makes a service fail so often. */
const MAX_COUNT = 30;

/**
 * If the value looks like a note of a fault, returns the value that the column has without faults. The column must be 0
 * or empty in every clean row. The note is a small count, a sentence that no input has, or a time in a row with one of
 * these.
 */
export function unmarked(entry: Entry, leaf: Leaf, observed: Observed): Leaf | null {
  const { text, column, field } = leaf;
  if (!text || !column || column.isKey || column.references || field !== column.name) return null;
  const isCount = /^int/.test(column.type) && Number(text) > 0 && Number(text) < MAX_COUNT;
  if (!(isCount || isSentence(leaf) || isTime(leaf)) || observed.given.isFromInput(leaf)) return null;
  const values = observed.valuesOf(entry, leaf);
  const isUnused = (value: Leaf) => (isCount ? value.text === '0' : !value.text);
  if (observed.steps.has(fieldKey(entry, leaf)) || !values.every(isUnused)) return null;
  const isMark = !isTime(leaf) || entry.leaves.some((other) => !isTime(other) && unmarked(entry, other, observed));
  return isMark ? (values[0] ?? null) : null;
}

const isTime = ({ column }: Leaf): boolean => column?.type.startsWith('timestamp') ?? false;

export const isSentence = ({ column, text }: Leaf): boolean =>
  /^(text|varchar)/.test(column?.type ?? '') && /\p{L}:? \S/u.test(text ?? '');

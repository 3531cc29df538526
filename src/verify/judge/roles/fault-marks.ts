// Finds what a service seems to note about a fault, by the shape of the value.

import { type Entry, fieldKey, type Leaf } from '../entries.js';
import type { Observed } from './observed.js';

/** No schedule makes a service fail so often. */
const MAX_COUNT = 30;

/**
 * For a column that is 0 or empty in every clean row, and now has a small count or a sentence that no input has given, or a
 * time beside one of these: the value that it has without faults.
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

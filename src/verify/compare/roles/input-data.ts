import type { Leaf } from '../entries.ts';
import type { KnownValues } from '../known-values.ts';
import { isIdName } from './names.ts';

/** Like `isFromInput`, but a numeric id needs the field name too, because sequences pass every small number. */
export function isInputData(knownValues: KnownValues, leaf: Leaf): boolean {
  const { name, text, type, column } = leaf;
  if (text === null || column?.sequence) return false;
  return type === 'number' && isIdName(name) ? knownValues.isInputAs(name, text) : knownValues.isFromInput(leaf);
}

// Relates the fields of a Protobuf message that was decoded with its schema to their numbers.

import type { Leaf } from './entries.ts';

const pathInMessage = (field: string): string => `${field.replace(/^[^.]*/, '')}.`;

/** Whether `raw`, which was decoded without a schema, is the same field as `named`, and may have the same value. */
export function isSameEncodedField(named: Leaf, raw: Leaf): boolean {
  if (named.encoding === undefined || raw.encoding !== undefined) return false;
  const { field, wireText } = named.encoding;
  if (wireText === '') return pathInMessage(raw.field).startsWith(pathInMessage(field));
  return pathInMessage(raw.field) === pathInMessage(field) && raw.text === (wireText ?? named.text);
}

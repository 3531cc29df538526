import { canonicalTimestamp } from '../../trace/values/timestamp.ts';
import { canonicalValue, columnType, commonType, isSameValue, type ValueType } from '../../trace/values/value-type.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { parseDecimal } from './decimal.ts';
import type { FieldReader } from './fields.ts';
import type { ColumnPair, CopySpec, DataInvariantSpec, TableRef } from './spec.ts';

/** The type of each part of a key; null if the key is compared only between records. */
export type KeyTypes = readonly ValueType[] | null;

function typeIn({ database, table }: TableRef, column: string, world: WorldState): ValueType {
  return columnType(world.table(database, table).info, column);
}

/** The type for comparing a column with its source. An event's field takes the type of the column. */
export function pairType({ copy, source }: CopySpec, { column, from }: ColumnPair, world: WorldState): ValueType {
  const type = typeIn(copy, column, world);
  return 'topic' in source ? type : commonType(type, typeIn(source, from, world));
}

/** The types of an invariant's `key` or `fact`. */
export function keyTypes(spec: DataInvariantSpec, world: WorldState): KeyTypes {
  if (spec.kind === 'copy-matches-source') return spec.key.map((pair) => pairType(spec, pair, world));
  if (spec.kind === 'counter-matches-events') return spec.key.map(({ column }) => typeIn(spec.counter, column, world));
  const { target, fact } = spec;
  return 'table' in target ? fact.map((column) => typeIn(target, column, world)) : null;
}

/** Identifies a row or an event by the named values; null if one of them is missing or NULL. */
export function fieldsKey(fields: FieldReader, names: readonly string[], types: KeyTypes): string | null {
  const values = names.map((name, index) => {
    const type = types?.[index];
    const value = type === 'text' ? fields(name) : exactValue(fields, name);
    if (value == null || type === undefined) return value;
    return canonicalValue(type, value);
  });
  return values.some((value) => value == null) ? null : JSON.stringify(values);
}

/** Whether a row's column holds the value of the source's column or field. */
export function isCopied(
  row: FieldReader,
  source: FieldReader,
  { column, from }: ColumnPair,
  type: ValueType,
): boolean {
  const stored = row(column) ?? null;
  const json = source.json?.(from);
  // A JSON column may hold the field itself, or the document that a string field contains.
  if (type === 'json' && json !== undefined && isSameValue(type, stored, json)) return true;
  const comparisonType = type === 'text' ? commonType(type, fieldType(json)) : type;
  return isSameValue(comparisonType, stored, exactValue(source, from));
}

function fieldType(json: string | undefined): ValueType {
  if (json === undefined || json === 'null' || json.startsWith('"')) return 'text';
  if (json === 'true' || json === 'false') return 'boolean';
  return json.startsWith('[') || json.startsWith('{') ? 'json' : 'number';
}

/** Reads a field without losing its type or digits: a string as it is, and any other value as JSON. */
function exactValue(fields: FieldReader, name: string): ReturnType<FieldReader> {
  const json = fields.json?.(name);
  return fieldType(json) === 'text' ? fields(name) : json;
}

/** Orders versions: numbers by value, timestamps by time, and anything else as text. */
export function isOlder(version: string, otherVersion: string): boolean {
  const toSortKey = (text: string) => parseDecimal(text) ?? canonicalTimestamp(text) ?? text;
  return toSortKey(version) < toSortKey(otherVersion);
}

import { getJsonField, jsonText, parseJson } from '../../../common/model/json.ts';
import type { SqlValue } from '../../../common/model/sql.ts';
import { printCanonicalJson } from '../../trace/values/json.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { TableRef } from './spec.ts';

export interface FieldReader {
  /** Reads a column of a row or a field of an event, as reports print it. Returns undefined if there is no such name. */
  (name: string): SqlValue | undefined;
  /** Only for an event: reads a field as canonical JSON, which preserves its type and all its digits. */
  json?(name: string): string | undefined;
}

export interface NamedRow {
  readonly fields: FieldReader;
  /** The step that last wrote the row. */
  readonly step: number;
}

export function readNamedRows(world: WorldState, { database, table }: TableRef): NamedRow[] {
  const rows = world.table(database, table);
  return [...rows.rows()].map(({ values, step }) => ({
    step,
    fields: (name) => values[rows.info.columns.indexOf(name)],
  }));
}

/** `explore` reads the same few records in every state. The limits bound the cache's memory. */
const readers = new Map<string, FieldReader>();
const maxCachedValues = 256;
const maxCachedLength = 4096;

/** The fields of a record's JSON value. A name such as `order.id` reads a nested field. */
export function parseFields(value: string | null): FieldReader {
  const text = value ?? '';
  const cached = readers.get(text);
  if (cached) return cached;
  const reader = createReader(text);
  if (readers.size >= maxCachedValues) readers.clear();
  if (text.length <= maxCachedLength) readers.set(text, reader);
  return reader;
}

function createReader(text: string): FieldReader {
  const root = parseJson(text);
  const reader: FieldReader = (name) => jsonText(getJsonField(root, name));
  reader.json = (name) => {
    const field = getJsonField(root, name);
    return field === undefined ? undefined : printCanonicalJson(field);
  };
  return reader;
}

/** Formats the named values, for example `id=7, status=paid`. */
export function valuesText(fields: FieldReader, names: readonly string[]): string {
  return names.map((name) => `${name}=${fields(name) ?? 'NULL'}`).join(', ');
}

import { canonicalJson } from '../../../common/base/canonical.js';
import { getJsonField, parseLossless } from '../../../common/model/json.js';
import type { SqlValue } from '../../../common/model/sql.js';
import type { WorldState } from '../../trace/world-state.js';
import { parseDecimal } from './decimal.js';
import type { TableRef } from './spec.js';

/** Reads a column of a row or a field of an event. Returns undefined if there is no such name. */
export type FieldReader = (name: string) => SqlValue | undefined;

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

/** The fields of a record's JSON value. A name such as `order.id` reads a nested field. */
export function parseFields(value: string | null): FieldReader {
  const root = parseLossless(value ?? '');
  return (name) => {
    const found = getJsonField(root, name);
    return found == null || typeof found === 'string' ? found : JSON.stringify(found);
  };
}

/** Identifies a row or an event by the named values; null if one of them is missing or NULL. */
export function fieldsKey(fields: FieldReader, names: readonly string[]): string | null {
  const values = names.map(fields);
  return values.some((value) => value == null) ? null : JSON.stringify(values);
}

/** Formats the named values, for example `id=7, status=paid`. */
export function valuesText(fields: FieldReader, names: readonly string[]): string {
  return names.map((name) => `${name}=${fields(name) ?? 'NULL'}`).join(', ');
}

/** Compares two values, ignoring how PostgreSQL and JSON format numbers, booleans, timestamps and JSON documents. */
export function isSameValue(one: SqlValue, other: SqlValue): boolean {
  return one === other || (one !== null && other !== null && toComparable(one) === toComparable(other));
}

/** Orders versions: numbers by value, timestamps by time, and anything else as text. */
export function isOlder(version: string, than: string): boolean {
  return toComparable(version) < toComparable(than);
}

function toComparable(text: string): string | bigint {
  if (text === 'true' || text === 'false') return text.charAt(0);
  if (/^[[{]/.test(text)) return canonicalJson(parseLossless(text) ?? text);
  return parseDecimal(text) ?? utcTimestamp(text) ?? text;
}

function utcTimestamp(text: string): string | null {
  const match = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:\.(\d{1,6}))?(?:Z|([+-]\d\d)(:\d\d)?)?$/.exec(text);
  if (!match) return null;
  const [, day, time, fraction = '', hours = '+00', minutes = ':00'] = match;
  const instant = Date.parse(`${day}T${time}${hours}${minutes}`);
  return Number.isNaN(instant) ? null : new Date(instant).toISOString().slice(0, 20) + fraction.padEnd(6, '0');
}

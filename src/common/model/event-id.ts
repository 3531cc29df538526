import { getJsonField, isJsonObject, parseLossless, parseOrNull, withJsonField } from './json.js';
import { isWellFormedText, type NewRecord } from './record.js';

/**
 * The locations of the event id in a topic's records: `key`, `header.NAME` or `value.PATH`. The first location that has
 * an id is used. A topic without the `event-id` key has no such list.
 */
export type EventIdPaths = readonly string[];

export const defaultEventIdPath = 'value.event_id';

/** Also accepts `headers.`, the spelling used in expressions. */
export const eventIdPathPattern = /^(key|value(\.[^.\s${}]+)+|headers?\.[^\s${}]+)$/;

type RecordContent = Pick<NewRecord, 'key' | 'value' | 'headers'>;

/**
 * Extracts a record's event id, or returns null if it has none. A numeric id is accepted only if the topic configures
 * the location.
 */
export function extractEventId(record: RecordContent, places?: EventIdPaths): string | null {
  for (const place of places ?? [defaultEventIdPath]) {
    const id = places ? readPath(record, place) : getJsonField(parseOrNull(record.value), 'event_id');
    if (typeof id === 'number' && places) return String(id);
    if (typeof id === 'string' && isWellFormedText(id)) return id;
  }
  return null;
}

/** Writes `id` to the first location. If that location is inside the record value, the value must be JSON. */
export function withEventId<R extends RecordContent>(
  record: R,
  places: EventIdPaths | undefined,
  id: string | null,
): R {
  const [part, name] = splitPath(places?.[0] ?? defaultEventIdPath);
  if (part === 'key') return { ...record, key: id };
  if (part === 'value') return { ...record, value: JSON.stringify(withJsonField(parseOrNull(record.value), name, id)) };
  const last = record.headers.findLastIndex(([header]) => header === name);
  return { ...record, headers: last < 0 ? [...record.headers, [name, id]] : record.headers.with(last, [name, id]) };
}

const maxGuessDepth = 3;
const endsInEventId = /[._-](event|message|msg|ce)[._-]?(uu)?id$/i;
const endsInPlainId = /\.(uu)?id$/i;

/** Finds a location that appears to hold an event id, for use in a hint. Returns null if there is none. */
export function guessEventIdPath(record: RecordContent): string | null {
  const headers = record.headers.map(([name]) => `header.${name}`);
  const places = [...listPaths(parseOrNull(record.value), 'value', maxGuessDepth), ...headers];
  const matching = (pattern: RegExp) => places.find((place) => pattern.test(place) && eventIdPathPattern.test(place));
  return matching(endsInEventId) ?? matching(endsInPlainId) ?? null;
}

function listPaths(value: unknown, prefix: string, depth: number): string[] {
  if (!isJsonObject(value) || depth === 0) return [];
  const members = Object.entries(value).map(([name, member]) => [`${prefix}.${name}`, member] as const);
  return [
    ...members.flatMap(([place, member]) => (['string', 'number'].includes(typeof member) ? place : [])),
    ...members.flatMap(([place, member]) => listPaths(member, place, depth - 1)),
  ];
}

function readPath({ key, value, headers }: RecordContent, place: string): unknown {
  const [part, name] = splitPath(place);
  if (part === 'key') return key;
  if (part === 'value') return getJsonField(parseLossless(value ?? ''), name);
  return headers.findLast(([header]) => header === name)?.[1];
}

function splitPath(place: string): [part: string, name: string] {
  const [part = '', ...rest] = place.split('.');
  return [part, rest.join('.')];
}

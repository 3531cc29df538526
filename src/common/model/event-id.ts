import { isJsonObject, memberOf, parseExactly, parseOrNull, withMember } from './json.js';
import { isWellFormedText, type NewRecord } from './record.js';

/**
 * The locations of the event id in a topic's records: `key`, `header.NAME` or `value.PATH`. The first location that has
 * an id is used. A topic without the `event-id` key has no such list.
 */
export type EventIdPlaces = readonly string[];

export const defaultEventIdPlace = 'value.event_id';

/** Also accepts `headers.`, the spelling used in expressions. */
export const eventIdPlacePattern = /^(key|value(\.[^.\s${}]+)+|headers?\.[^\s${}]+)$/;

type Content = Pick<NewRecord, 'key' | 'value' | 'headers'>;

/**
 * Extracts a record's event id, or returns null if it has none. A numeric id is accepted only if the topic configures
 * the location.
 */
export function extractEventId(record: Content, places?: EventIdPlaces): string | null {
  for (const place of places ?? [defaultEventIdPlace]) {
    const id = places ? readPlace(record, place) : memberOf(parseOrNull(record.value), 'event_id');
    if (typeof id === 'number' && places) return String(id);
    if (typeof id === 'string' && isWellFormedText(id)) return id;
  }
  return null;
}

/** Writes `id` to the first location. If that location is inside the record value, the value must be JSON. */
export function withEventId<R extends Content>(record: R, places: EventIdPlaces | undefined, id: string | null): R {
  const [part, name] = splitPlace(places?.[0] ?? defaultEventIdPlace);
  if (part === 'key') return { ...record, key: id };
  if (part === 'value') return { ...record, value: JSON.stringify(withMember(parseOrNull(record.value), name, id)) };
  const last = record.headers.findLastIndex(([header]) => header === name);
  return { ...record, headers: last < 0 ? [...record.headers, [name, id]] : record.headers.with(last, [name, id]) };
}

/** Finds a location that appears to hold an event id, for use in a hint. Returns null if there is none. */
export function guessEventIdPlace(record: Content): string | null {
  const headers = record.headers.map(([name]) => `header.${name}`);
  const places = [...listPlaces(parseOrNull(record.value), 'value', 3), ...headers];
  const matching = (pattern: RegExp) => places.find((place) => pattern.test(place) && eventIdPlacePattern.test(place));
  return matching(/[._-](event|message|msg|ce)[._-]?(uu)?id$/i) ?? matching(/\.(uu)?id$/i) ?? null;
}

function listPlaces(value: unknown, prefix: string, depth: number): string[] {
  if (!isJsonObject(value) || depth === 0) return [];
  const members = Object.entries(value).map(([name, member]) => [`${prefix}.${name}`, member] as const);
  return [
    ...members.flatMap(([place, member]) => (['string', 'number'].includes(typeof member) ? place : [])),
    ...members.flatMap(([place, member]) => listPlaces(member, place, depth - 1)),
  ];
}

function readPlace({ key, value, headers }: Content, place: string): unknown {
  const [part, name] = splitPlace(place);
  if (part === 'key') return key;
  if (part === 'value') return memberOf(parseExactly(value ?? ''), name);
  return headers.findLast(([header]) => header === name)?.[1];
}

function splitPlace(place: string): [part: string, name: string] {
  const [part = '', ...rest] = place.split('.');
  return [part, rest.join('.')];
}

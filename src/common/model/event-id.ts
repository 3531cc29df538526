import { isJsonObject, memberOf, parseExactly, parseOrNull, withMember } from './json.js';
import { isWellFormedText, type NewRecord } from './record.js';

/**
 * Where the records of a topic carry their event id: `key`, `header.NAME` or `value.PATH`. A reader takes the first
 * place that has an id. A topic without the key `event-id` has no such list.
 */
export type EventIdPlaces = readonly string[];

export const defaultEventIdPlace = 'value.event_id';

/** `headers.` is how expressions spell it. */
export const eventIdPlacePattern = /^(key|value(\.[^.\s${}]+)+|headers?\.[^\s${}]+)$/;

type Content = Pick<NewRecord, 'key' | 'value' | 'headers'>;

/** Null if the record has no id. A number counts only in a topic that names the place. */
export function eventIdOf(record: Content, places?: EventIdPlaces): string | null {
  for (const place of places ?? [defaultEventIdPlace]) {
    const id = places ? readPlace(record, place) : memberOf(parseOrNull(record.value), 'event_id');
    if (typeof id === 'number' && places) return String(id);
    if (typeof id === 'string' && isWellFormedText(id)) return id;
  }
  return null;
}

/** Puts `id` into the first of the places. The value must be JSON if that place is in it. */
export function withEventId<R extends Content>(record: R, places: EventIdPlaces | undefined, id: string | null): R {
  const [part, name] = splitPlace(places?.[0] ?? defaultEventIdPlace);
  if (part === 'key') return { ...record, key: id };
  if (part === 'value') return { ...record, value: JSON.stringify(withMember(parseOrNull(record.value), name, id)) };
  const last = record.headers.findLastIndex(([header]) => header === name);
  return { ...record, headers: last < 0 ? [...record.headers, [name, id]] : record.headers.with(last, [name, id]) };
}

/** A place that looks like an event id, for advice; null if the record has none. */
export function guessEventIdPlace(record: Content): string | null {
  const headers = record.headers.map(([name]) => `header.${name}`);
  const places = [...placesIn(parseOrNull(record.value), 'value', 3), ...headers];
  const matching = (pattern: RegExp) => places.find((place) => pattern.test(place) && eventIdPlacePattern.test(place));
  return matching(/[._-](event|message|msg|ce)[._-]?(uu)?id$/i) ?? matching(/\.(uu)?id$/i) ?? null;
}

function placesIn(value: unknown, prefix: string, depth: number): string[] {
  if (!isJsonObject(value) || depth === 0) return [];
  const members = Object.entries(value).map(([name, member]) => [`${prefix}.${name}`, member] as const);
  return [
    ...members.flatMap(([place, member]) => (['string', 'number'].includes(typeof member) ? place : [])),
    ...members.flatMap(([place, member]) => placesIn(member, place, depth - 1)),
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

import { getJsonField, isJsonNumber, isJsonObject, parseJson, stringifyJson, withJsonField } from './json.ts';
import { isWellFormedText, type NewRecord } from './record.ts';

/**
 * The locations of the event id in a topic's records: `key`, `header.NAME`, `value.PATH` or the whole `value`. The first location that has
 * an id is used. A topic without the `event-id` key has no such list.
 */
export type EventIdPaths = readonly string[];

export const defaultEventIdPath = 'value.event_id';

/** Also accepts `headers.`, the spelling used in expressions. */
export const eventIdPathPattern = /^(key|value(\.[^.\s${}]+)*|headers?\.[^\s${}]+)$/;

type RecordContent = Pick<NewRecord, 'key' | 'value' | 'headers'>;

/**
 * Extracts a record's event id, or returns null if it has none. A numeric id is accepted only if the topic configures
 * the location.
 */
export function extractEventId(record: RecordContent, paths?: EventIdPaths): string | null {
  for (const path of paths ?? [defaultEventIdPath]) {
    const id = paths ? readPath(record, path) : getJsonField(parseJson(record.value), 'event_id');
    if (isJsonNumber(id) && paths) return String(id);
    if (typeof id === 'string' && isWellFormedText(id)) return id;
  }
  return null;
}

/** Writes `id` to the first location. If that location is inside the record value, the value must be JSON. */
export function withEventId<R extends RecordContent>(record: R, paths: EventIdPaths | undefined, id: string | null): R {
  const [part, name] = splitPath(paths?.[0] ?? defaultEventIdPath);
  if (part === 'key') return { ...record, key: id };
  if (part === 'value' && name === '') return { ...record, value: id };
  if (part === 'value') return { ...record, value: stringifyJson(withJsonField(parseJson(record.value), name, id)) };
  const headerIndex = record.headers.findLastIndex(([header]) => header === name);
  return {
    ...record,
    headers: headerIndex < 0 ? [...record.headers, [name, id]] : record.headers.with(headerIndex, [name, id]),
  };
}

const maxGuessDepth = 3;
const endsInEventId = /[._-](event|message|msg|ce)[._-]?(uu)?id$/i;
const endsInPlainId = /\.(uu)?id$/i;

/** Finds a location that appears to hold an event id, for use in a hint. Returns null if there is none. */
export function guessEventIdPath(record: RecordContent): string | null {
  const headers = record.headers.map(([name]) => `header.${name}`);
  const paths = [...listPaths(parseJson(record.value), 'value', maxGuessDepth), ...headers];
  const findPath = (pattern: RegExp) => paths.find((path) => pattern.test(path) && eventIdPathPattern.test(path));
  return findPath(endsInEventId) ?? findPath(endsInPlainId) ?? null;
}

/** The location at which the record has one of these ids; null if it has none. */
export function locateEventId(record: RecordContent, ids: ReadonlySet<string>): string | null {
  const headers = record.headers.map(([name]) => `header.${name}`);
  const paths = [...listPaths(parseJson(record.value), 'value', maxGuessDepth), ...headers, 'key', 'value'];
  return paths.find((path) => eventIdPathPattern.test(path) && ids.has(extractEventId(record, [path]) ?? '')) ?? null;
}

function listPaths(value: unknown, prefix: string, depth: number): string[] {
  if (!isJsonObject(value) || depth === 0) return [];
  const members = Object.entries(value).map(([name, member]) => [`${prefix}.${name}`, member] as const);
  return [
    ...members.flatMap(([path, member]) => (typeof member === 'string' || isJsonNumber(member) ? path : [])),
    ...members.flatMap(([path, member]) => listPaths(member, path, depth - 1)),
  ];
}

function readPath({ key, value, headers }: RecordContent, path: string): unknown {
  const [part, name] = splitPath(path);
  if (part === 'key') return key;
  if (path === 'value') return value === null ? null : (parseJson(value) ?? value);
  if (part === 'value') return getJsonField(parseJson(value), name);
  return headers.findLast(([header]) => header === name)?.[1];
}

function splitPath(path: string): [part: string, name: string] {
  const [part = '', ...rest] = path.split('.');
  return [part, rest.join('.')];
}

// A row and a record can spell one event id differently: for example, a `uuid` column prints it in lowercase.

import { canonicalValue, type ValueType } from '../trace/values/value-type.ts';
import type { WorldState } from '../trace/world-state.ts';

/** Returns the spellings that records use for an id from a column of this type, or the id itself if it has no record. */
export type SpellingLookup = (id: string, type: ValueType) => readonly string[];

/** The lookup is valid until the next record is appended. */
export function createSpellingLookup(world: WorldState): SpellingLookup {
  const indexes: Partial<Record<ValueType, Map<string, string[]>>> = {};
  return (id, type) => {
    if (type === 'text') return [id];
    indexes[type] ??= indexSpellings(world, type);
    return indexes[type].get(canonicalValue(type, id)) ?? [id];
  };
}

function indexSpellings(world: WorldState, type: ValueType): Map<string, string[]> {
  const index = new Map<string, string[]>();
  for (const id of world.eventsInLog()) {
    const key = canonicalValue(type, id);
    index.set(key, [...(index.get(key) ?? []), id]);
  }
  return index;
}

/** A dictionary key that all spellings of an id share. Keys of different types never collide, as an id has no NUL. */
export function eventKey(id: string, type: ValueType): string {
  return type === 'text' ? id : `${type}\0${canonicalValue(type, id)}`;
}

/** Looks up a record's event id in a dictionary that stores the ids of `source` rows by {@link eventKey}. */
export function findBySourceId<T>(entries: Readonly<Record<string, T>>, id: string, world: WorldState): T | undefined {
  if (entries[id] !== undefined) return entries[id];
  for (const { table } of world.tablesOf('source')) {
    const entry = entries[eventKey(id, table.eventType)];
    if (entry !== undefined) return entry;
  }
  return undefined;
}

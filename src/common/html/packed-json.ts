// The branches and variants of a scenario repeat most of their texts and rows, so a page stores each value once.

/**
 * Every distinct value, the root last. An array is `[-1, ...items]` and an object is `[keys, ...values]`, where each
 * number is the index of an earlier entry.
 */
export type PackedJson = readonly Entry[];
type Entry = string | number | boolean | null | readonly [number, ...number[]];

const arrayMark = -1;

export function packJson(root: unknown): PackedJson {
  const entries: Entry[] = [];
  const indexes = new Map<string, number>();
  const toEntry = (value: unknown): Entry => {
    if (value === null || typeof value !== 'object') return value as Entry;
    if (Array.isArray(value)) return [arrayMark, ...value.map(add)];
    const definedEntries = Object.entries(value).filter(([, item]) => item !== undefined);
    return [add(definedEntries.map(([key]) => key)), ...definedEntries.map(([, item]) => add(item))];
  };
  const add = (value: unknown): number => {
    const entry = toEntry(value);
    const text = JSON.stringify(entry);
    const knownIndex = indexes.get(text);
    if (knownIndex !== undefined) return knownIndex;
    const index = entries.length;
    entries.push(entry);
    indexes.set(text, index);
    return index;
  };
  add(root);
  return entries;
}

/** Reverses `packJson`. As with `JSON.parse`, equal objects are returned as separate copies. */
export function unpackJson(entries: PackedJson, index = entries.length - 1): unknown {
  const entry = entries[index];
  if (entry === null || typeof entry !== 'object') return entry;
  const [keysIndex, ...itemIndexes] = entry;
  const values = itemIndexes.map((item) => unpackJson(entries, item));
  if (keysIndex === arrayMark) return values;
  return Object.fromEntries(
    (unpackJson(entries, keysIndex) as string[]).map((key, position) => [key, values[position]]),
  );
}

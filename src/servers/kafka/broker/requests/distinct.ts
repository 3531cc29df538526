/** Keeps the first entry for each key, so that a small request cannot produce a huge reply. */
export function distinct<Entry>(
  entries: readonly Entry[],
  keyOf: (entry: Entry) => string,
): { readonly entry: Entry; readonly isRepeated: boolean }[] {
  const firstByKey = new Map<string, { entry: Entry; isRepeated: boolean }>();
  for (const entry of entries) {
    const key = keyOf(entry);
    const first = firstByKey.get(key);
    if (first) first.isRepeated = true;
    else firstByKey.set(key, { entry, isRepeated: false });
  }
  return [...firstByKey.values()];
}

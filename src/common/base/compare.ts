/** Compares by UTF-16 code units, independent of the locale, as Java's `String.compareTo` does. */
export function compareStrings(one: string, other: string): number {
  if (one === other) return 0;
  return one < other ? -1 : 1;
}

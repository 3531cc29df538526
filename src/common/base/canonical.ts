/**
 * Serializes plain data as JSON with sorted keys, so equal data gives equal text. `replace` can substitute nested
 * values, like the replacer of `JSON.stringify`.
 */
export function canonicalJson(
  value: unknown,
  replace: (key: string, value: unknown) => unknown = (_, member) => member,
): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  if (Array.isArray(value))
    return `[${value.map((item, index) => canonicalJson(replace(String(index), item), replace))}]`;
  const entries = Object.entries(value).filter(([, member]) => member !== undefined);
  entries.sort(([first], [second]) => (first < second ? -1 : 1));
  return `{${entries.map(([key, member]) => `${JSON.stringify(key)}:${canonicalJson(replace(key, member), replace)}`)}}`;
}

/**
 * Serializes plain data as JSON with sorted keys, so equal data gives equal text. `replace` can substitute nested
 * values, like the replacer of `JSON.stringify`.
 */
export function canonicalJson(
  value: unknown,
  replace: (key: string, value: unknown) => unknown = (_, same) => same,
): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  if (Array.isArray(value))
    return `[${value.map((each, index) => canonicalJson(replace(String(index), each), replace))}]`;
  const entries = Object.entries(value).filter(([, each]) => each !== undefined);
  entries.sort(([first], [second]) => (first < second ? -1 : 1));
  return `{${entries.map(([key, each]) => `${JSON.stringify(key)}:${canonicalJson(replace(key, each), replace)}`)}}`;
}

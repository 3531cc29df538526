type Replacer = (key: string, value: unknown) => unknown;

/**
 * Serializes plain data as JSON with sorted keys, so equal data gives equal text. `replace` can substitute the values of
 * objects, like the replacer of `JSON.stringify`.
 */
export function canonicalJson(value: unknown, replace?: Replacer): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  const members: string[] = [];
  if (Array.isArray(value)) {
    for (const item of value) members.push(canonicalJson(item, replace));
    return `[${members.join()}]`;
  }
  for (const key of Object.keys(value).sort()) {
    const member: unknown = Reflect.get(value, key);
    if (member === undefined) continue;
    members.push(`${JSON.stringify(key)}:${canonicalJson(replace ? replace(key, member) : member, replace)}`);
  }
  return `{${members.join()}}`;
}

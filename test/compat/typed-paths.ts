/** Each path to a value with the value's type, such as `.cases[].name: string`. */
function typedPaths(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return [`${path}: array`, ...value.flatMap((item) => typedPaths(item, `${path}[]`))];
  if (typeof value !== 'object' || value === null) return [`${path}: ${value === null ? null : typeof value}`];
  return Object.entries(value).flatMap(([key, member]) => typedPaths(member, `${path}.${key}`));
}

/** The keys of `stored` that `now` lacks, or has with another type. */
export function missingPaths(now: unknown, stored: unknown): string[] {
  const paths = typedPaths(now);
  return typedPaths(stored).filter((path) => !paths.includes(path));
}

/** Parses JSON, and keeps only the type of the values at `keys`, which a later release may reword. */
export function parseWithoutWording(json: string, keys: readonly string[]) {
  return JSON.parse(json, (key, value) => (keys.includes(key) ? typeof value : value));
}

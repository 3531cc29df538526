/** Reads the field `name` of a parsed JSON value. A dotted name such as `order.id` can also refer to a nested field. */
export function getJsonField(root: unknown, name: string): unknown {
  const direct = propertyOf(root, name);
  return direct === undefined ? name.split('.').reduce(propertyOf, root) : direct;
}

/**
 * Returns a copy of a parsed JSON value with the field `name` set to `member`. See {@link getJsonField} for nested
 * names.
 */
export function withJsonField(root: unknown, name: string, member: unknown): object {
  const members = isJsonObject(root) ? root : {};
  const [first = '', ...rest] = Object.hasOwn(members, name) ? [name] : name.split('.');
  return {
    ...members,
    [first]: rest.length > 0 ? withJsonField(propertyOf(members, first), rest.join('.'), member) : member,
  };
}

export function isJsonObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function propertyOf(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? Reflect.get(value, name)
    : undefined;
}

const maxExactDigits = 15;
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Parses JSON, keeping long numbers as text because JavaScript would round a 64-bit id. Returns undefined for invalid
 * JSON.
 */
export function parseLossless(text: string): unknown {
  const keepDigits = (token: string) =>
    token.startsWith('"') || token.length <= maxExactDigits ? token : `"${token}"`;
  try {
    // The pattern is only right for valid JSON.
    JSON.parse(text);
    return JSON.parse(text.replace(stringOrNumber, keepDigits));
  } catch {
    return undefined;
  }
}

/**
 * Parses JSON, or returns null if it is invalid. The parser's error is dropped because it differs between JavaScript
 * engines.
 */
export function parseOrNull(value: string | null): unknown {
  try {
    return JSON.parse(value ?? '');
  } catch {
    return null;
  }
}

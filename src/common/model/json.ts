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
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof JsonNumber);
}

function propertyOf(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? Reflect.get(value, name)
    : undefined;
}

/** A JSON number that a double would change, such as a 64-bit id or `1.50`. `String()` gives its text. */
export class JsonNumber {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  toString(): string {
    return this.#text;
  }
}

export function isJsonNumber(value: unknown): value is number | JsonNumber {
  return typeof value === 'number' || value instanceof JsonNumber;
}

/** This is only right for valid JSON. */
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|(-?\d[\d.eE+-]*)/g;

/** Any other number is a short integer, which a double keeps. */
const mayBeInexact = /\d[.eE]|\d{16}|-0/;

/** Parses a user's JSON, so that {@link stringifyJson} writes each number as it was. Returns undefined if it is invalid. */
export function parseJson(text: string | null | undefined): unknown {
  const numbers: (number | JsonNumber)[] = [];
  const toIndex = (token: string, number?: string) => {
    if (number === undefined) return token;
    numbers.push(String(Number(number)) === number ? Number(number) : new JsonNumber(number));
    return String(numbers.length - 1);
  };
  try {
    const rounded: unknown = JSON.parse(text ?? '');
    if (!mayBeInexact.test(text ?? '')) return rounded;
    const withIndexes = (text ?? '').replace(stringOrNumber, toIndex);
    if (numbers.every((number) => typeof number === 'number')) return rounded;
    return JSON.parse(withIndexes, (_, value: unknown) => (typeof value === 'number' ? numbers[value] : value));
  } catch {
    return undefined;
  }
}

export function stringifyJson(value: unknown): string {
  if (value instanceof JsonNumber) return String(value);
  if (Array.isArray(value)) return `[${value.map(stringifyJson)}]`;
  if (!isJsonObject(value)) return JSON.stringify(value);
  return `{${Object.entries(value).map(([name, member]) => `${JSON.stringify(name)}:${stringifyJson(member)}`)}}`;
}

/** A string as it is, and any other value as JSON. Null and undefined are returned unchanged. */
export function jsonText(value: unknown): string | null | undefined {
  return value == null || typeof value === 'string' ? value : stringifyJson(value);
}

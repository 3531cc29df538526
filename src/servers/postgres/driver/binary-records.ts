// PostgreSQL sends anonymous records in the binary format, but cannot read them back. That format names the type of each
// field, so the fields are converted one by one and joined as `record_out` and `array_out` do.

import type { ConversionResult } from '../database.js';

type ToText = (type: number, value: Uint8Array) => Promise<ConversionResult<string>>;

const record = 2249;
const recordArray = 2287;

export function holdsAnonymousRecords(type: number): boolean {
  return type === record || type === recordArray;
}

/** Converts binary anonymous records to text. Returns null if the bytes are malformed. */
export async function recordsToText(
  type: number,
  bytes: Uint8Array,
  toText: ToText,
): Promise<ConversionResult<string> | null> {
  const { items, join } = readItems(type, bytes) ?? {};
  if (!items || !join) return null;
  const texts: (string | null)[] = [];
  for (const item of items) {
    const text = item.value && (await toText(item.type, item.value));
    if (text?.kind === 'error') return text;
    texts.push(text?.value ?? null);
  }
  return { kind: 'done', value: join(texts) };
}

interface Items {
  readonly items: readonly { readonly type: number; readonly value: Uint8Array | null }[];
  join(texts: readonly (string | null)[]): string;
}

function readItems(type: number, bytes: Uint8Array): Items | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let at = 0;
  const int = () => {
    at += 4;
    return view.getInt32(at - 4);
  };
  const value = () => {
    const length = int();
    at += Math.max(0, length);
    return length < 0 ? null : bytes.subarray(at - length, at);
  };
  const list = <Item>(count: number, read: () => Item) => {
    const items: Item[] = [];
    while (items.length < count) items.push(read());
    return items;
  };
  const readArray = (): Items => {
    const depth = int();
    int(); // Skips the flag that says whether the array has nulls.
    const itemType = int();
    const dimensions = list(depth, () => ({ size: int(), lower: int() }));
    const count = depth === 0 ? 0 : dimensions.reduce((product, { size }) => product * size, 1);
    const items = list(count, () => ({ type: itemType >>> 0, value: value() }));
    return { items, join: (texts) => arrayText(texts, dimensions) };
  };
  try {
    const read =
      type === record
        ? { items: list(int(), () => ({ type: int() >>> 0, value: value() })), join: recordText }
        : readArray();
    return at === bytes.length ? read : null;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

function recordText(fields: readonly (string | null)[]): string {
  const quoted = fields.map((text) =>
    text !== null && /^$|["\\(), \t-\r]/.test(text) ? `"${text.replace(/["\\]/g, '$&$&')}"` : text,
  );
  return `(${quoted.join(',')})`;
}

function arrayText(items: readonly (string | null)[], dimensions: readonly { size: number; lower: number }[]): string {
  let parts = items.map((text) =>
    text !== null && /["\\{}, \t-\r]/.test(text) ? `"${text.replace(/["\\]/g, '\\$&')}"` : (text ?? 'NULL'),
  );
  if (parts.length === 0) return '{}';
  for (const { size } of dimensions.toReversed()) {
    const inner = parts;
    parts = Array.from({ length: inner.length / size }, (_, at) => `{${inner.slice(at * size, (at + 1) * size)}}`);
  }
  const bounds = dimensions.map(({ size, lower }) => `[${lower}:${lower + size - 1}]`).join('');
  return `${dimensions.some(({ lower }) => lower !== 1) ? `${bounds}=` : ''}${parts[0]}`;
}

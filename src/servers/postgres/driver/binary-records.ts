// PostgreSQL sends anonymous records in the binary format, but cannot read them back. That format names the type of each
// field, so the fields are converted one by one and joined as `record_out` and `array_out` do.

import type { ConversionResult } from '../database.ts';

type ToText = (type: number, value: Uint8Array) => Promise<ConversionResult<string>>;

const recordOid = 2249;
const recordArrayOid = 2287;

export function holdsAnonymousRecords(type: number): boolean {
  return type === recordOid || type === recordArrayOid;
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
  let offset = 0;
  const readInt32 = () => {
    const value = view.getInt32(offset);
    offset += Int32Array.BYTES_PER_ELEMENT;
    return value;
  };
  const readValue = () => {
    const length = readInt32();
    offset += Math.max(0, length);
    return length < 0 ? null : bytes.subarray(offset - length, offset);
  };
  const readList = <Item>(count: number, read: () => Item) => {
    const items: Item[] = [];
    while (items.length < count) items.push(read());
    return items;
  };
  const readOid = () => readInt32() >>> 0;
  const readRecord = (): Items => {
    const fieldCount = readInt32();
    return { items: readList(fieldCount, () => ({ type: readOid(), value: readValue() })), join: recordText };
  };
  const readArray = (): Items => {
    const depth = readInt32();
    readInt32(); // Skips the flag that says whether the array has nulls.
    const itemType = readOid();
    const dimensions = readList(depth, () => ({ size: readInt32(), lower: readInt32() }));
    const count = depth === 0 ? 0 : dimensions.reduce((product, { size }) => product * size, 1);
    const items = readList(count, () => ({ type: itemType, value: readValue() }));
    return { items, join: (texts) => arrayText(texts, dimensions) };
  };
  try {
    const parsed = type === recordOid ? readRecord() : readArray();
    return offset === bytes.length ? parsed : null;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

function recordText(fields: readonly (string | null)[]): string {
  const quoted = fields.map((text) => {
    if (text === null) return '';
    const needsQuotes = text === '' || /["\\(), \t-\r]/.test(text);
    return needsQuotes ? `"${text.replace(/["\\]/g, '$&$&')}"` : text;
  });
  return `(${quoted.join(',')})`;
}

function arrayText(items: readonly (string | null)[], dimensions: readonly { size: number; lower: number }[]): string {
  let parts = items.map((text) => {
    if (text === null) return 'NULL';
    const needsQuotes = /["\\{}, \t-\r]/.test(text);
    return needsQuotes ? `"${text.replace(/["\\]/g, '\\$&')}"` : text;
  });
  if (parts.length === 0) return '{}';
  for (const { size } of dimensions.toReversed()) {
    const inner = parts;
    parts = Array.from({ length: inner.length / size }, (_, index) => {
      const elements = inner.slice(index * size, (index + 1) * size);
      return `{${elements.join(',')}}`;
    });
  }
  const bounds = dimensions.map(({ size, lower }) => `[${lower}:${lower + size - 1}]`).join('');
  const boundsPrefix = dimensions.some(({ lower }) => lower !== 1) ? `${bounds}=` : '';
  return `${boundsPrefix}${parts[0]}`;
}

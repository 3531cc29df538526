// Decodes binary values as far as is possible without a schema.

import { type ProtobufField, protobufFields } from './protobuf.js';

export type DecodedBytes =
  /** `opaque` has one character for each byte. */
  | { readonly kind: 'text' | 'id' | 'time' | 'opaque'; readonly text: string }
  | {
      readonly kind: 'message';
      readonly fields: readonly { readonly name: string; readonly value: ProtobufField['value'] }[];
    };

/** Deeper messages are compared as bytes. */
const MAX_DEPTH = 40;
/** Two days, in milliseconds. */
const RECENT_WINDOW_MS = 172_800_000;

export const isBinary = (text: string): boolean => /[^\P{Cc}\t\n\r]|\ufffd/u.test(text);

const isText = (value: ProtobufField['value']): boolean =>
  typeof value !== 'string' && value.length > 2 && !isBinary(String(value));

function hasText(fields: readonly ProtobufField[], depth: number): boolean {
  const isOrHas = (value: ProtobufField['value']) =>
    isText(value) || (depth < 3 && typeof value !== 'string' && hasText(protobufFields(value) ?? [], depth + 1));
  return fields.some(({ value }) => isOrHas(value));
}

/**
 * Classifies and decodes bytes. `isContent` marks a whole record value or call body, which counts as an id only if it
 * is a valid UUID.
 */
export function decodeBytes(bytes: Buffer, depth: number, isContent = false): DecodedBytes {
  const text = bytes.toString('utf8');
  // The Protobuf tag for a string in field 1 is the newline byte, so a message of long strings looks like text.
  const looksLikeText = !isBinary(text);
  if (looksLikeText && !/^\n[^\s{[<]/.test(text)) return { kind: 'text', text };
  const framed = depth === 0 ? decodeRegistryFrame(bytes) : null;
  if (framed) return framed;
  const message = depth > MAX_DEPTH ? null : decodeMessage(bytes);
  if (message) return message;
  if (looksLikeText) return { kind: 'text', text };
  // Encode a UUID or a digest as hexadecimal, so that the scanner recognizes it as an id.
  const isId = isContent ? isUuid(bytes) : hasIdLength(bytes) && !hasRegistryFrame(bytes);
  return isId ? { kind: 'id', text: bytes.toString('hex') } : { kind: 'opaque', text: bytes.toString('latin1') };
}

const hasIdLength = ({ length }: Buffer): boolean => [16, 20, 32].includes(length);

const isUuid = (bytes: Buffer): boolean =>
  /^.{12}[1-8].{3}[89ab].{15}$/.test(bytes.length === 16 ? bytes.toString('hex') : '');

/** Detects a Schema Registry header. A schema id is far below 2^24, unlike the first bytes of a random id. */
const hasRegistryFrame = (bytes: Buffer): boolean =>
  bytes.length >= 7 && bytes.readUInt16BE(0) === 0 && bytes.readUInt32BE(1) > 0;

/**
 * Whether the fields are unlikely to have parsed by chance: they contain text or a timestamp, or their numbers are
 * nearly consecutive.
 */
function looksLikeProtobuf(fields: readonly ProtobufField[], minFields: number): boolean {
  const hasTime = fields.some(
    ({ value }) => typeof value !== 'string' && decodeTimestamp(protobufFields(value) ?? []) !== null,
  );
  const isNumbered =
    fields.length >= minFields &&
    fields.every(
      ({ number }, at) => number - (fields[at - 1]?.number ?? 0) <= 2 && number >= (fields[at - 1]?.number ?? 0),
    );
  return hasTime || isNumbered || hasText(fields, 0);
}

/**
 * Decodes a Protobuf message. To rule out random bytes, the fields must be in ascending order, as most encoders write
 * them, or pass `looksLikeProtobuf`.
 */
function decodeMessage(bytes: Buffer): DecodedBytes | null {
  const fields = protobufFields(bytes);
  if (!fields) return null;
  const isInOrder = fields.every(({ number }, at) => number >= (fields[at - 1]?.number ?? 0));
  if ((!isInOrder || hasIdLength(bytes)) && !looksLikeProtobuf(fields, 3)) return null;
  const time = decodeTimestamp(fields);
  if (time !== null) return { kind: 'time', text: time };
  // Go writes the entries of a map in random order, and a oneof last.
  const sorted = fields
    .map((field) => ({ ...field, key: mapEntryKey(field) }))
    .sort((one, other) => one.number - other.number);
  const unordered = new Set(sorted.flatMap(({ number, key }) => (key === null ? number : [])));
  sorted.sort((one, other) => {
    if (one.number !== other.number || unordered.has(one.number) || !one.key || !other.key)
      return one.number - other.number;
    return Buffer.compare(one.key, other.key);
  });
  return { kind: 'message', fields: sorted.map(({ number, value }) => ({ name: String(number), value })) };
}

/**
 * Returns the key if the field is a map entry, which is a message with a key and a value. A key with many digits is
 * rejected, because it may be generated and so would not sort stably.
 */
function mapEntryKey({ value }: ProtobufField): Buffer | null {
  const [key, second, ...more] = (typeof value === 'string' ? null : protobufFields(value)) ?? [];
  const isEntry = key?.number === 1 && (second?.number ?? 2) === 2 && more.length === 0;
  return isEntry && typeof key.value !== 'string' && /^\D+\d{0,3}$/.test(String(key.value)) ? key.value : null;
}

/**
 * Decodes a `google.protobuf.Timestamp`, whose nanoseconds are omitted if 0. Only recent times count, because a message
 * with an id and an amount has the same structure.
 */
function decodeTimestamp([seconds, nanos, ...more]: readonly ProtobufField[]): string | null {
  const [whole = 0, part = 0] = [seconds, nanos].map((each) =>
    each === undefined ? 0 : typeof each.value === 'string' ? Number(each.value) : Number.NaN,
  );
  const hasShape = seconds?.number === 1 && (nanos?.number ?? 2) === 2 && more.length === 0;
  const isTime = hasShape && Math.abs(whole * 1000 - Date.now()) < RECENT_WINDOW_MS && part >= 0 && part < 1e9;
  return isTime ? new Date(whole * 1000 + part / 1e6).toISOString() : null;
}

/**
 * Decodes the Schema Registry wire format: a zero byte, the schema id, the message indexes (Protobuf only), and then
 * JSON, Avro or Protobuf. The id is dropped, because it only reflects the order in which schemas were registered.
 * https://docs.confluent.io/platform/current/schema-registry/fundamentals/serdes-develop/index.html#wire-format
 */
function decodeRegistryFrame(bytes: Buffer): DecodedBytes | null {
  if (bytes.length < 7 || bytes[0] !== 0) return null;
  const rest = bytes.subarray(5);
  const text = rest.toString('utf8');
  if (/^[{[]/.test(text) && !isBinary(text)) return { kind: 'text', text };
  // The count and the indexes are zigzag varints. A lone 0 stands for the first message.
  const count = (rest[0] ?? 1) / 2;
  const message = Number.isInteger(count) && count < 8 ? decodeMessage(rest.subarray(1 + count)) : null;
  const isSure = message?.kind === 'message' && looksLikeProtobuf(protobufFields(rest.subarray(1 + count)) ?? [], 2);
  return isSure ? message : null;
}

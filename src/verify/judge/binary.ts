// What bytes are, as far as they tell it without a schema.

import { type ProtobufField, protobufFields } from './protobuf.js';

export type ReadBytes =
  /** `opaque` has one character for each byte. */
  | { readonly kind: 'text' | 'id' | 'time' | 'opaque'; readonly text: string }
  | {
      readonly kind: 'message';
      readonly fields: readonly { readonly name: string; readonly value: ProtobufField['value'] }[];
    };

/** Deeper messages are compared as bytes. */
const MAX_DEPTH = 40;
/** Two days, in milliseconds. */
const RECENT = 172_800_000;

export const isBinary = (text: string): boolean => /[^\P{Cc}\t\n\r]|\ufffd/u.test(text);

const isText = (value: ProtobufField['value']): boolean =>
  typeof value !== 'string' && value.length > 2 && !isBinary(String(value));

function hasText(fields: readonly ProtobufField[], depth: number): boolean {
  const isOrHas = (value: ProtobufField['value']) =>
    isText(value) || (depth < 3 && typeof value !== 'string' && hasText(protobufFields(value) ?? [], depth + 1));
  return fields.some(({ value }) => isOrHas(value));
}

/** The whole value of a record or body of a call `isContent`: that is an id only if it has the form of a UUID. */
export function readBytes(bytes: Buffer, depth: number, isContent = false): ReadBytes {
  const text = bytes.toString('utf8');
  // The tag of a first field that holds a string is a line break, so a message of long strings looks like text.
  const looksLikeText = !isBinary(text);
  if (looksLikeText && !/^\n[^\s{[<]/.test(text)) return { kind: 'text', text };
  const framed = depth === 0 ? insideRegistryFrame(bytes) : null;
  if (framed) return framed;
  const message = depth > MAX_DEPTH ? null : messageOf(bytes);
  if (message) return message;
  if (looksLikeText) return { kind: 'text', text };
  // A UUID or a digest stays hexadecimal, so that the scanner recognises it as an id.
  const isId = isContent ? isUuid(bytes) : hasIdLength(bytes) && !hasRegistryFrame(bytes);
  return isId ? { kind: 'id', text: bytes.toString('hex') } : { kind: 'opaque', text: bytes.toString('latin1') };
}

const hasIdLength = ({ length }: Buffer): boolean => [16, 20, 32].includes(length);

const isUuid = (bytes: Buffer): boolean =>
  /^.{12}[1-8].{3}[89ab].{15}$/.test(bytes.length === 16 ? bytes.toString('hex') : '');

/** A schema's id is far below 2^24, unlike the start of a random id. */
const hasRegistryFrame = (bytes: Buffer): boolean =>
  bytes.length >= 7 && bytes.readUInt16BE(0) === 0 && bytes.readUInt32BE(1) > 0;

/** Whether the fields are hardly there by chance: they hold a text or a time, or begin as the numbers of a schema do. */
function isConvincing(fields: readonly ProtobufField[], least: number): boolean {
  const hasTime = fields.some(({ value }) => typeof value !== 'string' && timeOf(protobufFields(value) ?? []) !== null);
  const isNumbered =
    fields.length >= least &&
    fields.every(
      ({ number }, at) => number - (fields[at - 1]?.number ?? 0) <= 2 && number >= (fields[at - 1]?.number ?? 0),
    );
  return hasTime || isNumbered || hasText(fields, 0);
}

/** Random bytes rarely pass for a message: it must hold a text, or have its numbers in order, as most encoders write them. */
function messageOf(bytes: Buffer): ReadBytes | null {
  const fields = protobufFields(bytes);
  if (!fields) return null;
  const isInOrder = fields.every(({ number }, at) => number >= (fields[at - 1]?.number ?? 0));
  if ((!isInOrder || hasIdLength(bytes)) && !isConvincing(fields, 3)) return null;
  const time = timeOf(fields);
  if (time !== null) return { kind: 'time', text: time };
  // Go writes the entries of a map in random order, and a oneof last.
  const sorted = fields
    .map((field) => ({ ...field, key: mapKeyOf(field) }))
    .sort((one, other) => one.number - other.number);
  const unordered = new Set(sorted.flatMap(({ number, key }) => (key === null ? number : [])));
  sorted.sort((one, other) => {
    if (one.number !== other.number || unordered.has(one.number) || !one.key || !other.key)
      return one.number - other.number;
    return Buffer.compare(one.key, other.key);
  });
  return { kind: 'message', fields: sorted.map(({ number, value }) => ({ name: String(number), value })) };
}

/** An entry of a map is a message of a key and a value. A key with digits may be generated, and gives no lasting order. */
function mapKeyOf({ value }: ProtobufField): Buffer | null {
  const [key, second, ...more] = (typeof value === 'string' ? null : protobufFields(value)) ?? [];
  const isEntry = key?.number === 1 && (second?.number ?? 2) === 2 && more.length === 0;
  return isEntry && typeof key.value !== 'string' && /^\D+\d{0,3}$/.test(String(key.value)) ? key.value : null;
}

/** `google.protobuf.Timestamp`, whose nanoseconds are left out when they are 0. An id and an amount have its shape too. */
function timeOf([seconds, nanos, ...more]: readonly ProtobufField[]): string | null {
  const [whole = 0, part = 0] = [seconds, nanos].map((each) =>
    each === undefined ? 0 : typeof each.value === 'string' ? Number(each.value) : Number.NaN,
  );
  const hasShape = seconds?.number === 1 && (nanos?.number ?? 2) === 2 && more.length === 0;
  const isTime = hasShape && Math.abs(whole * 1000 - Date.now()) < RECENT && part >= 0 && part < 1e9;
  return isTime ? new Date(whole * 1000 + part / 1e6).toISOString() : null;
}

/**
 * A schema registry puts a zero and the id of the schema before JSON, Avro or Protobuf, and before Protobuf also the
 * indexes of the message: https://docs.confluent.io/platform/current/schema-registry/fundamentals/serdes-develop/index.html#wire-format
 * The id is left out, because it tells only in which order the schemas were registered.
 */
function insideRegistryFrame(bytes: Buffer): ReadBytes | null {
  if (bytes.length < 7 || bytes[0] !== 0) return null;
  const rest = bytes.subarray(5);
  const text = rest.toString('utf8');
  if (/^[{[]/.test(text) && !isBinary(text)) return { kind: 'text', text };
  // The count and the indexes are zigzag varints. A lone 0 stands for the first message.
  const count = (rest[0] ?? 1) / 2;
  const message = Number.isInteger(count) && count < 8 ? messageOf(rest.subarray(1 + count)) : null;
  const isSure = message?.kind === 'message' && isConvincing(protobufFields(rest.subarray(1 + count)) ?? [], 2);
  return isSure ? message : null;
}

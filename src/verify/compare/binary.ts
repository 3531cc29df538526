// Decodes binary values as far as is possible without a schema.

import { type ProtobufField, protobufFields } from './protobuf.ts';

interface DecodedField {
  readonly name: string;
  readonly value: ProtobufField['value'];
  /** Set for an item of a repeated field that may be a map. */
  readonly isPair: boolean;
}

export type DecodedBytes =
  /** `opaque` has one character for each byte. */
  | { readonly kind: 'text' | 'id' | 'time' | 'opaque'; readonly text: string }
  | {
      readonly kind: 'message';
      readonly fields: readonly DecodedField[];
    };

/** Deeper messages are compared as bytes. */
const MAX_DEPTH = 40;
/** The highest field numbers whose tags fit in one and in two bytes. */
const MAX_SHORT_FIELD = 15;
const MAX_USUAL_FIELD = 2047;
/** Two days, in milliseconds. */
const RECENT_WINDOW_MS = 172_800_000;

/** The sizes in bytes of a UUID or MD5, a SHA-1 and a SHA-256. */
const ID_LENGTHS = [16, 20, 32];
/** A UUID in hexadecimal, with a valid version and variant. */
const UUID_HEX = /^.{12}[1-8].{3}[89ab].{15}$/;
/** The Schema Registry header is a zero byte and a four-byte schema id. At least two more bytes follow it. */
const REGISTRY_HEADER_SIZE = 5;
const MIN_FRAME_SIZE = REGISTRY_HEADER_SIZE + 2;
const MAX_MESSAGE_INDEXES = 7;
/** In zigzag encoding, which doubles a positive number. */
const MAX_ENCODED_INDEX = 46;
const MAX_TEXT_SEARCH_DEPTH = 3;
/** The largest step between field numbers that still counts as nearly consecutive. */
const MAX_NUMBER_STEP = 2;

/** Whether the text has a control character other than a tab or line break, or was not valid UTF-8. */
export const isBinary = (text: string): boolean => /[^\P{Cc}\t\n\r]|\ufffd/u.test(text);

const isText = (value: ProtobufField['value']): boolean =>
  typeof value !== 'string' && value.length > 2 && !isBinary(String(value));

function hasText(fields: readonly ProtobufField[], depth = 0): boolean {
  const holdsText = (value: ProtobufField['value']) =>
    isText(value) ||
    (depth < MAX_TEXT_SEARCH_DEPTH && typeof value !== 'string' && hasText(protobufFields(value) ?? [], depth + 1));
  return fields.some(({ value }) => holdsText(value));
}

/**
 * Classifies and decodes bytes. `isContent` marks a whole record value or call body, which counts as an id only if it
 * is a valid UUID.
 */
export function decodeBytes(bytes: Buffer, depth: number, isContent = false): DecodedBytes {
  const text = bytes.toString('utf8');
  // The Protobuf tag for a string in field 1 is the newline byte, so a message of long strings looks like text.
  const looksLikeText = !isBinary(text);
  if (looksLikeText && (!text.startsWith('\n') || isIndentedOrMarkup(text))) return { kind: 'text', text };
  const registryContent = depth === 0 ? decodeRegistryFrame(bytes) : null;
  if (registryContent) return registryContent;
  const message = depth > MAX_DEPTH ? null : decodeMessage(bytes);
  if (message) return message;
  if (looksLikeText) return { kind: 'text', text };
  // Encode a UUID or a digest as hexadecimal, so that the scanner recognizes it as an id.
  const isId = isContent ? isUuid(bytes) : hasIdLength(bytes) && !hasRegistryFrame(bytes);
  return isId ? { kind: 'id', text: bytes.toString('hex') } : { kind: 'opaque', text: bytes.toString('latin1') };
}

function isIndentedOrMarkup(text: string): boolean {
  const isIndented = /^\s{3}/.test(text);
  if (isIndented) return true;
  const startsWithBracket = /^\s+[{[<]/.test(text);
  return startsWithBracket && /[}\]>]$/.test(text.trimEnd());
}

const isInOrder = (fields: readonly ProtobufField[]): boolean =>
  fields.every(({ number }, index) => number >= (fields[index - 1]?.number ?? 0));

const hasSmallSteps = (numbers: readonly number[]): boolean =>
  numbers.every((number, index) => number - (numbers[index - 1] ?? 0) <= MAX_NUMBER_STEP);

const hasIdLength = ({ length }: Buffer): boolean => ID_LENGTHS.includes(length);

const isUuid = (bytes: Buffer): boolean => bytes.length === 16 && UUID_HEX.test(bytes.toString('hex'));

/** Detects a Schema Registry header. A schema id is far below 2^24, unlike the first bytes of a random id. */
const hasRegistryFrame = (bytes: Buffer): boolean =>
  bytes.length >= MIN_FRAME_SIZE && bytes.readUInt16BE(0) === 0 && bytes.readUInt32BE(1) > 0;

/**
 * Whether the fields are unlikely to have parsed by chance: they contain text or a timestamp, or their numbers are
 * nearly consecutive.
 */
function looksLikeProtobuf(fields: readonly ProtobufField[], { minFields }: { minFields: number }): boolean {
  const hasTime = fields.some(
    ({ value }) => typeof value !== 'string' && decodeTimestamp(protobufFields(value) ?? []) !== null,
  );
  const isConsecutive =
    fields.length >= minFields && isInOrder(fields) && hasSmallSteps(fields.map(({ number }) => number));
  return hasTime || isConsecutive || hasText(fields);
}

/**
 * Rules out bytes that parse only by chance. Most encoders write small field numbers in ascending order. High numbers
 * and interleaved repeated fields are valid too, but typical of random bytes, so they need more evidence.
 */
function isPlausibleMessage(fields: readonly ProtobufField[], mayBeId: boolean): boolean {
  const numbers = [...new Set(fields.map(({ number }) => number))].sort((one, other) => one - other);
  const usualNumbers = numbers.filter((number) => number <= MAX_USUAL_FIELD);
  const runStarts = fields.filter(({ number }, index) => number !== fields[index - 1]?.number);
  const isInterleaved = runStarts.length > numbers.length;
  const isOrdinary = isInOrder(fields) && !mayBeId;
  if (!isInterleaved && usualNumbers.length === numbers.length)
    return isOrdinary || looksLikeProtobuf(fields, { minFields: 3 });
  const isDense = usualNumbers.length >= 2 && hasSmallSteps(usualNumbers);
  const startsLow = (fields[0]?.number ?? 0) <= MAX_SHORT_FIELD;
  const startsWithText = hasText(fields.slice(0, 1));
  if (isDense) return true;
  return isOrdinary ? startsLow || startsWithText : startsLow && startsWithText;
}

function decodeMessage(bytes: Buffer, mayBeId = hasIdLength(bytes)): DecodedBytes | null {
  const fields = protobufFields(bytes);
  if (!fields || !isPlausibleMessage(fields, mayBeId)) return null;
  const time = decodeTimestamp(fields);
  if (time !== null) return { kind: 'time', text: time };
  // The order of different fields has no meaning. For example, Go writes a oneof last.
  const groups = [...Map.groupBy(fields, ({ number }) => number)].sort(([one], [other]) => one - other);
  return {
    kind: 'message',
    fields: groups.flatMap(([number, items]) => {
      const isPair = mayBeMap(items);
      return items.map(({ value }) => ({ name: String(number), value, isPair }));
    }),
  };
}

/** A map is encoded as repeated messages with a unique key in field 1 and a value in field 2. Either may be omitted. */
function mayBeMap(items: readonly ProtobufField[]): boolean {
  if (items.length < 2) return false;
  const keys = items.map(({ value }) => {
    if (typeof value === 'string') return null;
    const fields = value.length === 0 ? [] : protobufFields(value);
    if (!fields) return null;
    const fieldNumbers = fields.map(({ number }) => number).join();
    if (!['', '1', '2', '1,2'].includes(fieldNumbers)) return null;
    return String(fields.find(({ number }) => number === 1)?.value ?? '');
  });
  return !keys.includes(null) && new Set(keys).size === keys.length;
}

/**
 * Decodes a `google.protobuf.Timestamp`, whose nanoseconds are omitted if 0. Only recent times count, because a message
 * with an id and an amount has the same structure.
 */
function decodeTimestamp([seconds, nanos, ...extraFields]: readonly ProtobufField[]): string | null {
  const epochSeconds = readInteger(seconds);
  const nanoseconds = readInteger(nanos);
  const hasShape = seconds?.number === 1 && (nanos?.number ?? 2) === 2 && extraFields.length === 0;
  if (!hasShape) return null;
  const isRecent = Math.abs(epochSeconds * 1000 - Date.now()) < RECENT_WINDOW_MS;
  const isFractionOfSecond = nanoseconds >= 0 && nanoseconds < 1e9;
  return isRecent && isFractionOfSecond ? new Date(epochSeconds * 1000 + nanoseconds / 1e6).toISOString() : null;
}

/** Returns 0 for an omitted field, and NaN for one that is not a number. */
function readInteger(field: ProtobufField | undefined): number {
  if (field === undefined) return 0;
  return typeof field.value === 'string' ? Number(field.value) : Number.NaN;
}

/**
 * Decodes the Schema Registry wire format: a zero byte, the schema id, the message indexes (Protobuf only), and then
 * JSON, Avro or Protobuf. The id is dropped, because it only reflects the order in which schemas were registered.
 * https://docs.confluent.io/platform/current/schema-registry/fundamentals/serdes-develop/index.html#wire-format
 */
function decodeRegistryFrame(bytes: Buffer): DecodedBytes | null {
  if (bytes.length < MIN_FRAME_SIZE || bytes[0] !== 0) return null;
  const rest = bytes.subarray(REGISTRY_HEADER_SIZE);
  const text = rest.toString('utf8');
  if (/^[{[]/.test(text) && !isBinary(text)) return { kind: 'text', text };
  // The count and the indexes are zigzag varints. A lone 0 stands for the first message.
  const indexCount = (rest[0] ?? 1) / 2;
  if (!Number.isInteger(indexCount) || indexCount > MAX_MESSAGE_INDEXES) return null;
  const body = rest.subarray(1 + indexCount);
  const fields = protobufFields(body) ?? [];
  const isNumeric = isInOrder(fields) && fields.every(({ value }) => typeof value === 'string');
  // Avro has no message indexes, so its first bytes may be read as any. Real indexes are small and not negative.
  const hasIndexes = rest.subarray(1, 1 + indexCount).every((byte) => byte % 2 === 0 && byte <= MAX_ENCODED_INDEX);
  const isSmallNumericMessage =
    hasRegistryFrame(bytes) && hasIndexes && isNumeric && (fields[0]?.number ?? 0) <= MAX_SHORT_FIELD;
  return isSmallNumericMessage || looksLikeProtobuf(fields, { minFields: 2 })
    ? decodeMessage(body, !isSmallNumericMessage && hasIdLength(body))
    : null;
}

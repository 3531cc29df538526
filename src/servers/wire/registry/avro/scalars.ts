// Converts between JSON as people write it, and Avro's values that have no parts.

import { isJsonNumber } from '../../../../common/model/json.ts';
import { isWellFormedText } from '../../../../common/model/record.ts';
import { textToAvroBytes } from './byte-strings.ts';
import { formatTime, parseTime } from './times.ts';
import type { AvroType, LogicalType, Scalar, ScalarType } from './types.ts';

type DecimalType = LogicalType & { readonly name: 'decimal' };

/** Some libraries also read a UUID without dashes. */
const uuidText = /^[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}$/i;
const nonFiniteNames = ['NaN', 'Infinity', '-Infinity'];
const notPrintable = /[^\P{Cc}\t\n\r]|\ufffd/u;
/** A 32-bit float needs at most this many digits to be read back unchanged. */
const floatDigits = 9;

/** Returns undefined if the value does not fit. In a schema's default, each character of a string stands for one byte. */
export function toScalar(json: unknown, type: ScalarType, isDefault: boolean): Scalar | undefined {
  switch (type.kind) {
    case 'null':
      return json === null ? null : undefined;
    case 'boolean':
      return typeof json === 'boolean' ? json : undefined;
    case 'string':
      if (typeof json !== 'string' || !isWellFormedText(json)) return undefined;
      return type.logical && !isDefault && !uuidText.test(json) ? undefined : json;
    case 'enum':
      return typeof json === 'string' && type.symbols.includes(json) ? type.symbols.indexOf(json) : undefined;
    case 'float':
    case 'double':
      return isJsonNumber(json) || nonFiniteNames.some((name) => name === json) ? Number(String(json)) : undefined;
    case 'int':
    case 'long': {
      const integer = toInteger(json, type.logical);
      if (integer === null || BigInt.asIntN(type.kind === 'int' ? 32 : 64, integer) !== integer) return undefined;
      return type.kind === 'int' ? Number(integer) : integer;
    }
    default: {
      const size = type.kind === 'fixed' ? type.size : undefined;
      const bytes =
        isDefault && typeof json === 'string' ? Buffer.from(json, 'latin1') : toBytes(json, type.logical, size);
      return bytes && bytes.length === (size ?? bytes.length) ? bytes : undefined;
    }
  }
}

/** A string of digits is accepted too, because many tools write a long that way. */
function toInteger(json: unknown, logical: LogicalType | undefined): bigint | null {
  if (!isJsonNumber(json) && typeof json !== 'string') return null;
  const digits = /^(-?\d{1,19})(?:\.0+)?$/.exec(String(json))?.[1];
  if (digits !== undefined) return BigInt(digits);
  return logical && logical.name !== 'decimal' ? parseTime(String(json), logical) : null;
}

function toBytes(json: unknown, logical: LogicalType | undefined, size: number | undefined): Buffer | null {
  if (logical?.name === 'decimal')
    return isJsonNumber(json) || typeof json === 'string' ? parseDecimal(String(json), logical, size) : null;
  if (typeof json !== 'string') return null;
  if (logical?.name === 'uuid') return uuidText.test(json) ? Buffer.from(json.replaceAll('-', ''), 'hex') : null;
  return textToAvroBytes(json, size);
}

/** Reads a decimal in Avro's JSON encoding, which has one character for each byte. Returns null if it does not fit. */
export function readEncodedDecimal(json: unknown, type: AvroType): Buffer | null {
  if (typeof json !== 'string' || !('logical' in type) || type.logical?.name !== 'decimal') return null;
  const bytes = Buffer.from(json, 'latin1');
  if (json === '' || bytes.toString('latin1') !== json || (type.kind === 'fixed' && type.size !== bytes.length))
    return null;
  return parseDecimal(bytesToJson(bytes, type.logical), type.logical, undefined) && bytes;
}

/** Whether a floating-point type would round the number. */
export function losesDigits(json: unknown, { kind }: AvroType): boolean {
  if (!isJsonNumber(json) || (kind !== 'float' && kind !== 'double')) return false;
  const text = String(json);
  const number = Number(text);
  if (/^-?\d{1,19}$/.test(text)) return BigInt(kind === 'float' ? Math.fround(number) : number) !== BigInt(text);
  return kind === 'float' && shortenFloat(Math.fround(number)) !== number;
}

/** Returns the unscaled number in two's complement. It is never rounded. */
function parseDecimal(text: string, { precision, scale }: DecimalType, size: number | undefined): Buffer | null {
  const [, sign, whole, fraction = '', exponent = '0'] =
    /^([+-]?)(\d{1,2000})(?:\.(\d{1,2000}))?(?:e([+-]?\d{1,3}))?$/i.exec(text) ?? [];
  if (whole === undefined) return null;
  const scaled = BigInt(whole + fraction) * 10n ** BigInt(scale + Math.max(0, Number(exponent)));
  const divisor = 10n ** BigInt(fraction.length + Math.max(0, -Number(exponent)));
  const magnitude = scaled / divisor;
  if (scaled % divisor !== 0n || magnitude >= 10n ** BigInt(precision)) return null;
  const unscaled = sign === '-' ? -magnitude : magnitude;
  let length = size ?? 1;
  while (BigInt.asIntN(8 * length, unscaled) !== unscaled) length++;
  return Buffer.from(
    BigInt.asUintN(8 * length, unscaled)
      .toString(16)
      .padStart(2 * length, '0'),
    'hex',
  );
}

/** Returns JSON that `toScalar` reads back as the same value. */
export function scalarToJson(scalar: Scalar, type: ScalarType): string {
  if (type.kind === 'enum') return JSON.stringify(type.symbols[Number(scalar)] ?? scalar);
  const { logical } = type;
  if (Buffer.isBuffer(scalar)) return bytesToJson(scalar, logical);
  if (typeof scalar !== 'number' && typeof scalar !== 'bigint') return JSON.stringify(scalar);
  const time = logical && logical.name !== 'decimal' ? formatTime(BigInt(scalar), logical) : null;
  if (time !== null) return JSON.stringify(time);
  if (!Number.isFinite(Number(scalar))) return JSON.stringify(String(scalar));
  return String(type.kind === 'float' ? shortenFloat(Number(scalar)) : scalar);
}

/** Turns 0.10000000149011612 into 0.1. */
function shortenFloat(float: number): number {
  const candidates = Array.from({ length: floatDigits }, (_, index) => Number(float.toPrecision(index + 1)));
  return candidates.find((candidate) => Math.fround(candidate) === float) ?? float;
}

function bytesToJson(bytes: Buffer, logical: LogicalType | undefined): string {
  const hex = bytes.toString('hex');
  if (logical?.name === 'decimal') return formatDecimal(BigInt.asIntN(8 * bytes.length, BigInt(`0x0${hex}`)), logical);
  if (logical?.name === 'uuid') return JSON.stringify(hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'));
  const text = bytes.toString();
  const isText = !notPrintable.test(text) && textToAvroBytes(text, undefined)?.equals(bytes);
  return JSON.stringify(isText ? text : `0x${hex}`);
}

function formatDecimal(unscaled: bigint, { scale }: DecimalType): string {
  const digits = String(unscaled < 0n ? -unscaled : unscaled).padStart(scale + 1, '0');
  const number = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
  return unscaled < 0n ? `-${number}` : number;
}

import { assertDefined } from '../../../common/base/assert.ts';
import type { BackendReply } from '../backend-reply.ts';
import type { ConversionResult, SessionResult } from '../database.ts';
import { holdsAnonymousRecords, recordsToText } from './binary-records.ts';

/** A query that converts its one parameter. */
export interface Conversion {
  readonly text: string;
  readonly type: number;
  readonly value: string | Uint8Array;
}

type Convert = (conversion: Conversion) => Promise<ConversionResult<string>>;

/** name, text, unknown, char(n) and varchar: their binary format is their text in UTF-8. */
const textTypes = [19, 25, 705, 1042, 1043];

/** `record_send` finds the send function of any type. Its first 12 bytes are the column count, type and length. */
const toHexSql = "SELECT pg_catalog.encode(pg_catalog.substr(pg_catalog.record_send(ROW($1)), 13), 'hex')";

/** The conversion may run with any session's settings. These overrides make its output unambiguous in every session. */
const toTextSql = `SELECT $1 FROM pg_catalog.set_config('extra_float_digits', '1', true) digits,
  pg_catalog.set_config('IntervalStyle', 'postgres', true) style`;

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

export async function convertToText(
  type: number,
  value: Uint8Array,
  convert: Convert,
): Promise<ConversionResult<string>> {
  const text = textTypes.includes(type) && !value.includes(0) ? utf8.decode(value) : null;
  // PostgreSQL reports the error for invalid bytes.
  if (text !== null && !text.includes('\ufffd')) return { kind: 'done', value: text };
  const toText = (fieldType: number, field: Uint8Array) => convertToText(fieldType, field, convert);
  const records = holdsAnonymousRecords(type) ? await recordsToText(type, value, toText) : null;
  return records ?? convert({ text: toTextSql, type, value });
}

export async function convertToBinary(
  type: number,
  value: string,
  convert: Convert,
): Promise<ConversionResult<Uint8Array>> {
  if (textTypes.includes(type)) return { kind: 'done', value: new TextEncoder().encode(value) };
  const hex = await convert({ text: toHexSql, type, value });
  if (hex.kind === 'error') return hex;
  return { kind: 'done', value: decodeHex(hex.value) };
}

export function encodeHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

export function decodeHex(hex: string): Uint8Array {
  return Uint8Array.from(hex.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));
}

/** Converts a result's binary columns to text in `rows`, for the trace. The hex values are kept in `rawRows`. */
export async function withTextRows(
  sessionResult: SessionResult,
  binaryColumns: readonly boolean[],
  convert: Convert,
): Promise<SessionResult> {
  if (sessionResult.answer.kind !== 'done' || !binaryColumns.includes(true)) return sessionResult;
  const { result } = sessionResult.answer;
  const rows = result.rows.map((row) => [...row]);
  for (const row of rows) {
    for (const [index, { type }] of (result.typedColumns ?? []).entries()) {
      const hex = row[index];
      const text = binaryColumns[index] && hex ? await convertToText(type, decodeHex(hex), convert) : null;
      if (text?.kind === 'done') row[index] = text.value;
    }
  }
  return { ...sessionResult, answer: { kind: 'done', result: { ...result, rows, rawRows: result.rows } } };
}

export function toConversionResult({ failure, results }: BackendReply): ConversionResult<string> {
  if (failure) return { kind: 'error', failure };
  const [value] = results[0]?.rows[0] ?? [];
  return { kind: 'done', value: assertDefined(value, 'converted value') };
}

import { present } from '../../base/assert.js';
import type { BackendReply } from '../backend-reply.js';
import type { Converted } from '../ports.js';

/** A query that converts its one parameter. */
export interface Conversion {
  readonly text: string;
  readonly type: number;
  readonly value: string | Uint8Array;
}

type Convert = (conversion: Conversion) => Promise<Converted<string>>;

/** name, text, unknown, char(n) and varchar: their binary format is their text in UTF-8. */
const textTypes = [19, 25, 705, 1042, 1043];

/** `record_send` finds the send function of any type. Its first 12 bytes are the column count, type and length. */
const toHexSql = "SELECT pg_catalog.encode(pg_catalog.substr(pg_catalog.record_send(ROW($1)), 13), 'hex')";

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

export async function convertToText(type: number, value: Uint8Array, convert: Convert): Promise<Converted<string>> {
  const text = textTypes.includes(type) && !value.includes(0) ? utf8.decode(value) : null;
  // PostgreSQL reports the error for invalid bytes.
  if (text !== null && !text.includes('\ufffd')) return { kind: 'done', value: text };
  return convert({ text: 'SELECT $1', type, value });
}

export async function convertToBinary(type: number, value: string, convert: Convert): Promise<Converted<Uint8Array>> {
  if (textTypes.includes(type)) return { kind: 'done', value: new TextEncoder().encode(value) };
  const hex = await convert({ text: toHexSql, type, value });
  if (hex.kind === 'error') return hex;
  return { kind: 'done', value: Uint8Array.from(hex.value.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16)) };
}

export function convertedValueOf({ failure, results }: BackendReply): Converted<string> {
  if (failure) return { kind: 'error', failure };
  return { kind: 'done', value: present(results[0]?.rows[0]?.[0], 'converted value') };
}

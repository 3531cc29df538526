// What the text and the parameters of a statement tell.

import type { Statement } from '../servers/wire/postgres-proxy/statements.js';

const longestShape = 2000;

/** Values in the text do not make it another statement. */
export function shapeOf(text: string): string {
  return text
    .slice(0, longestShape)
    .replace(/'[^']*'|(?<![$\w])\d+\b/g, '?')
    .replace(/\s+/g, ' ')
    .trim();
}

const wordsOf = (text: string): string[] => text.toLowerCase().split(/[^\p{L}\d_]+/u);

/** Those of the tables whose names stand in the text. */
export function tablesNamed(text: string, tables: readonly string[]): string[] {
  const words = new Set(wordsOf(text));
  return tables.filter((name) => wordsOf(name.slice(name.indexOf('.') + 1)).every((word) => words.has(word)));
}

/** Whether the value is a parameter, a part of one such as JSON or an array, or stands in the text. */
export function carries({ text, parameters }: Pick<Statement, 'text' | 'parameters'>, value: string): boolean {
  const escaped = value.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
  const alone = new RegExp(`(?<![\\p{L}\\d_$:.-])${escaped}(?![\\p{L}\\d_:-])|":${escaped}[,}]`, 'u');
  const binary = binaryFormsOf(value);
  return (
    alone.test(text) ||
    parameters.some((each) => alone.test(each.toString()) || binary.some((form) => form.equals(each)))
  );
}

/** Of an integer or a UUID. */
function binaryFormsOf(value: string): Buffer[] {
  if (/^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i.test(value)) return [Buffer.from(value.replaceAll('-', ''), 'hex')];
  if (!/^\d{1,18}$/.test(value)) return [];
  const hex = BigInt(value).toString(16);
  return [4, 8, 16].flatMap((digits) => (hex.length <= digits ? Buffer.from(hex.padStart(digits, '0'), 'hex') : []));
}

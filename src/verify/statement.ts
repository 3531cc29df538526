// Inspects the text and parameters of SQL statements.

import type { Statement } from '../servers/wire/postgres-proxy/statements.js';
import { localName, splitStatement, statementIn } from './database-names.js';
import { groupBy } from './judge/groups.js';

const longestShape = 2000;

/** Replaces literals with `?` and adds the database prefix, so that executions of the same statement compare equal. */
export function shapeOf({ text, database }: Pick<Statement, 'text' | 'database'>): string {
  const shape = text
    .slice(0, longestShape)
    .replace(/'[^']*'|(?<![$\w])\d+\b/g, '?')
    .replace(/\s+/g, ' ')
    .trim();
  return statementIn(database, shape);
}

/** Returns the full statement text with its database prefix. */
export const textOf = ({ text, database }: Statement): string => statementIn(database, text);

export const verbOf = (shape: string): string => splitStatement(shape).sql.split(' ')[0] ?? '';

const wordsOf = (text: string): string[] => text.toLowerCase().split(/[^\p{L}\d_]+/u);

/** Returns the tables whose names appear in the statements for their database. */
export function tablesNamed(texts: string | readonly string[], tables: readonly string[]): string[] {
  const named = [...groupBy([texts].flat().map(splitStatement), ({ database }) => database)].flatMap(
    ([database, own]) => {
      const words = new Set(wordsOf(own.map(({ sql }) => sql).join(' ')));
      return tables.filter((name) => {
        const local = localName(name, database);
        return local !== null && wordsOf(local).every((word) => words.has(word));
      });
    },
  );
  return tables.filter((name) => named.includes(name));
}

/** Whether the value appears in the statement text, as a parameter, or inside a parameter such as JSON or an array. */
export function carries({ text, parameters }: Pick<Statement, 'text' | 'parameters'>, value: string): boolean {
  const escaped = value.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
  const alone = new RegExp(`(?<![\\p{L}\\d_$:.-])${escaped}(?![\\p{L}\\d_:-])|":${escaped}[,}]`, 'u');
  const binary = binaryFormsOf(value);
  return (
    alone.test(text) ||
    parameters.some((each) => alone.test(each.toString()) || binary.some((form) => form.equals(each)))
  );
}

/** Returns the possible binary encodings of an integer or a UUID. */
function binaryFormsOf(value: string): Buffer[] {
  if (/^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i.test(value)) return [Buffer.from(value.replaceAll('-', ''), 'hex')];
  if (!/^\d{1,18}$/.test(value)) return [];
  const hex = BigInt(value).toString(16);
  return [4, 8, 16].flatMap((digits) => (hex.length <= digits ? Buffer.from(hex.padStart(digits, '0'), 'hex') : []));
}

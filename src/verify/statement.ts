// What the text and the parameters of a statement tell.

import type { Statement } from '../servers/wire/postgres-proxy/statements.js';
import { localName, splitStatement, statementIn } from './database-names.js';
import { groupBy } from './judge/groups.js';

const longestShape = 2000;

/** Values in the text do not make it another statement. Another database does. */
export function shapeOf({ text, database }: Pick<Statement, 'text' | 'database'>): string {
  const shape = text
    .slice(0, longestShape)
    .replace(/'[^']*'|(?<![$\w])\d+\b/g, '?')
    .replace(/\s+/g, ' ')
    .trim();
  return statementIn(database, shape);
}

/** The whole text, with its database like a shape. */
export const textOf = ({ text, database }: Statement): string => statementIn(database, text);

export const verbOf = (shape: string): string => splitStatement(shape).sql.split(' ')[0] ?? '';

const wordsOf = (text: string): string[] => text.toLowerCase().split(/[^\p{L}\d_]+/u);

/** Those of the tables whose names stand in the statements of their database. */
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

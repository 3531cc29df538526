// Inspects the text and parameters of SQL statements.

import type { RowChange } from '../../common/model/sql.ts';
import { listConstants, replaceConstants } from '../../servers/postgres/sql/literals.ts';
import { findLockingClause } from '../../servers/postgres/sql/summary.ts';
import { writesTable as writesLocalTable } from '../../servers/postgres/sql/writes.ts';
import type { Statement } from '../../servers/wire/postgres-proxy/statements.ts';
import { localName, qualifyStatement, splitStatement } from './database-names.ts';

const maxNormalizedLength = 2000;
const uuidPattern = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;

/** Replaces literals with `?` and adds the database prefix, so that executions of the same statement compare equal. */
export function normalizeStatement(statement: Pick<Statement, 'text' | 'database'>): string {
  return formatStatement(statement, []);
}

/** The literals of a statement, in order. Null stands for one that varies between executions. */
export type Literals = readonly (string | null)[];

export const listLiterals = (text: string): Literals => listConstants(text.slice(0, maxNormalizedLength));

export const commonLiterals = (one: Literals, other: Literals): Literals =>
  one.map((literal, index) => (literal === other[index] ? literal : null));

/** Like {@link normalizeStatement}, but keeps the given literals. */
export function formatStatement({ text, database }: Pick<Statement, 'text' | 'database'>, literals: Literals): string {
  return qualifyStatement(database, replaceConstants(text.slice(0, maxNormalizedLength), literals));
}

/** Returns the full statement text with its database prefix. */
export const qualifiedText = ({ text, database }: Statement): string => qualifyStatement(database, text);

export const statementVerb = (normalized: string): string => splitStatement(normalized).sql.split(' ')[0] ?? '';

const splitWords = (text: string): string[] => text.toLowerCase().split(/[^\p{L}\d_]+/u);

/** Returns the tables whose names appear in the statements for their database. */
export function referencedTables(texts: string | readonly string[], tables: readonly string[]): string[] {
  const statementsByDatabase = Map.groupBy([texts].flat().map(splitStatement), ({ database }) => database);
  const referencedNames = [...statementsByDatabase].flatMap(([database, statements]) => {
    const words = new Set(splitWords(statements.map(({ sql }) => sql).join(' ')));
    return tables.filter((name) => {
      const unqualifiedName = localName(name, database);
      return unqualifiedName !== null && splitWords(unqualifiedName).every((word) => words.has(word));
    });
  });
  return tables.filter((name) => referencedNames.includes(name));
}

/** Whether the normalized statement has a write of this kind to the table. A table that it only reads does not count. */
export function writesTable(shape: string, kind: RowChange['kind'], table: string): boolean {
  const { database, sql } = splitStatement(shape);
  const name = localName(table, database);
  return name !== null && writesLocalTable(sql, name, kind);
}

/** Whether the value appears in the statement text, as a parameter, or inside a parameter such as JSON or an array. */
export function containsValue({ text, parameters }: Pick<Statement, 'text' | 'parameters'>, value: string): boolean {
  const escaped = value.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
  // The value on its own rather than inside a longer word, or as a JSON number right after its key.
  const wholeValue = new RegExp(`(?<![\\p{L}\\d_$:.-])${escaped}(?![\\p{L}\\d_:-])|":${escaped}[,}]`, 'u');
  const binaryForms = binaryEncodings(value);
  return (
    wholeValue.test(text) ||
    parameters.some(
      (parameter) => wholeValue.test(parameter.toString()) || binaryForms.some((form) => form.equals(parameter)),
    )
  );
}

/** Returns the possible binary encodings of an integer or a UUID. */
function binaryEncodings(value: string): Buffer[] {
  if (uuidPattern.test(value)) return [Buffer.from(value.replaceAll('-', ''), 'hex')];
  if (!/^\d{1,18}$/.test(value)) return [];
  const hex = BigInt(value).toString(16);
  // The hexadecimal digits of int2, int4 and int8.
  return [4, 8, 16].flatMap((digits) => (hex.length <= digits ? Buffer.from(hex.padStart(digits, '0'), 'hex') : []));
}

/** Returns PostgreSQL's name for a normalized SELECT that locks rows, such as `SELECT FOR UPDATE`, or else null. */
export function lockingReadName(shape: string): string | null {
  const clause = findLockingClause(shape);
  return clause && `SELECT ${clause}`;
}

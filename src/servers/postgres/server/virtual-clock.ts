// A real server's clock cannot be set. The search path resolves most clock calls to the functions in
// clock-functions.ts. This file rewrites the SQL that bypasses the search path: keywords, qualified calls and constants
// such as 'now'.

import { type Instant, isoInstant } from '../../../common/base/time.ts';
import { codeTokens, createOffsetMapper, findBodies, functionNameAt, isString, maxCodeDepth } from '../sql/code.ts';
import type { Token } from '../sql/lexer.ts';
import { createWordFilter, matchAt } from '../sql/phrases.ts';
import { applyEdits, type Edit, type RewrittenSql } from '../sql/rewritten-sql.ts';
import { isOperator, isWord, splitStatements } from '../sql/split.ts';
import { bracketsAt, listItems } from '../sql/tree.ts';
import { clockFunctions, clockKeywords } from './clock-functions.ts';

interface Scope {
  /** The schema of the clock functions. */
  readonly schema: string;
  /** Set if PostgreSQL evaluates a time constant once, at definition time, as in a column default or a view. */
  readonly storedAt: Instant | null;
  /** Whether the code is in a function that has its own search path. */
  readonly hasOwnPath: boolean;
  readonly depth: number;
}

/** A quick filter that lets most statements skip the lexer. */
const mayReadClock = createWordFilter(
  'current_time* current_date localtime* now today tomorrow yesterday *_timestamp timeofday age',
);
const clockWords = /\b(?:now|today|tomorrow|yesterday)\b/gi;
const timeTypes = ['timestamp', 'timestamptz', 'date', 'time', 'timetz'];
const dayMilliseconds = 86_400_000;

/** Makes `sql` read the clock functions of `schema`. For a database definition, pass the time at which it runs. */
export function withVirtualClock(sql: string, schema: string, definedAt: Instant | null = null): RewrittenSql {
  const statements = mayReadClock(sql) ? splitStatements(sql) : [];
  const edits = statements
    .flatMap(({ tokens }) => {
      const scope = { schema, storedAt: definedAt, hasOwnPath: false, depth: 0 };
      const bodyScope = { ...scope, hasOwnPath: tokens.some((token) => isWord(token, 'search_path')) };
      return [...editsIn(tokens, scope), ...findBodies(tokens).flatMap((body) => editsInString(body, bodyScope))];
    })
    .toSorted((one, other) => one.start - other.start);
  return applyEdits(sql, edits);
}

function editsIn(tokens: readonly Token[], scope: Scope): Edit[] {
  return tokens.flatMap((token, index) => {
    if (!isString(token)) return keywordEdit(tokens, index, scope) ?? callEdit(tokens, index, scope) ?? [];
    const isFormatArgument = isOperator(tokens[index - 1], '(') && isWord(tokens[index - 2], 'format');
    const beforeExpression = tokens[isFormatArgument ? index - 3 : index - 1];
    if (scope.depth > 0 && isWord(beforeExpression, 'execute')) return editsInString(token, scope);
    return constantEdit(tokens, index, scope) ?? [];
  });
}

/** Returns the edits for code inside a string: a function body or dynamic SQL. */
function editsInString(stringToken: Token, outer: Scope): Edit[] {
  if (outer.depth === maxCodeDepth) return [];
  const toSourceOffset = createOffsetMapper(stringToken);
  const edits = editsIn(codeTokens(stringToken.value), { ...outer, storedAt: null, depth: outer.depth + 1 });
  return edits.map(({ start, end, text }) => ({
    start: stringToken.start + toSourceOffset(start),
    end: stringToken.start + toSourceOffset(end),
    text: stringToken.kind === 'string' ? text.replaceAll("'", "''") : text,
  }));
}

function keywordEdit(tokens: readonly Token[], index: number, { schema }: Scope): Edit | null {
  const previous = tokens[index - 1];
  const token = tokens[index];
  const next = tokens[index + 1];
  if (token?.kind !== 'word' || !clockKeywords.has(token.value)) return null;
  // A column may have the same name as a keyword.
  const followsLiteral = isString(previous) || previous?.kind === 'number';
  if (isWord(previous, 'as') || isOperator(previous, '.') || followsLiteral) return null;
  const { start, end, value } = token;
  if (!isOperator(next, '(')) return { start, end, text: `${schema}."${value}"()` };
  // Anything but a precision must stay a syntax error.
  const hasPrecision = value !== 'current_date' && tokens[index + 2]?.kind === 'number';
  return hasPrecision ? { start, end, text: `${schema}."${value}"` } : null;
}

function callEdit(tokens: readonly Token[], index: number, { schema, hasOwnPath }: Scope): Edit | null {
  const token = tokens[index];
  const qualifier = tokens[index - 2];
  if (!token || !clockFunctions.has(functionNameAt(tokens, index))) return null;
  const isQualified = isOperator(tokens[index - 1], '.');
  const bypassesSearchPath = isQualified ? qualifier?.value === 'pg_catalog' : hasOwnPath;
  if (!bypassesSearchPath) return null;
  // `age(x)` reads the current date, but `age(x, y)` does not.
  if (token.value === 'age' && listItems(bracketsAt(tokens, index + 1)).length !== 1) return null;
  const firstToken = isQualified ? qualifier : token;
  return { start: firstToken?.start ?? 0, end: token.start, text: `${schema}.` };
}

/** Rewrites `'now'` or `'today 12:00'` if it has an explicit type. Otherwise it may be an ordinary string. */
function constantEdit(tokens: readonly Token[], index: number, { schema, storedAt }: Scope): Edit | null {
  const token = tokens[index];
  if (!token || token.value.search(clockWords) < 0) return null;
  const { start, end } = token;
  // A cast from text is evaluated at run time: `DEFAULT ('now'::text)::date` reads the clock for each row.
  const isCastToText = isOperator(tokens[index + 1], '::') && isWord(tokens[index + 2], 'text');

  const isArgument = isOperator(tokens[index - 1], '(') && isWord(tokens[index - 2], 'date', 'timestamptz');
  const typePrefix = typeBefore(tokens, index);
  if (!isCastToTime(tokens, index, isCastToText) && !isArgument && !typePrefix) return null;
  if (storedAt !== null && !isCastToText) {
    return { start, end, text: token.text.replace(clockWords, (word) => valueAt(word.toLowerCase(), storedAt)) };
  }
  // Unlike a bare call, CASE lets the cast name the result column.
  const text = `CASE WHEN true THEN ${schema}.with_clock(${token.text}) END`;
  if (!typePrefix) return { start, end, text };
  return {
    start: typePrefix[0]?.start ?? start,
    end,
    text: `CAST(${text} AS ${typePrefix.map((prefixToken) => prefixToken.text).join(' ')})`,
  };
}

/** Whether the constant at `index` is cast to a date or time type, directly or after a cast to text. */
function isCastToTime(tokens: readonly Token[], index: number, isCastToText: boolean): boolean {
  const castIndex = isCastToText ? matchAt(tokens, index + 1, ':: <name> )?') : index + 1;
  const isCastCall = isWord(tokens[castIndex], 'as') && isWord(tokens[index - 2], 'cast');
  if (!isOperator(tokens[castIndex], '::') && !isCastCall) return false;

  let typeIndex = castIndex + 1;
  if (tokens[typeIndex]?.value === 'pg_catalog') typeIndex += 2; // Skips the schema and its dot.
  return timeTypes.includes(tokens[typeIndex]?.value ?? '');
}

/** The tokens of a type such as `timestamp(3) with time zone` that ends before `index`; null if there is none. */
function typeBefore(tokens: readonly Token[], index: number): Token[] | null {
  let typeIndex = index - 1;
  const hasZoneClause = isWord(tokens[typeIndex], 'zone') && isWord(tokens[typeIndex - 2], 'with', 'without');
  if (hasZoneClause) typeIndex -= 3; // Skips `with time zone`.
  const hasPrecision = isOperator(tokens[typeIndex], ')') && isOperator(tokens[typeIndex - 2], '(');
  if (hasPrecision) typeIndex -= 3; // Skips `(3)`.
  if (!isWord(tokens[typeIndex], ...timeTypes)) return null;
  const isQualified = isOperator(tokens[typeIndex - 1], '.');
  return tokens.slice(isQualified ? typeIndex - 2 : typeIndex, index);
}

function valueAt(word: string, now: Instant): string {
  if (word === 'now') return isoInstant(now).replace('T', ' ');
  const daysFromToday = ['yesterday', 'today', 'tomorrow'].indexOf(word) - 1;
  return isoInstant(now + daysFromToday * dayMilliseconds).slice(0, 'YYYY-MM-DD'.length);
}

// Finds the writes in the source of a JavaScript function. A write that it misses is only absent from a pass's list.

import { summarizeSql } from '../../servers/postgres/sql/summary.ts';
import { findWriteInString } from '../../servers/postgres/sql/writes.ts';

export interface SourceWrite {
  readonly offset: number;
  /** Such as `INSERT inbox`. */
  readonly label: string;
}

const commentOrString = /\/\/.*|\/\*[\s\S]*?\*\/|'(?:\\.|[^\\'\n])*'|"(?:\\.|[^\\"\n])*"|`(?:\\[\s\S]|[^\\`])*`/g;

const contextCall = /(?<![\w$])(?<!(?:function|async)\s)(send|effect)\((?![^()]*\)\s*\{)/g;
/** A chain of calls whose result is awaited or returned, which leaves out `cache.delete(id)`. */
const ormCall =
  /\b(?:await|return)\s+(?:[\w$]+(?:\([^()]*\))?\s*\.)+?((?:insert|update|upsert|delete|create)(?:Into|Table|From|Many)?|save|del|truncate|destroy|increment|decrement)\(/g;
/** A class may set a field before the search starts. */
const fieldAssignment = /(?:^|[\n;{])\s*(?:static\s+|this\.)?#?[\w$]+\s*=\s*$/;
const fieldAssignmentChars = 80;

function labelSql(text: string): string | null {
  const start = findWriteInString(text);
  if (start < 0) return null;
  const { verb, table } = summarizeSql(text.slice(start));
  return [verb?.toUpperCase(), table].filter(Boolean).join(' ');
}

/** `variables` are the function's outer variables, which may hold SQL. */
export function findSourceWrites(source: string, variables: ReadonlyMap<string, unknown>): SourceWrite[] {
  const writes: SourceWrite[] = [];
  const addSql = (offset: number, text: unknown) => {
    const label = typeof text === 'string' ? labelSql(text) : null;
    const before = source.slice(Math.max(0, offset - fieldAssignmentChars), offset);
    if (label && !fieldAssignment.test(before)) writes.push({ offset, label });
  };
  const code = source.replace(commentOrString, (text, offset: number) => {
    if (!text.startsWith('/')) addSql(offset, text.slice(1, -1).replace(/\\[nrt]/g, ' '));
    return ' '.repeat(text.length);
  });
  for (const { 0: name, index } of code.matchAll(/[\w$.]+/g)) addSql(index, readPath(variables, name));
  for (const { 1: label = '', index } of code.matchAll(contextCall)) writes.push({ offset: index, label });
  for (const { 0: chain, 1: method, index } of code.matchAll(ormCall))
    writes.push({ offset: index + chain.length - 1, label: `${method}()` });
  return writes.sort((one, other) => one.offset - other.offset);
}

/** Reads `name` or `name.key`. */
function readPath(variables: ReadonlyMap<string, unknown>, path: string): unknown {
  const dot = path.lastIndexOf('.');
  if (variables.has(path) || dot < 0) return variables.get(path);
  return Object.getOwnPropertyDescriptor(Object(variables.get(path.slice(0, dot))), path.slice(dot + 1))?.value;
}

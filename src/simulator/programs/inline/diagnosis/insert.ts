// Reads the lists of an `INSERT ... VALUES`.

import type { Token } from '../../../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord } from '../../../../servers/postgres/sql/split.ts';
import type { Source, Statement } from './source.ts';

export interface Insert {
  readonly table: string;
  /** The listed columns, or else those of the table; null if they are unknown. */
  readonly columns: readonly string[] | null;
  readonly hasColumnList: boolean;
  /** The tokens of each value in the first row. */
  readonly values: readonly (readonly Token[])[];
}

export function readInsert(statement: Statement | undefined, source: Source): Insert | null {
  const tokens = statement?.tokens ?? [];
  const start = tokens.findIndex((token) => isWord(token, 'insert'));
  const table = tokens[start + 2]?.value;
  if (start < 0 || !isWord(tokens[start + 1], 'into') || table === undefined) return null;
  const listed = readList(tokens, start + 3);
  const valuesIndex = listed?.nextIndex ?? start + 3;
  const values = isWord(tokens[valuesIndex], 'values') && readList(tokens, valuesIndex + 1)?.items;
  const columns = listed ? listed.items.map(([name]) => name?.value ?? '') : source.columnsOf(table);
  return values ? { table, columns, hasColumnList: listed !== null, values } : null;
}

/** Splits the parentheses that open at `start` at their commas. */
function readList(tokens: readonly Token[], start: number): { items: Token[][]; nextIndex: number } | null {
  if (!isOperator(tokens[start], '(')) return null;
  const items: Token[][] = [[]];
  let depth = 0;
  for (const [index, token] of tokens.slice(start + 1).entries()) {
    if (token.text === '(' || token.text === '[') depth++;
    if (token.text === ')' || token.text === ']') depth--;
    if (depth < 0) return { items, nextIndex: start + index + 2 };
    if (depth === 0 && token.text === ',') items.push([]);
    else items.at(-1)?.push(token);
  }
  return null;
}

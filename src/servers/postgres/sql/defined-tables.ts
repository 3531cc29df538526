import { withShownNames } from '../table.ts';
import type { Span, Token } from './lexer.ts';
import { isOperator, isWord, splitStatements } from './split.ts';

interface DefinedTable extends Span {
  readonly schema: string;
  /** With its schema, if the bare name is not enough. */
  readonly name: string;
  /** In declaration order; null if the text does not list them all, as with LIKE, INHERITS or AS SELECT. */
  readonly columns: readonly string[] | null;
}

export interface DefinedTables {
  /** In creation order, without partitions. */
  readonly tables: readonly DefinedTable[];
  /** False if a statement, such as DO, may create or drop tables in a way that the text does not show. */
  readonly complete: boolean;
}

/** Keywords that begin a table constraint rather than a column. */
const constraintKeywords = ['constraint', 'primary', 'unique', 'check', 'foreign', 'exclude'];

/** Finds the tables that a database definition creates, without running it. */
export function findDefinedTables(definition: string): DefinedTables {
  const tables = new Map<string, DefinedTable>();
  let complete = true;
  for (const { tokens } of splitStatements(definition)) {
    // An unclosed quote hides the statements after it.
    if (!tokens.at(-1)?.closed) complete = false;
    const [verb, objectKind] = tokens.slice(0, 2).map(({ value }) => value);
    if (verb === 'create') {
      const created = parseCreateTable(tokens);
      if (created) tables.set(`${created.schema}.${created.name}`, created);
      else if (objectKind === 'schema' && tokens.some((token) => isWord(token, 'table'))) complete = false;
    } else if (verb === 'drop' && objectKind === 'table') {
      for (const name of parseDropTable(tokens)) tables.delete(findKey(name, tables, isWord(tokens[2], 'if')));
    } else if (verb === 'alter' && objectKind === 'table') {
      const isTracked = applyAlterTable(tokens, tables);
      if (!isTracked) complete = false;
    } else if (isWord(tokens[0], 'do', 'call', 'execute', 'select', 'with') || objectKind === 'schema') {
      complete = false;
    } else if (verb === 'set' && setsOtherSchema(tokens)) {
      complete = false;
    }
  }
  return { tables: withShownNames([...tables.values()]), complete };
}

function setsOtherSchema(tokens: readonly Token[]): boolean {
  const index = tokens.findIndex(({ value }) => value === 'search_path');
  return index >= 0 && tokens[index + 2]?.value !== 'public';
}

interface QualifiedName {
  /** `public` for a bare name. */
  readonly schema: string;
  readonly token: Token;
  /** The index after the name. */
  readonly nextIndex: number;
}

/** A table that must exist is also found in another schema. */
function findKey(
  { schema, token }: QualifiedName,
  tables: ReadonlyMap<string, DefinedTable>,
  mayBeMissing = false,
): string {
  const key = `${schema}.${token.value}`;
  if (mayBeMissing || tables.has(key)) return key;
  return [...tables].find(([, { name }]) => name === token.value)?.[0] ?? key;
}

export function nameAt(tokens: readonly Token[], startIndex: number): QualifiedName | null {
  let lastPartIndex = startIndex;
  while (isName(tokens[lastPartIndex]) && isOperator(tokens[lastPartIndex + 1], '.')) lastPartIndex += 2;
  const token = tokens[lastPartIndex];
  const qualifier = lastPartIndex > startIndex ? tokens[lastPartIndex - 2] : undefined;
  return isName(token) ? { schema: qualifier?.value ?? 'public', token, nextIndex: lastPartIndex + 1 } : null;
}

export function isName(token: Token | undefined): token is Token {
  return token?.kind === 'word' || token?.kind === 'identifier';
}

/** Skips IF EXISTS, IF NOT EXISTS and ONLY. */
export function skipModifiers(tokens: readonly Token[], startIndex: number): number {
  let index = startIndex;
  while (isWord(tokens[index], 'if', 'not', 'exists', 'only')) index++;
  return index;
}

function parseCreateTable(tokens: readonly Token[]): DefinedTable | null {
  const tableIndex = tokens.findIndex((token, index) => index > 0 && !isWord(token, 'unlogged', 'global', 'local'));
  if (!isWord(tokens[tableIndex], 'table')) return null;
  const name = nameAt(tokens, skipModifiers(tokens, tableIndex + 1));
  if (!name || isWord(tokens[name.nextIndex], 'partition')) return null;
  const { schema, token, nextIndex } = name;
  return { schema, name: token.value, start: token.start, end: token.end, columns: columnsAt(tokens, nextIndex) };
}

function columnsAt(tokens: readonly Token[], openingIndex: number): string[] | null {
  if (!isOperator(tokens[openingIndex], '(')) return null;
  const columns: string[] = [];
  let depth = 0;
  let index = openingIndex;
  for (; index < tokens.length; index++) {
    const token = tokens[index];
    const next = tokens[index + 1];
    if (isOperator(token, '(')) depth++;
    if (isOperator(token, ')')) depth--;
    if (depth === 0) break;
    const startsElement = depth === 1 && (isOperator(token, ',') || index === openingIndex);
    if (!startsElement || !next || isOperator(next, ')')) continue;
    if (isWord(next, 'like')) return null;
    if (next.kind === 'identifier' || (next.kind === 'word' && !constraintKeywords.includes(next.value)))
      columns.push(next.value);
  }
  return tokens.slice(index).some((token) => isWord(token, 'inherits', 'as')) ? null : columns;
}

function parseDropTable(tokens: readonly Token[]): QualifiedName[] {
  const names: QualifiedName[] = [];
  let name = nameAt(tokens, skipModifiers(tokens, 2));
  while (name) {
    names.push(name);
    name = isOperator(tokens[name.nextIndex], ',') ? nameAt(tokens, name.nextIndex + 1) : null;
  }
  return names;
}

/**
 * Applies ALTER TABLE to `tables`. Returns false for RENAME TO, SET SCHEMA, DETACH or an unreadable name, which it cannot track.
 */
function applyAlterTable(tokens: readonly Token[], tables: Map<string, DefinedTable>): boolean {
  const altered = nameAt(tokens, skipModifiers(tokens, 2));
  if (!altered || isWord(tokens.at(-2), 'schema')) return false;
  const attachIndex = tokens.findIndex((token) => isWord(token, 'attach', 'detach'));
  if (attachIndex >= 0) {
    const partition = nameAt(tokens, attachIndex + 2);
    if (partition && isWord(tokens[attachIndex], 'attach')) tables.delete(findKey(partition, tables));
    return isWord(tokens[attachIndex], 'attach');
  }
  const key = findKey(altered, tables);
  const table = tables.get(key);
  const changesColumns = tokens.some(
    (token, index) =>
      isWord(token, 'add', 'drop', 'rename', 'inherit') && !isWord(tokens[index + 1], ...constraintKeywords),
  );
  if (table && changesColumns) tables.set(key, { ...table, columns: null });
  return !tokens.some((token, index) => isWord(token, 'rename') && isWord(tokens[index + 1], 'to'));
}

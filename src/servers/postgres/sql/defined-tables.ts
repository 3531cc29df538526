import type { Span, Token } from './lexer.js';
import { isOperator, isWord, splitStatements } from './split.js';

interface DefinedTable extends Span {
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
    const words = tokens.slice(0, 4).map(({ value }) => value);
    if (words[0] === 'create') {
      const created = parseCreateTable(tokens);
      if (created) tables.set(created.name, created);
    } else if (words[0] === 'drop' && words[1] === 'table') {
      for (const name of parseDropTable(tokens)) tables.delete(name);
    } else if (words[0] === 'alter' && words[1] === 'table') {
      const isTracked = applyAlterTable(tokens, tables);
      if (!isTracked) complete = false;
    } else if (isWord(tokens[0], 'do', 'call', 'execute', 'select', 'with')) {
      complete = false;
    }
  }
  return { tables: [...tables.values()], complete };
}

/** Reads a name at `at`, skipping any schema qualifier. `next` is the index after the name. */
function nameAt(tokens: readonly Token[], at: number): { token: Token; next: number } | null {
  let last = at;
  while (isName(tokens[last]) && isOperator(tokens[last + 1], '.')) last += 2;
  const token = tokens[last];
  return isName(token) ? { token, next: last + 1 } : null;
}

export function isName(token: Token | undefined): token is Token {
  return token?.kind === 'word' || token?.kind === 'identifier';
}

/** Skips IF EXISTS, IF NOT EXISTS and ONLY. */
export function skipModifiers(tokens: readonly Token[], at: number): number {
  let next = at;
  while (isWord(tokens[next], 'if', 'not', 'exists', 'only')) next++;
  return next;
}

function parseCreateTable(tokens: readonly Token[]): DefinedTable | null {
  const at = tokens.findIndex((token, index) => index > 0 && !isWord(token, 'unlogged', 'global', 'local'));
  if (!isWord(tokens[at], 'table')) return null;
  const name = nameAt(tokens, skipModifiers(tokens, at + 1));
  if (!name || isWord(tokens[name.next], 'partition')) return null;
  const { token, next } = name;
  return { name: token.value, start: token.start, end: token.end, columns: columnsAt(tokens, next) };
}

function columnsAt(tokens: readonly Token[], openingIndex: number): string[] | null {
  if (!isOperator(tokens[openingIndex], '(')) return null;
  const columns: string[] = [];
  let depth = 0;
  let at = openingIndex;
  for (; at < tokens.length; at++) {
    const token = tokens[at];
    const next = tokens[at + 1];
    if (isOperator(token, '(')) depth++;
    if (isOperator(token, ')')) depth--;
    if (depth === 0) break;
    const startsElement = depth === 1 && (isOperator(token, ',') || at === openingIndex);
    if (!startsElement || !next || isOperator(next, ')')) continue;
    if (isWord(next, 'like')) return null;
    if (next.kind === 'identifier' || (next.kind === 'word' && !constraintKeywords.includes(next.value)))
      columns.push(next.value);
  }
  return tokens.slice(at).some((token) => isWord(token, 'inherits', 'as')) ? null : columns;
}

function parseDropTable(tokens: readonly Token[]): string[] {
  const names: string[] = [];
  let name = nameAt(tokens, skipModifiers(tokens, 2));
  while (name) {
    names.push(name.token.value);
    name = isOperator(tokens[name.next], ',') ? nameAt(tokens, name.next + 1) : null;
  }
  return names;
}

/**
 * Applies ALTER TABLE to `tables`. Returns false for RENAME TO, DETACH or an unreadable name, which it cannot track.
 */
function applyAlterTable(tokens: readonly Token[], tables: Map<string, DefinedTable>): boolean {
  const altered = nameAt(tokens, skipModifiers(tokens, 2));
  if (!altered) return false;
  const attachIndex = tokens.findIndex((token) => isWord(token, 'attach', 'detach'));
  if (attachIndex >= 0) {
    const partition = nameAt(tokens, attachIndex + 2);
    if (partition && isWord(tokens[attachIndex], 'attach')) tables.delete(partition.token.value);
    return isWord(tokens[attachIndex], 'attach');
  }
  const table = tables.get(altered.token.value);
  const changesColumns = tokens.some(
    (token, index) =>
      isWord(token, 'add', 'drop', 'rename', 'inherit') && !isWord(tokens[index + 1], ...constraintKeywords),
  );
  if (table && changesColumns) tables.set(table.name, { ...table, columns: null });
  return !tokens.some((token, index) => isWord(token, 'rename') && isWord(tokens[index + 1], 'to'));
}

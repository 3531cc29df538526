import { isName, skipModifiers } from '../../../servers/postgres/sql/defined-tables.ts';
import type { Token } from '../../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord, splitStatements } from '../../../servers/postgres/sql/split.ts';

export interface ColumnRules {
  isNotNull: boolean;
  /** The column's default expression; null if the default is NULL. */
  defaultExpression: string | null;
}

const constraintWords = ['not', 'null', 'check', 'unique', 'primary', 'references', 'constraint', 'collate'];

/**
 * Collects a table's column rules from the CREATE TABLE and ALTER TABLE statements in a schema. Omits columns that
 * those statements do not spell out.
 */
export function parseColumnRules(definition: string, table: string): Map<string, ColumnRules> {
  const columns = new Map<string, ColumnRules>();
  for (const statement of splitStatements(definition)) {
    const tokens = statement.tokens.filter((token) => !isOperator(token, ';'));
    // TABLE is at most the third word, as in CREATE UNLOGGED TABLE.
    const keywordIndex = tokens.slice(0, 3).findIndex((token) => isWord(token, 'table'));
    let nameIndex = skipModifiers(tokens, keywordIndex + 1);
    // Skip the schema name.
    while (isOperator(tokens[nameIndex + 1], '.')) nameIndex += 2;
    if (keywordIndex < 0 || tokens[nameIndex]?.value !== table) continue;
    const rest = tokens.slice(nameIndex + 1);
    if (isWord(tokens[0], 'alter')) {
      for (const action of splitAtCommas(rest)) applyAlterAction(columns, action);
    } else if (isWord(tokens[0], 'drop')) columns.clear();
    else if (isWord(tokens[0], 'create'))
      for (const part of splitColumnList(rest)) applyColumnDefinition(columns, part);
  }
  return columns;
}

function applyColumnDefinition(columns: Map<string, ColumnRules>, [name, ...rest]: readonly Token[]): void {
  if (!isName(name) || isWord(name, ...constraintWords)) return;
  // `NOT NULL` inside CHECK (...) is not a column constraint.
  const words = outsideParentheses(rest);
  const hasWordPair = (first: string, second: string) =>
    words.some((token, index) => isWord(token, first) && isWord(words[index + 1], second));
  const index = words.findIndex((token) => isWord(token, 'default'));
  columns.set(name.value, {
    isNotNull: hasWordPair('not', 'null') || hasWordPair('primary', 'key'),
    defaultExpression: index < 0 ? null : parseDefault(words.slice(index + 1)),
  });
}

function applyAlterAction(columns: Map<string, ColumnRules>, action: readonly Token[]): void {
  const [verb] = action;
  const keywordCount = isWord(action[1], 'column') ? 2 : 1;
  const tokens = action.slice(skipModifiers(action, keywordCount));
  if (isWord(verb, 'add')) applyColumnDefinition(columns, tokens);
  // For example, `status SET DEFAULT 'new'` or `status TO state`.
  const [name, setOrDrop, operand, ...defaultTokens] = tokens;
  const rules = columns.get(name?.value ?? '');
  if (!name || !rules) return;
  if (isWord(verb, 'drop', 'rename')) columns.delete(name.value);
  if (isWord(verb, 'rename') && operand) columns.set(operand.value, rules);
  if (!isWord(verb, 'alter')) return;
  const isSet = isWord(setOrDrop, 'set');
  if (isWord(operand, 'not')) rules.isNotNull = isSet;
  if (isWord(operand, 'default')) rules.defaultExpression = isSet ? parseDefault(defaultTokens) : null;
}

function parseDefault(tokens: readonly Token[]): string | null {
  const end = tokens.findIndex((token) => isWord(token, ...constraintWords));
  const expression = end < 0 ? tokens : tokens.slice(0, end);
  return expression.map(({ text }) => text).join('') || null;
}

/** Splits the contents of the first parentheses at top-level commas. */
export function splitColumnList(tokens: readonly Token[]): Token[][] {
  return splitAtCommas(tokens.slice(tokens.findIndex((token) => isOperator(token, '(')) + 1));
}

/** Splits tokens at top-level commas, stopping at the first unmatched closing parenthesis. */
function splitAtCommas(tokens: readonly Token[]): Token[][] {
  const parts: Token[][] = [[]];
  let depth = 0;
  for (const token of tokens) {
    depth += depthChange(token);
    if (depth < 0) break;
    if (depth === 0 && isOperator(token, ',')) parts.push([]);
    else parts.at(-1)?.push(token);
  }
  return parts;
}

function outsideParentheses(tokens: readonly Token[]): Token[] {
  let depth = 0;
  return tokens.filter((token) => {
    depth += depthChange(token);
    return depth === 0;
  });
}

function depthChange(token: Token): number {
  if (isOperator(token, '(')) return 1;
  return isOperator(token, ')') ? -1 : 0;
}

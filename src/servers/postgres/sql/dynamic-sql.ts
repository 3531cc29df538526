// Finds the strings of a PL/pgSQL body that are certainly SQL. Any other string may be data, and is never edited.

import { functionNameAt, isDynamicSql, isString } from './code.ts';
import type { Token } from './lexer.ts';
import { isName } from './names.ts';
import { isOperator, isWord } from './split.ts';

/** Their arguments become part of the result unchanged. The empty name stands for plain parentheses and arrays. */
const joiningFunctions = ['', 'array', 'concat', 'concat_ws', 'coalesce', 'string_agg', 'unnest', 'replace'];
/** Captures the optional position and the type. */
const formatSpecifier = /%(?:(\d+)\$)?-?\d*([sIL%])/g;

/** The expression after EXECUTE, without the values of USING; empty if the command runs no dynamic SQL. */
export function findExecuted(tokens: readonly Token[]): readonly Token[] {
  const executeIndex = tokens.findIndex((_, index) => isDynamicSql(tokens, index));
  if (executeIndex < 0) return [];
  const end = tokens.findIndex((token, index) => index > executeIndex && isWord(token, 'using', 'into'));
  return tokens.slice(executeIndex + 1, end < 0 ? undefined : end);
}

/** The strings that reach an EXECUTE as SQL text, directly or through variables that have no other use. */
export function findDynamicStrings(body: readonly (readonly Token[])[]): Set<Token> {
  const strings = new Set<Token>();
  const sqlVariables = new Set<string>();
  const dataVariables = new Set<string>();
  for (const tokens of body.toReversed()) {
    const assignment = findAssignment(tokens);
    const name = assignment?.variable.value ?? '';
    const assignsSql = assignment && sqlVariables.has(name) && !dataVariables.has(name);
    const parts = new Set(listSqlParts(assignsSql ? assignment.expression : findExecuted(tokens)));
    // A message is not a result.
    for (const token of isWord(tokens[0], 'raise') ? [] : tokens) {
      if (isString(token) && parts.has(token)) strings.add(token);
      if (!isName(token) || token === assignment?.variable) continue;
      (parts.has(token) ? sqlVariables : dataVariables).add(token.value);
    }
  }
  return strings;
}

function findAssignment(tokens: readonly Token[]): { variable: Token; expression: readonly Token[] } | null {
  const [first, second] = tokens;
  if (isWord(first, 'for', 'foreach')) return second ? { variable: second, expression: tokens.slice(3) } : null;
  if (isWord(first, 'select')) {
    const variable = tokens.findLast((_, index) => isWord(tokens[index - 1], 'into', 'strict'));
    const end = tokens.findIndex((token) => isWord(token, 'from'));
    const selected = tokens.slice(1, end < 0 ? undefined : end);
    return variable ? { variable, expression: selected } : null;
  }
  const valueIndex = tokens.findIndex(
    (token) => isOperator(token, ':=') || isOperator(token, '=') || isWord(token, 'default'),
  );
  return first && valueIndex > 0 ? { variable: first, expression: tokens.slice(valueIndex + 1) } : null;
}

/** The arguments between two parentheses. */
interface ArgumentList {
  /** Whether the argument with this zero-based position becomes SQL text. */
  readonly isSql: (position: number) => boolean;
  position: number;
}

/** The strings and names whose values become SQL text, and not constants, quoted names or conditions. */
function listSqlParts(expression: readonly Token[]): Token[] {
  const lists: ArgumentList[] = [];
  let isInQuotes = false;
  return expression.filter((token, index) => {
    const list = lists.at(-1);
    const isSql = list?.isSql(list.position) ?? true;
    if (isOperator(token, '(')) lists.push({ isSql: isSql ? readCall(expression, index) : () => false, position: 0 });
    if (isOperator(token, ')')) lists.pop();
    if (list && isOperator(token, ',')) list.position++;
    if (!isSql || isCompared(expression, index)) return false;
    if (!isString(token)) return isName(token) && !isInQuotes;
    // A constant may span several concatenated strings. `listCommands` skips those parts of them.
    if (hasOpenQuote(token.value)) isInQuotes = !isInQuotes;
    return true;
  });
}

function readCall(expression: readonly Token[], openingIndex: number): ArgumentList['isSql'] {
  const nameToken = expression[openingIndex - 1];
  const name = isWord(nameToken, 'then', 'else', 'values') ? '' : functionNameAt(expression, openingIndex - 1);
  if (name !== 'format') return () => joiningFunctions.includes(name);
  let template = '';
  for (let index = openingIndex + 1; isString(expression[index]) || isOperator(expression[index], '||'); index++)
    template += isString(expression[index]) ? expression[index]?.value : '';
  const positions = listSqlArguments(template);
  return (position) => position === 0 || positions.has(position);
}

/** The positions of the arguments that a format string inserts only with `%s`, and outside quotes. */
function listSqlArguments(template: string): Set<number> {
  const sqlPositions = new Set<number>();
  const dataPositions = new Set<number>();
  let position = 0;
  let isInQuotes = false;
  let scannedUpTo = 0;
  for (const { 1: written, 2: type, index } of template.matchAll(formatSpecifier)) {
    if (hasOpenQuote(template.slice(scannedUpTo, index))) isInQuotes = !isInQuotes;
    scannedUpTo = index;
    if (type === '%') continue;
    position = written === undefined ? position + 1 : Number(written);
    (type === 's' && !isInQuotes ? sqlPositions : dataPositions).add(position);
  }
  return new Set([...sqlPositions].filter((sqlPosition) => !dataPositions.has(sqlPosition)));
}

function hasOpenQuote(text: string): boolean {
  return text.split("'").length % 2 === 0;
}

function isCompared(expression: readonly Token[], index: number): boolean {
  const compares = (token: Token | undefined) =>
    isWord(token, 'like', 'ilike') || (token?.kind === 'operator' && /[=<>~]/.test(token.value));
  return compares(expression[index - 1]) || compares(expression[index + 1]) || isWord(expression[index - 1], 'when');
}

/** Dynamic SQL in which a table's bare name comes from a placeholder, or from whatever follows the string. */
const computedRelation = /\b(?:from|join|into|update|table|truncate|only)\s+(?:%[\d$]*[Is](?![\w%]*\.)|$)/i;

export function hasComputedRelation(token: Token): boolean {
  return isString(token) && computedRelation.test(token.value);
}

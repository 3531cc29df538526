// Distinguishes SQL code from data. The body of a function or DO block is a string to the lexer, but it is code. All
// other strings and all comments are data, regardless of their content.

import { type Token, tokenize } from './lexer.ts';
import { isOperator, isWord, type StatementTokens, splitStatements } from './split.ts';

export function isString(token: Token | undefined): boolean {
  return token?.kind === 'string' || token?.kind === 'dollar-string';
}

/** The strings of a statement that are the body of a DO block, a function or a procedure. */
export function findBodies(tokens: readonly Token[]): Token[] {
  if (isWord(tokens[0], 'do')) return tokens.filter(isString);
  const hasOrReplace = isWord(tokens[1], 'or');
  const objectKind = tokens[hasOrReplace ? 3 : 1];
  if (!isWord(tokens[0], 'create') || !isWord(objectKind, 'function', 'procedure')) return [];
  const firstIndex = tokens.findIndex((token, index) => isString(token) && isWord(tokens[index - 1], 'as'));
  // A constant may continue on the next line.
  const end = tokens.findIndex((token, index) => index > firstIndex && !isString(token));
  if (firstIndex < 0) return [];
  return tokens.slice(firstIndex, end < 0 ? undefined : end);
}

/** Returns a function that converts an offset in the value of a string to an offset in the string's text. */
export function createOffsetMapper({ kind, text, value }: Token): (offset: number) => number {
  const openingQuoteEnd = kind === 'string' ? text.indexOf("'") : text.indexOf('$', 1);
  const valueStart = openingQuoteEnd + 1;
  if (kind !== 'string' || !value.includes("'")) return (offset) => valueStart + offset;
  const offsets = [valueStart];
  let textOffset = valueStart;
  for (let index = 0; index < value.length; index++) {
    textOffset += text.startsWith("''", textOffset) ? 2 : 1;
    offsets.push(textOffset);
  }
  return (offset) => offsets[offset] ?? text.length;
}

/**
 * Returns the tokens inside a statement's body, without comments. Their offsets and text refer to the enclosing
 * statement's source.
 */
export function blockTokens({ tokens }: Pick<StatementTokens, 'tokens'>): Token[] {
  return findBodies(tokens).flatMap((body) => {
    const toSourceOffset = createOffsetMapper(body);
    return codeTokens(body.value).map((token) => {
      const start = toSourceOffset(token.start);
      const end = toSourceOffset(token.end);
      return { ...token, text: body.text.slice(start, end), start: body.start + start, end: body.start + end };
    });
  });
}

export function codeTokens(text: string): Token[] {
  return tokenize(text).filter(({ kind }) => kind !== 'comment');
}

/**
 * Whether the body token at `index` is an EXECUTE that starts dynamic SQL, as opposed to `EXECUTE FUNCTION` or `GRANT
 * EXECUTE`.
 */
export function isDynamicSql(tokens: readonly Token[], index: number): boolean {
  return isWord(tokens[index], 'execute') && !isWord(tokens[index + 1], 'on', 'function', 'procedure');
}

/** The maximum nesting depth for scanning bodies and dynamic SQL, which keeps the scan linear. */
export const maxCodeDepth = 4;

/**
 * Whether `test` matches any executable token in `text`: in a statement, in a body, or in any string inside a body that
 * uses dynamic SQL. `tokens` is the enclosing statement or body.
 */
export function someCodeToken(
  text: string,
  test: (tokens: readonly Token[], index: number, isBody: boolean) => boolean,
): boolean {
  const search = (tokens: readonly Token[], depth: number): boolean => {
    if (tokens.some((_, index) => test(tokens, index, depth > 0))) return true;
    if (depth === maxCodeDepth) return false;
    const isDynamic = depth > 0 && tokens.some((_, index) => isDynamicSql(tokens, index));
    const nestedCode =
      depth === 0 ? findBodies(tokens) : tokens.filter((token) => isDynamic || token.kind === 'dollar-string');
    return nestedCode.some((token) => isString(token) && search(codeTokens(token.value), depth + 1));
  };
  return splitStatements(text).some(({ tokens }) => search(tokens, 0));
}

/** Returns the name of the function called at `index`, or an empty string if the token is not a call. */
export function functionNameAt(tokens: readonly Token[], index: number): string {
  const token = tokens[index];
  const isName = token?.kind === 'word' || token?.kind === 'identifier';
  if (!isName || !isOperator(tokens[index + 1], '(')) return '';
  // A parenthesis after a table name starts a column list, not a call.
  return isWord(tokens[index - 1], 'into', 'table', 'exists', 'references', 'view') ? '' : token.value;
}

import { type Span, type Token, tokenize } from './lexer.ts';
import { cacheByText } from './text-cache.ts';

/** The tokens of one statement, without comments and the final semicolon. Never empty. */
export interface StatementTokens extends Span {
  readonly tokens: readonly Token[];
}

/** Splits `text` into statements as PostgreSQL does, dropping empty ones. */
export const splitStatements = cacheByText<readonly StatementTokens[]>(splitUncached);

function splitUncached(text: string): StatementTokens[] {
  const statements: StatementTokens[] = [];
  let tokens: Token[] = [];
  let parenthesisDepth = 0;
  let blockDepth = 0;
  const finish = () => {
    const first = tokens[0];
    const last = tokens.at(-1);
    if (first && last) statements.push({ tokens, start: first.start, end: last.end });
    tokens = [];
    parenthesisDepth = 0;
    blockDepth = 0;
  };
  for (const token of tokenize(text)) {
    if (token.kind === 'comment') continue;
    if (isOperator(token, ';') && parenthesisDepth === 0 && blockDepth === 0) {
      finish();
      continue;
    }
    if (isOperator(token, '(')) parenthesisDepth++;
    if (isOperator(token, ')')) parenthesisDepth = Math.max(0, parenthesisDepth - 1);
    // A semicolon inside a BEGIN ATOMIC ... END function body does not end the statement.
    if (token.kind === 'word' && createsRoutine(tokens)) {
      if (token.value === 'atomic' && tokens.at(-1)?.value === 'begin') blockDepth++;
      else if (token.value === 'case' && blockDepth > 0) blockDepth++;
      else if (token.value === 'end' && blockDepth > 0) blockDepth--;
    }
    tokens.push(token);
  }
  finish();
  return statements;
}

function createsRoutine(tokens: readonly Token[]): boolean {
  const hasOrReplace = tokens[1]?.value === 'or';
  const kind = tokens[hasOrReplace ? 3 : 1]?.value;
  return tokens[0]?.value === 'create' && (kind === 'function' || kind === 'procedure');
}

/** Whether `token` is the operator or punctuation mark `value`. */
export function isOperator(token: Token | undefined, value: string): boolean {
  return token?.kind === 'operator' && token.value === value;
}

/** Whether `token` is an unquoted word among `values`, ignoring its case. Pass `values` in lowercase. */
export function isWord(token: Token | undefined, ...values: readonly string[]): boolean {
  return token?.kind === 'word' && values.includes(token.value);
}

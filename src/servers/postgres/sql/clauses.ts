import type { Token } from './lexer.js';
import { isOperator, isWord } from './split.js';

const expressionClauses = ['select', 'perform', 'where', 'having', 'group', 'order', 'returning', 'values', 'check'];
export const relationClauses = ['from', 'join', 'into', 'update', 'table'];

/** For each token, whether it is in a clause of expressions, where `a.b` is a column. */
export function markExpressions(tokens: readonly Token[]): boolean[] {
  const outerClauses: string[] = [];
  let clause = '';
  return tokens.map((token, index) => {
    const isFromOfExpression = isWord(tokens[index - 1], 'distinct') || clause === 'arguments';
    if (isOperator(token, '(')) {
      outerClauses.push(clause);
      if (expressionClauses.includes(clause) || clause === 'on') clause = 'arguments';
    } else if (isOperator(token, ')')) clause = outerClauses.pop() ?? '';
    else if (isWord(token, 'from') && isFromOfExpression) return true;
    else if (isWord(token, ...expressionClauses, ...relationClauses)) clause = token.value;
    else if (isWord(token, 'set') && clause === 'update') clause = 'values';
    else if (isWord(token, 'on') && clause === 'join') clause = 'on';
    else if (isOperator(token, ',') && clause === 'on') clause = 'from';
    return clause !== '' && !relationClauses.includes(clause);
  });
}

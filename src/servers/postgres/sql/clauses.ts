import type { Token } from './lexer.ts';
import { isName } from './names.ts';
import { isOperator, isWord } from './split.ts';

const expressionClauses = [
  'select',
  'perform',
  'where',
  'having',
  'group',
  'order',
  'returning',
  'values',
  'check',
  'window',
  'limit',
  'offset',
];
export const relationClauses = ['from', 'join', 'into', 'update', 'table'];

/** For each token, whether it is in a clause of expressions, where `a.b` is a column. */
export function markExpressions(tokens: readonly Token[]): boolean[] {
  const outerClauses: string[] = [];
  let clause = '';
  let isMerge = false;
  return tokens.map((token, index) => {
    const isFromOfExpression = isWord(tokens[index - 1], 'distinct') || clause === 'arguments';
    if (isOperator(token, '(')) {
      outerClauses.push(clause);
      if (expressionClauses.includes(clause) || clause === 'on') clause = 'arguments';
      else if (['from', 'join'].includes(clause) && opensTableFunction(tokens, index)) clause = 'arguments';
    } else if (isOperator(token, ')')) clause = outerClauses.pop() ?? '';
    else if (isWord(token, 'from') && isFromOfExpression) return true;
    else if (isWord(token, ...expressionClauses, ...relationClauses)) clause = token.value;
    else if (isWord(token, 'set') && clause === 'update') clause = 'values';
    else if (isWord(token, 'merge') && isWord(tokens[index + 1], 'into')) isMerge = true;
    else if (isWord(token, 'using') && isMerge && clause === 'into') clause = 'join';
    else if (isWord(token, 'using') && isWord(tokens[1], 'policy')) clause = 'where';
    else if (isWord(token, 'on') && clause === 'join') clause = 'on';
    else if (isOperator(token, ',') && clause === 'on') clause = 'from';
    return clause !== '' && !relationClauses.includes(clause);
  });
}

/** In a FROM list, a parenthesis can also open a join, a subquery or the columns of an alias. */
function opensTableFunction(tokens: readonly Token[], index: number): boolean {
  let start = index - 1;
  if (!isName(tokens[start]) || isWord(tokens[start], 'lateral', 'only')) return false;
  while (isOperator(tokens[start - 1], '.')) start -= 2;
  const previous = tokens[start - 1];
  return (
    isWord(previous, 'from', 'join', 'lateral', 'using', 'tablesample') ||
    isOperator(previous, ',') ||
    isOperator(previous, '(')
  );
}

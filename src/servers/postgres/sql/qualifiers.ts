import { codeTokens } from './code.ts';
import { isName } from './names.ts';
import { isOperator } from './split.ts';

/** The first of the databases that qualifies a name, as in `shop.orders`. */
export function findNamedDatabase(sql: string, databases: readonly string[]): string | undefined {
  const tokens = codeTokens(sql);
  const isQualifierAt = (index: number) => isOperator(tokens[index + 1], '.') && !isOperator(tokens[index - 1], '.');
  return tokens.find((token, index) => isName(token) && databases.includes(token.value) && isQualifierAt(index))?.value;
}

import { type Token, tokenize } from './lexer.js';
import { isOperator } from './split.js';

/** A name such as `shop` in `shop.orders`. */
export interface Qualifier {
  readonly token: Token;
  /** The name after the dot. */
  readonly member: string;
  /** Whether the query also uses the name on its own, so that it may be a table or an alias. */
  readonly isAmbiguous: boolean;
}

/** Finds the places where one of the databases may qualify a name. */
export function findDatabaseQualifiers(sql: string, databases: readonly string[]): Qualifier[] {
  const tokens = tokenize(sql).filter(({ kind }) => kind !== 'comment');
  const mentions = [...tokens.entries()].filter(
    ([, { kind, value }]) => (kind === 'word' || kind === 'identifier') && databases.includes(value),
  );
  const isQualifierAt = (index: number) => isOperator(tokens[index + 1], '.') && !isOperator(tokens[index - 1], '.');
  const otherUses = new Set(mentions.flatMap(([index, { value }]) => (isQualifierAt(index) ? [] : value)));
  return mentions
    .filter(([index]) => isQualifierAt(index))
    .map(([index, token]) => ({
      token,
      member: tokens[index + 2]?.value ?? '',
      isAmbiguous: otherUses.has(token.value),
    }));
}

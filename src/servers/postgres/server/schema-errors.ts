import { type SqlFailure, textOffset } from '../../../common/model/sql.ts';
import { undefinedNameCodes } from '../schemas/session-sql.ts';
import { type Token, tokenize } from '../sql/lexer.ts';
import { isOperator } from '../sql/split.ts';

/** Captures the `shop` of `shop.orders` or `"shop".orders`. */
const leadingQualifier = /^"?([a-z][a-z0-9_]*)"?\./;

/**
 * Translates the error for a schema-qualified name into PGlite's. On a server, a run's schemas have prefixed names, so
 * `other_database.table` is undefined there, whereas PGlite reports "permission denied" (42501).
 */
export function translateSchemaError(text: string, failure: SqlFailure, foreignSchemas: readonly string[]): SqlFailure {
  if (!undefinedNameCodes.includes(failure.code)) return failure;
  const schema = qualifiersIn(text, failure).find((name) => foreignSchemas.includes(name));
  return schema === undefined
    ? failure
    : { ...failure, code: '42501', message: `permission denied for schema ${schema}` };
}

/** The qualifiers in `text`. If the error points at a token, only that token is considered. */
function qualifiersIn(text: string, { position }: SqlFailure): string[] {
  const tokens = tokenize(text).filter(({ kind }) => kind !== 'comment');
  const errorOffset = position === null ? null : textOffset(text, position);
  const errorIndex = errorOffset === null ? -1 : tokens.findIndex(({ start }) => start === errorOffset);
  return tokens.flatMap((_, index) => {
    const name = qualifierAt(tokens, index);
    return name !== null && (errorIndex < 0 || errorIndex === index) ? [name] : [];
  });
}

function qualifierAt(tokens: readonly Token[], index: number): string | null {
  const token = tokens[index];
  if (!token || isOperator(tokens[index - 1], '.')) return null;
  if (token.kind === 'string') return leadingQualifier.exec(token.value)?.[1] ?? null;
  const isName = token.kind === 'word' || token.kind === 'identifier';
  return isName && isOperator(tokens[index + 1], '.') ? token.value : null;
}

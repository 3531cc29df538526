// Recognizes the statements that drivers and ORMs send while they connect. The rule is conservative: a statement that it
// misses only makes a search larger.

import { codeTokens } from '../../servers/postgres/sql/code.ts';
import type { Token } from '../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord } from '../../servers/postgres/sql/split.ts';

/** They describe the schema, which a program cannot change. */
const catalogs = new Set(
  'am attribute class collation database enum extension namespace proc range roles settings type'
    .split(' ')
    .map((name) => `pg_${name}`),
);

const functions = new Set(
  `version current_schema current_schemas current_database current_setting set_config pg_is_in_recovery format_type
  to_regtype coalesce cast lower array_agg`.split(/\s+/),
);

const keywordsBeforeParenthesis = 'select from join on where and or not in any exists as'.split(' ');
const forbiddenWords = 'insert update delete merge into for table'.split(' ');
const clockPattern = /^(?:now|today|tomorrow|yesterday|current_(?:date|time|timestamp)|localtime(?:stamp)?)$/i;

/** Whether it only sets up the session or asks about the server, and cannot touch the user's data, locks or the clock. */
export function isSessionLocal(text: string): boolean {
  const tokens = codeTokens(text);
  if (isWord(tokens[0], 'set', 'show', 'reset')) return true;
  if (!isWord(tokens[0], 'select', 'with')) return false;
  const isHarmless = (token: Token, index: number) => {
    if (isWord(token, ...forbiddenWords) || clockPattern.test(token.value)) return false;
    const isCall = isName(token) && isOperator(tokens[index + 1], '(') && !isWord(token, ...keywordsBeforeParenthesis);
    return !isCall || (functions.has(token.value) && isInCatalogSchema(tokens, index));
  };
  // A query of constants is a program's own health check, which should get faults.
  const asksServer = tokens.some((token) => isName(token) && (catalogs.has(token.value) || functions.has(token.value)));
  return asksServer && tokens.every(isHarmless) && readsOnlyCatalogs(tokens);
}

function isName(token: Token | undefined): boolean {
  return token?.kind === 'word' || token?.kind === 'identifier';
}

function isInCatalogSchema(tokens: readonly Token[], index: number): boolean {
  return !isOperator(tokens[index - 1], '.') || tokens[index - 2]?.value === 'pg_catalog';
}

/** The statement, or a pair of parentheses in it. */
interface Level {
  isInFrom: boolean;
  /** The name of the WITH query that it defines. */
  readonly defines?: string | undefined;
}

function readsOnlyCatalogs(tokens: readonly Token[]): boolean {
  const queries = new Set<string>();
  const levels: Level[] = [{ isInFrom: false }];
  let expectsRelation = false;
  for (const [index, token] of tokens.entries()) {
    const level = levels.at(-1);
    if (!level) return false;
    if (isOperator(token, '(')) {
      const defines = isWord(tokens[index - 1], 'as') && levels.length === 1 ? tokens[index - 2]?.value : undefined;
      levels.push({ isInFrom: expectsRelation, defines });
    } else if (isOperator(token, ')')) {
      // Inside its own definition, the name still means a table.
      if (level.defines) queries.add(level.defines);
      levels.pop();
    } else if (isWord(token, 'select', 'group', 'order', 'from', 'join')) {
      level.isInFrom = isWord(token, 'from', 'join');
      expectsRelation = level.isInFrom;
    } else if (isOperator(token, ',')) expectsRelation = level.isInFrom;
    else if (expectsRelation && !isOperator(token, '.') && !isOperator(tokens[index + 1], '.')) {
      const isKnown = catalogs.has(token.value) || queries.has(token.value) || isOperator(tokens[index + 1], '(');
      if (!isKnown || !isInCatalogSchema(tokens, index)) return false;
      expectsRelation = false;
    }
  }
  return true;
}

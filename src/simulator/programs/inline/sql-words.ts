// Decides where an SQL statement without a semicolon may end.
import type { Token } from '../../../servers/postgres/sql/lexer.ts';
import { isOperator, isWord } from '../../../servers/postgres/sql/split.ts';

export const toSet = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/));

/** The first word of every command in PostgreSQL's manual. */
export const sqlVerbs = toSet(`
  abort alter analyse analyze begin call checkpoint close cluster comment commit copy create deallocate declare delete
  discard do drop end execute explain fetch grant import insert listen load lock merge move notify prepare reassign
  refresh reindex release reset revoke rollback savepoint security select set show start table truncate unlisten update
  vacuum values with`);

/** The keywords that more SQL must follow. */
const connectives = toSet(`
  all and any as at between by call case collate conflict constraint cross cycle delete distinct do else escape except
  fetch filter for from full group having ilike in inner insert intersect into is join lateral left like limit lock
  matched materialized merge natural not nulls of offset on or order outer over overlaps overriding recursive release
  returning right savepoint search select set similar skip some symmetric table tablesample then to truncate union using
  when where window with within`);

/** The keywords that continue a statement, but may also be its last word. */
const possibleLastWords = toSet(`
  asc cascade continue default desc end first isnull key last locked mode no nothing notnull nowait only restart
  restrict row rows share time update value values zone`);

/** A parameter or a qualified column may have any name, even a keyword. */
export function isNamePrefix(token: Token | undefined): boolean {
  return isOperator(token, ':') || isOperator(token, '.');
}

/** Whether the tokens of a statement cannot be all of it. */
export function expectsMore(tokens: readonly Token[]): boolean {
  const last = tokens.at(-1);
  const previous = tokens.at(-2);
  if (last?.kind === 'word' && isNamePrefix(previous)) return false;
  if (isOperator(last, '*')) return !expectsMore(tokens.slice(-3, -1));
  if (last?.kind === 'operator') return last.value !== ')' && last.value !== ']';
  if (isWord(last, 'update')) return !isWord(previous, 'for', 'key');
  if (isWord(last, 'only')) return !isWord(previous, 'row', 'rows');
  return last?.kind === 'word' && connectives.has(last.value);
}

/** Whether a token can follow a complete expression, table name or alias. */
export function continuesSql({ kind, value }: Token): boolean {
  if (kind === 'operator') return value !== ':' && value !== ';';
  return kind === 'word' && (connectives.has(value) || possibleLastWords.has(value));
}

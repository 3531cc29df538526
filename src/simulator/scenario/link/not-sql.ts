import { canStandAlone } from '../../../common/model/actor-step-traits.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import { ACTOR_STEPS } from '../../../common/model/names.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { type Token, tokenize } from '../../../servers/postgres/sql/lexer.ts';

/** The text that the author wrote, and its correct form. */
interface Correction {
  readonly found: string;
  readonly right: string;
}

const stepsWithNumber = ['fetch', 'pause', 'resume'];

/** Captures a first word, such as `commit-offset`, and the rest without a leading colon or a trailing semicolon. */
const commandPattern = /^([a-z]+(?:-[a-z]+)?)(?![\w-])[\s:]*([\s\S]*?)[\s;]*$/i;
const offsetArgumentPattern = /^offsets?\s*(\S*)$/i;
const firstWordPattern = /^[a-z_]\w*/i;
const blanksBeforeCommentPattern = /^[ \t]+(?=#)/;
const maxShownArgumentLength = 40;
/** How far after a scalar to look for a comment. */
const maxCommentDistance = 1000;

/** The keywords that may follow each transaction command. For example, `begin tx` is not valid SQL. */
const keywordsAfter: Readonly<Record<string, readonly string[]>> = {
  begin: ['work', 'transaction', 'isolation', 'read', 'not', 'deferrable'],
  commit: ['work', 'transaction', 'and', 'prepared'],
  rollback: ['work', 'transaction', 'and', 'prepared', 'to'],
};

/** Reports an operation written like SQL, such as `commit offset 1`. PostgreSQL would give only a syntax error. */
export function reportOperationAsSql(actor: string, text: Located<string>, reader: Reader): boolean {
  const correction = findCorrection(text.value.trim());
  if (correction) reader.report('operation-as-sql', text.span, { actor, ...correction });
  return correction !== null;
}

function findCorrection(text: string): Correction | null {
  const [, found = '', rest = ''] = commandPattern.exec(text) ?? [];
  const word = found.toLowerCase();
  const [, offset] = offsetArgumentPattern.exec(rest) ?? [];
  if (word === 'commit' && offset !== undefined) return { found: text, right: `{commit-offset: ${offset || '...'}}` };
  const nextWord = firstWordPattern.exec(rest)?.[0];
  if (Object.hasOwn(keywordsAfter, word)) {
    const isValidSql = nextWord === undefined || keywordsAfter[word]?.includes(nextWord.toLowerCase());
    return isValidSql ? null : { found: text, right: word.toUpperCase() };
  }
  if (word === 'sql' || !(ACTOR_STEPS as readonly string[]).includes(word)) return null;
  // FETCH with a cursor name is real SQL.
  if (word === 'fetch' && !/^\d*$/.test(rest)) return null;
  const hasNumberArgument = rest !== '' && stepsWithNumber.includes(word);
  if (canStandAlone(word) && !hasNumberArgument) return { found, right: word };
  const shownArgument = rest === '' || rest.length > maxShownArgumentLength ? '...' : rest;
  return { found, right: `{${word}: ${shownArgument}}` };
}

/** Reports a ` #` inside an SQL string that YAML took as a comment, cutting the statement short. */
export function reportCutByComment({ value, span }: Located<string>, reader: Reader): boolean {
  const commentStart = findTrailingComment(reader.text, span);
  if (commentStart === null || tokenize(value).every(({ closed }: Token) => closed)) return false;
  reader.report('comment-cuts-text', { start: commentStart, end: commentStart + 1 }, {});
  return true;
}

/** The offset of a comment that directly follows an unquoted scalar. */
function findTrailingComment(text: string, { start, end }: Span): number | null {
  const isQuotedOrBlock = /["'|>]/.test(text.charAt(start));
  if (isQuotedOrBlock) return null;
  const [blanks] = blanksBeforeCommentPattern.exec(text.slice(end, end + maxCommentDistance)) ?? [];
  return blanks === undefined ? null : end + blanks.length;
}

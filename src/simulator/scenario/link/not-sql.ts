import { canStandAlone } from '../../../common/model/actor-step-traits.js';
import type { Span } from '../../../common/model/diagnostic.js';
import { ACTOR_STEPS } from '../../../common/model/names.js';
import type { Located, Reader } from '../../../common/yaml/reader.js';
import { type Token, tokenize } from '../../../servers/postgres/sql/lexer.js';

/** The text that the author wrote, and its correct form. */
interface Correction {
  readonly found: string;
  readonly right: string;
}

const takesNumber = ['fetch', 'pause', 'resume'];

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
  const [, found = '', rest = ''] = /^([a-z]+(?:-[a-z]+)?)(?![\w-])[\s:]*([\s\S]*?)[\s;]*$/i.exec(text) ?? [];
  const word = found.toLowerCase();
  const committed = /^offsets?\s*(\S*)$/i.exec(rest);
  if (word === 'commit' && committed) return { found: text, right: `{commit-offset: ${committed[1] || '...'}}` };
  const next = /^[a-z_]\w*/i.exec(rest)?.[0];
  if (Object.hasOwn(keywordsAfter, word)) {
    return next === undefined || keywordsAfter[word]?.includes(next.toLowerCase())
      ? null
      : { found: text, right: word.toUpperCase() };
  }
  if (word === 'sql' || !(ACTOR_STEPS as readonly string[]).includes(word)) return null;
  // FETCH with a cursor name is real SQL.
  if (word === 'fetch' && !/^\d*$/.test(rest)) return null;
  if (canStandAlone(word) && (rest === '' || !takesNumber.includes(word))) return { found, right: word };
  return { found, right: `{${word}: ${rest === '' || rest.length > 40 ? '...' : rest}}` };
}

/** Reports a ` #` inside an SQL string that YAML took as a comment, cutting the statement short. */
export function reportCutByComment({ value, span }: Located<string>, reader: Reader): boolean {
  const at = findTrailingComment(reader.text, span);
  if (at === null || tokenize(value).every(({ closed }: Token) => closed)) return false;
  reader.report('comment-cuts-text', { start: at, end: at + 1 }, {});
  return true;
}

/** The offset of a comment that directly follows an unquoted scalar. */
function findTrailingComment(text: string, { start, end }: Span): number | null {
  if (/["'|>]/.test(text.charAt(start))) return null;
  const [blanks] = /^[ \t]+(?=#)/.exec(text.slice(end, end + 1000)) ?? [];
  return blanks === undefined ? null : end + blanks.length;
}

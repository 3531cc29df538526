import { findOddCharacterInWord } from '../../../common/yaml/odd-characters.js';
import type { Located, Reader } from '../../../common/yaml/reader.js';
import { tokenize } from '../../../servers/postgres/sql/lexer.js';

/**
 * Reports the first Unicode space, invisible character or typographic quote outside strings and comments. PostgreSQL
 * would read it as a letter of a name. Returns whether there is one.
 */
export function reportPastedSql(sql: Located<string>, reader: Reader): boolean {
  if (!findOddCharacterInWord(sql.value)) return false;
  for (const { kind, text, start: wordStart } of tokenize(sql.value)) {
    const found = kind === 'word' && findOddCharacterInWord(text);
    if (!found) continue;
    const start = wordStart + found.span.start;
    reader.report('odd-character', reader.spanWithin(sql, { start, end: start + 1 }), found.args);
    return true;
  }
  return false;
}

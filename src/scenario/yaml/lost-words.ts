import type { Diagnostic } from '../../model/diagnostic.js';

/**
 * Words of a text without quotes that YAML takes for something else: behind a blank, `#3` begins a comment, and `&Co.` at the
 * beginning names an anchor. `lexemes` are those of the whole document, broken or not.
 */
export function lostWords(text: string, lexemes: readonly string[]): Diagnostic<'lost-words'>[] {
  const aliases = new Set(lexemes.filter((lexeme) => lexeme.startsWith('*')).map((alias) => alias.slice(1)));
  const found: Diagnostic<'lost-words'>[] = [];
  let at = 0;
  /** What stands before, on the same line: a text without quotes, a colon, or anything else. */
  let before = '';
  for (const [index, lexeme] of lexemes.entries()) {
    if (isMark(lexeme)) continue;
    const isComment = /^#[\p{L}\p{N}]/u.test(lexeme);
    const isLost = isComment
      ? before === 'text' || (before === ':' && !hasValueBelow(text, at))
      : isWord(lexeme) && !aliases.has(lexeme.slice(1)) && isBeforeText(lexemes, index);
    if (isLost) {
      found.push({
        code: 'lost-words',
        args: { sign: isComment ? '#' : '&', lost: lexeme },
        span: { start: at, end: at + lexeme.length },
      });
    }
    at += lexeme.length;
    if (lexeme.includes('\n')) before = '';
    else if (lexeme.trim() !== '') before = lexemes[index - 1] === '\u001f' ? 'text' : lexeme;
  }
  return found;
}

/** An anchor that could be a word. Authors give anchors names of one letter, too. */
function isWord(lexeme: string): boolean {
  return /^&./.test(lexeme) && !/^&[a-z]\d?$/.test(lexeme);
}

/** Whether a text without quotes follows on the same line. */
function isBeforeText(lexemes: readonly string[], index: number): boolean {
  return lexemes[index + 1]?.trim() === '' && lexemes[index + 2] === '\u001f';
}

/** The lexer's own marks, which stand for no text. */
function isMark(lexeme: string): boolean {
  return ['\u0002', '\u0018', '\u001f', '\ufeff'].includes(lexeme);
}

/** Whether what belongs to the key before `at` stands on the lines below. */
function hasValueBelow(text: string, at: number): boolean {
  const line = text.slice(text.lastIndexOf('\n', at - 1) + 1, at);
  const [, blanks = '', dash] = /\n(?:[ \t]*(?:#.*)?\n)*( *)(- )?(?=\S)/.exec(text.slice(at)) ?? [];
  const own = /^ */.exec(line)?.[0].length ?? 0;
  return blanks.length > own || (dash !== undefined && blanks.length === own);
}

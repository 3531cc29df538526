import type { Diagnostic } from '../model/diagnostic.ts';

/** The lexer emits this before each unquoted scalar. */
const scalarMarker = '\u001f';

/**
 * Finds words that YAML silently drops from unquoted text: ` #3` starts a comment, and a leading `&Co.` is an anchor.
 * `lexemes` cover the whole document, which may be invalid.
 */
export function findLostWords(text: string, lexemes: readonly string[]): Diagnostic<'lost-words'>[] {
  const aliases = new Set(lexemes.filter((lexeme) => lexeme.startsWith('*')).map((alias) => alias.slice(1)));
  const warnings: Diagnostic<'lost-words'>[] = [];
  let offset = 0;
  /** The previous lexeme on this line, or 'text' if that was an unquoted scalar. */
  let previous = '';
  for (const [index, lexeme] of lexemes.entries()) {
    if (isLexerMarker(lexeme)) continue;
    const isComment = /^#[\p{L}\p{N}]/u.test(lexeme);
    const isLostComment = isComment && (previous === 'text' || (previous === ':' && !hasValueBelow(text, offset)));
    const isLostAnchor = isWordLikeAnchor(lexeme) && !aliases.has(lexeme.slice(1)) && isBeforeText(lexemes, index);
    if (isLostComment || isLostAnchor) {
      warnings.push({
        code: 'lost-words',
        args: { sign: isComment ? '#' : '&', lost: lexeme },
        span: { start: offset, end: offset + lexeme.length },
      });
    }
    offset += lexeme.length;
    if (lexeme.includes('\n')) previous = '';
    else if (lexeme.trim() !== '') previous = lexemes[index - 1] === scalarMarker ? 'text' : lexeme;
  }
  return warnings;
}

/** Whether an anchor could be a word of prose. Short ones such as `&a` or `&a1` count as real anchors. */
function isWordLikeAnchor(lexeme: string): boolean {
  return /^&./.test(lexeme) && !/^&[a-z]\d?$/.test(lexeme);
}

/** Whether unquoted text follows on the same line. */
function isBeforeText(lexemes: readonly string[], index: number): boolean {
  return lexemes[index + 1]?.trim() === '' && lexemes[index + 2] === scalarMarker;
}

/** The lexer emits these control characters as markers. They do not count towards offsets. */
export function isLexerMarker(lexeme: string): boolean {
  return ['\u0002', '\u0018', scalarMarker, '\ufeff'].includes(lexeme);
}

/** Whether the key before `offset` has its value on the following lines. */
function hasValueBelow(text: string, offset: number): boolean {
  const line = text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);
  const nextContentLine = /\n(?:[ \t]*(?:#.*)?\n)*( *)(- )?(?=\S)/;
  const [, nextIndent = '', dash] = nextContentLine.exec(text.slice(offset)) ?? [];
  const keyIndent = /^ */.exec(line)?.[0].length ?? 0;
  return nextIndent.length > keyIndent || (dash !== undefined && nextIndent.length === keyIndent);
}

// Separates the constants of a statement from its shape, so that its executions can be compared.

import { createOffsetMapper } from './code.ts';
import { type Token, tokenize } from './lexer.ts';
import { applyEdits } from './rewritten-sql.ts';
import { cacheByText } from './text-cache.ts';

/** The constants and the comments, with those between dollar quotes, where a DO block has its code. */
const listVariableParts = cacheByText((text) =>
  tokenize(text)
    .flatMap((token) => (token.kind === 'dollar-string' ? tokenizeContent(token) : token))
    .filter(({ kind }) => kind === 'string' || kind === 'number' || kind === 'comment'),
);

function tokenizeContent(string: Token): Token[] {
  const offset = string.start + createOffsetMapper(string)(0);
  return tokenize(string.value).map((token) => ({ ...token, start: offset + token.start, end: offset + token.end }));
}

/** The strings and numbers of a statement, as they are written. */
export function listConstants(text: string): string[] {
  return listVariableParts(text).flatMap((token) => (token.kind === 'comment' ? [] : token.text));
}

/** Writes a statement on one line, without comments. Each constant becomes the next replacement, or else `?`. */
export function replaceConstants(text: string, replacements: readonly (string | null)[]): string {
  const remaining = replacements.values();
  const edits = listVariableParts(text).map(({ kind, start, end }) => ({
    start,
    end,
    text: kind === 'comment' ? ' ' : (remaining.next().value ?? '?'),
  }));
  return applyEdits(text, edits).text.replace(/\s+/g, ' ').trim();
}

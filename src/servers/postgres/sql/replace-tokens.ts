import { codeTokens } from './code.ts';
import type { Token } from './lexer.ts';

/** Replaces each token for which `replace` returns a text. Whitespace and comments stay. */
export function replaceTokens(
  text: string,
  replace: (token: Token, index: number, tokens: readonly Token[]) => string | undefined,
  tokens: readonly Token[] = codeTokens(text),
): string {
  const parts = tokens.map((token, index) => {
    const gapBefore = text.slice(tokens[index - 1]?.end, token.start);
    return gapBefore + (replace(token, index, tokens) ?? token.text);
  });
  return parts.join('') + text.slice(tokens.at(-1)?.end);
}

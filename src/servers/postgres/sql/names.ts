import type { Token } from './lexer.ts';
import { isOperator, isWord } from './split.ts';

export interface QualifiedName {
  /** `public` for a bare name. */
  readonly schema: string;
  readonly token: Token;
  /** The index after the name. */
  readonly nextIndex: number;
}

export function nameAt(tokens: readonly Token[], startIndex: number): QualifiedName | null {
  let lastPartIndex = startIndex;
  while (isName(tokens[lastPartIndex]) && isOperator(tokens[lastPartIndex + 1], '.')) lastPartIndex += 2;
  const token = tokens[lastPartIndex];
  const qualifier = lastPartIndex > startIndex ? tokens[lastPartIndex - 2] : undefined;
  return isName(token) ? { schema: qualifier?.value ?? 'public', token, nextIndex: lastPartIndex + 1 } : null;
}

export function isName(token: Token | undefined): token is Token {
  return token?.kind === 'word' || token?.kind === 'identifier';
}

/** Skips IF EXISTS, IF NOT EXISTS and ONLY. */
export function skipModifiers(tokens: readonly Token[], startIndex: number): number {
  let index = startIndex;
  while (isWord(tokens[index], 'if', 'not', 'exists', 'only')) index++;
  return index;
}

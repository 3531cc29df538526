// A nonblocking lock request (try-lock, SKIP LOCKED, NOWAIT) comes after the statement's snapshot. The lock's holder can
// commit in between: the statement then gets the lock, but does not see the holder's writes.

import { codeTokens, functionNameAt } from './code.ts';
import type { Token } from './lexer.ts';
import { replaceTokens } from './replace-tokens.ts';
import { isWord } from './split.ts';
import { bracketsAt } from './tree.ts';

const isTryLock = (tokens: readonly Token[], index: number) =>
  functionNameAt(tokens, index).startsWith('pg_try_advisory_');

/** Whether the token belongs to SKIP LOCKED or NOWAIT. */
function isWaitPolicy(tokens: readonly Token[], index: number): boolean {
  const isSkipLocked = (start: number) => isWord(tokens[start], 'skip') && isWord(tokens[start + 1], 'locked');
  return isWord(tokens[index], 'nowait') || isSkipLocked(index) || isSkipLocked(index - 1);
}

/** Whether the statement requests such a lock, and also reads rows that PostgreSQL does not recheck after locking. */
export function readsBeforeNonblockingLock(tokens: readonly Token[]): boolean {
  const rowSourceCount = tokens.filter(
    (token, index) => isWord(token, 'from', 'join', 'merge') && !isWord(tokens[index - 1], 'delete', 'distinct'),
  ).length;
  if (rowSourceCount > 0 && tokens.some((_, index) => isTryLock(tokens, index))) return true;
  return rowSourceCount > 1 && tokens.some((_, index) => isWaitPolicy(tokens, index));
}

/**
 * Makes every such request wait, also in dollar-quoted function bodies. A statement that waits for the holder's commit
 * has the same result as the original one that is delayed until then. Line numbers do not change.
 */
export function withBlockingLocks(text: string): string {
  const tokens = codeTokens(text);
  const replacements = new Map<Token | undefined, string>();
  for (const [index, token] of tokens.entries()) {
    if (isWaitPolicy(tokens, index)) replacements.set(token, '');
    if (token.kind === 'dollar-string' && isWord(tokens[index - 1], 'as', 'do'))
      replacements.set(
        token,
        token.text.replace(token.value, () => withBlockingLocks(token.value)),
      );
    if (!isTryLock(tokens, index)) continue;
    // The result must be true, and must still be a function call, which is also valid in FROM and after a schema.
    replacements.set(token, `booleq(true, ${token.value.replace('try_', '')}`);
    const callEnd = bracketsAt(tokens, index + 1)?.end;
    replacements.set(
      tokens.find(({ end }) => end === callEnd),
      ') IS NOT NULL)',
    );
  }
  return replaceTokens(text, (token) => replacements.get(token), tokens);
}

// Compares statements word by word, without regard to case, spacing and comments.

import { present } from '../../../common/base/assert.js';
import { codeTokens } from '../../../servers/postgres/sql/code.js';
import type { Span } from '../../../servers/postgres/sql/lexer.js';

/** A token, or a parameter with its colon. */
export interface Word extends Span {
  readonly value: string;
}

/** A run of words that two texts do not share. Both spans count words, and one may be empty. */
export interface Difference {
  readonly own: Span;
  readonly other: Span;
}

export function splitWords(text: string): Word[] {
  const words: Word[] = [];
  for (const token of codeTokens(text)) {
    const { start, end } = token;
    const value = token.kind === 'word' ? token.value : token.text;
    const last = words.at(-1);
    if (last?.value === ':' && last.end === start) words.splice(-1, 1, { start: last.start, end, value: `:${value}` });
    else if (value !== ';') words.push({ start, end, value });
  }
  return words;
}

/** Equal for two texts with the same words. */
export function toKey(text: string): string {
  return splitWords(text)
    .map(({ value }) => value)
    .join(' ');
}

/** Lists what lies between the words of a longest common subsequence. */
export function listDifferences(own: readonly Word[], other: readonly Word[]): Difference[] {
  const countCommon = tabulateCommonWords(own, other);
  const differences: Difference[] = [];
  let at = 0;
  let otherAt = 0;
  const hasMore = () => at < own.length || otherAt < other.length;
  const isMatch = () => own[at]?.value === other[otherAt]?.value;
  while (hasMore()) {
    const start = at;
    const otherStart = otherAt;
    while (hasMore() && !isMatch()) {
      if (at < own.length && countCommon(at + 1, otherAt) >= countCommon(at, otherAt + 1)) at++;
      else otherAt++;
    }
    if (at > start || otherAt > otherStart)
      differences.push({ own: { start, end: at }, other: { start: otherStart, end: otherAt } });
    at++;
    otherAt++;
  }
  return differences;
}

/** Also covers the words between the differences. */
export function joinDifferences(differences: readonly Difference[]): Difference {
  const first = present(differences[0], 'difference');
  const last = differences.at(-1) ?? first;
  return {
    own: { start: first.own.start, end: last.own.end },
    other: { start: first.other.start, end: last.other.end },
  };
}

/** The characters of a run of words. An empty run lies at the end of the word before it. */
export function locateWords(words: readonly Word[], { start, end }: Span): Span {
  const lastEnd = words[end - 1]?.end ?? 0;
  return { start: start === end ? lastEnd : present(words[start], 'word').start, end: lastEnd };
}

/** The share of common words, from 0 to 1. */
export function measureSimilarity(own: readonly Word[], other: readonly Word[]): number {
  return (2 * tabulateCommonWords(own, other)(0, 0)) / (own.length + other.length);
}

/** The returned function gives the length of the longest common subsequence from two positions on. */
function tabulateCommonWords(own: readonly Word[], other: readonly Word[]) {
  const width = other.length + 2;
  const lengths = new Uint16Array((own.length + 2) * width);
  const countCommon = (at: number, otherAt: number) => lengths[at * width + otherAt] ?? 0;
  for (let at = own.length - 1; at >= 0; at--)
    for (let otherAt = other.length - 1; otherAt >= 0; otherAt--)
      lengths[at * width + otherAt] =
        own[at]?.value === other[otherAt]?.value
          ? countCommon(at + 1, otherAt + 1) + 1
          : Math.max(countCommon(at + 1, otherAt), countCommon(at, otherAt + 1));
  return countCommon;
}

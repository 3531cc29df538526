// Compares statements word by word, without regard to case, spacing and comments.

import { align, type Pair } from '../../../common/base/align.ts';
import { assertDefined } from '../../../common/base/assert.ts';
import { codeTokens } from '../../../servers/postgres/sql/code.ts';
import type { Span } from '../../../servers/postgres/sql/lexer.ts';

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
  const differences: Difference[] = [];
  let start = { own: 0, other: 0 };
  const end = { own: 0, other: 0 };
  const closeDifference = () => {
    if (end.own > start.own || end.other > start.other)
      differences.push({ own: { start: start.own, end: end.own }, other: { start: start.other, end: end.other } });
  };
  for (const { left, right } of alignWords(own, other)) {
    if (left && right) closeDifference();
    if (left) end.own++;
    if (right) end.other++;
    if (left && right) start = { ...end };
  }
  closeDifference();
  return differences;
}

/** Also covers the words between the differences. */
export function joinDifferences(differences: readonly Difference[]): Difference {
  const first = assertDefined(differences[0], 'difference');
  const last = differences.at(-1) ?? first;
  return {
    own: { start: first.own.start, end: last.own.end },
    other: { start: first.other.start, end: last.other.end },
  };
}

/** The characters of a run of words. An empty run lies at the end of the word before it. */
export function locateWords(words: readonly Word[], { start, end }: Span): Span {
  const lastEnd = words[end - 1]?.end ?? 0;
  return { start: start === end ? lastEnd : assertDefined(words[start], 'word').start, end: lastEnd };
}

/** The share of common words, from 0 to 1. */
export function measureSimilarity(own: readonly Word[], other: readonly Word[]): number {
  const commonCount = alignWords(own, other).filter(({ left, right }) => left && right).length;
  return (2 * commonCount) / (own.length + other.length);
}

/** Pairs only equal words. The limit on a solution's length bounds the cost. */
function alignWords(own: readonly Word[], other: readonly Word[]): Pair<Word>[] {
  return align(own, other, (one, two) => (one.value === two.value ? 1 : -1), Number.POSITIVE_INFINITY);
}

// Lists the edits of one instruction that may fix a part of a solution.

import { assertDefined } from '../../../common/base/assert.ts';
import { findBlockRole } from '../../../simulator/programs/inline/commands.ts';
import type { ChallengePart } from '../../../simulator/scenario/challenge.ts';
import type { Line } from '../mutants/lines.ts';
import { startsSection } from '../mutants/mutations.ts';
import { listNewKeys, listVariants } from './variants.ts';
import { joinDifferences, listDifferences, locateWords, measureSimilarity, splitWords, type Word } from './words.ts';

/**
 * `at` and `to` are indexes of instructions. `borrow` is a change that takes words from the author's solution, and `key`
 * one that makes something unique.
 */
export type Edit =
  | { readonly kind: 'change' | 'borrow' | 'key' | 'add'; readonly at: number; readonly text: string }
  | { readonly kind: 'move'; readonly at: number; readonly to: number }
  | { readonly kind: 'remove'; readonly at: number };

/** Below this, two instructions are unrelated, and are not merged. */
export const minSimilarity = 0.4;

export function applyEdit(lines: readonly Line[], edit: Edit): string[] {
  const texts = lines.map(({ text }) => text);
  switch (edit.kind) {
    case 'change':
    case 'borrow':
    case 'key':
      return texts.with(edit.at, edit.text);
    case 'add':
      return texts.toSpliced(edit.at, 0, edit.text);
    case 'remove':
      return texts.toSpliced(edit.at, 1);
    case 'move':
      return texts.toSpliced(edit.at, 1).toSpliced(edit.to, 0, assertDefined(texts[edit.at], 'line'));
  }
}

/** `target` is the author's solution. */
export function listEdits(lines: readonly Line[], target: readonly Line[], kind: ChallengePart['kind']): Edit[] {
  // An empty text has no line to point at.
  if (lines.length === 0) return [];
  const firstSection = lines.findIndex(({ text }) => startsSection(text));
  const changes = lines.flatMap((line, at): Edit[] => [
    ...target.flatMap(({ text }) => borrowWords(line.text, text)).map((text): Edit => ({ kind: 'borrow', at, text })),
    ...listVariants(line, kind, [...target, ...lines]).map((text): Edit => ({ kind: 'change', at, text })),
    ...(kind === 'schema' ? listNewKeys(line) : []).map((text): Edit => ({ kind: 'key', at, text })),
    // Without it, an error section ends as if the work were done.
    ...(firstSection >= 0 && at > firstSection ? [{ kind: 'change', at, text: 'fail' } as const] : []),
  ]);
  const gaps = kind === 'code' ? [...lines.keys(), lines.length] : [lines.length];
  return [
    ...changes,
    ...(kind === 'code' ? listMoves(lines) : []),
    ...target.flatMap(({ text }) => gaps.map((at): Edit => ({ kind: 'add', at, text }))),
    ...lines.map((_, at): Edit => ({ kind: 'remove', at })),
  ];
}

/** Two neighbors swap places by a move of either. The first in this list is blamed, so a word such as `end` comes last. */
function listMoves(lines: readonly Line[]): Edit[] {
  const rank = ({ text }: Line) => Number(findBlockRole(text) !== undefined);
  return [...lines.entries()]
    .sort(([, one], [, other]) => rank(one) - rank(other))
    .flatMap(([at]) => lines.map((_, to): Edit => ({ kind: 'move', at, to })));
}

/** Takes over one difference, two neighboring ones, or all. The first two keep the student's own names and style. */
function borrowWords(text: string, targetText: string): string[] {
  const words = splitWords(text);
  const targetWords = splitWords(targetText);
  if (measureSimilarity(words, targetWords) < minSimilarity) return [targetText];
  const differences = listDifferences(words, targetWords);
  const pairs = differences.slice(1).map((_, index) => joinDifferences(differences.slice(index, index + 2)));
  const merged = [...differences, ...pairs].map(({ own, other }) => {
    const replaced = locateWords(words, own);
    const { start, end } = locateWords(targetWords, other);
    const pieces = [text.slice(0, replaced.start), targetText.slice(start, end), text.slice(replaced.end)];
    return pieces.flatMap((piece) => piece.trim() || []).join(' ');
  });
  return [...merged.filter((candidate) => isBalanced(splitWords(candidate))), targetText];
}

function isBalanced(words: readonly Word[]): boolean {
  const count = (bracket: string) => words.filter(({ value }) => value === bracket).length;
  return count('(') === count(')');
}

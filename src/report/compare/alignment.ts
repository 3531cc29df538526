import { limits } from '../../base/limits.js';

/** One row of an alignment. A side is null if the item has no counterpart there. */
export interface Pair<T> {
  readonly left: T | null;
  readonly right: T | null;
}

/** `alike`: the same subject with different content. `other`: unrelated. */
export type Similarity = 'same' | 'alike' | 'other';

/** Two unpaired items cost two gaps, so `alike` items are paired. Unrelated items never are. */
const costs: Readonly<Record<Similarity, number>> = { same: 0, alike: 1, other: Infinity };
const gapCost = 1;

/**
 * Aligns two lists by minimum edit distance, keeping the order of each. If the lists are too long, only their common
 * prefix and suffix are paired.
 */
export function align<T>(
  left: readonly T[],
  right: readonly T[],
  similarity: (one: T, other: T) => Similarity,
): readonly Pair<T>[] {
  const isSame = (i: number, j: number) => similarity(left[i] as T, right[j] as T) === 'same';
  const shorter = Math.min(left.length, right.length);
  let start = 0;
  while (start < shorter && isSame(start, start)) start++;
  let end = 0;
  while (end < shorter - start && isSame(left.length - 1 - end, right.length - 1 - end)) end++;
  const pairs = (from: number, to: number) =>
    left
      .slice(from, to)
      .map((one, index): Pair<T> => ({ left: one, right: right[right.length - left.length + from + index] as T }));
  const middle: readonly [readonly T[], readonly T[]] = [
    left.slice(start, left.length - end),
    right.slice(start, right.length - end),
  ];
  return [
    ...left.slice(0, start).map((one, index): Pair<T> => ({ left: one, right: right[index] as T })),
    ...alignMiddle(...middle, similarity),
    ...pairs(left.length - end, left.length),
  ];
}

function alignMiddle<T>(
  left: readonly T[],
  right: readonly T[],
  similarity: (one: T, other: T) => Similarity,
): Pair<T>[] {
  if (left.length * right.length > limits.report.comparedPairs)
    return [...leaveUnpaired(left, 'left'), ...leaveUnpaired(right, 'right')];
  // cheapest[i][j] is the minimum cost of aligning left.slice(i) with right.slice(j).
  const cheapest = Array.from({ length: left.length + 1 }, () => new Array<number>(right.length + 1).fill(0));
  const at = (i: number, j: number) => cheapest[i]?.[j] ?? 0;
  const pairCost = (i: number, j: number) => costs[similarity(left[i] as T, right[j] as T)] + at(i + 1, j + 1);
  for (let i = left.length; i >= 0; i--) {
    const row = cheapest[i] ?? [];
    for (let j = right.length; j >= 0; j--) {
      if (i === left.length || j === right.length) row[j] = (left.length - i + right.length - j) * gapCost;
      else row[j] = Math.min(pairCost(i, j), at(i + 1, j) + gapCost, at(i, j + 1) + gapCost);
    }
  }
  const pairs: Pair<T>[] = [];
  let [i, j] = [0, 0];
  while (i < left.length && j < right.length) {
    if (pairCost(i, j) === at(i, j)) pairs.push({ left: left[i++] as T, right: right[j++] as T });
    else if (at(i + 1, j) + gapCost === at(i, j)) pairs.push({ left: left[i++] as T, right: null });
    else pairs.push({ left: null, right: right[j++] as T });
  }
  return [...pairs, ...leaveUnpaired(left.slice(i), 'left'), ...leaveUnpaired(right.slice(j), 'right')];
}

function leaveUnpaired<T>(list: readonly T[], side: 'left' | 'right'): Pair<T>[] {
  return list.map((one) => (side === 'left' ? { left: one, right: null } : { left: null, right: one }));
}

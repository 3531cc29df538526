import { limits } from '../../base/limits.js';

/** One row of an alignment. A side is null if the item has no counterpart there. */
export interface Pair<T> {
  readonly left: T | null;
  readonly right: T | null;
}

/** `alike`: the same subject with different content. `other`: unrelated. */
export type Similarity = 'same' | 'alike' | 'other';

/** Pairing two `alike` items is cheaper than leaving two gaps. Unrelated items are never paired. */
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
  let prefix = 0;
  while (prefix < shorter && isSame(prefix, prefix)) prefix++;
  let suffix = 0;
  while (suffix < shorter - prefix && isSame(left.length - 1 - suffix, right.length - 1 - suffix)) suffix++;
  const [leftEnd, rightEnd] = [left.length - suffix, right.length - suffix];
  return [
    ...zip(left.slice(0, prefix), right.slice(0, prefix)),
    ...alignMiddle(left.slice(prefix, leftEnd), right.slice(prefix, rightEnd), similarity),
    ...zip(left.slice(leftEnd), right.slice(rightEnd)),
  ];
}

function zip<T>(left: readonly T[], right: readonly T[]): Pair<T>[] {
  return left.map((item, index) => ({ left: item, right: right[index] as T }));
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

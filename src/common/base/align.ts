/** One row of an alignment. A side is null if the item has no counterpart there. */
export interface Pair<T> {
  readonly left: T | null;
  readonly right: T | null;
}

/**
 * Aligns two lists, pairing items in order to maximize the total score. Scores are integers, and items with a negative
 * score are never paired. Ties prefer a pair, then an unpaired item from `left`. The cost is quadratic, so lists with
 * more than `maxPairs` combinations are paired by position.
 */
export function align<T>(
  left: readonly T[],
  right: readonly T[],
  score: (one: T, other: T) => number,
  maxPairs: number,
): Pair<T>[] {
  const scoreAt = (i: number, j: number) => score(left[i] as T, right[j] as T);
  const canOptimize = left.length * right.length <= maxPairs;
  const width = right.length + 1;
  const totals = new Int32Array(canOptimize ? (left.length + 1) * width : 0);
  /** The best total score for aligning `left.slice(i)` with `right.slice(j)`. */
  const best = (i: number, j: number) => totals[i * width + j] ?? 0;
  for (let i = left.length - 1; canOptimize && i >= 0; i--)
    for (let j = right.length - 1; j >= 0; j--)
      totals[i * width + j] = Math.max(best(i + 1, j), best(i, j + 1), best(i + 1, j + 1) + scoreAt(i, j));
  const pairs: Pair<T>[] = [];
  let i = 0;
  let j = 0;
  const shouldPair = () => (canOptimize ? best(i, j) === best(i + 1, j + 1) + scoreAt(i, j) : scoreAt(i, j) >= 0);
  const shouldSkipLeft = () => (canOptimize ? best(i, j) === best(i + 1, j) : i <= j);
  while (i < left.length && j < right.length) {
    if (shouldPair()) pairs.push({ left: left[i++] as T, right: right[j++] as T });
    else if (shouldSkipLeft()) pairs.push({ left: left[i++] as T, right: null });
    else pairs.push({ left: null, right: right[j++] as T });
  }
  const rest = [
    left.slice(i).map((one) => ({ left: one, right: null })),
    right.slice(j).map((one) => ({ left: null, right: one })),
  ];
  return [...pairs, ...rest.flat()];
}

/** Returns the lengths of two lists' common prefix and common suffix, which never overlap. */
export function commonAffixLengths<T>(
  left: readonly T[],
  right: readonly T[],
  isSame: (one: T, other: T) => boolean,
): [prefix: number, suffix: number] {
  const shorter = Math.min(left.length, right.length);
  let start = 0;
  let end = 0;
  while (start < shorter && isSame(left[start] as T, right[start] as T)) start++;
  while (end < shorter - start && isSame(left.at(-1 - end) as T, right.at(-1 - end) as T)) end++;
  return [start, end];
}

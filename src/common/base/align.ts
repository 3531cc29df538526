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
  const bestScore = (i: number, j: number) => totals[i * width + j] ?? 0;
  for (let i = left.length - 1; canOptimize && i >= 0; i--)
    for (let j = right.length - 1; j >= 0; j--)
      totals[i * width + j] = Math.max(
        bestScore(i + 1, j),
        bestScore(i, j + 1),
        bestScore(i + 1, j + 1) + scoreAt(i, j),
      );
  const pairs: Pair<T>[] = [];
  let i = 0;
  let j = 0;
  const shouldPair = () =>
    canOptimize ? bestScore(i, j) === bestScore(i + 1, j + 1) + scoreAt(i, j) : scoreAt(i, j) >= 0;
  const shouldSkipLeft = () => (canOptimize ? bestScore(i, j) === bestScore(i + 1, j) : i <= j);
  while (i < left.length && j < right.length) {
    if (shouldPair()) pairs.push({ left: left[i++] as T, right: right[j++] as T });
    else if (shouldSkipLeft()) pairs.push({ left: left[i++] as T, right: null });
    else pairs.push({ left: null, right: right[j++] as T });
  }
  const unpairedLeft = left.slice(i).map((item) => ({ left: item, right: null }));
  const unpairedRight = right.slice(j).map((item) => ({ left: null, right: item }));
  return [...pairs, ...unpairedLeft, ...unpairedRight];
}

/** Returns the lengths of two lists' common prefix and common suffix, which never overlap. */
export function commonAffixLengths<T>(
  left: readonly T[],
  right: readonly T[],
  isSame: (one: T, other: T) => boolean,
): [prefix: number, suffix: number] {
  const shorter = Math.min(left.length, right.length);
  let prefixLength = 0;
  let suffixLength = 0;
  while (prefixLength < shorter && isSame(left[prefixLength] as T, right[prefixLength] as T)) prefixLength++;
  while (
    suffixLength < shorter - prefixLength &&
    isSame(left.at(-1 - suffixLength) as T, right.at(-1 - suffixLength) as T)
  )
    suffixLength++;
  return [prefixLength, suffixLength];
}

import type { ShownCounts } from '../limits.js';
import type { TraceWords } from '../words/trace-en.js';

/**
 * A line diff: `-` marks lines only in `expected`, and `+` lines only in `found`. Unchanged lines appear only as
 * context. A long diff is truncated and ends with the number of omitted lines.
 */
export function lineDifference(
  expected: readonly string[],
  found: readonly string[],
  wording: Pick<TraceWords, 'furtherItems'>,
  shown: ShownCounts,
): string[] {
  const lines = collapseUnchanged(compare(expected, found, shown.comparedPairs), shown.alike);
  const omitted = lines.length - shown.differences;
  return [...lines.slice(0, shown.differences), ...(omitted > 0 ? [wording.furtherItems(omitted)] : [])];
}

/** Replaces unchanged lines with `...`, except for `contextLines` lines around each change. */
function collapseUnchanged(lines: readonly string[], contextLines: number): string[] {
  const differs = (index: number) => /^[-+]/.test(lines[index] ?? '');
  const near = lines.map((_, index) => {
    for (let other = index - contextLines; other <= index + contextLines; other++) if (differs(other)) return true;
    return false;
  });
  return lines.flatMap((line, index) => (near[index] ? [line] : near[index - 1] || index === 0 ? ['  ...'] : []));
}

/**
 * Diffs by the longest common subsequence. That is quadratic, so long inputs use only their common prefix and suffix.
 */
function compare(expected: readonly string[], found: readonly string[], maxPairs: number): string[] {
  const common =
    expected.length * found.length > maxPairs
      ? commonPrefixAndSuffix(expected, found)
      : longestCommonSubsequence(expected, found);
  const lines: string[] = [];
  let [left, right] = [0, 0];
  for (const line of [...common, null]) {
    while (left < expected.length && expected[left] !== line) lines.push(`- ${expected[left++]}`);
    while (right < found.length && found[right] !== line) lines.push(`+ ${found[right++]}`);
    if (line === null) continue;
    lines.push(`  ${line}`);
    left++;
    right++;
  }
  return lines;
}

function commonPrefixAndSuffix(first: readonly string[], second: readonly string[]): string[] {
  const maxLength = Math.min(first.length, second.length);
  let start = 0;
  while (start < maxLength && first[start] === second[start]) start++;
  let end = 0;
  while (end < maxLength - start && first.at(-1 - end) === second.at(-1 - end)) end++;
  return [...first.slice(0, start), ...first.slice(first.length - end)];
}

function longestCommonSubsequence(first: readonly string[], second: readonly string[]): string[] {
  // lengths[i][j] is the length of the longest common subsequence of first.slice(i) and second.slice(j).
  const lengths = Array.from({ length: first.length + 1 }, () => new Array<number>(second.length + 1).fill(0));
  const at = (i: number, j: number) => lengths[i]?.[j] ?? 0;
  for (let i = first.length - 1; i >= 0; i--) {
    const row = lengths[i] ?? [];
    for (let j = second.length - 1; j >= 0; j--) {
      row[j] = first[i] === second[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
    }
  }
  const common: string[] = [];
  for (let [i, j] = [0, 0]; i < first.length && j < second.length; ) {
    if (first[i] === second[j]) {
      common.push(first[i] ?? '');
      i++;
      j++;
    } else if (at(i + 1, j) >= at(i, j + 1)) i++;
    else j++;
  }
  return common;
}

import { align, commonAffixLengths } from '../../../common/base/align.ts';
import type { ShownCounts } from '../limits.ts';
import type { TraceWords } from '../words/trace-en.ts';

/**
 * A line diff: `-` marks lines only in `expected`, and `+` lines only in `found`. Unchanged lines appear only as
 * context. A long diff is truncated and ends with the number of omitted lines.
 */
export function lineDifference(
  expected: readonly string[],
  found: readonly string[],
  wording: Pick<TraceWords, 'furtherItems'>,
  shownCounts: ShownCounts,
): string[] {
  const lines = collapseUnchanged(compare(expected, found, shownCounts.comparedPairs), shownCounts.alike);
  const omitted = lines.length - shownCounts.differences;
  return [...lines.slice(0, shownCounts.differences), ...(omitted > 0 ? [wording.furtherItems(omitted)] : [])];
}

/** Replaces unchanged lines with `...`, except for `contextLines` lines around each change. */
function collapseUnchanged(lines: readonly string[], contextLines: number): string[] {
  const differs = (index: number) => /^[-+]/.test(lines[index] ?? '');
  const isNearChange = lines.map((_, index) => {
    for (let other = index - contextLines; other <= index + contextLines; other++) if (differs(other)) return true;
    return false;
  });
  return lines.flatMap((line, index) => {
    if (isNearChange[index]) return [line];
    return isNearChange[index - 1] || index === 0 ? ['  ...'] : [];
  });
}

function compare(expected: readonly string[], found: readonly string[], maxPairs: number): string[] {
  const lines: string[] = [];
  let expectedIndex = 0;
  let foundIndex = 0;
  for (const line of [...commonLines(expected, found, maxPairs), null]) {
    for (; expectedIndex < expected.length && expected[expectedIndex] !== line; expectedIndex++)
      lines.push(`- ${expected[expectedIndex]}`);
    for (; foundIndex < found.length && found[foundIndex] !== line; foundIndex++) lines.push(`+ ${found[foundIndex]}`);
    if (line === null) continue;
    lines.push(`  ${line}`);
    expectedIndex++;
    foundIndex++;
  }
  return lines;
}

/** The longest common subsequence. That is quadratic, so long inputs use only their common prefix and suffix. */
function commonLines(first: readonly string[], second: readonly string[], maxPairs: number): string[] {
  if (first.length * second.length > maxPairs) {
    const [prefixLength, suffixLength] = commonAffixLengths(first, second, Object.is);
    return [...first.slice(0, prefixLength), ...first.slice(first.length - suffixLength)];
  }
  const pairs = align(first, second, (one, other) => (one === other ? 1 : -1), maxPairs);
  return pairs.flatMap(({ left, right }) => (left === null || right === null ? [] : [left]));
}

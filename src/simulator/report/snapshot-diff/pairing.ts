// Finds the stored counterpart of each branch and step by its content, because numbers move.

import { align, commonAffixLengths, type Pair } from '../../../common/base/align.ts';
import { limits } from '../../../common/base/limits.ts';
import { type BranchOutline, headingLine, type StepOutline } from './outline.ts';

interface Comparable<T> {
  readonly item: T;
  readonly name: string;
  /** Items of different kinds are never paired. */
  readonly kind: string;
  readonly content: ReadonlySet<string>;
}

export function pairBranches(
  stored: readonly BranchOutline[],
  actual: readonly BranchOutline[],
): Pair<BranchOutline>[] {
  const describe = (item: BranchOutline) => ({
    item,
    name: item.title ?? '',
    kind: '',
    content: new Set(item.steps.map(({ heading }) => heading)),
  });
  return pairBySimilarity(stored.map(describe), actual.map(describe));
}

export function pairSteps(stored: readonly StepOutline[], actual: readonly StepOutline[]): Pair<StepOutline>[] {
  const describe = (item: StepOutline) => {
    const heading = headingLine(item);
    return {
      item,
      name: item.heading,
      // The participant, if the step has one.
      kind: /^\S+(?= · )/.exec(item.heading)?.[0] ?? '',
      content: new Set(item.lines.filter((line) => line !== heading)),
    };
  };
  return pairBySimilarity(stored.map(describe), actual.map(describe));
}

const sameNameScore = 100;
const sameContentScore = 50;

/** Equal ends are paired first, so that one edit in a very long scenario still gets a small diff. */
function pairBySimilarity<T>(stored: readonly Comparable<T>[], actual: readonly Comparable<T>[]): Pair<T>[] {
  const isSame = (one: Comparable<T>, other: Comparable<T>) =>
    similarity(one, other) === sameNameScore + sameContentScore;
  const [prefixLength, suffixLength] = commonAffixLengths(stored, actual, isSame);
  const byPosition = (left: readonly Comparable<T>[], right: readonly Comparable<T>[]) =>
    left.map((one, index) => ({ left: one, right: right[index] }));
  const middle = (list: readonly Comparable<T>[]) => list.slice(prefixLength, list.length - suffixLength);
  return [
    ...byPosition(stored.slice(0, prefixLength), actual),
    ...align(middle(stored), middle(actual), similarity, limits.report.comparedPairs),
    ...byPosition(stored.slice(stored.length - suffixLength), actual.slice(actual.length - suffixLength)),
  ].map(({ left, right }) => ({ left: left?.item ?? null, right: right?.item ?? null }));
}

function similarity<T>(one: Comparable<T>, other: Comparable<T>): number {
  if (one.kind !== other.kind) return -1;
  let sharedCount = 0;
  for (const line of one.content) if (other.content.has(line)) sharedCount++;
  const size = Math.max(one.content.size, other.content.size);
  const contentScore = size === 0 ? sameContentScore : Math.floor((sameContentScore * sharedCount) / size);
  return (one.name === other.name ? sameNameScore : 0) + contentScore;
}

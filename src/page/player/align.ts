import { align } from '../../common/base/align.js';
import type { Moment } from '../../output/picture/picture.js';

/** Longer runs are paired by position, because computing the score table would freeze the page. */
const MAX_SCORES = 1_000_000;

/** The number of moments before the first difference. The author's remarks and questions do not count. */
export function sharedLength(one: readonly Moment[], other: readonly Moment[]): number {
  const index = one.findIndex((moment, at) => momentKey(moment) !== momentKey(other[at]));
  return index < 0 ? one.length : index;
}

/**
 * Returns the pairs of `alignRuns` before the first difference. An edited run lacks the moments that contain only an
 * author's remark.
 */
export function sharedPairs(one: readonly Moment[], other: readonly Moment[]): [number, number][] {
  const pairs: [number, number][] = [];
  let a = 0;
  let b = 0;
  for (;;) {
    if (one[a] && momentKey(one[a]) === momentKey(other[b])) {
      a++;
      b++;
    } else if (isExtraComment(one, a, other[b])) a++;
    else if (isExtraComment(other, b, one[a])) b++;
    else return pairs;
    pairs.push([a, b]);
  }
}

/**
 * Aligns two runs like the two sides of a diff. Each pair holds the number of moments played in each run. Matching
 * operations share a pair, and one run waits while the other does something extra.
 */
export function alignRuns(one: readonly Moment[], other: readonly Moment[]): [number, number][] {
  const pairs = sharedPairs(one, other);
  let [a, b] = pairs.at(-1) ?? [0, 0];
  if (differInFault(one[a], other[b])) {
    a++;
    b++;
    pairs.push([a, b]);
  }
  for (const { left, right } of align(one.slice(a), other.slice(b), similarity, MAX_SCORES)) {
    if (left) a++;
    if (right) b++;
    pairs.push([a, b]);
  }
  return pairs;
}

/** Whether there are only remarks between `at` and the operation that the other run plays next. */
function isExtraComment(moments: readonly Moment[], at: number, next?: Moment): boolean {
  let after = at;
  while (moments[after]?.actor === null && moments[after]?.changes.length === 0) {
    after++;
    if (momentKey(moments[after]) === momentKey(next) || differInFault(moments[after], next)) return true;
  }
  return false;
}

function momentKey(moment?: Moment): string {
  return JSON.stringify([moment?.text.en, moment?.message, moment?.changes]);
}

/** Whether two similar moments have different faults. They are paired even if a later retry is more similar. */
function differInFault(one?: Moment, other?: Moment): boolean {
  return similarity(one, other) > 0 && one?.message?.fault !== other?.message?.fault;
}

function similarity(one?: Moment, other?: Moment): number {
  if (!one || !other || one.actor !== other.actor) return 0;
  const isSameKind = one.label.en === other.label.en || (one.outcome && other.outcome);
  return isSameKind ? 2 + Number(one.step === other.step) : 0;
}

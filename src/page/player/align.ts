import { align } from '../../common/base/align.ts';
import type { Moment } from '../../simulator/picture/picture.ts';

/** Longer runs are paired by position, because computing the score table would freeze the page. */
const MAX_SCORES = 1_000_000;
const scores = { sameKind: 2, sameKindAndStep: 3 };

/** The number of moments before the first difference. The author's remarks and questions do not count. */
export function sharedLength(one: readonly Moment[], other: readonly Moment[]): number {
  const index = one.findIndex((moment, position) => momentKey(moment) !== momentKey(other[position]));
  return index < 0 ? one.length : index;
}

/**
 * Returns the pairs of `alignRuns` before the first difference. An edited run lacks the moments that contain only an
 * author's remark.
 */
export function sharedPairs(one: readonly Moment[], other: readonly Moment[]): [number, number][] {
  const pairs: [number, number][] = [];
  let oneIndex = 0;
  let otherIndex = 0;
  for (;;) {
    if (one[oneIndex] && momentKey(one[oneIndex]) === momentKey(other[otherIndex])) {
      oneIndex++;
      otherIndex++;
    } else if (isExtraComment(one, oneIndex, other[otherIndex])) oneIndex++;
    else if (isExtraComment(other, otherIndex, one[oneIndex])) otherIndex++;
    else return pairs;
    pairs.push([oneIndex, otherIndex]);
  }
}

/**
 * Aligns two runs like the two sides of a diff. Each pair holds the number of moments played in each run. Matching
 * operations share a pair, and one run waits while the other does something extra.
 */
export function alignRuns(one: readonly Moment[], other: readonly Moment[]): [number, number][] {
  const pairs = sharedPairs(one, other);
  let [oneIndex, otherIndex] = pairs.at(-1) ?? [0, 0];
  if (differInFault(one[oneIndex], other[otherIndex])) {
    oneIndex++;
    otherIndex++;
    pairs.push([oneIndex, otherIndex]);
  }
  for (const { left, right } of align(one.slice(oneIndex), other.slice(otherIndex), similarity, MAX_SCORES)) {
    if (left) oneIndex++;
    if (right) otherIndex++;
    pairs.push([oneIndex, otherIndex]);
  }
  return pairs;
}

/** Whether there are only remarks between `position` and the operation that the other run plays next. */
function isExtraComment(moments: readonly Moment[], position: number, next?: Moment): boolean {
  let after = position;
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
  // A stored picture has no kind of operation, so equal labels stand for it. Their wording does not matter.
  const isSameKind = one.label.en === other.label.en || (one.outcome && other.outcome);
  if (!isSameKind) return 0;
  return one.step === other.step ? scores.sameKindAndStep : scores.sameKind;
}

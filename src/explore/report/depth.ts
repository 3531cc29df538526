// Says how deep a search went, unless it is complete.

import type { ExploreWording } from '../messages/explore-wordings.ts';
import { type CheckedCondition, type CheckedExploration, listOpenConditions } from './checked.ts';

/** The depth that the user asked for, or at which a condition ran out of budget, if it has left some schedules out. */
export function findDepthLimit({ deepen, depth, checklist }: CheckedExploration): number | undefined {
  const { conditions = [], maxDepth } = checklist ?? {};
  const budgetDepths = conditions.flatMap((result) => (result.isOutOfBudget ? (result.depth ?? []) : []));
  if (budgetDepths.length > 0) return Math.min(...budgetDepths);
  if (deepen) return depth;
  const isLimited = conditions.some((result) => result.status !== 'incomplete' && result.depth === maxDepth);
  return isLimited ? maxDepth : undefined;
}

/** The depth that everything has finished, if a budget, a limit or the user has stopped a search. */
function findStoppedDepth(exploration: CheckedExploration): number | undefined {
  const stopped = [...(exploration.deepen ? [] : [exploration]), ...listOpenConditions(exploration)];
  const depths = stopped.flatMap(({ depth }) => depth ?? []);
  return depths.length > 0 ? Math.min(...depths, findDepthLimit(exploration) ?? Number.POSITIVE_INFINITY) : undefined;
}

/** The sentences that follow the result.  */
export function depthTexts(
  exploration: CheckedExploration,
  hasFailed: boolean,

  { exploration: { depth: texts } }: ExploreWording,
): string[] {
  const stoppedAt = findStoppedDepth(exploration);
  if (stoppedAt !== undefined) return [texts.finished(stoppedAt)];
  const { conditions = [], maxDepth } = exploration.checklist ?? {};
  const isShallow = ({ status, depth }: CheckedCondition) => status === 'held' && depth === 1;
  if (hasFailed && maxDepth !== 1 && conditions.some(isShallow)) return [texts.afterFailure];
  const limit = findDepthLimit(exploration);
  const outOfBudget = conditions.filter(({ isOutOfBudget }) => isOutOfBudget).map(({ condition }) => condition);
  if (limit !== undefined && outOfBudget.length > 0) return [texts.outOfBudget(outOfBudget.join(', '), limit)];
  return limit === undefined ? [] : [texts.limited(limit)];
}

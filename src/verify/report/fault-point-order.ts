import type { BaselineSummary } from '../model/result.ts';
import type { FaultPoint } from '../model/schedule.ts';
import { sideEffectKey } from '../model/side-effect.ts';

const pointKey = ({ input, change, occurrence }: FaultPoint) => `${input} ${sideEffectKey(change)} ${occurrence}`;

/**
 * Returns a comparator that sorts fault points in the order of the baseline, with null last. Their numbers follow
 * another order, because schedule ids must not depend on timing.
 */
export function byBaselineOrder({ faultPoints }: BaselineSummary) {
  const positions = new Map(faultPoints.map((faultPoint, index) => [pointKey(faultPoint), index]));
  const lastPosition = faultPoints.length;
  const position = (point: FaultPoint | null) => {
    if (!point) return lastPosition;
    return positions.get(pointKey(point)) ?? lastPosition;
  };
  return (one: FaultPoint | null, other: FaultPoint | null): number => position(one) - position(other);
}

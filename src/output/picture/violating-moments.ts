import type { Moment } from './picture.js';

/** Finds the moments that must not be drawn as successes: each invariant violation, and the outcome that follows it. */
export function findViolatingMoments(moments: readonly Moment[]): Set<Moment> {
  const violating = new Set<Moment>();
  const violators = new Set<string | null>();
  for (const moment of moments) {
    const { actor, breaches, message, outcome } = moment;
    if (message?.operation === 'fetch') violators.delete(actor);
    const isCause = breaches?.some(({ step }) => step === moment.step);
    if (isCause) violators.add(actor);
    if ((outcome && violators.delete(actor)) || isCause) violating.add(moment);
  }
  return violating;
}

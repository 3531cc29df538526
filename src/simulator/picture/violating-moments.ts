import type { Moment } from './picture.ts';

/** Finds each operation that violates an invariant, and that actor's next outcome. These are drawn as failures. */
export function findViolatingMoments(moments: readonly Moment[]): Set<Moment> {
  const violating = new Set<Moment>();
  const violators = new Set<string | null>();
  for (const moment of moments) {
    const { actor, breaches, message, outcome } = moment;
    if (message?.operation === 'fetch') violators.delete(actor);
    const isCause = breaches?.some(({ step }) => step === moment.step);
    if (isCause) violators.add(actor);
    const isViolatorOutcome = outcome && violators.has(actor);
    if (isViolatorOutcome) violators.delete(actor);
    if (isCause || isViolatorOutcome) violating.add(moment);
  }
  return violating;
}

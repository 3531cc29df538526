import type { Moment } from './picture.js';

/** Finds the moments that must not be drawn as successes: each invariant violation, and the outcome that follows it. */
export function harmfulMoments(moments: readonly Moment[]): Set<Moment> {
  const harmful = new Set<Moment>();
  const culprits = new Set<string | null>();
  for (const moment of moments) {
    const { actor, breaches, message, outcome } = moment;
    if (message?.operation === 'fetch') culprits.delete(actor);
    const isCause = breaches?.some(({ step }) => step === moment.step);
    if (isCause) culprits.add(actor);
    if ((outcome && culprits.delete(actor)) || isCause) harmful.add(moment);
  }
  return harmful;
}

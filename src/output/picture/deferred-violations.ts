import type { Picture } from './picture.js';

/**
 * Moves each deferred violation back to the moment that caused it. Use this when the reader has no questions left to
 * answer.
 */
export function revealDeferredViolations(picture: Picture): Picture {
  const breaches = picture.moments.flatMap(
    (moment, index) => moment.breaches?.map((breach) => ({ index, breach })) ?? [],
  );
  if (!breaches.some(({ breach }) => breach.earlier)) return picture;
  const moments = picture.moments.map(({ breaches: _, ...moment }, at) => {
    const caused = breaches.flatMap(({ index, breach: { earlier, ...breach } }) => {
      const firstSeenAt = earlier ? earlier.at - 1 : index;
      return firstSeenAt === at ? { ...breach, evidence: (earlier ?? breach).evidence } : [];
    });
    return caused.length > 0 ? { ...moment, breaches: caused } : moment;
  });
  return { ...picture, moments };
}

/**
 * Returns the 1-based number of the last moment that reports a violation deferred until a question, or 0 if there is
 * none.
 */
export function lastDeferredViolation({ moments }: Picture): number {
  return moments.findLastIndex(({ breaches }) => breaches?.some(({ earlier }) => earlier)) + 1;
}

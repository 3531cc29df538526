import type { Picture } from './picture.ts';

/**
 * Moves each deferred violation back to the moment that caused it. Use this when the reader has no questions left to
 * answer.
 */
export function revealDeferredViolations(picture: Picture): Picture {
  const violations = picture.moments.flatMap(
    (moment, reportIndex) => moment.breaches?.map((violation) => ({ reportIndex, violation })) ?? [],
  );
  if (!violations.some(({ violation }) => violation.earlier)) return picture;
  const moments = picture.moments.map(({ breaches: _, ...moment }, index) => {
    const causedHere = violations.flatMap(({ reportIndex, violation: reportedViolation }) => {
      const { earlier: cause, ...violation } = reportedViolation;
      const causeIndex = cause ? cause.at - 1 : reportIndex;
      if (causeIndex !== index) return [];
      return { ...violation, evidence: cause ? cause.evidence : violation.evidence };
    });
    return causedHere.length > 0 ? { ...moment, breaches: causedHere } : moment;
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

import type { LossFeedback } from '../../../explore/cause/loss.ts';
import type { Picture } from '../../../simulator/picture/picture.ts';
import type { Run } from '../../player/runs.ts';
import { type ChallengeLabels, labels } from './labels.ts';

export type Caption = keyof ChallengeLabels['shows'];

let lastRunId = 0;

/**
 * Prepares a run for display in a challenge. Removes end-of-run text that is meant for a win or for scenario authors.
 */
export function shownRun(picture: Picture, caption: Caption, start = picture): Run {
  const summary = { en: labels.en.shows[caption], ru: labels.ru.shows[caption] };
  const invariants = picture.end.invariants.map((invariant) => ({ ...invariant, expected: false }));
  const end = { summary, invariants, problems: [], teaches: null, next: [] };
  // Keep the glossary terms that the goal uses.
  const terms = [...(start.terms ?? []), ...(picture.terms ?? [])];
  return {
    id: String(++lastRunId),
    lesson: '',
    variant: '',
    branch: '',
    picture: { ...picture, variantSummary: null, end, terms },
    // As in any edited run, show all participants from the start.
    original: { id: '' },
  };
}

/** Keeps only the violation that the verdict describes, so that the diagram marks its rows without restating it. */
export function withOneViolation(picture: Picture, { what, violations }: LossFeedback): Picture {
  const ofInvariant = picture.moments
    .flatMap(({ breaches = [] }) => breaches)
    .filter(({ invariant }) => invariant === violations[0]?.invariant);
  // The rows of other events would push those of the first one out of a long table.
  const firstSubject = JSON.stringify(ofInvariant[0]?.subjects[0]);
  const described = ofInvariant.filter(({ subjects }) => JSON.stringify(subjects[0]) === firstSubject);
  const moments = picture.moments.map(({ breaches, ...moment }) => {
    const violation = breaches?.find((candidate) => described.includes(candidate));
    return violation ? { ...moment, breaches: [{ ...violation, text: what, evidence: [] }] } : moment;
  });
  return { ...picture, moments, end: { ...picture.end, invariants: [] } };
}

/** Returns the 1-based numbers of the moments that have a fault. */
export function faultMoments({ moments }: Picture): number[] {
  return moments.flatMap(({ message }, index) => (message?.fault && !message.late ? index + 1 : []));
}

/** The first moment at which a line of code violates an invariant. */
export function findViolatingMoment({ moments }: Picture): number | null {
  const index = moments.findIndex(({ breaches, code }) => breaches && code?.line);
  return index < 0 ? null : index + 1;
}

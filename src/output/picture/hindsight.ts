import type { Picture } from './picture.js';

/** For a reader who has no question left to answer: each breach is on the moment that causes it. */
export function inHindsight(picture: Picture): Picture {
  const breaches = picture.moments.flatMap(
    (moment, index) => moment.breaches?.map((breach) => ({ index, breach })) ?? [],
  );
  if (!breaches.some(({ breach }) => breach.earlier)) return picture;
  const moments = picture.moments.map(({ breaches: _, ...moment }, at) => {
    const caused = breaches.flatMap(({ index, breach: { earlier, ...breach } }) =>
      (earlier ? earlier.at - 1 : index) === at ? { ...breach, evidence: (earlier ?? breach).evidence } : [],
    );
    return caused.length > 0 ? { ...moment, breaches: caused } : moment;
  });
  return { ...picture, moments };
}

/** The last moment, from 1, that tells a breach which has waited for a question; 0 if none has. */
export function lastLateBreach({ moments }: Picture): number {
  return moments.findLastIndex(({ breaches }) => breaches?.some(({ earlier }) => earlier)) + 1;
}

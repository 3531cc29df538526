import { useMemo } from 'preact/hooks';
import { createTermFinder } from '../../simulator/messages/term-finder.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import type { View } from './view.ts';

/** The labels of a log, and their glossary terms. A pointer's label is also the kind of change that moves it. */
const labelTerms = { topic: 'topic', end: 'log', position: 'position', committed: 'committed offset' };

/** Lists the labels that the story has neither mentioned nor changed so far, but will. */
export function useLaterLabels({ picture, lang, revealedUntil }: View): string[] | undefined {
  const isGradual = revealedUntil !== undefined;
  const firstUses = useMemo(() => (isGradual ? findFirstUses(picture, lang) : []), [picture, lang, isGradual]);
  return isGradual ? firstUses.filter(({ at }) => at > revealedUntil).map(({ label }) => label) : undefined;
}

function findFirstUses({ moments, terms = [] }: Picture, lang: View['lang']): { label: string; at: number }[] {
  const forms = terms.map(({ term, forms }) => ({ term, forms: forms[lang] }));
  const findTerms = createTermFinder(forms, lang);
  return Object.entries(labelTerms).map(([label, labelTerm]) => {
    const index = moments.findIndex(
      ({ text, say, changes }) =>
        changes.some(({ kind }) => kind === label) ||
        findTerms(`${text[lang]} ${say?.[lang] ?? ''}`).some(({ term }) => term === labelTerm),
    );
    return { label, at: index + 1 };
  });
}

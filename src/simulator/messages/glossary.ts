import type { Language } from '../../common/model/text.ts';
import { glossary as en, type GlossaryEntry } from './glossary.en.ts';
import { glossary as ru } from './glossary.ru.ts';
import { createTermFinder, type TermMention } from './term-finder.ts';

/** A glossary term. `inbox-sim explain` also accepts it with hyphens instead of spaces. */
export type GlossaryTerm = keyof typeof en;
export const GLOSSARY_TERMS = Object.keys(en) as readonly GlossaryTerm[];

export const glossaries: Readonly<Record<Language, Readonly<Record<GlossaryTerm, GlossaryEntry>>>> = { en, ru };

const finders: Partial<Record<Language, (sentence: string) => TermMention<GlossaryTerm>[]>> = {};

export function termsInSentence(sentence: string, language: Language): TermMention<GlossaryTerm>[] {
  finders[language] ??= createTermFinder(
    GLOSSARY_TERMS.map((term) => ({ term, forms: glossaries[language][term].forms })),
    language,
  );
  return finders[language](sentence);
}

import type { Language } from '../../common/model/text.ts';
import { allMeanings } from '../meanings.ts';
import type { Term } from '../term.ts';

const termsByLanguage: Partial<Record<Language, ReadonlyMap<string, readonly Term[]>>> = {};

/** Returns the `explain` text for a word. If it has several meanings, picks the one whose path best matches `keys`. */
export function describeWord(word: string, keys: readonly string[], lang: Language): string {
  termsByLanguage[lang] ??= termsByName(lang);
  const path = [...keys, word];
  const score = ({ places = [] }: Term) => Math.max(0, ...places.map((pattern) => pathSimilarity(pattern, path)));
  const [best] = [...(termsByLanguage[lang].get(word) ?? [])].sort((a, b) => score(b) - score(a));
  // A setting's later paragraphs give its default. For other terms, they only list what completion will offer next.
  return best?.kind === 'setting' ? best.paragraphs.join(' ') : (best?.paragraphs[0] ?? '');
}

function termsByName(lang: Language): Map<string, Term[]> {
  const terms = new Map<string, Term[]>();
  for (const term of allMeanings(lang))
    if (term.places?.length || term.kind === 'invariant') terms.set(term.name, [...(terms.get(term.name) ?? []), term]);
  return terms;
}

const scores = { sameKey: 2, placeholder: 1, sameLength: 2 };

/** Scores how well a pattern such as `steps.<actor>.produce` matches a path, comparing from the end. */
function pathSimilarity(pattern: string, path: readonly string[]): number {
  const parts = pattern.split(/\.|: /).reverse();
  let score = 0;
  for (const [index, part] of parts.entries()) {
    if (part === path.at(-1 - index)) score += scores.sameKey;
    else if (part.startsWith('<')) score += scores.placeholder;
    else return score;
  }
  return score + (parts.length === path.length ? scores.sameLength : 0);
}

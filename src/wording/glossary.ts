import type { Language } from '../model/text.js';
import { glossary as en, type GlossaryEntry } from './en/glossary.js';
import { glossary as ru } from './ru/glossary.js';

/** `inbox-sim explain` takes each of these, also with hyphens for its spaces. */
export type GlossaryTerm = keyof typeof en;
export const GLOSSARY_TERMS = Object.keys(en) as readonly GlossaryTerm[];

export const glossaries: Readonly<Record<Language, Readonly<Record<GlossaryTerm, GlossaryEntry>>>> = { en, ru };

/** A term in a sentence, at `sentence.slice(start, end)`. */
export interface TermMention {
  readonly term: GlossaryTerm;
  readonly start: number;
  readonly end: number;
}

const endings: Readonly<Record<Language, string>> = {
  en: 's?',
  ru: '(?:[аяыиеуюьйо]|[оеы][йм]|ью|ов|[ая](?:м|ми|х)|ая|ое|ые|ую|ого|ому|ых|ыми|и[йем]|его|ему|ём)?',
};

/** Phrases in which the word of a term means something else. */
const otherSenses: Readonly<Record<Language, readonly string[]>> = {
  en: ['WAL position*', 'position* in the WAL', 'write-ahead log', 'replica lag', 'log* in', 'read committed'],
  ru: ['сторон* записи', 'модел* записи', 'после записи', 'позици* в WAL', 'позици* WAL', 'лаг* реплики'],
};

/** Code in backticks, and an SQL statement up to the end of its sentence or the next Russian word. */
const code =
  /`[^`]*`|\b(?:SELECT\b[^.;]{0,200}?\bFROM|INSERT INTO|UPDATE \S+ SET|DELETE FROM|(?:CREATE|ALTER|DROP|LOCK) [A-Z]+)\b(?:[^.;\p{sc=Cyrillic}]|\.(?=\S))*/gu;

/** Other words in capitals are SQL, such as OFFSET and GROUP. */
const termsInCapitals = ['COMMIT', 'ROLLBACK', 'DLQ', 'ISR', 'LSO'];

interface Matcher {
  readonly pattern: RegExp;
  /** The term of each group of the pattern. */
  readonly terms: readonly (GlossaryTerm | null)[];
}

const matchers: Partial<Record<Language, Matcher>> = {};

/** The terms in a sentence, in order and without overlaps. Of two that start at one word, the longer one counts. */
export function termsInSentence(sentence: string, language: Language): TermMention[] {
  matchers[language] ??= matcherOf(language);
  const { pattern, terms } = matchers[language];
  const prose = sentence.replace(code, (text) => '_'.repeat(text.length));
  return [...prose.matchAll(pattern)].flatMap((match) => {
    const [text, ...groups] = match;
    const term = terms[groups.indexOf(text)];
    const isSql = /^[A-Z ]+$/.test(text) && !termsInCapitals.includes(text);
    return term && !isSql ? [{ term, start: match.index, end: match.index + text.length }] : [];
  });
}

function matcherOf(language: Language): Matcher {
  const forms = [
    ...otherSenses[language].map((form) => ({ form, term: null })),
    ...GLOSSARY_TERMS.flatMap((term) => glossaries[language][term].forms.map((form) => ({ form, term }))),
  ].sort((first, second) => second.form.length - first.form.length);
  const groups = forms.map(({ form }) => `(${form.replaceAll('*', endings[language]).replaceAll(' ', '\\s+')})`);
  // Not inside a word, nor in a name such as event_id, no-inbox, history.inbox or commit().
  const before = String.raw`(?<![\p{L}\d_]|[\p{L}\d_][-./@=:]|--)`;
  const after = String.raw`(?![\p{L}\d_(]|[-./@=:][\p{L}\d_])`;
  return {
    pattern: new RegExp(`${before}(?:${groups.join('|')})${after}`, 'giu'),
    terms: forms.map(({ term }) => term),
  };
}

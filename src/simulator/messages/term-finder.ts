// This module contains no glossary, so a page can bundle it and read only the terms that it needs from the trace.

import type { Language } from '../../common/model/text.ts';

/** A term in a sentence, at `sentence.slice(start, end)`. */
export interface TermMention<Term extends string> {
  readonly term: Term;
  readonly start: number;
  readonly end: number;
}

/** The endings of nouns and adjectives, as regular expressions. */
export const wordEndings: Readonly<Record<Language, string>> = {
  en: 's?',
  ru: '(?:[аяыиеуюьйо]|[оеы][йм]|ью|ов|[ая](?:м|ми|х)|ая|ое|ые|ую|ого|ому|ых|ыми|и[йем]|его|ему|ём)?',
};

/** Phrases in which a term has a different meaning and must not match. */
const otherSenses: Readonly<Record<Language, readonly string[]>> = {
  en: ['replica lag', 'replicas lag', 'log* in', 'only logs', 'read committed'],
  ru: ['сторон* записи', 'модел* записи', 'после записи', 'лаг* реплики'],
};

/**
 * Words that their context marks as something other than a Kafka record: the English verb, and the Russian noun for a
 * write or a table row. Unlike `otherSenses`, these patterns leave the terms in the context to be found.
 */
const homonyms: Readonly<Record<Language, readonly RegExp[]>> = {
  en: [/\brecords(?= (?:each|every|an?|its)\b)/gi],
  ru: [
    /(?<!двойн\p{L}+\s)запис\p{L}+(?=\s(?:в\s(?:баз|БД|таблиц|PostgreSQL|inbox|outbox)|или\sвызов))/giu,
    /запис\p{L}+(?=(?:\sв\s[\w, ]{1,80})?\sне\sпро(?:ход|шл)|,\sкотор\p{L}+\sделает)/giu,
    /(?<=(?:при|между\sдвумя)\s)запис(?:и|ями)/giu,
  ],
};

/** A term that shares a form with another term. It applies if the sentence, up to the end of the form, matches. */
const contexts: Readonly<Record<string, RegExp>> = {
  'confirmed position': /(?:confirm|slot|слот|подтвер(?:жда|ждённ|ди))[^.?!]*$/i,
};
const maxContextLength = 200;

/** Code in backticks, and an SQL statement up to the end of its sentence or the next Russian word. */
const codePattern =
  /`[^`]*`|\b(?:SELECT\b[^.;]{0,200}?\bFROM|INSERT INTO|UPDATE \S+ SET|DELETE FROM|(?:CREATE|ALTER|DROP|LOCK) [A-Z]+)\b(?:[^.;\p{sc=Cyrillic}]|\.(?=\S))*/gu;

const regExpSyntaxExceptStar = /[\\^$.+?()[\]{}|]/g;
const allCapitals = /^[A-Z ]+$/;

/** The uppercase words that count as terms. All others, such as OFFSET and GROUP, are treated as SQL. */
const termsInCapitals = ['COMMIT', 'ROLLBACK', 'DLQ', 'ISR', 'LSO', 'WAL', 'LSN', 'CDC'];

/**
 * Returns a function that finds the terms in a sentence, in order and without overlaps. If two start at the same word,
 * the longer one wins.
 */
export function createTermFinder<Term extends string>(
  terms: readonly { readonly term: Term; readonly forms: readonly string[] }[],
  language: Language,
): (sentence: string) => TermMention<Term>[] {
  const allForms = [{ term: null, forms: otherSenses[language] }, ...terms]
    .flatMap(({ term, forms }) => forms.map((form) => ({ form, term })))
    .sort((first, second) => second.form.length - first.form.length);
  const groups = allForms.map(({ form }) => {
    const literal = form.replace(regExpSyntaxExceptStar, '\\$&');
    return `(${literal.replaceAll('*', wordEndings[language]).replaceAll(' ', '\\s+')})`;
  });
  // Do not match inside a word or a name such as event_id, no-inbox, history.inbox or commit().
  const wordStart = String.raw`(?<![\p{L}\d_]|[\p{L}\d_][-./@=:]|--)`;
  const wordEnd = String.raw`(?![\p{L}\d_(]|[-./@=:][\p{L}\d_])`;
  const pattern = new RegExp(`${wordStart}(?:${groups.join('|')})${wordEnd}`, 'giu');
  return (sentence) => {
    const prose = [codePattern, ...homonyms[language]].reduce(
      (text, ignored) => text.replace(ignored, ({ length }) => '_'.repeat(length)),
      sentence,
    );
    return [...prose.matchAll(pattern)].flatMap((match) => {
      const [text, ...captures] = match;
      // Each form has its own capture group, and only the one that matched is set.
      const matchedForm = allForms[captures.indexOf(text)]?.form;
      const end = match.index + text.length;
      const senses = allForms.flatMap(({ form, term }) => (form === matchedForm && term ? term : []));
      const context = prose.slice(Math.max(0, end - maxContextLength), end);
      const term = senses.find((sense) => contexts[sense]?.test(context)) ?? senses.find((sense) => !contexts[sense]);
      const isSql = allCapitals.test(text) && !termsInCapitals.includes(text);
      return term && !isSql ? [{ term, start: match.index, end }] : [];
    });
  };
}

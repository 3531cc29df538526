import { DIAGNOSTIC_CODES, isWarning, SERVICE_CODES } from '../common/model/diagnostic.ts';
import { FAULT_KINDS, SHUTDOWN } from '../common/model/fault.ts';
import { faultTexts, shutdownTexts } from '../common/model/fault-descriptions.ts';
import { INVARIANTS, OUTCOMES } from '../common/model/names.ts';
import { LANGUAGES, type Language } from '../common/model/text.ts';
import { UNSUPPORTED_SQL_CODES } from '../common/model/unsupported-sql.ts';
import { dataInvariantTexts } from '../simulator/invariants/data/registry.ts';
import { matchExplanation, matchesBuiltIn } from '../simulator/invariants/matches-built-in.ts';
import { invariantTexts } from '../simulator/invariants/registry.ts';
import type { GlossaryEntry } from '../simulator/messages/glossary.en.ts';
import { termsInSentence } from '../simulator/messages/glossary.ts';
import { diagnosticWordings } from '../simulator/report/errors/diagnostics.ts';
import { aliases } from './aliases.ts';
import { diagnosticExamples } from './diagnostic-examples.ts';
import { lessonByTerm } from './lesson-by-term.ts';
import { type ExplainWording, en } from './messages/explain.en.ts';
import { ru } from './messages/explain.ru.ts';
import { IDENTIFIERS } from './messages/identifiers.en.ts';
import { WORDS } from './messages/words.en.ts';
import { programTerms } from './program-terms.ts';
import { plainTerm, type Term } from './term.ts';
import type { TermKind } from './term-kinds.ts';
import { unsupportedSqlExamples } from './unsupported-sql-examples.ts';

export const explainWordings: Readonly<Record<Language, ExplainWording>> = { en, ru };

const termsByLanguage: Partial<Record<Language, readonly Term[]>> = {};

/** The glossary, in the order in which it is listed. `allMeanings` adds the words of the scenario language. */
export function termsIn(language: Language): readonly Term[] {
  termsByLanguage[language] ??= createTerms(language);
  return termsByLanguage[language];
}

function createTerms(language: Language): readonly Term[] {
  const wording = explainWordings[language];
  const basicTerm = (kind: TermKind, name: string, text: string, correctExample: string | null = null): Term => ({
    ...plainTerm(kind, name, [text]),
    correctExample,
  });
  const aliasesAndLesson = (name: keyof typeof lessonByTerm): Partial<Term> => ({
    otherNames: aliases[name] ?? [],
    shownBy: lessonByTerm[name] ?? null,
  });
  return [
    ...WORDS.map((word): Term => {
      const { name, text, more }: Omit<GlossaryEntry, 'forms'> = wording.words[word];
      return {
        ...plainTerm('word', word.replaceAll(' ', '-'), more === undefined ? [text] : [text, more]),
        displayName: name,
        ...aliasesAndLesson(word),
      };
    }),
    ...IDENTIFIERS.map((name) => ({
      ...basicTerm('identifier', name, wording.identifiers[name]),
      ...aliasesAndLesson(name),
    })),
    ...OUTCOMES.map((name) => ({ ...basicTerm('outcome', name, wording.outcomes[name]), ...aliasesAndLesson(name) })),
    ...programTerms(language),
    ...FAULT_KINDS.map((name) =>
      basicTerm('fault', name, faultTexts[name].explanation[language], faultTexts[name].example),
    ),
    basicTerm('fault', SHUTDOWN, shutdownTexts.explanation[language], shutdownTexts.example),
    ...INVARIANTS.map((name): Term => {
      const { explanation, lesson } = invariantTexts(name);
      return {
        ...basicTerm('invariant', name, explanation[language]),
        otherNames: aliases[name] ?? [],
        shownBy: lesson,
      };
    }),
    basicTerm('invariant', matchesBuiltIn, matchExplanation[language]),
    ...Object.entries(dataInvariantTexts).map(([name, { explanation, example }]) =>
      basicTerm('invariant', name, explanation[language], example),
    ),
    ...DIAGNOSTIC_CODES.map((name): Term => {
      const { means, why } = wording.diagnostics[name];
      const isForServiceFile = SERVICE_CODES.includes(name);
      const errorKind = isForServiceFile ? 'service-diagnostic' : 'diagnostic';
      const kind = isWarning(name) ? 'warning' : errorKind;
      const { wrong: incorrectExample, right: correctExample } = diagnosticExamples[name];
      return {
        ...basicTerm(kind, name, '', correctExample),
        paragraphs: [means, why],
        incorrectExample,
        isForServiceFile,
      };
    }),
    ...UNSUPPORTED_SQL_CODES.map((name): Term => {
      const { why, instead } = diagnosticWordings[language].unsupportedSql[name];
      return {
        ...basicTerm('refusal', name, wording.refused(why, instead)),
        incorrectExample: unsupportedSqlExamples[name],
      };
    }),
  ];
}

/** Finds terms by name, display name, alias or word form, in any language. Returns their texts in `language`. */
export function findTerms(input: string, language: Language): readonly Term[] {
  const searchName = normalizeName(input);
  const names = new Set(
    LANGUAGES.flatMap((language) =>
      termsIn(language).flatMap((term) => (searchNames(term).includes(searchName) ? [term.name] : [])),
    ),
  );
  if (names.size === 0) names.add(resolveWordForm(searchName));
  return termsIn(language).filter(({ name }) => names.has(name));
}

/**
 * Resolves an inflected form, such as a plural or a Russian case, to the term's name. Returns its input if nothing
 * matches.
 */
function resolveWordForm(searchName: string): string {
  const spellings = [searchName, searchName.replaceAll('-', ' ')];
  const mention = spellings
    .flatMap((text) => LANGUAGES.flatMap((language) => termsInSentence(text, language)))
    .find(({ start, end }) => end - start === searchName.length);
  return normalizeName(mention?.term ?? searchName);
}

/** All search names in `language`, normalized. */
export function knownNames(language: Language): readonly string[] {
  return [...new Set(termsIn(language).flatMap(searchNames))];
}

function searchNames({ name, displayName, otherNames }: Term): readonly string[] {
  return [name, displayName, ...otherNames].map(normalizeName);
}

export function normalizeName(text: string): string {
  const withoutCallParentheses = text.trim().toLowerCase().replace(/\(\)$/, '');
  return withoutCallParentheses.replace(/\s+/g, '-').replaceAll('ё', 'е');
}

import type { Language } from '../common/model/text.ts';
import { commandTerms } from './command-terms.ts';
import { courseTerms } from './course-terms.ts';
import { grammarTerms } from './grammar-terms.ts';
import { programValueTerms } from './program-terms.ts';
import { serviceTerms } from './service-terms.ts';
import { settingTerms } from './setting-terms.ts';
import { sqlStateClassTerms, sqlStateTerms } from './sqlstate-terms.ts';
import type { Term } from './term.ts';
import { TERM_KINDS } from './term-kinds.ts';
import { explainWordings, findTerms, knownNames, normalizeName, termsIn } from './terms.ts';
import { verifyTerms } from './verify-terms.ts';

const meaningsByLanguage: Partial<Record<Language, readonly Term[]>> = {};

/** Returns every `explain` entry: the glossary from `termsIn`, plus the keywords of scenarios, `verify` and courses. */
export function allMeanings(language: Language): readonly Term[] {
  meaningsByLanguage[language] ??= createMeanings(language);
  return meaningsByLanguage[language];
}

function createMeanings(language: Language): readonly Term[] {
  const terms = [
    ...termsIn(language),
    ...grammarTerms(explainWordings[language]),
    ...verifyTerms(explainWordings[language]),
    ...serviceTerms(explainWordings[language]),
    ...commandTerms(language),
    ...courseTerms(language),
    ...programValueTerms(language),
    ...settingTerms(language),
    ...sqlStateTerms(explainWordings[language]),
  ];
  return mergeKeyPaths(terms).sort((first, second) => TERM_KINDS.indexOf(first.kind) - TERM_KINDS.indexOf(second.kind));
}

export function isKey({ kind }: Term): boolean {
  return kind === 'key' || kind === 'service-key' || kind === 'course-key';
}

/** The `sqlstate-` in `sqlstate-40001`. */
const sqlStatePrefix = /^(?:sqlstate|error|ошибка)-(?=\d\w{4}$)/;
/** The id of a schedule that adds a second fault during recovery, such as `1a+2d`. */
const recoveryScheduleId = /^.+\+\d[ad]$/;
const numberedScheduleId = /^(hold|outage|two-copies|backlog|race|slow|statement|deploy|rebalance|process|poison)-\d+$/;
const restartScheduleId = /^restart-(?:postgres|kafka)$/;

/** A key copied from a file may include its colon. A schedule id such as outage-2 resolves to its schedule kind. */
function toTermName(input: string): string {
  return normalizeName(input)
    .replace(/:$/, '')
    .replace(sqlStatePrefix, '')
    .replace(recoveryScheduleId, 'recovery')
    .replace(numberedScheduleId, '$1')
    .replace(restartScheduleId, 'restart');
}

/** Finds all meanings of a word. Alias matches come last, unless the only exact matches are keys or schedule kinds. */
export function findMeanings(input: string, language: Language): readonly Term[] {
  const termName = toTermName(input);
  const meanings = allMeanings(language);
  const glossaryMatches = findTerms(termName, language);
  const exactMatches = meanings.filter(({ name }) => normalizeName(name) === termName);
  // Values under `known` only reuse words that are defined elsewhere.
  const reusesWord = ({ kind, places }: Term) => kind === 'value' && places?.[0]?.startsWith('known.');
  const nameMatches = exactMatches.filter((term) => !reusesWord(term));
  const aliasMatches = meanings.filter(
    (term) =>
      term.otherNames.some((name) => normalizeName(name) === termName) ||
      glossaryMatches.some(({ kind, name }) => kind === term.kind && name === term.name),
  );
  const isPlainName = termName === normalizeName(input);
  const isAliasFirst = isPlainName && nameMatches.every((term) => isKey(term) || term.kind === 'verify-schedule');
  const terms = [...new Set([...(isAliasFirst ? aliasMatches : []), ...nameMatches, ...aliasMatches, ...exactMatches])];
  return terms.length > 0 ? terms : sqlStateClassTerms(termName, explainWordings[language]);
}

/** The names to suggest for a mistyped word. */
export function suggestedNames(language: Language): readonly string[] {
  const names = [...knownNames(language), ...allMeanings(language).map(({ name }) => name)];
  return [...new Map(names.map((name) => [normalizeName(name), name])).values()];
}

/** Merges terms that differ only in their key paths. A term without paragraphs adds its paths to an earlier term. */
function mergeKeyPaths(terms: readonly Term[]): Term[] {
  const merged = new Map<string, Term>();
  const firstTexts = new Map<string, string>();
  for (const term of terms) {
    const termKey = `${term.kind} ${term.name}`;
    const text = term.paragraphs[0] ?? firstTexts.get(termKey) ?? '';
    if (!firstTexts.has(termKey)) firstTexts.set(termKey, text);
    const firstTerm = merged.get(`${termKey} ${text}`) ?? term;
    merged.set(`${termKey} ${text}`, {
      ...firstTerm,
      places: [...new Set([firstTerm, term].flatMap(({ places }) => places ?? []))],
    });
  }
  return [...merged.values()];
}

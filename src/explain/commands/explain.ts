import { withLauncher } from '../../common/api/launcher.ts';
import { UsageError } from '../../common/model/errors.ts';
import { detectLanguage, type Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import { catalog } from '../../simulator/catalog/catalog.ts';
import { standardOutput } from '../../terminal/output.ts';
import { detectDisplay, findChosenLanguage, resolveLanguage } from '../../terminal/terminal.ts';
import { renderFoundLessons, renderTermList, renderTerms } from '../explain.ts';
import { searchLessons } from '../lesson-search.ts';
import { bundledLessonTexts } from '../lesson-texts.ts';
import { findMeanings, isKey, suggestedNames } from '../meanings.ts';
import { explainWordings, findTerms } from '../terms.ts';
import { isVerifyTerm } from '../verify-terms.ts';

export interface ExplainFlags {
  readonly lang?: string;
}

/**
 * Explains the term or code formed by the arguments, and finds it in the lessons. Without arguments, lists all terms.
 * @throws UsageError for an unknown term that no lesson mentions, with suggestions.
 */
export async function explain(words: readonly string[], flags: ExplainFlags): Promise<number> {
  const name = words.join(' ').trim();
  const lang =
    detectLanguage(name) === 'ru'
      ? (findChosenLanguage(flags.lang, process.stdout, process.env) ?? 'ru')
      : resolveLanguage(flags.lang, process.stdout, process.env);
  const { columns } = detectDisplay(process.stdout, process.env, false);
  const output = standardOutput(process.stdout);
  output.write(name === '' ? renderTermList(lang, columns) : buildExplanation(name, lang, columns));
  await output.finish();
  return 0;
}

function buildExplanation(name: string, lang: Language, columns: number): string {
  const wording = explainWordings[lang];
  const terms = findMeanings(name, lang);
  // A report may suggest several terms in one command. Show the first meaning of each.
  const termsByWord = terms.length > 0 ? [] : name.split(/\s+/).map((word) => findMeanings(word, lang)[0]);
  if (termsByWord.length > 1 && termsByWord.every((term) => term !== undefined))
    return withLauncher(renderTerms(termsByWord, lang, columns));
  const lessons = searchLessons(name, bundledLessonTexts())
    .filter((id) => !terms.some(({ shownBy }) => shownBy === id))
    .flatMap((id) => catalog().filter((entry) => entry.id === id));
  if (terms.length > 0) {
    // Listing every use of a key such as "partition" would push the term off the screen.
    const asksForWord = terms[0]?.kind === 'word' && !name.endsWith(':');
    const omittedKey = asksForWord ? terms.find(isKey) : undefined;
    const termsText = renderTerms(omittedKey ? terms.filter((term) => !isKey(term)) : terms, lang, columns);
    const text = withLauncher(omittedKey ? `${termsText}\n${wording.asKey(omittedKey.name)}\n` : termsText);
    // A YAML keyword, such as "from" or "course", means something else in the lesson text.
    const isProseTerm = () =>
      terms.every(isVerifyTerm) ||
      findTerms(name.replace(/:$/, ''), lang).some(({ kind }) => kind === 'word' || kind === 'identifier');
    const isInLessons = lessons.length > 0 && isProseTerm();
    return isInLessons ? `${text}\n${renderFoundLessons(wording.mentionedIn, lessons, lang, columns)}` : text;
  }
  const suggestions = findSimilarNames(name.replace(/\s+/g, '-'), suggestedNames(lang));
  if (lessons.length === 0) throw new UsageError(wording.unknown(escapeControlChars(name), suggestions));
  const lessonsText = renderFoundLessons(wording.onlyInLessons(escapeControlChars(name)), lessons, lang, columns);
  return suggestions.length > 0 ? `${lessonsText}\n${wording.didYouMean(suggestions)}\n` : lessonsText;
}

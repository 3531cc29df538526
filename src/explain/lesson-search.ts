import { LANGUAGES, type LocalText } from '../common/model/text.ts';
import { wordEndings } from '../simulator/messages/term-finder.ts';
import type { Scenario } from '../simulator/scenario/scenario.ts';
import { findTerms } from './terms.ts';

export interface SearchedLesson {
  readonly id: string;
  /** The title comes first. */
  readonly texts: readonly string[];
}

/** Collects a lesson's searchable text in both languages, excluding wrong quiz answers. */
export function collectLessonTexts({ title, teaches, branches }: Scenario): string[] {
  const texts: (LocalText | null | undefined)[] = [
    title,
    teaches,
    ...branches.flatMap((branch) => [
      branch.title,
      ...branch.steps.flatMap(({ say, ask, quiz }) => [say, ask, correctAnswer(quiz), quiz?.because]),
    ]),
  ];
  return [...new Set(texts.flatMap((text) => (text ? `${text.en}\n${text.ru}` : [])))];
}

function correctAnswer(quiz: Scenario['branches'][number]['steps'][number]['quiz']): LocalText | undefined {
  return quiz?.answers[quiz.right - 1];
}

/**
 * Returns the ids of lessons in which a single text contains every word of `query`, in any inflection or language. If
 * the query is a term, its other names match too. The term's own lesson ranks first, then title matches, then the
 * lessons with the most matches.
 */
export function searchLessons(query: string, lessons: readonly SearchedLesson[]): string[] {
  const terms = LANGUAGES.flatMap((language) => findTerms(query, language));
  const phrases = [query, ...terms.map(({ displayName }) => displayName)]
    .map(stemWords)
    .filter((stems) => stems.length > 0);
  const matches = (text: string) => {
    const words = ` ${splitWords(text).join(' ')}`;
    return phrases.some((stems) => stems.every((stem) => words.includes(` ${stem}`)));
  };
  return lessons
    .map(({ id, texts }) => ({
      id,
      isTermLesson: terms.some(({ shownBy }) => shownBy === id),
      matchesTitle: matches(`${id} ${texts[0] ?? ''}`),
      matchCount: texts.filter(matches).length,
    }))
    .filter(({ isTermLesson, matchesTitle, matchCount }) => isTermLesson || matchesTitle || matchCount > 0)
    .sort(
      (first, second) =>
        Number(second.isTermLesson) - Number(first.isTermLesson) ||
        Number(second.matchesTitle) - Number(first.matchesTitle) ||
        second.matchCount - first.matchCount,
    )
    .map(({ id }) => id);
}

function splitWords(text: string): readonly string[] {
  return (
    text
      .toLowerCase()
      .replaceAll('ё', 'е')
      .match(/[\p{L}\d_]+/gu) ?? []
  );
}

const stemAndEnding = new RegExp(`^(.{4,}?)(?:${wordEndings.en}|${wordEndings.ru})$`, 'u');

function stemWords(phrase: string): readonly string[] {
  return splitWords(phrase).map((word) => stemAndEnding.exec(word)?.[1] ?? word);
}

// A lesson page's place in its course: its questions and its links.

import type { Language } from '../../common/model/text.ts';
import { questionSignature } from '../../simulator/catalog/questions.ts';
import type { PageCourse } from '../../simulator/json-trace/page-data.ts';
import type { PictureEnd, PictureQuestion } from '../../simulator/picture/picture.ts';

export function isChallengePage({ lessons, lesson }: PageCourse): boolean {
  return lessons.some(({ id, challenge }) => id === lesson && challenge);
}

/** Returns the key under which an answer is stored. A question that the user wrote or changed in the playground has none. */
export function findQuestionKey(course: PageCourse | undefined, { text, quiz }: PictureQuestion): string | undefined {
  // The page counts answers from 0, but a signature counts from 1.
  const signature = quiz && questionSignature({ ...quiz, text, right: quiz.right + 1 });
  return course?.questions.find((question) => question.signature === signature)?.key;
}

/**
 * Returns the suggested next steps. The simulator in the browser knows only the bundled course, so other lessons are
 * taken from the page's course.
 */
export function courseSuggestions(
  course: PageCourse | undefined,
  runSuggestions: PictureEnd['next'],
): PictureEnd['next'] {
  if (!course) return runSuggestions;
  const sameLessonSuggestions = runSuggestions.filter((next) => !leavesLesson(next));
  return course.isOnPath ? [...course.next, ...sameLessonSuggestions] : [...sameLessonSuggestions, ...course.next];
}

function leavesLesson({ lesson, variant, command }: PictureEnd['next'][number]): boolean {
  return lesson ? !variant : /^inbox-sim (?:list|new) /.test(command);
}

const labels = {
  challenge: { en: 'Challenge', ru: 'К задаче' },
  lesson: { en: 'Next lesson', ru: 'След. урок' },
  homework: { en: 'Homework', ru: 'Задание на дом' },
  recap: { en: 'Recap', ru: 'Памятка' },
  path_end: { en: 'Finish', ru: 'Завершить' },
  your_results: { en: 'Results', ru: 'Результаты' },
};

/** Maps commands to the equivalent sections in the table of contents. */
const sections = new Map<string, keyof typeof labels>([
  ['inbox-sim list homework', 'homework'],
  ['inbox-sim list recap', 'recap'],
  ['inbox-sim list deeper', 'path_end'],
]);

function linkTo({ index }: PageCourse, section: keyof typeof labels, lang: Language) {
  return { href: `${index}#lang=${lang}&to=${section}`, label: labels[section][lang] };
}

/** The link for a suggestion that leads to the homework or to the end of the path; null for any other. */
export function sectionLink(course: PageCourse | undefined, { command }: PictureEnd['next'][number], lang: Language) {
  const section = sections.get(command);
  return course && section ? linkTo(course, section, lang) : null;
}

export interface PathLink {
  readonly href: string;
  /** A label short enough for a button. */
  readonly label: string;
  /** The lesson or challenge title; falls back to the label. */
  readonly title: string;
  /** Explains why this is the next step. */
  readonly text: string;
}

/** Returns the links to what comes next, main link first. Empty for a lesson that is not on the learning path. */
export function pathLinks(course: PageCourse | undefined, lang: Language): PathLink[] {
  if (!course || !(course.isOnPath || isChallengePage(course))) return [];
  return course.next.map((next) => {
    const text = next.text[lang];
    const page = course.lessons.find(({ id }) => id === next.lesson);
    const link = page
      ? { href: `${page.address}#lang=${lang}`, label: labels[page.challenge ? 'challenge' : 'lesson'][lang] }
      : (sectionLink(course, next, lang) ?? linkTo(course, 'your_results', lang));
    return { ...link, title: page?.title[lang] ?? link.label, text };
  });
}

/** Returns the Next button's target on the learning path, in a challenge or in the last lesson; otherwise null. */
export function nextLink(course: PageCourse | undefined, lang: Language) {
  const [onPath] = pathLinks(course, lang);
  if (onPath) return onPath;
  if (!course || course.lessons.findLast(({ challenge }) => !challenge)?.id !== course.lesson) return null;
  const [firstSection] = course.next.flatMap((next) => sectionLink(course, next, lang) ?? []);
  return firstSection ?? linkTo(course, 'your_results', lang);
}

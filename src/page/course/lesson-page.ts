// Course progress and navigation for a lesson page.

import type { Language } from '../../common/model/text.js';
import type { PageCourse } from '../../output/json-trace/page-data.js';
import type { PictureEnd, PictureQuestion } from '../../output/picture/picture.js';
import { withAnswer, withDone, withWin } from '../../simulator/course/progress.js';
import { questionSignature } from '../../simulator/course/questions.js';
import { StoredProgress } from './stored-progress.js';

export function markLessonRead(course: PageCourse, store = new StoredProgress(course.id)): void {
  if (!isChallengePage(course)) store.change((progress) => withDone(progress, course.lesson));
}

/**
 * Records that the user won this page's challenge. Does nothing on other pages, or if the user has seen the solution.
 */
export function recordWin(course: PageCourse | undefined, store = course && new StoredProgress(course.id)): void {
  if (course && challengeStatus(course, store).canRecordWin)
    store?.change((progress) => withWin(progress, course.lesson));
}

export function markSolutionSeen(
  course: PageCourse | undefined,
  store = course && new StoredProgress(course.id),
): void {
  if (course && challengeStatus(course, store).canRecordWin)
    store?.change((progress) => ({ ...progress, solutions: [...(progress.solutions ?? []), course.lesson] }));
}

/** Returns the stored status of this page's challenge. */
export function challengeStatus(course: PageCourse | undefined, store = course && new StoredProgress(course.id)) {
  if (!course || !store || !isChallengePage(course))
    return { isWon: false, hasSeenSolution: false, canRecordWin: false };
  const { wins = [], solutions = [] } = store.read();
  const isWon = wins.includes(course.lesson);
  const hasSeenSolution = solutions.includes(course.lesson);
  return { isWon, hasSeenSolution, canRecordWin: !isWon && !hasSeenSolution };
}

function isChallengePage({ lessons, lesson }: PageCourse): boolean {
  return lessons.some(({ id, challenge }) => id === lesson && challenge);
}

/** Stores an answer; `choice` is its index. Ignores a question that the user wrote or changed in the playground. */
export function saveAnswer(
  course: PageCourse,
  { text, quiz }: PictureQuestion,
  choice: number,
  store = new StoredProgress(course.id),
): void {
  // The page counts answers from 0, but signatures and stored progress count from 1.
  const signature = quiz && questionSignature({ ...quiz, text, right: quiz.right + 1 });
  const key = course.questions.find((question) => question.signature === signature)?.key;
  if (key === undefined) return;
  store.change((progress) => {
    const answered = withAnswer(progress, key, choice + 1);
    const isFirstAnswer = answered !== progress;
    return isFirstAnswer && choice === quiz?.right ? { ...answered, right: [...progress.right, key] } : answered;
  });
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

// What the page of a lesson does for its course.

import { withAnswer, withDone } from '../../course/progress.js';
import { signatureOf } from '../../course/questions.js';
import type { PageCourse } from '../../document/page-data.js';
import type { Language } from '../../model/text.js';
import type { PictureEnd, PictureQuestion } from '../../picture/picture.js';
import { StoredProgress } from './stored-progress.js';

export function rememberRead(course: PageCourse, store = new StoredProgress(course.id)): void {
  store.change((progress) => withDone(progress, course.lesson));
}

/** `choice` is an index. A question that the reader has written or changed in the laboratory does not count. */
export function rememberAnswer(
  course: PageCourse,
  { text, quiz }: PictureQuestion,
  choice: number,
  store = new StoredProgress(course.id),
): void {
  const signature = quiz && signatureOf({ ...quiz, text, right: quiz.right + 1 });
  const key = course.questions.find((each) => each.signature === signature)?.key;
  if (key === undefined) return;
  store.change((progress) => {
    const answered = withAnswer(progress, key, choice + 1);
    return answered !== progress && choice === quiz?.right
      ? { ...answered, right: [...progress.right, key] }
      : answered;
  });
}

/** The simulator in the browser knows only the bundled course, so the page's own course names the other lessons. */
export function suggestionsIn(course: PageCourse | undefined, ofRun: PictureEnd['next']): PictureEnd['next'] {
  return course ? [...ofRun.filter((next) => !leadsOn(next)), ...course.next] : ofRun;
}

function leadsOn({ lesson, variant, command }: PictureEnd['next'][number]): boolean {
  return lesson ? !variant : /^inbox-sim (?:list|new) /.test(command);
}

const labels = {
  homework: { en: 'Homework', ru: 'К заданию' },
  your_results: { en: 'Results', ru: 'Результаты' },
};

function linkTo({ index }: PageCourse, section: keyof typeof labels, lang: Language) {
  return { href: `${index}#lang=${lang}&to=${section}`, label: labels[section][lang] };
}

/** The link for a suggestion that leads to the homework; null for any other. */
export function homeworkLink(course: PageCourse | undefined, { command }: PictureEnd['next'][number], lang: Language) {
  return course && command === 'inbox-sim list homework' ? linkTo(course, 'homework', lang) : null;
}

/** Where Next leads from the last lesson of a course; null in any other page. */
export function onwardLink(course: PageCourse | undefined, lang: Language) {
  if (!course || course.lessons.at(-1)?.id !== course.lesson) return null;
  return linkTo(
    course,
    course.next.some((next) => homeworkLink(course, next, lang)) ? 'homework' : 'your_results',
    lang,
  );
}

// The menu labels for a course's lessons, challenges and chapters.

import { type Language, type LocalText, toOneLine } from '../../../common/model/text.js';
import { visible } from '../../../common/text/visible.js';
import { pathWordings } from '../../../output/wording/path-wordings.js';
import type { CatalogueEntry, Chapter, Course } from '../../../simulator/course/course.js';
import type { CourseProgress } from '../../../simulator/course/progress.js';
import type { Choice } from '../../terminal/prompter.js';

export function lineOf(text: LocalText, lang: Language): string {
  return visible(toOneLine(text[lang]));
}

/** Shows a number instead of the id, because some ids give the lesson's answer away. */
export function lessonChoice(
  { path = [], chapters }: Course,
  entry: CatalogueEntry,
  { done }: CourseProgress,
  lang: Language,
): Choice<CatalogueEntry> {
  const at = chapters.findIndex(({ lessons }) => lessons.includes(entry));
  const number =
    at < 0
      ? `${path.findIndex(({ lesson }) => lesson === entry) + 1}.`
      : `${at + 1}.${(chapters[at]?.lessons.indexOf(entry) ?? 0) + 1}`;
  return { value: entry, name: `${done.includes(entry.id) ? '✓' : ' '} ${number} ${lineOf(entry.title, lang)}` };
}

export function pathChoices(
  course: Course,
  progress: CourseProgress,
  lang: Language,
): Choice<CatalogueEntry | 'homework'>[] {
  const texts = pathWordings[lang];
  return (course.path ?? []).flatMap(({ lesson, minutes, challenges, homework }) => [
    { value: lesson, name: `${lessonChoice(course, lesson, progress, lang).name} · ${texts.minutes(minutes)}` },
    ...challenges.map((each) => ({
      value: each,
      name: `     ${progress.wins?.includes(each.id) ? '★' : '☆'} ${texts.beforeChallenge} ${lineOf(each.title, lang)}`,
    })),
    ...homework
      .flatMap((index) => course.homework[index] ?? [])
      .map(({ title }) => ({ value: 'homework' as const, name: `     ${texts.homework(lineOf(title, lang))}` })),
  ]);
}

export function chapterChoices({ chapters }: Course, { done }: CourseProgress, lang: Language): Choice<Chapter>[] {
  return chapters.map((chapter, index) => {
    const { title, audience, lessons } = chapter;
    const read = lessons.filter(({ id }) => done.includes(id)).length;
    const name = `${index + 1}. ${lineOf(title, lang)} · ${read}/${lessons.length}`;
    return { value: chapter, name, ...(audience && { description: lineOf(audience, lang) }) };
  });
}

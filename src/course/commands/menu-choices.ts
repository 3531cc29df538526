// The menu labels for a course's lessons, challenges and chapters.

import { type Language, type LocalText, toOneLine } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import {
  type CatalogEntry,
  type Chapter,
  type Course,
  chapterChallenges,
  isChallenge,
} from '../../simulator/catalog/course.ts';
import type { Choice } from '../../terminal/interactive/prompter.ts';
import { pathWordings } from '../messages/path-wordings.ts';
import type { CourseProgress } from '../progress.ts';
import { hasChangedQuestion } from './changed-lessons.ts';

export function localizedLine(text: LocalText, lang: Language): string {
  return escapeControlChars(toOneLine(text[lang]));
}

/** Names the choice that continues the course. */
export function nextLabel(next: CatalogEntry | 'recap', lang: Language): string {
  const { menu } = pathWordings[lang];
  if (next === 'recap') return menu.recap;
  const title = localizedLine(next.title, lang);
  return isChallenge(next) ? menu.nextChallenge(title) : menu.nextLesson(title);
}

/** Builds the menu entry of a lesson or of a chapter's challenge. It omits the id, because some ids reveal the answer. */
export function lessonChoice(
  course: Course,
  entry: CatalogEntry,
  progress: CourseProgress,
  lang: Language,
): Choice<CatalogEntry> {
  const { done, wins = [] } = progress;
  if (chapterChallenges(course).some(({ id }) => id === entry.id)) {
    const label = `${wins.includes(entry.id) ? '★' : '☆'} ${pathWordings[lang].optionalChallenge}`;
    return { value: entry, name: `${label}: ${localizedLine(entry.title, lang)}` };
  }
  const number = lessonNumber(course, entry);
  const name = `${done.includes(entry.id) ? '✓' : ' '} ${number} ${localizedLine(entry.title, lang)}`;
  const changeMark = hasChangedQuestion(progress, entry) ? ` · ${pathWordings[lang].changed.mark}` : '';
  return { value: entry, name: name + changeMark };
}

/** `2.3` for the third lesson of the second chapter, and `3.` for the third lesson of the learning path. */
function lessonNumber({ path = [], chapters }: Course, entry: CatalogEntry): string {
  const chapter = chapters.find(({ lessons }) => lessons.includes(entry));
  if (!chapter) return `${path.findIndex(({ lesson }) => lesson === entry) + 1}.`;
  return `${chapters.indexOf(chapter) + 1}.${chapter.lessons.indexOf(entry) + 1}`;
}

export function pathChoices(
  course: Course,
  progress: CourseProgress,
  lang: Language,
): Choice<CatalogEntry | 'homework' | 'recap'>[] {
  const texts = pathWordings[lang];
  const { path = [], final, recap } = course;
  const star = ({ id }: CatalogEntry) => (progress.wins?.includes(id) ? '★' : '☆');
  const pathEntries = path.flatMap(({ lesson, minutes, challenges, homework }) => [
    { value: lesson, name: `${lessonChoice(course, lesson, progress, lang).name} · ${texts.minutes(minutes)}` },
    ...challenges.map((challenge) => ({
      value: challenge,
      name: `     ${star(challenge)} ${texts.beforeChallenge} ${localizedLine(challenge.title, lang)}`,
    })),
    ...homework
      .flatMap((index) => course.homework[index] ?? [])
      .map(({ title }) => ({ value: 'homework' as const, name: `     ${texts.homework(localizedLine(title, lang))}` })),
  ]);
  const finalChoices = final?.challenges.map((challenge) => ({
    value: challenge,
    name: `${star(challenge)} ${texts.final}: ${localizedLine(challenge.title, lang)} · ${texts.minutes(final.minutes)}`,
  }));
  return [
    ...pathEntries,
    ...(finalChoices ?? []),
    ...(recap ? [{ value: 'recap' as const, name: `  ${texts.recap.title}` }] : []),
  ];
}

export function chapterChoices({ chapters }: Course, { done }: CourseProgress, lang: Language): Choice<Chapter>[] {
  return chapters.map((chapter, index) => {
    const { title, audience, lessons } = chapter;
    const doneCount = lessons.filter(({ id }) => done.includes(id)).length;
    const name = `${index + 1}. ${localizedLine(title, lang)} · ${doneCount}/${lessons.length}`;
    return { value: chapter, name, ...(audience && { description: localizedLine(audience, lang) }) };
  });
}

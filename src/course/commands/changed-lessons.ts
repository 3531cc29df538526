// Tells a student in the terminal that the author has changed a question that they answered.

import { currentLanguage } from '../../common/messages/language.ts';
import { toOneLine } from '../../common/model/text.ts';
import { suggestCommand } from '../../simulator/api/suggest-command.ts';
import type { CatalogEntry } from '../../simulator/catalog/course.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { pathWordings } from '../messages/path-wordings.ts';
import { type CourseProgress, listOutdatedAnswers } from '../progress.ts';

/** The quiz asks the questions of all branches, so one more run of it ends the notice. */
export function hasChangedQuestion(progress: CourseProgress, lesson: CatalogEntry): boolean {
  const hasOpenQuestion = lesson.questions.some(({ key }) => !progress.answers?.[key]);
  return hasOpenQuestion && listOutdatedAnswers(progress, lesson).length > 0;
}

export function reportChangedLessons(
  progress: CourseProgress,
  lessons: readonly CatalogEntry[],
  { course, lang }: { readonly course?: string | undefined; readonly lang?: string | undefined },
): void {
  const language = currentLanguage();
  for (const { id, title } of lessons.filter((lesson) => hasChangedQuestion(progress, lesson))) {
    const command = suggestCommand(`run ${id} --predict`, { course, lang });
    writeStderr(`${pathWordings[language].changed.inTerminal(toOneLine(title[language]))}\n  ${command}\n`);
  }
}

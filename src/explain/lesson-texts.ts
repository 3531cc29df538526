import { platform } from '#platform';
import { currentLanguage } from '../common/messages/language.ts';
import { courseLessons } from '../simulator/catalog/course.ts';
import { currentCourse, customCourse } from '../simulator/catalog/current-course.ts';
import { loadFile } from '../simulator/load/load.ts';
import { readScenario } from '../simulator/load/scenario-files.ts';
import { collectLessonTexts, type SearchedLesson } from './lesson-search.ts';

const { files } = platform;

/** The texts of the bundled lessons. The build stores them apart from the course, which every `run` reads. */
export function bundledLessonTexts(): readonly SearchedLesson[] {
  return JSON.parse(new TextDecoder().decode(files.read(files.packagePath('dist/lesson-texts.json'))));
}

/**
 * Returns the texts of the current course's lessons, in order.
 * @throws UsageError if a custom lesson has become invalid.
 */
export function courseLessonTexts(): SearchedLesson[] {
  const bundled = bundledLessonTexts();
  return courseLessons(currentCourse()).flatMap(({ id }) =>
    customCourse()?.lessonPaths.has(id)
      ? { id, texts: collectLessonTexts(loadFile(readScenario(id), currentLanguage()).scenario) }
      : bundled.filter((lesson) => lesson.id === id),
  );
}

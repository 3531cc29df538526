import { platform } from '#platform';
import { collectLessonTexts, type SearchedLesson } from '../output/explain/lesson-search.js';
import { courseLessons } from '../simulator/course/course.js';
import { currentCourse, customCourse } from '../simulator/course/current-course.js';
import { currentLanguage } from './cli-messages.js';
import { loadFile } from './load.js';
import { readScenario } from './scenario-files.js';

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

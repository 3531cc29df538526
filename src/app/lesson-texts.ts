import { platform } from '#platform';
import type { SearchedLesson } from '../explain/lesson-search.js';

const { files } = platform;

/** The texts of the bundled lessons. The build stores them apart from the course, which every `run` reads. */
export function bundledLessonTexts(): readonly SearchedLesson[] {
  return JSON.parse(new TextDecoder().decode(files.read(files.packagePath('dist/lesson-texts.json'))));
}

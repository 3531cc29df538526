import type { LocalText } from '../model/text.js';
import type { CourseQuestion } from './questions.js';

/** A lesson in the index that the build writes, so that `list` need not parse YAML. */
export interface CatalogueEntry {
  readonly id: string;
  readonly title: LocalText;
  readonly teaches: LocalText;
  /** Every value of `--variant` for this lesson. The variants that it runs by default come first. */
  readonly variants: readonly string[];
  /** The questions with answers, in all branches. */
  readonly questions: readonly CourseQuestion[];
}

export interface Chapter {
  readonly id: string;
  readonly title: LocalText;
  /** In reading order. */
  readonly lessons: readonly CatalogueEntry[];
}

/** A task that follows the last lesson. */
export interface Homework {
  readonly title: LocalText;
  readonly text: LocalText;
  /** For the student to type. Nothing runs them. */
  readonly commands: readonly string[];
}

/** A checked course file. It is plain data, because the build stores the bundled course as JSON. */
export interface Course {
  /** Names the course in stored progress and in files of results. */
  readonly id: string;
  readonly title: LocalText;
  readonly about: LocalText | null;
  readonly chapters: readonly Chapter[];
  /** Pairs of lessons that differ in one detail and therefore end differently. */
  readonly twins: readonly (readonly string[])[];
  readonly homework: readonly Homework[];
}

export const bundledCourseId = 'inbox-sim';

/** All lessons in reading order. */
export function lessonsOf({ chapters }: Pick<Course, 'chapters'>): CatalogueEntry[] {
  return chapters.flatMap(({ lessons }) => lessons);
}

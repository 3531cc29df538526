import type { LocalText } from '../../common/model/text.js';
import type { CourseQuestion } from './questions.js';

/** A lesson or a challenge in the index that the build writes, so that `list` need not parse YAML. */
export interface CatalogueEntry {
  readonly id: string;
  readonly title: LocalText;
  readonly teaches: LocalText;
  /** Every value of `--variant` for this lesson. The variants that it runs by default come first. */
  readonly variants: readonly string[];
  /** The questions with answers, in all branches. */
  readonly questions: readonly CourseQuestion[];
  /** Absent in a lesson. */
  readonly challenge?: 'break' | 'mend';
}

export type ChallengeEntry = CatalogueEntry & Required<Pick<CatalogueEntry, 'challenge'>>;

/** One lesson of the path, with what follows it. */
export interface PathStop {
  readonly lesson: CatalogueEntry;
  /** For the lesson and its challenges, without the homework. */
  readonly minutes: number;
  readonly challenges: readonly ChallengeEntry[];
  /** The tasks that come here, as indexes into the course's homework. */
  readonly homework: readonly number[];
}

export interface Chapter {
  readonly id: string;
  readonly title: LocalText;
  /** Says who needs the chapter. */
  readonly audience?: LocalText;
  /** In reading order. */
  readonly lessons: readonly CatalogueEntry[];
}

/** A task that follows a stop of the path, or the last lesson. */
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
  /** The short way through the course; never empty. Its lessons are in no chapter. */
  readonly path?: readonly PathStop[];
  readonly chapters: readonly Chapter[];
  /** Pairs of lessons that differ in one detail and therefore end differently. */
  readonly twins: readonly (readonly string[])[];
  /** The tasks of the path come first. */
  readonly homework: readonly Homework[];
}

export const bundledCourseId = 'inbox-sim';

/** All lessons in reading order: those of the path, and then those of the chapters. Challenges are no lessons. */
export function lessonsOf({ path = [], chapters }: Pick<Course, 'path' | 'chapters'>): CatalogueEntry[] {
  return [...path.map(({ lesson }) => lesson), ...chapters.flatMap(({ lessons }) => lessons)];
}

/** In the order of the path. */
export function challengesOf({ path = [] }: Pick<Course, 'path' | 'chapters'>): ChallengeEntry[] {
  return path.flatMap(({ challenges }) => challenges);
}

/** Lessons and challenges in reading order. */
export function entriesOf({ path = [], chapters }: Pick<Course, 'path' | 'chapters'>): CatalogueEntry[] {
  return [...path.flatMap(({ lesson, challenges }) => [lesson, ...challenges]), ...lessonsOf({ chapters })];
}

export function isChallenge(entry: CatalogueEntry): entry is ChallengeEntry {
  return entry.challenge !== undefined;
}

import type { Condition } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { CourseQuestion } from './questions.ts';

/** A lesson or a challenge in the index that the build writes, so that `list` need not parse YAML. */
export interface CatalogEntry {
  readonly id: string;
  readonly title: LocalText;
  readonly teaches: LocalText;
  /** Every value of `--variant` for this lesson. The variants that it runs by default come first. */
  readonly variants: readonly string[];
  /** The multiple-choice questions of all branches. */
  readonly questions: readonly CourseQuestion[];
  /** The challenge type, where `mend` is the stored value for a fix challenge. Absent for a lesson. */
  readonly challenge?: 'break' | 'mend';
  /** Present for a challenge. It changes with the starter code or a schema. */
  readonly starterVersion?: string;
  /** Present for a fix challenge. */
  readonly testedPrograms?: readonly TestedProgram[];
  /** The conditions that a lesson's steps show. Never empty. */
  readonly shownConditions?: readonly Condition[];
}

/** A program whose code or schema a student edits, and how many instances of it run at once. */
export interface TestedProgram {
  readonly program: string;
  readonly instances: number;
}

export type ChallengeEntry = CatalogEntry & Required<Pick<CatalogEntry, 'challenge'>>;

/** One stop on the learning path: a lesson, followed by its challenges and homework. */
export interface PathStop {
  readonly lesson: CatalogEntry;
  /** The estimated time for the lesson and its challenges, excluding homework. */
  readonly minutes: number;
  readonly challenges: readonly ChallengeEntry[];
  /** The tasks assigned at this stop, as indexes into the course's homework. */
  readonly homework: readonly number[];
}

/** The last stop on the learning path. It has no lesson of its own. */
export interface FinalStop {
  readonly lesson?: undefined;
  readonly minutes: number;
  readonly challenges: readonly ChallengeEntry[];
}

/** One rule of the recap that ends the learning path. */
export interface RecapRule {
  readonly text: LocalText;
  /** The id of the lesson that shows what happens without the rule. */
  readonly lesson?: string;
}

export interface Chapter {
  readonly id: string;
  readonly title: LocalText;
  /** Describes who the chapter is for. */
  readonly audience?: LocalText;
  /** The lessons, in reading order. */
  readonly lessons: readonly CatalogEntry[];
  /** The challenges that follow the last lesson. They are optional, so no total includes them. Never empty. */
  readonly challenges?: readonly ChallengeEntry[];
}

/** A task assigned after a stop on the learning path, or after the last lesson. */
interface Homework {
  readonly title: LocalText;
  readonly text: LocalText;
  /** Commands for the student to type. They are never run automatically. */
  readonly commands: readonly string[];
}

/** A validated course file. It is plain data, because the build stores the bundled course as JSON. */
export interface Course {
  /** Identifies the course in stored progress and in results files. */
  readonly id: string;
  readonly title: LocalText;
  readonly about: LocalText | null;
  /** The learning path: a short sequence of core lessons, which belong to no chapter. Never empty. */
  readonly path?: readonly PathStop[];
  /** Present only with a learning path. */
  readonly final?: FinalStop;
  /** Present only with a learning path. Never empty. */
  readonly recap?: readonly RecapRule[];
  readonly chapters: readonly Chapter[];
  /** Pairs of lessons that differ in one detail and therefore end differently. Named after the YAML key. */
  readonly twins: readonly (readonly string[])[];
  /** All homework tasks, starting with those on the learning path. */
  readonly homework: readonly Homework[];
}

/** Where the lessons of a course are. */
export interface CourseOutline<Lesson> {
  readonly path?: readonly { readonly lesson: Lesson }[];
  readonly chapters: readonly { readonly lessons: readonly Lesson[] }[];
}

export const bundledCourseId = 'inbox-sim';

/** Returns all lessons in reading order: the learning path first, then the chapters. Excludes challenges. */
export function courseLessons<Lesson>({ path = [], chapters }: CourseOutline<Lesson>): Lesson[] {
  return [...path.map(({ lesson }) => lesson), ...chapters.flatMap(({ lessons }) => lessons)];
}

/** Returns the stops of the learning path, including the final one. */
export function pathStops({ path = [], final }: Pick<Course, 'path' | 'final'>): readonly (PathStop | FinalStop)[] {
  return final ? [...path, final] : path;
}

export function stopEntries({ lesson, challenges }: PathStop | FinalStop): readonly CatalogEntry[] {
  return lesson ? [lesson, ...challenges] : challenges;
}

/** Returns what follows a lesson or challenge on the learning path; undefined for any other id. */
export function findPathSuccessor(course: Course, id: string): CatalogEntry | 'recap' | undefined {
  const entries = pathStops(course).flatMap(stopEntries);
  const index = entries.findIndex((entry) => entry.id === id);
  if (index < 0) return undefined;
  return entries[index + 1] ?? (course.recap ? 'recap' : undefined);
}

/** Returns the challenges of the learning path, in order. */
export function courseChallenges(course: Pick<Course, 'path' | 'final'>): ChallengeEntry[] {
  return pathStops(course).flatMap(({ challenges }) => challenges);
}

/** Returns the optional challenges, which end the chapters. */
export function chapterChallenges({ chapters }: Pick<Course, 'chapters'>): ChallengeEntry[] {
  return chapters.flatMap(({ challenges = [] }) => challenges);
}

export function chapterEntries({ lessons, challenges = [] }: Chapter): CatalogEntry[] {
  return [...lessons, ...challenges];
}

/** Lessons and challenges in reading order. */
export function courseEntries(course: Pick<Course, 'path' | 'final' | 'chapters'>): CatalogEntry[] {
  return [...pathStops(course).flatMap(stopEntries), ...course.chapters.flatMap(chapterEntries)];
}

export function isChallenge(entry: CatalogEntry): entry is ChallengeEntry {
  return entry.challenge !== undefined;
}

/** Returns the number of the first later lesson whose challenge runs several instances of the same kind of program. */
export function findConcurrencyLesson({ path = [] }: Pick<Course, 'path'>, challengeId: string): number | null {
  const programsOnPath = path.flatMap(({ challenges }, index) =>
    challenges.flatMap(({ id, testedPrograms = [] }) =>
      testedPrograms.map((program) => ({ ...program, id, lesson: index + 1 })),
    ),
  );
  const testedByChallenge = programsOnPath.filter(({ id }) => id === challengeId);
  const laterProgram = programsOnPath.find(
    ({ program, instances, lesson }) =>
      instances > 1 && testedByChallenge.some((process) => process.program === program && process.lesson < lesson),
  );
  return laterProgram?.lesson ?? null;
}

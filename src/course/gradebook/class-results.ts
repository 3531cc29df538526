import { type Course, chapterChallenges, courseLessons } from '../../simulator/catalog/course.ts';
import type { CheckScore, CourseProgress } from '../progress.ts';
import { cleanName, type Results } from '../results-file.ts';
import { type LessonScores, scoreLessons } from './lesson-scores.ts';

export interface CourseResult extends LessonScores {
  /** How many challenges the learning path has. */
  readonly challenges: number;
  /** The ids of the challenges that the student won, in course order. */
  readonly wins: readonly string[];
  /** The ids of the chapters' challenges that the student won. Absent if there are none. */
  readonly optionalWins?: readonly string[];
  readonly check: CheckScore | null;
}

export interface StudentResult extends CourseResult {
  readonly name: string;
  readonly files: readonly string[];
  /** The number of questions that have different answers in the student's files. They count as wrong. */
  readonly conflicts: number;
}

export interface Submission {
  readonly file: string;
  readonly results: Results;
}

/** Scores a student's progress. Only wins of the course's challenges, listed by id in `challenges`, count. */
export function scoreCourse(course: Course, progress: CourseProgress, challenges: readonly string[]): CourseResult {
  const optionalWins = chapterChallenges(course)
    .map(({ id }) => id)
    .filter((id) => progress.wins?.includes(id));
  return {
    ...scoreLessons(course, progress),
    challenges: challenges.length,
    wins: challenges.filter((id) => progress.wins?.includes(id)),
    ...(optionalWins.length > 0 && { optionalWins }),
    check: progress.check ?? null,
  };
}

/** Returns the ids of the lessons that have outdated answers, including removed lessons, in alphabetical order. */
export function outdatedLessons(course: Course, files: readonly Submission[]): string[] {
  const current = new Set(courseLessons(course).flatMap(({ questions }) => questions.map(({ key }) => key)));
  const outdated = files
    .flatMap(({ results }) => Object.keys(results.answers ?? {}))
    .filter((key) => !current.has(key));
  return [...new Set(outdated.map(lessonOfKey))].sort();
}

/** A question's key has the form `lesson/hash`. */
function lessonOfKey(key: string): string {
  return key.slice(0, key.indexOf('/'));
}

/** Whether `newer` is from the same student and course, and has everything that `older` has. */
export function supersedes(newer: Results, older: Results): boolean {
  return (
    newer.course === older.course &&
    nameKey(newer.name) === nameKey(older.name) &&
    older.done.every((id) => newer.done.includes(id)) &&
    (older.wins ?? []).every((id) => newer.wins?.includes(id)) &&
    (older.check === undefined || newer.check !== undefined) &&
    Object.entries(older.answers ?? {}).every(([key, answerNumber]) => newer.answers?.[key] === answerNumber)
  );
}

const invisibleCharacters = /\p{Cf}/gu;

/**
 * Normalizes a name for comparison. Students type their names inconsistently, and pasted text may contain invisible
 * characters.
 */
export function nameKey(name: string): string {
  return cleanName(name.replace(invisibleCharacters, '')).normalize('NFKC').toLowerCase().replaceAll('ё', 'е');
}

/** Marks conflicting answers. It is never a valid answer number. */
const conflictingAnswer = -1;

export function mergeAnswers(files: readonly Submission[]): Map<string, number> {
  const answers = new Map<string, number>();
  for (const [key, answerNumber] of files.flatMap(({ results }) => Object.entries(results.answers ?? {}))) {
    const isConflict = answers.has(key) && answers.get(key) !== answerNumber;
    answers.set(key, isConflict ? conflictingAnswer : answerNumber);
  }
  return answers;
}

/** Results files have no timestamp, so the best `check` score is assumed to be the latest. */
function bestCheck(files: readonly Submission[]): CheckScore | undefined {
  const passRate = ({ passed, total }: CheckScore) => passed / total;
  const scores = files.flatMap(({ results }) => results.check ?? []);
  const [best] = scores.sort((one, other) => passRate(other) - passRate(one) || other.total - one.total);
  return best;
}

/** Merges one student's results files. Their order does not affect the scores. */
export function scoreStudent(
  course: Course,
  name: string,
  files: readonly Submission[],
  challenges: readonly string[],
): StudentResult {
  const answers = mergeAnswers(files);
  const check = bestCheck(files);
  const progress = {
    done: files.flatMap(({ results }) => results.done),
    answers: Object.fromEntries(answers),
    wins: files.flatMap(({ results }) => results.wins ?? []),
    ...(check && { check }),
  };
  const questions = courseLessons(course).flatMap((lesson) => lesson.questions);
  return {
    name,
    files: files.map(({ file }) => file),
    conflicts: questions.filter(({ key }) => answers.get(key) === conflictingAnswer).length,
    ...scoreCourse(course, progress, challenges),
  };
}

// Scores a student's lessons for `results` and for the table of contents, so this file must not use `platform`.

import { type CourseOutline, courseLessons } from '../../simulator/catalog/course.ts';
import type { CourseQuestion } from '../../simulator/catalog/questions.ts';
import { type CourseProgress, computeScore, type Score } from '../progress.ts';

export interface ScoredLesson {
  readonly id: string;
  readonly questions: readonly Pick<CourseQuestion, 'key' | 'right'>[];
}

export type AnswerKey = CourseOutline<ScoredLesson>;

interface LessonResult extends Score {
  readonly id: string;
  readonly isRead: boolean;
  /** Whether the totals include this lesson. */
  readonly isCounted: boolean;
}

export interface LessonScores extends Score {
  /** The number of counted lessons that the student finished. */
  readonly read: number;
  /** One result per lesson, in course order. */
  readonly lessons: readonly LessonResult[];
  /** The number of answers to questions that were since reworded or removed. They are not scored. */
  readonly outdated: number;
}

/** Reduces a course to what scoring needs. */
export function toAnswerKey({ path, chapters }: AnswerKey): AnswerKey {
  const reduce = ({ id, questions }: ScoredLesson) => ({
    id,
    questions: questions.map(({ key, right }) => ({ key, right })),
  });
  return {
    ...(path && { path: path.map(({ lesson }) => ({ lesson: reduce(lesson) })) }),
    chapters: chapters.map(({ lessons }) => ({ lessons: lessons.map(reduce) })),
  };
}

/**
 * Returns the lessons that the totals include: the learning path, and each chapter that at least half of the students
 * began. One student who reads ahead therefore does not lower the others' scores. Without a path, all lessons count.
 */
export function findCountedLessons(
  course: AnswerKey,
  students: readonly (readonly CourseProgress[])[],
): ScoredLesson[] {
  if (!course.path) return courseLessons(course);
  const chapters = course.chapters.filter(({ lessons }) => {
    const hasBegun = ({ done, answers }: CourseProgress) =>
      lessons.some(({ id, questions }) => done.includes(id) || questions.some(({ key }) => answers?.[key]));
    const studentsWhoBegan = students.filter((files) => files.some(hasBegun));
    return studentsWhoBegan.length >= students.length / 2;
  });
  return courseLessons({ ...course, chapters });
}

export function scoreLessons(
  course: AnswerKey,
  progress: CourseProgress,
  countedLessons: readonly ScoredLesson[] = findCountedLessons(course, [[progress]]),
): LessonScores {
  const done = new Set(progress.done);
  const lessons = courseLessons(course).map(({ id, questions }) => ({
    id,
    isRead: done.has(id),
    isCounted: countedLessons.some((lesson) => lesson.id === id),
    ...computeScore(progress, questions),
  }));
  const score = computeScore(
    progress,
    countedLessons.flatMap(({ questions }) => questions),
  );
  const storedAnswerCount = Object.keys(progress.answers ?? {}).length;
  const currentAnswerCount = lessons.reduce((sum, { answered }) => sum + answered, 0);
  return {
    read: lessons.filter(({ isRead, isCounted }) => isRead && isCounted).length,
    ...score,
    outdated: storedAnswerCount - currentAnswerCount,
    lessons,
  };
}

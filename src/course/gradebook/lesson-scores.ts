// Scores a student's lessons for `results` and for the table of contents, so this file must not use `platform`.

import { type CourseOutline, courseLessons } from '../../simulator/catalog/course.ts';
import type { CourseQuestion } from '../../simulator/catalog/questions.ts';
import { type CourseProgress, computeScore, type Score } from '../progress.ts';

interface ScoredLesson {
  readonly id: string;
  readonly questions: readonly Pick<CourseQuestion, 'key' | 'right' | 'isInLaterBranch'>[];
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
    questions: questions.map(({ key, right, isInLaterBranch }) => ({
      key,
      right,
      ...(isInLaterBranch && { isInLaterBranch }),
    })),
  });
  return {
    ...(path && { path: path.map(({ lesson }) => ({ lesson: reduce(lesson) })) }),
    chapters: chapters.map(({ lessons }) => ({ lessons: lessons.map(reduce) })),
  };
}

/** The totals include the learning path, because the rest is optional. Without a path, they include all lessons. */
export function scoreLessons(course: AnswerKey, progress: CourseProgress): LessonScores {
  const countedLessons = courseLessons(course.path ? { ...course, chapters: [] } : course);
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

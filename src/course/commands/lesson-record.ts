import { courseEntries, courseLessons } from '../../simulator/catalog/course.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { type AuthoredQuestion, questionSignature } from '../../simulator/catalog/questions.ts';
import type { RunFlags } from '../../simulator/commands/run-flags.ts';
import { isInCi } from '../../terminal/terminal.ts';
import { withAnswer, withDone, withWin } from '../progress.ts';
import { reportChangedLessons } from './changed-lessons.ts';
import { changeProgress, openProgressFile, progressIn } from './progress-store.ts';

/** Saves a student's progress in one lesson. */
export interface LessonProgress {
  /** The ids of the course's lessons that the student has read. */
  listDone(): readonly string[];
  /** Prints a notice if the author has changed a question that the student answered. */
  reportChanges(): void;
  markRead(): void;
  /** `answerNumber` is 1-based. */
  addAnswer(question: AuthoredQuestion, answerNumber: number): void;
}

/**
 * Starts tracking progress for a lesson. Returns null for scripted runs, modified lessons and scenarios outside the
 * course.
 */
export function openLessonProgress(target: string, flags: RunFlags): LessonProgress | null {
  const isModifiedLesson = flags.variant !== undefined || flags.program !== undefined || flags.replay !== undefined;
  const printsTextToTerminal = process.stdout.isTTY && flags.format === 'text' && flags.out === undefined;
  const hasReader = flags.predict || printsTextToTerminal;
  if (flags.progress === false || isModifiedLesson || !hasReader || isInCi(process.env)) return null;
  const course = currentCourse();
  const lesson = courseLessons(course).find(({ id }) => id === target);
  if (!lesson) return null;
  const store = openProgressFile(process.env);
  return {
    listDone: () => progressIn(store.read(), course.id).done,
    reportChanges: () => reportChangedLessons(progressIn(store.read(), course.id), [lesson], flags),
    markRead: () => changeProgress(store, course.id, (progress) => withDone(progress, lesson.id)),
    addAnswer: (authored, answerNumber) => {
      const signature = questionSignature(authored);
      const question = lesson.questions.find((candidate) => candidate.signature === signature);
      if (question) changeProgress(store, course.id, (progress) => withAnswer(progress, question.key, answerNumber));
    },
  };
}

/** Saves a win if the target is a challenge in the current course. */
export function recordWin(target: string, flags: Pick<RunFlags, 'progress'>): void {
  const course = currentCourse();
  if (flags.progress === false || isInCi(process.env)) return;
  if (!courseEntries(course).some(({ id, challenge }) => challenge && id === target)) return;
  changeProgress(openProgressFile(process.env), course.id, (progress) => withWin(progress, target));
}

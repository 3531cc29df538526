// A student's progress in one course. The CLI and the browser page store it in the same format.

import { isObject } from '../common/base/is-object.ts';
import type { CourseQuestion } from '../simulator/catalog/questions.ts';

export interface CourseProgress {
  /** The ids of the finished lessons, in order of completion. */
  readonly done: readonly string[];
  /** The first answer to each question, by the question's key. Answers count from 1. */
  readonly answers?: Readonly<Record<string, number>>;
  /** The ids of the challenges that the student won, in order of completion. */
  readonly wins?: readonly string[];
  /** The result of the latest full `check` run. */
  readonly check?: CheckScore;
}

export interface CheckScore {
  readonly passed: number;
  readonly total: number;
}

export interface Score {
  readonly questions: number;
  readonly answered: number;
  /** The number of correct answers. */
  readonly right: number;
}

/** Extracts the valid fields from stored progress, which may have been edited or corrupted. */
export function toProgress(stored: unknown): CourseProgress {
  const { done, answers, wins, check }: Readonly<Record<string, unknown>> = isObject(stored) ? stored : {};
  const validAnswers = Object.entries(isObject(answers) ? answers : {}).filter(isAnswerEntry);
  const wonIds = toIds(wins);
  return {
    done: toIds(done),
    ...(validAnswers.length > 0 && { answers: Object.fromEntries(validAnswers) }),
    ...(wonIds.length > 0 && { wins: wonIds }),
    ...(isCheckScore(check) && { check: { passed: check.passed, total: check.total } }),
  };
}

/** Whether {@link toProgress} keeps all that the known fields hold. */
export function isValidProgress({
  done = [],
  answers = {},
  wins = [],
  check,
}: Readonly<Record<string, unknown>>): boolean {
  const areIds = (ids: unknown) => Array.isArray(ids) && ids.every((id) => typeof id === 'string');
  const areAnswersValid = isObject(answers) && Object.entries(answers).every(isAnswerEntry);
  return areIds(done) && areIds(wins) && areAnswersValid && (check === undefined || isCheckScore(check));
}

/** A question's key is `lesson/hash`, and answers count from 1. */
function isAnswerEntry(entry: [string, unknown]): entry is [string, number] {
  const [key, answer] = entry;
  return key.includes('/') && Number.isInteger(answer) && Number(answer) > 0;
}

function toIds(stored: unknown): string[] {
  return Array.isArray(stored) ? [...new Set(stored.filter((id) => typeof id === 'string'))] : [];
}

function isCheckScore(stored: unknown): stored is CheckScore {
  if (!isObject(stored) || !Number.isSafeInteger(stored.passed) || !Number.isSafeInteger(stored.total)) return false;
  const passed = Number(stored.passed);
  const total = Number(stored.total);
  return total > 0 && passed >= 0 && passed <= total;
}

export function withDone<Progress extends CourseProgress>(progress: Progress, lesson: string): Progress {
  return progress.done.includes(lesson) ? progress : { ...progress, done: [...progress.done, lesson] };
}

/** Records only the first answer to a question, because the student then sees the correct one. */
export function withAnswer<Progress extends CourseProgress>(
  progress: Progress,
  key: string,
  answerNumber: number,
): Progress {
  return progress.answers?.[key] ? progress : { ...progress, answers: { ...progress.answers, [key]: answerNumber } };
}

export function withWin<Progress extends CourseProgress>(progress: Progress, id: string): Progress {
  return progress.wins?.includes(id) ? progress : { ...progress, wins: [...(progress.wins ?? []), id] };
}

/** Replaces the earlier result, even a better one. */
export function withCheck<Progress extends CourseProgress>(
  progress: Progress,
  { passed, total }: CheckScore,
): Progress {
  const isSame = progress.check?.passed === passed && progress.check.total === total;
  return isSame ? progress : { ...progress, check: { passed, total } };
}

export function computeScore(
  { answers = {} }: CourseProgress,
  questions: readonly Pick<CourseQuestion, 'key' | 'right'>[],
): Score {
  return {
    questions: questions.length,
    answered: questions.filter(({ key }) => answers[key]).length,
    right: questions.filter(({ key, right }) => answers[key] === right).length,
  };
}

/** A lesson's id and its current questions. */
export interface QuizLesson {
  readonly id: string;
  readonly questions: readonly Pick<CourseQuestion, 'key'>[];
}

/** Returns the keys of the lesson's answered questions that the author has since reworded or removed. */
export function listOutdatedAnswers({ answers = {} }: CourseProgress, { id, questions }: QuizLesson): string[] {
  return Object.keys(answers).filter(
    (key) => key.startsWith(`${id}/`) && !questions.some((question) => question.key === key),
  );
}

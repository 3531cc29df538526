// What a student has done in one course. The terminal and the page keep it in the same form.

import type { CourseQuestion } from './questions.js';

export interface CourseProgress {
  /** The ids of the lessons that were read to the end, in that order. */
  readonly done: readonly string[];
  /** The first answer to each question, by the question's key. Answers count from 1. */
  readonly answers?: Readonly<Record<string, number>>;
}

export interface Score {
  readonly questions: number;
  readonly answered: number;
  readonly right: number;
}

/** Keeps what has the right form in a stored value, which anything may have changed. */
export function toProgress(stored: unknown): CourseProgress {
  const { done, answers } = isObject(stored) ? stored : { done: [], answers: {} };
  const valid = Object.entries(isObject(answers) ? answers : {}).filter(
    (entry): entry is [string, number] => entry[0].includes('/') && Number.isInteger(entry[1]) && Number(entry[1]) > 0,
  );
  return {
    done: Array.isArray(done) ? [...new Set(done.filter((id) => typeof id === 'string'))] : [],
    ...(valid.length > 0 && { answers: Object.fromEntries(valid) }),
  };
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function withDone<Progress extends CourseProgress>(progress: Progress, lesson: string): Progress {
  return progress.done.includes(lesson) ? progress : { ...progress, done: [...progress.done, lesson] };
}

/** A second try changes nothing, because the first has shown the right answer. */
export function withAnswer<Progress extends CourseProgress>(progress: Progress, key: string, given: number): Progress {
  return progress.answers?.[key] ? progress : { ...progress, answers: { ...progress.answers, [key]: given } };
}

export function scoreOf({ answers = {} }: CourseProgress, questions: readonly CourseQuestion[]): Score {
  return {
    questions: questions.length,
    answered: questions.filter(({ key }) => answers[key]).length,
    right: questions.filter(({ key, right }) => answers[key] === right).length,
  };
}

// The results file that a student submits. The browser page also writes it, so this module must not use `platform`.

import { isObject } from '../common/base/is-object.ts';
import { type CourseProgress, toProgress } from './progress.ts';

const format = 'inbox-sim/results';

export const maxNameLength = 100;
const maxNameLengthInFileName = 40;
const maxCourseIdLength = 64;

const byteOrderMark = /^\ufeff/;

const visibleCharacter = /[\p{L}\p{N}\p{P}\p{S}]/u;

const wordPattern = /[\p{L}\p{M}\p{N}]+/gu;

export interface Results extends CourseProgress {
  /** The course's id. */
  readonly course: string;
  readonly name: string;
}

export type ResultsProblem = 'not-results' | 'answers-file' | 'newer' | 'no-name';

/** Serializes the results. The file contains the student's answers, but not whether they are correct. */
export function renderResultsFile({ course, name, done, answers = {}, wins = [], check }: Results): string {
  const optional = { ...(wins.length > 0 && { wins }), ...(check && { check }) };
  const stored = { format, version: 1, course, name: cleanName(name), done, answers, ...optional };
  return `${JSON.stringify(stored, null, 2)}\n`;
}

export function parseResultsFile(text: string): Results | ResultsProblem {
  let stored: unknown;
  try {
    stored = JSON.parse(text.replace(byteOrderMark, ''));
  } catch {
    return 'not-results';
  }
  if (!isObject(stored)) return 'not-results';
  if (stored.format === 'inbox-sim/answers') return 'answers-file';
  if (stored.format !== format) return 'not-results';
  if (typeof stored.version === 'number' && stored.version > 1) return 'newer';
  if (stored.version !== 1 || typeof stored.course !== 'string') return 'not-results';
  const name = typeof stored.name === 'string' ? cleanName(stored.name) : '';
  return name === '' ? 'no-name' : { course: stored.course.slice(0, maxCourseIdLength), name, ...toProgress(stored) };
}

/** Reduces a name to one line of limited length. Returns an empty string if it has no visible characters. */
export function cleanName(name: string): string {
  const line = name.normalize('NFC').replace(/\s+/g, ' ').trim();
  if (!visibleCharacter.test(line)) return '';
  // A code point takes at most two UTF-16 units, so this avoids spreading a huge string.
  const codePoints = [...line.slice(0, 2 * maxNameLength)];
  return codePoints.slice(0, maxNameLength).join('').trim();
}

/** The file name includes the student's name, so that all files from a class fit in one directory. */
export function resultsFileName({ course, name }: Pick<Results, 'course' | 'name'>): string {
  const words = cleanName(name).match(wordPattern) ?? ['results'];
  return `${course}-${[...words.join('-')].slice(0, maxNameLengthInFileName).join('')}.json`;
}

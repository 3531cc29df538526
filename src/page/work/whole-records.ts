// Releases up to 0.13.0 stored a course's progress in one record, and each challenge in another. They are never rewritten.

import { isObject } from '../../common/base/is-object.ts';
import { toProgress } from '../../course/progress.ts';
import type { FieldStorage } from './field-storage.ts';

const progressKey = (course: string) => `inbox-sim:progress:${course}`;
const challengePrefix = (course: string) => `inbox-sim:challenge:${course}:`;

export function listWholeRecordKeys(storage: FieldStorage, course: string): string[] {
  return [progressKey(course), ...storage.listKeys(challengePrefix(course))];
}

/** Returns the records' content as the fields of `WorkStore`, which validates the values. */
export function readWholeRecords(storage: FieldStorage, course: string): Map<string, unknown> {
  const fields = new Map<string, unknown>();
  const progress = storage.read(progressKey(course));
  const { done, wins = [], answers = {} } = toProgress(progress);
  const { name, solutions } = toObject(progress);
  const addList = (list: string, ids: readonly unknown[]) => {
    for (const [index, id] of ids.entries()) fields.set(`${list}:${id}`, index + 1);
  };
  addList('done', done);
  addList('wins', wins);
  addList('solutions', Array.isArray(solutions) ? solutions : []);
  fields.set('name', name);
  for (const [key, answerNumber] of Object.entries(answers)) fields.set(`answer:${key}`, answerNumber);
  for (const [id, record] of storage.readAll(challengePrefix(course))) {
    const { texts, hints } = toObject(record);
    fields.set(`hints:${id}`, hints);
    for (const [part, text] of Object.entries(toObject(texts))) fields.set(`text:${id}:${part}`, text);
  }
  return fields;
}

function toObject(stored: unknown): Readonly<Record<string, unknown>> {
  return isObject(stored) ? stored : {};
}

// The one record of a student's work in a course. Every page reads it, and changes it field by field.

import { isObject } from '../../common/base/is-object.ts';
import { type CourseProgress, listOutdatedAnswers, type QuizLesson, toProgress } from '../../course/progress.ts';
import type { PageMove } from '../../simulator/json-trace/page-challenge.ts';
import { type BrowserStorage, FieldStorage, type StorageProblem } from './field-storage.ts';
import { copyPrefix, type ValueCheck } from './unreadable-values.ts';
import { listWholeRecordKeys, readWholeRecords } from './whole-records.ts';

export interface PageProgress extends CourseProgress {
  /** The keys of the questions that the student went past without answering. */
  readonly revealed: readonly string[];
  /** The challenges whose solution the student opened. */
  readonly solutions: readonly string[];
  /** The name in the last results file. */
  readonly name: string;
}

export interface ChallengeWork {
  /** The edited texts, by part id. A missing part still has its starter text. */
  readonly texts: Readonly<Record<string, string>>;
  readonly moves: readonly PageMove[];
  readonly schedule: readonly string[];
  /** The number of hints revealed. */
  readonly hints: number;
}

/** Each item of a list is a field, and its value is the item's position. */
type List = 'done' | 'wins' | 'solutions' | 'revealed';

export class WorkStore {
  private readonly course: string;
  private readonly storage: FieldStorage;
  private readonly prefix: string;
  private readonly listeners = new Set<() => void>();

  constructor(course: string, storage: () => BrowserStorage = () => localStorage) {
    this.course = course;
    this.storage = new FieldStorage(storage, (key, value) => isValidField(key.slice(this.prefix.length), value));
    this.prefix = `inbox-sim:work:${course}:`;
  }

  /** False while a change exists only in this tab's memory. */
  get isSaved(): boolean {
    return this.storage.isSaved;
  }

  findProblem(): StorageProblem | null {
    return this.storage.findProblem();
  }

  /** Tries again to store the student's code or moves in a challenge. Returns false if some are only in this tab. */
  flushChallenge(id: string): boolean {
    this.storage.retry();
    return !this.listWorkKeys(id).some((key) => this.storage.isUnsaved(key)) || !hasWork(this.readChallenge(id));
  }

  hasUnreadableWork(challenge: string): boolean {
    return this.listWorkKeys(challenge).some((key) => this.storage.isUnreadable(key));
  }

  isEmpty(): boolean {
    return [...this.readFields().values()].every((value) => value === undefined);
  }

  readProgress(): PageProgress {
    const fields = this.readFields();
    const name = fields.get('name');
    const answers = Object.fromEntries(selectFields(fields, 'answer:'));
    return {
      ...toProgress({ done: toList(fields, 'done'), wins: toList(fields, 'wins'), answers }),
      revealed: toList(fields, 'revealed'),
      solutions: toList(fields, 'solutions'),
      name: isText(name) ? name : '',
    };
  }

  readChallenge(id: string): ChallengeWork {
    const fields = this.readFields();
    const texts = selectFields(fields, `text:${id}:`).filter((entry): entry is [string, string] => isText(entry[1]));
    const moves = fields.get(`moves:${id}`);
    const schedule = fields.get(`schedule:${id}`);
    const hints = fields.get(`hints:${id}`);
    return {
      texts: Object.fromEntries(texts),
      moves: Array.isArray(moves) ? moves.filter(isMove) : [],
      schedule: Array.isArray(schedule) ? schedule.filter(isText) : [],
      hints: isCount(hints) ? hints : 0,
    };
  }

  markRead(lesson: string): void {
    this.addTo('done', lesson);
  }

  /** Ignores an answer that does not count. `answerNumber` is 1-based. `lessonQuestions` has the keys of its lesson. */
  answer(question: string, answerNumber: number, lessonQuestions: readonly string[] = []): void {
    if (!isOpenQuestion(this.readProgress(), question)) return;
    this.write(`answer:${question}`, answerNumber);
    const others = lessonQuestions.filter((key) => key !== question);
    if (others.length > 0) this.storage.tryWrite(`${this.prefix}asked-with:${question}`, others);
  }

  /**
   * Whether the author has replaced an answered question with one that is still open. A question that the student merely
   * skipped, as in an optional branch, is no replacement.
   */
  hasChangedQuestion(lesson: QuizLesson, progress = this.readProgress()): boolean {
    return listOutdatedAnswers(progress, lesson).some((outdated) => {
      const others = this.storage.read(`${this.prefix}asked-with:${outdated}`);
      const isNew = (key: string) => !Array.isArray(others) || !others.includes(key);
      return lesson.questions.some(({ key }) => isNew(key) && isOpenQuestion(progress, key));
    });
  }

  /** Whether the student's code or moves were made for another version of the starter code. */
  hasChangedStarter(challenge: string, version: string): boolean {
    const stored = this.storage.read(this.starterKey(challenge));
    return isText(stored) && stored !== version && hasWork(this.readChallenge(challenge));
  }

  /** Notes `version` for work that has none: new work, or that of release 0.14.0. Without work, removes the note. */
  trackStarter(challenge: string, version: string): void {
    const key = this.starterKey(challenge);
    if (!hasWork(this.readChallenge(challenge))) this.storage.remove(key);
    else if (!isText(this.storage.read(key))) this.storage.tryWrite(key, version);
  }

  /** Declares that the work fits `version`. */
  acceptStarter(challenge: string, version: string): void {
    if (this.hasChangedStarter(challenge, version)) this.write(`starter:${challenge}`, version);
  }

  revealAnswer(question: string): void {
    if (isOpenQuestion(this.readProgress(), question)) this.addTo('revealed', question);
  }

  /** Does nothing if the student has opened the solution. */
  recordWin(challenge: string): void {
    if (!this.readProgress().solutions.includes(challenge)) this.addTo('wins', challenge);
  }

  openSolution(challenge: string): void {
    this.addTo('solutions', challenge);
  }

  revealHint(challenge: string): void {
    this.write(`hints:${challenge}`, this.readChallenge(challenge).hints + 1);
  }

  /** Null restores the starter text. */
  setText(challenge: string, part: string, text: string | null): void {
    this.write(`text:${challenge}:${part}`, text);
  }

  setMoves(challenge: string, moves: readonly PageMove[]): void {
    this.write(`moves:${challenge}`, moves);
  }

  setSchedule(challenge: string, schedule: readonly string[]): void {
    this.write(`schedule:${challenge}`, schedule);
  }

  setName(name: string): void {
    this.write('name', name);
  }

  /** Deletes all work in this course. */
  reset(): void {
    const keys = [
      ...listWholeRecordKeys(this.storage, this.course),
      ...this.storage.listKeys(this.prefix),
      ...this.storage.listKeys(copyPrefix + this.prefix),
    ];
    for (const key of keys) this.storage.remove(key);
    this.notify();
  }

  /** Calls `listener` after each change. Returns a function that stops the calls. */
  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Call this after another tab has changed the storage. */
  notify(): void {
    for (const listener of this.listeners) listener();
  }

  private listWorkKeys(challenge: string): string[] {
    const texts = this.storage.listKeys(`${this.prefix}text:${challenge}:`);
    return [...texts, `${this.prefix}moves:${challenge}`, `${this.prefix}schedule:${challenge}`];
  }

  private starterKey(challenge: string): string {
    return `${this.prefix}starter:${challenge}`;
  }

  private readFields(): Map<string, unknown> {
    return new Map([...readWholeRecords(this.storage, this.course), ...this.storage.readAll(this.prefix)]);
  }

  private addTo(list: List, id: string): void {
    const ids = toList(this.readFields(), list);
    if (!ids.includes(id)) this.write(`${list}:${id}`, ids.length + 1);
  }

  private write(field: string, value: unknown): void {
    this.storage.write(this.prefix + field, value);
    this.notify();
  }
}

/** Whether an answer to the question would count. Only the first does, and only before the page reveals the answer. */
export function isOpenQuestion({ answers, revealed }: PageProgress, question: string): boolean {
  return !answers?.[question] && !revealed.includes(question);
}

/** By the first word of a field's name. The other fields hold counts. */
const fieldChecks: Readonly<Record<string, ValueCheck>> = {
  name: isText,
  starter: isText,
  text: (value) => value === null || isText(value),
  moves: (value) => Array.isArray(value) && value.every(isMove),
  schedule: (value) => Array.isArray(value) && value.every(isText),
};

function isValidField(field: string, value: unknown): boolean {
  const [kind = ''] = field.split(':');
  return (fieldChecks[kind] ?? isCount)(value);
}

function hasWork({ texts, moves, schedule }: ChallengeWork): boolean {
  return Object.keys(texts).length + moves.length + schedule.length > 0;
}

function selectFields(fields: ReadonlyMap<string, unknown>, prefix: string): [string, unknown][] {
  return [...fields]
    .filter(([name]) => name.startsWith(prefix))
    .map(([name, value]) => [name.slice(prefix.length), value]);
}

function toList(fields: ReadonlyMap<string, unknown>, list: List): string[] {
  return selectFields(fields, `${list}:`)
    .filter((entry): entry is [string, number] => isCount(entry[1]))
    .sort(([, one], [, other]) => one - other)
    .map(([id]) => id);
}

function isText(stored: unknown): stored is string {
  return typeof stored === 'string';
}

function isCount(stored: unknown): stored is number {
  return Number.isInteger(stored) && Number(stored) > 0;
}

/** The simulator decides whether the move is possible. */
function isMove(stored: unknown): stored is PageMove {
  if (!isObject(stored) || !isObject(stored.at)) return false;
  const { step, nth, actor, operation } = stored.at;
  return [step, nth].every(isCount) && [actor, operation, stored.fault].every(isText);
}

import { isObject } from '../../common/base/is-object.ts';
import { LANGUAGES, type Language } from '../../common/model/text.ts';
import { bundledCourseId } from '../../simulator/catalog/course.ts';
import {
  progressFileName,
  readState,
  type StateData,
  statePath,
  tryStateChange,
  writeState,
} from '../../terminal/files/state-folder.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { type CourseProgress, isValidProgress, toProgress } from '../progress.ts';

export interface TerminalProgress extends CourseProgress {
  /** The id of the lesson that was last chosen in the menu. */
  readonly last: string | null;
}

/** What is kept between sessions. The bundled course is at the top level, where earlier releases look for it. */
export interface Progress extends TerminalProgress {
  /** Absent until a language is chosen in the menu, or with the `--lang` of `run` or of the menu. */
  readonly lang?: Language;
  /** The other courses, by their ids. */
  readonly courses?: Readonly<Record<string, TerminalProgress>>;
}

export interface ProgressStore {
  /** Warns if the stored progress cannot be read. */
  read(): Progress;
  /** Never warns, because commands that use no progress call it too. */
  readLanguage(): Language | undefined;
  /** Returns why the progress could not be saved, or null. */
  write(progress: Progress): string | null;
}

const emptyProgress: Progress = { done: [], last: null };

export function progressIn(allProgress: Progress, course: string): TerminalProgress {
  if (course === bundledCourseId) return toTerminalProgress(allProgress);
  return new Map(Object.entries(allProgress.courses ?? {})).get(course) ?? emptyProgress;
}

/** Each command warns once, although it may open several stores. */
const warnedEnvironments = new WeakSet<NodeJS.ProcessEnv>();

function warnOnce(warning: string): void {
  if (!warnedEnvironments.has(process.env)) writeStderr(`${warning}\n`);
  warnedEnvironments.add(process.env);
}

/** Returns whether the change is saved. If it is not, warns at once. */
export function changeProgress(
  store: ProgressStore,
  course: string,
  change: (progress: TerminalProgress) => TerminalProgress,
): boolean {
  const allProgress = store.read();
  const before = progressIn(allProgress, course);
  const after = change(before);
  if (after === before) return true;
  const failure = store.write(
    course === bundledCourseId
      ? { ...allProgress, ...after }
      : { ...allProgress, courses: { ...allProgress.courses, [course]: after } },
  );
  if (failure !== null) warnOnce(cliMessages().progressNotSaved(failure));
  return failure === null;
}

export function inMemoryProgress(): ProgressStore {
  let current = emptyProgress;
  return {
    read: () => current,
    readLanguage: () => current.lang,
    write: (progress) => {
      current = progress;
      return null;
    },
  };
}

/**
 * Stores progress in the user's state folder. File errors must not break a lesson: if the file cannot be read or
 * written, it stays as it is, and new progress stays in memory.
 */
export function openProgressFile(environment: NodeJS.ProcessEnv): ProgressStore {
  const path = statePath(environment, progressFileName);
  let unsavedProgress: Progress | null = null;
  /** Why the latest read failed. */
  let readFailure: string | null = null;
  // The menu's lessons and other terminals write the file too.
  const load = () => {
    const { data, failure } = readState(path, isValidFile);
    // What is in memory lacks the content of a repaired file, so it must not replace that.
    if (readFailure !== null && failure === null) unsavedProgress = null;
    readFailure = failure;
    return unsavedProgress ?? toAllProgress(data);
  };
  return {
    read: () => {
      const progress = load();
      if (readFailure !== null) warnOnce(cliMessages().progressNotLoaded(readFailure));
      return progress;
    },
    readLanguage: () => load().lang,
    write: (progress) => {
      const stored = readState(path, isValidFile);
      readFailure ??= stored.failure;
      const failure =
        readFailure ?? tryStateChange(path, (file) => writeState(file, withUnknownKeys(progress, stored.data)));
      unsavedProgress = failure === null ? null : progress;
      return failure;
    },
  };
}

function isValidFile(data: StateData): boolean {
  const { courses = {} } = data;
  const isValidCourse = (course: unknown) =>
    isObject(course) && isValidProgress(course) && typeof (course.last ?? '') === 'string';
  return isObject(courses) && [data, ...Object.values(courses)].every(isValidCourse);
}

/** A later release may add keys without changing the version. */
function withUnknownKeys(progress: Progress, stored: StateData): StateData {
  const storedCourses = new Map(listCourses(stored));
  const courses = Object.entries(progress.courses ?? {}).map(([id, course]) => [
    id,
    { ...storedCourses.get(id), ...course },
  ]);
  return { version: 1, ...stored, ...progress, ...(progress.courses && { courses: Object.fromEntries(courses) }) };
}

function listCourses({ courses }: StateData): [string, StateData][] {
  return Object.entries((courses ?? {}) as Record<string, StateData>);
}

function toAllProgress(stored: StateData): Progress {
  const lang = LANGUAGES.find((language) => language === stored.lang);
  const courses = listCourses(stored).map(([id, course]) => [id, toTerminalProgress(course)]);
  return {
    ...toTerminalProgress(stored),
    ...(lang && { lang }),
    ...(courses.length > 0 && { courses: Object.fromEntries(courses) }),
  };
}

function toTerminalProgress(stored: unknown): TerminalProgress {
  const { done, ...rest } = toProgress(stored);
  return { done, last: isObject(stored) && typeof stored.last === 'string' ? stored.last : null, ...rest };
}

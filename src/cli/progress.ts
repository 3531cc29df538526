import { readFileSync } from 'node:fs';
import { decodeText } from '../common/base/encoding.ts';
import { LANGUAGES, type Language } from '../common/model/text.ts';
import { type CourseProgress, isObject, toProgress } from '../course/progress.ts';
import { bundledCourseId } from '../simulator/catalog/course.ts';
import { statePath, tryStateChange, writeState } from './files/state-folder.ts';
import { cliMessages } from './messages/cli-messages.ts';
import { writeStderr } from './stderr.ts';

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
  read(): Progress;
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
  if (failure === null) return true;
  if (!warnedEnvironments.has(process.env)) writeStderr(`${cliMessages().progressNotSaved(failure)}\n`);
  warnedEnvironments.add(process.env);
  return false;
}

export function inMemoryProgress(): ProgressStore {
  let current = emptyProgress;
  return {
    read: () => current,
    write: (progress) => {
      current = progress;
      return null;
    },
  };
}

/**
 * Stores progress in the user's state folder. File errors must not break a lesson:
 * an unreadable file counts as empty, and if writing fails, the progress stays in memory.
 */
export function openProgressFile(environment: NodeJS.ProcessEnv): ProgressStore {
  const path = statePath(environment, 'progress.json');
  let unsavedProgress: Progress | null = null;
  return {
    // The menu's lessons and other terminals write the file too.
    read: () => unsavedProgress ?? (path === null ? emptyProgress : readProgress(path)),
    write: (progress) => {
      const failure = tryStateChange(path, (file) => writeState(file, { version: 1, ...progress }));
      unsavedProgress = failure === null ? null : progress;
      return failure;
    },
  };
}

function readProgress(path: string): Progress {
  try {
    const stored = JSON.parse(decodeText(readFileSync(path))?.trim() ?? '') as Partial<Progress>;
    const { lang, courses } = stored;
    const otherCourses = Object.entries(isObject(courses) ? courses : {});
    return {
      ...toTerminalProgress(stored),
      ...(lang && LANGUAGES.includes(lang) ? { lang } : {}),
      ...(otherCourses.length > 0 && {
        courses: Object.fromEntries(otherCourses.map(([id, otherProgress]) => [id, toTerminalProgress(otherProgress)])),
      }),
    };
  } catch {
    return emptyProgress;
  }
}

function toTerminalProgress(stored: unknown): TerminalProgress {
  const { done, ...rest } = toProgress(stored);
  return { done, last: isObject(stored) && typeof stored.last === 'string' ? stored.last : null, ...rest };
}

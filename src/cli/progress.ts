import { readFileSync } from 'node:fs';
import { decodeText } from '../common/base/encoding.js';
import { LANGUAGES, type Language } from '../common/model/text.js';
import { bundledCourseId } from '../simulator/course/course.js';
import { type CourseProgress, isObject, toProgress } from '../simulator/course/progress.js';
import { statePath, writeState } from './files/state-folder.js';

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
  write(progress: Progress): void;
}

const emptyProgress: Progress = { done: [], last: null };

export function progressIn(allProgress: Progress, course: string): TerminalProgress {
  if (course === bundledCourseId) return toTerminalProgress(allProgress);
  return new Map(Object.entries(allProgress.courses ?? {})).get(course) ?? emptyProgress;
}

export function changeProgress(
  store: ProgressStore,
  course: string,
  change: (progress: TerminalProgress) => TerminalProgress,
): void {
  const allProgress = store.read();
  const before = progressIn(allProgress, course);
  const after = change(before);
  if (after === before) return;
  store.write(
    course === bundledCourseId
      ? { ...allProgress, ...after }
      : { ...allProgress, courses: { ...allProgress.courses, [course]: after } },
  );
}

export function inMemoryProgress(): ProgressStore {
  let current = emptyProgress;
  return {
    read: () => current,
    write: (progress) => {
      current = progress;
    },
  };
}

/**
 * Stores progress in the user's state folder. File errors must not break a lesson:
 * an unreadable file counts as empty, and if writing fails, the progress stays in memory.
 */
export function openProgressFile(environment: NodeJS.ProcessEnv): ProgressStore {
  const path = statePath(environment, 'progress.json');
  if (path === null) return inMemoryProgress();
  let unsavedProgress: Progress | null = null;
  return {
    // The menu's lessons and other terminals write the file too.
    read: () => unsavedProgress ?? readProgress(path),
    write: (progress) => {
      try {
        writeState(path, { version: 1, ...progress });
        unsavedProgress = null;
      } catch {
        unsavedProgress = progress;
      }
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

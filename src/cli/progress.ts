import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LANGUAGES, type Language } from '../model/text.js';

/** The menu's state, kept between sessions. */
export interface Progress {
  /** The ids of finished lessons, in order of completion. */
  readonly done: readonly string[];
  /** The id of the most recently chosen lesson. */
  readonly last: string | null;
  /** Absent until a language is chosen in the menu. */
  readonly lang?: Language;
}

export interface ProgressStore {
  read(): Progress;
  write(progress: Progress): void;
}

const emptyProgress: Progress = { done: [], last: null };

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
 * Stores progress in the user's state folder (XDG Base Directory Specification). File errors must not break a lesson:
 * an unreadable file counts as empty, and if writing fails, the progress stays in memory.
 */
export function openProgressFile(environment: NodeJS.ProcessEnv): ProgressStore {
  const { XDG_STATE_HOME, HOME } = environment;
  const home = XDG_STATE_HOME || (HOME && join(HOME, '.local', 'state'));
  const memory = inMemoryProgress();
  if (!home) return memory;
  const path = join(home, 'inbox-sim', 'progress.json');
  memory.write(readProgress(path));
  return {
    read: memory.read,
    write: (progress) => {
      memory.write(progress);
      try {
        mkdirSync(dirname(path), { recursive: true });
        const tempPath = `${path}.${process.pid}`;
        writeFileSync(tempPath, `${JSON.stringify({ version: 1, ...progress }, null, 2)}\n`);
        renameSync(tempPath, path);
      } catch {
        // The in-memory copy still serves this session.
      }
    },
  };
}

function readProgress(path: string): Progress {
  try {
    const { done, last, lang } = JSON.parse(readFileSync(path, 'utf8')) as Partial<Progress>;
    return {
      done: Array.isArray(done) ? done.filter((id) => typeof id === 'string') : [],
      last: typeof last === 'string' ? last : null,
      ...(lang && LANGUAGES.includes(lang) ? { lang } : {}),
    };
  } catch {
    return emptyProgress;
  }
}

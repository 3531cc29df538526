import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LANGUAGES, type Language } from '../model/text.js';

/** What is remembered of the user between two visits. */
export interface Progress {
  /** The lessons that were seen to their end, in that order. */
  readonly done: readonly string[];
  /** The scenario that was chosen last. */
  readonly last: string | null;
  /** Absent until a language is chosen in the menu. */
  readonly lang?: Language;
}

export interface ProgressFile {
  read(): Progress;
  write(progress: Progress): void;
}

const nothing: Progress = { done: [], last: null };

/** Remembers nothing beyond this process. */
export function noProgress(): ProgressFile {
  let now = nothing;
  return {
    read: () => now,
    write: (progress) => {
      now = progress;
    },
  };
}

/**
 * The file in the user's state folder (XDG Base Directory Specification). What cannot be read counts as nothing, and what
 * cannot be written is remembered as long as the process lives: a lesson is not to fail because of that.
 */
export function progressFile(environment: NodeJS.ProcessEnv): ProgressFile {
  const { XDG_STATE_HOME, HOME } = environment;
  const home = XDG_STATE_HOME || (HOME && join(HOME, '.local', 'state'));
  const memory = noProgress();
  if (!home) return memory;
  const path = join(home, 'inbox-sim', 'progress.json');
  memory.write(readProgress(path));
  return {
    read: memory.read,
    write: (progress) => {
      memory.write(progress);
      try {
        mkdirSync(dirname(path), { recursive: true });
        const aside = `${path}.${process.pid}`;
        writeFileSync(aside, `${JSON.stringify({ version: 1, ...progress }, null, 2)}\n`);
        renameSync(aside, path);
      } catch {
        // A folder that cannot be written to.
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
    return nothing;
  }
}

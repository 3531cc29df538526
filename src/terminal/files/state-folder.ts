import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { decodeText } from '../../common/base/encoding.ts';
import { isObject } from '../../common/base/is-object.ts';
import { commonMessages, fileErrorText } from '../../common/messages/common-messages.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { cliMessages } from '../messages/cli-messages.ts';

/**
 * Returns a path in inbox-sim's state directory (see the XDG Base Directory Specification), or null if there is none.
 */
export function statePath(
  { XDG_STATE_HOME, HOME, LOCALAPPDATA }: NodeJS.ProcessEnv,
  ...names: string[]
): string | null {
  const xdgDefault = HOME && join(HOME, '.local', 'state');
  const stateHome = XDG_STATE_HOME || xdgDefault || LOCALAPPDATA;
  return stateHome ? join(stateHome, 'inbox-sim', ...names) : null;
}

/** Holds the progress in each course, and the language that the user chose. */
export const progressFileName = 'progress.json';

export type StateData = Readonly<Record<string, unknown>>;

export interface StoredState {
  /** Empty if the file is missing, empty or unreadable. */
  readonly data: StateData;
  /** Why the file cannot be read, and what the user can do. Such a file must not be replaced or removed. */
  readonly failure: string | null;
}

/** Reads a file from {@link statePath}. `isValid` checks the keys that this release knows. */
export function readState(path: string | null, isValid: (data: StateData) => boolean): StoredState {
  const missing = { data: {}, failure: null };
  if (path === null) return missing;
  const texts = cliMessages().unreadableState;
  const unreadable = (cause: string, advice = texts.repair) => ({
    data: {},
    failure: `${commonMessages().cannotRead(escapeControlChars(path), cause)}. ${advice}`,
  });
  let data: unknown;
  try {
    const text = decodeText(readFileSync(path))?.trim();
    if (text === undefined) return unreadable(texts.encoding);
    if (text === '') return missing;
    data = JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError) return unreadable(texts.syntax);
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return missing;
    return unreadable(fileErrorText(error), code === 'EACCES' || code === 'EPERM' ? texts.allow : texts.repair);
  }
  if (!isObject(data)) return unreadable(texts.structure);
  const { version = 1 } = data;
  if (typeof version === 'number' && version > 1) return unreadable(texts.newer, texts.upgrade);
  return version === 1 && isValid(data) ? { data, failure: null } : unreadable(texts.structure);
}

/**
 * Writes the file atomically.
 * @throws Node's error
 */
export function writeState(path: string, data: unknown): void {
  mkdirSync(dirname(path), { recursive: true });
  const tempPath = `${path}.${process.pid}`;
  try {
    writeFileSync(tempPath, `${JSON.stringify(data, null, 2)}\n`);
    renameSync(tempPath, path);
  } finally {
    rmSync(tempPath, { force: true });
  }
}

/** Calls `change` with a path from {@link statePath}. Returns why that failed, or null. */
export function tryStateChange(path: string | null, change: (path: string) => void): string | null {
  if (path === null) return cliMessages().noStateFolder;
  try {
    change(path);
    return null;
  } catch (error) {
    return commonMessages().cannotWrite(escapeControlChars(path), fileErrorText(error));
  }
}

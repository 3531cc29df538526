import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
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

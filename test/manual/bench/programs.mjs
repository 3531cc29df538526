// The shell commands of two correct own programs.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { temporaryFolder } from './checkouts.mjs';
import { pathOf } from './process.mjs';

const quoted = (word) => `'${word.replaceAll("'", "'\\''")}'`;

export const nodeCommand = [process.execPath, pathOf('../../support/programs/history.mjs')].map(quoted).join(' ');

/** Builds the Go example. Returns null if Go is not installed. */
export function goCommand() {
  const binary = join(temporaryFolder(), 'history');
  const cwd = pathOf('../../../examples/go');
  const { error, status, stderr } = spawnSync('go', ['build', '-o', binary, '.'], { cwd, encoding: 'utf8' });
  if (Object(error).code === 'ENOENT') return null;
  if (status !== 0) throw error ?? new Error(stderr);
  return quoted(binary);
}

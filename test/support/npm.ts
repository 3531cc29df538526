import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { type Ended, ended } from './cli.js';

/** The environment of a user's shell, without what npm, vitest and CI add. */
export const userEnv: NodeJS.ProcessEnv = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(?:VITEST.*|TEST|NODE_ENV|NODE_PATH|CI|INIT_CWD|npm_config_(?:local_prefix|user_agent))$/.test(name),
  ),
);

export function runInShell(command: string, cwd: string, env = userEnv, input = ''): Promise<Ended> {
  const child = spawn(command, { cwd, env, shell: true, timeout: 10 * 60_000 });
  child.stdin.on('error', () => {}).end(input);
  return ended(child);
}

/** Writes the package's tarball into `folder`, and returns its path and the names of its files. */
export async function pack(folder: string): Promise<{ tarball: string; files: string[] }> {
  const root = fileURLToPath(new URL('../..', import.meta.url));
  // The code is already built, and a rebuild would remove files that other tests are using.
  const { code, out, err } = await runInShell(`npm pack --ignore-scripts --json --pack-destination "${folder}"`, root);
  expect(code, err).toBe(0);
  const [{ filename, files }] = JSON.parse(out) as [{ filename: string; files: { path: string }[] }];
  return { tarball: join(folder, filename), files: files.map(({ path }) => path) };
}

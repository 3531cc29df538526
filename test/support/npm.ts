import { spawn } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { type CliResult, ended } from './cli.js';

/** The environment of a user's shell, without what npm, vitest and CI add. */
export const userEnv: NodeJS.ProcessEnv = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(?:VITEST.*|TEST|NODE_ENV|NODE_PATH|CI|INIT_CWD|npm_config_(?:local_prefix|user_agent))$/.test(name),
  ),
);

export function runInShell(command: string, cwd: string, env = userEnv, input = ''): Promise<CliResult> {
  const child = spawn(command, { cwd, env, shell: true, timeout: 10 * 60_000 });
  child.stdin.on('error', () => {}).end(input);
  return ended(child);
}

/** Writes the package's tarball into `folder`, and returns its path and the names of its files. */
export async function pack(folder: string): Promise<{ tarball: string; files: string[] }> {
  const root = fileURLToPath(new URL('../..', import.meta.url));
  // npm 10 runs `prepare` even with --ignore-scripts, and a rebuild would remove files that other tests are using. So pack
  // a copy without that script.
  const copy = join(folder, 'packed');
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  delete manifest.scripts.prepare;
  const listed = manifest.files.map((pattern: string) => pattern.split('/')[0]);
  for (const entry of readdirSync(root, { withFileTypes: true }))
    if (entry.isFile() || listed.includes(entry.name))
      await cp(join(root, entry.name), join(copy, entry.name), { recursive: true });
  writeFileSync(join(copy, 'package.json'), JSON.stringify(manifest));
  const { code, out, err } = await runInShell('npm pack --json --pack-destination ..', copy);
  expect(code, err).toBe(0);
  const { filename, files } = Object.values<{ filename: string; files: { path: string }[] }>(JSON.parse(out))[0]!;
  return { tarball: join(folder, filename), files: files.map(({ path }) => path) };
}

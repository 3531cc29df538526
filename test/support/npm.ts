import { exec } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from './pages.ts';

/** The environment of a user's shell, without what npm, vitest and CI add. */
export const userEnv: NodeJS.ProcessEnv = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) =>
      !/^(?:VITEST.*|TEST|NODE_ENV|NODE_PATH|CI|GITHUB_ACTIONS|INIT_CWD|npm_config_(?:local_prefix|user_agent))$/.test(
        name,
      ),
  ),
);

export const installFlags = '--no-audit --no-fund --prefer-offline';

export interface Tarball {
  readonly path: string;
  readonly files: readonly string[];
}

/** Returns the standard output of an npm command that must succeed. */
export async function runNpm(args: string, cwd: string): Promise<string> {
  const { stdout } = await promisify(exec)(`npm ${args}`, { cwd, env: userEnv, timeout: 10 * 60_000 });
  return stdout;
}

/** Writes the package's tarball into `folder`. */
export async function pack(folder: string): Promise<Tarball> {
  // A rebuild would remove files that tests are using.
  const report = JSON.parse(await runNpm(`pack --ignore-scripts --json --pack-destination "${folder}"`, root));
  const { filename, files } = Object.values<{ filename: string; files: { path: string }[] }>(report)[0]!;
  return { path: join(folder, filename), files: files.map(({ path }) => path) };
}

import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';

/**
 * Returns the path relative to `GITHUB_WORKSPACE`, or else to the Git root. A path outside both is returned unchanged.
 */
export function toRepositoryPath(file: string): string {
  if (!existsSync(dirname(file))) return file;
  const folder = realpathSync(dirname(file));
  for (const root of [process.env.GITHUB_WORKSPACE, findGitRoot(folder)]) {
    if (!root || !existsSync(root)) continue;
    const path = relative(realpathSync(root), join(folder, basename(file))).replaceAll(sep, '/');
    if (!isAbsolute(path) && !path.startsWith('../')) return path;
  }
  return file;
}

function findGitRoot(folder: string): string | null {
  if (existsSync(join(folder, '.git'))) return folder;
  return dirname(folder) === folder ? null : findGitRoot(dirname(folder));
}

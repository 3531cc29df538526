import { realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import { escapeControlChars } from '../text/visible.ts';
import { isInside } from './isolation/file-plan.ts';

const maxShownPaths = 5;

/** Lists real paths as the user would type them: relative to the working folder, or to `~`. */
export function formatPaths(paths: readonly string[]): string {
  const shown = paths.slice(0, maxShownPaths).map((path) => escapeControlChars(shortenPath(path)));
  const hiddenCount = paths.length - shown.length;
  return [...shown, ...(hiddenCount > 0 ? [`… (+${hiddenCount})`] : [])].join(', ');
}

function shortenPath(path: string): string {
  const cwd = process.cwd();
  if (path !== cwd && cwd !== '/' && isInside(path, cwd)) return relative(cwd, path);
  const home = findRealHome();
  return home && home !== '/' && isInside(path, home) ? join('~', relative(home, path)) : path;
}

function findRealHome(): string | null {
  try {
    return realpathSync(process.env.HOME || '/');
  } catch {
    return null;
  }
}

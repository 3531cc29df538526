import type { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { listFolder, pathExists } from './legacy-names.js';
import { comparePaths } from './path-order.js';

/** Expands a path argument on Windows, where the shell does not. */
export function expandWindowsWildcards(path: string): string[] {
  return process.platform === 'win32' ? expandWildcards(path) : [path];
}

/** Expands a pattern into files and folders. As in a POSIX shell, a pattern without matches stays as it is. */
export function expandWildcards(path: string): string[] {
  if (pathExists(path)) return [path];
  const parts = path.split(/[/\\]/);
  // An existing folder is taken literally, even if it looks like a pattern, as "Program Files (x86)" does.
  const firstPatternIndex = parts.findIndex(
    (part, index) => part !== '' && isDynamicPattern(part) && !pathExists(parts.slice(0, index + 1).join('/')),
  );
  if (firstPatternIndex < 0) return [path];
  const cwd = firstPatternIndex === 0 ? '.' : `${parts.slice(0, firstPatternIndex).join('/')}/`;
  const matches = globSync(parts.slice(firstPatternIndex).join('/'), {
    cwd,
    // tinyglobby calls only the overload that returns entries.
    fs: { readdirSync: listFolder as unknown as typeof readdirSync },
    ignore: ['**/node_modules/**', '**/__snapshots__/**'],
    expandDirectories: false,
    onlyFiles: false,
    caseSensitiveMatch: false,
  });
  return matches.length > 0 ? matches.sort(comparePaths).map((name) => join(cwd, name)) : [path];
}

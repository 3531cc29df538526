import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { checkNameEncoding } from './file-names.ts';
import { comparePaths } from './path-order.ts';

/** Expands a path argument on Windows, where the shell does not. */
export function expandWindowsWildcards(path: string): string[] {
  return process.platform === 'win32' ? expandWildcards(path) : [path];
}

/**
 * Expands a pattern into files and folders. As in a POSIX shell, a pattern without matches stays as it is.
 * @throws UsageError if it reaches a name that is not in UTF-8.
 */
export function expandWildcards(path: string): string[] {
  if (existsSync(path)) return [path];
  const parts = path.split(/[/\\]/);
  // An existing folder is taken literally, even if it looks like a pattern, as "Program Files (x86)" does.
  const firstPatternIndex = parts.findIndex(
    (part, index) => part !== '' && isDynamicPattern(part) && !existsSync(parts.slice(0, index + 1).join('/')),
  );
  if (firstPatternIndex < 0) return [path];
  const cwd = firstPatternIndex === 0 ? '.' : `${parts.slice(0, firstPatternIndex).join('/')}/`;
  // tinyglobby ignores a folder that it cannot open.
  const visitedFolders: string[] = [];
  const listFolder = (folder: string) => {
    visitedFolders.push(join(cwd, relative(cwd, folder)));
    return readdirSync(folder, { withFileTypes: true });
  };
  const matches = globSync(parts.slice(firstPatternIndex).join('/'), {
    cwd,
    // tinyglobby calls only the overload that returns entries.
    fs: { readdirSync: listFolder as unknown as typeof readdirSync },
    ignore: ['**/node_modules/**', '**/__snapshots__/**'],
    expandDirectories: false,
    onlyFiles: false,
    caseSensitiveMatch: false,
  });
  const paths = matches.sort(comparePaths).map((name) => join(cwd, name));
  for (const found of [...paths, ...visitedFolders]) checkNameEncoding(found);
  return paths.length > 0 ? paths : [path];
}

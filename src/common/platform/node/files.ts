import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { assertDefined } from '../../base/assert.ts';
import type { Files } from '../platform.ts';

// This module is at different depths in the bundle and in the sources.
const packageRoot = assertDefined(findUp('package.json', dirname(fileURLToPath(import.meta.url))), 'package root');

export const nodeFiles: Files = {
  packagePath: (name) => resolve(packageRoot, name),
  urlToPath: (url) => fileURLToPath(url),
  resolveBeside: (file, name) => {
    if (file === '' || isAbsolute(name)) return null;
    const folder = realpathSync(dirname(file));
    const path = resolve(folder, name);
    const project = findUp('.git', folder) ?? findUp('package.json', folder) ?? folder;
    if (isOutside(project, path)) return null;
    const target = existsSync(path) ? realpathSync(path) : path;
    return isOutside(project, target) ? null : target;
  },
  resolve: (folder, name) => {
    const path = resolve(folder, name);
    return existsSync(path) ? realpathSync(path) : path;
  },
  list: (path) => readdirSync(path),
  exists: (path) => existsSync(path),
  stat: (path) => {
    const stats = statSync(path);
    let kind: 'file' | 'folder' | 'other' = 'other';
    if (stats.isFile()) kind = 'file';
    else if (stats.isDirectory()) kind = 'folder';
    return { kind, bytes: stats.size };
  },
  read: (path) => readFileSync(path),
};

/** The nearest of `folder` and its parents that contains `name`. In a worktree or a submodule, `.git` is a file. */
export function findUp(name: string, folder: string): string | null {
  if (existsSync(resolve(folder, name))) return folder;
  return dirname(folder) === folder ? null : findUp(name, dirname(folder));
}

function isOutside(folder: string, path: string): boolean {
  const fromFolder = relative(folder, path);
  return fromFolder === '..' || /^\.\.[/\\]/.test(fromFolder) || isAbsolute(fromFolder);
}

import { realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { cliMessages, fileErrorText } from '../../app/cli-messages.js';
import { courseMessages } from '../../app/course-messages.js';
import { UsageError } from '../../app/errors.js';
import { escapeControlChars } from '../../common/text/visible.js';
import { courseLimits } from '../../simulator/course/limits.js';
import { listFolder, restoreArgument, toSystemPath } from './legacy-names.js';
import { comparePaths } from './path-order.js';

/**
 * Lists files recursively, sorted and without duplicates. Learning platforms export one folder per student.
 * @throws UsageError
 */
export function listSubmittedFiles(paths: readonly string[]): string[] {
  const pathsByRealPath = new Map<string, string>();
  let visitedCount = 0;
  const add = (path: string, isFolder: boolean, realPath: string) => {
    visitedCount++;
    if (visitedCount > courseLimits.resultsFiles)
      throw new UsageError(courseMessages().results.tooManyFiles(courseLimits.resultsFiles));
    if (!isFolder) {
      if (!pathsByRealPath.has(realPath)) pathsByRealPath.set(realPath, path);
      return;
    }
    const entries = listFolder(path).sort((one, other) => comparePaths(one.name, other.name));
    for (const entry of entries)
      if (!entry.name.startsWith('.') && entry.name !== 'node_modules')
        add(join(path, entry.name), entry.isDirectory(), join(realPath, entry.nameBytes.toString('latin1')));
  };
  for (const path of new Set(paths.flatMap(restoreArgument))) {
    try {
      add(path, statSync(toSystemPath(path)).isDirectory(), realPathKey(path));
    } catch (error) {
      if (error instanceof UsageError) throw error;
      const failedPath = (error as NodeJS.ErrnoException).path ?? path;
      throw new UsageError(cliMessages().cannotRead(escapeControlChars(failedPath), fileErrorText(error)));
    }
  }
  return [...pathsByRealPath.values()];
}

/** Identifies a file or a folder by the bytes of its real path, which need not be UTF-8. */
export function realPathKey(path: string): string {
  return realpathSync.native(toSystemPath(path), 'latin1');
}

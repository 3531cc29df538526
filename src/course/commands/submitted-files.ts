import { readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { checkNameEncoding } from '../../cli/files/file-names.ts';
import { comparePaths } from '../../cli/files/path-order.ts';
import { commonMessages, fileErrorText } from '../../common/messages/common-messages.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { courseLimits } from '../limits.ts';
import { courseMessages } from '../messages/course-messages.ts';

/**
 * Lists files recursively, sorted and without duplicates. Learning platforms export one folder per student.
 * @throws UsageError
 */
export function listSubmittedFiles(paths: readonly string[]): string[] {
  const pathsByRealPath = new Map<string, string>();
  let visitedCount = 0;
  const add = (path: string, isFolder: boolean, realPath: string) => {
    checkNameEncoding(path);
    visitedCount++;
    if (visitedCount > courseLimits.resultsFiles)
      throw new UsageError(courseMessages().results.tooManyFiles(courseLimits.resultsFiles));
    if (!isFolder) {
      if (!pathsByRealPath.has(realPath)) pathsByRealPath.set(realPath, path);
      return;
    }
    const entries = readdirSync(path, { withFileTypes: true }).sort((one, other) => comparePaths(one.name, other.name));
    for (const entry of entries)
      if (!entry.name.startsWith('.') && entry.name !== 'node_modules')
        add(join(path, entry.name), entry.isDirectory(), join(realPath, entry.name));
  };
  for (const path of new Set(paths)) {
    checkNameEncoding(path);
    try {
      add(path, statSync(path).isDirectory(), realpathSync.native(path));
    } catch (error) {
      if (error instanceof UsageError) throw error;
      const failedPath = (error as NodeJS.ErrnoException).path ?? path;
      throw new UsageError(commonMessages().cannotRead(escapeControlChars(failedPath), fileErrorText(error)));
    }
  }
  return [...pathsByRealPath.values()];
}

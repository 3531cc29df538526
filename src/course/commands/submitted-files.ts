import { readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { commonMessages, fileErrorText } from '../../common/messages/common-messages.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { checkNameEncoding } from '../../terminal/files/file-names.ts';
import { comparePaths } from '../../terminal/files/path-order.ts';
import { courseLimits } from '../limits.ts';
import { courseMessages } from '../messages/course-messages.ts';

export interface SubmittedFiles {
  readonly files: readonly string[];
  readonly emptyFolders: readonly string[];
}

/**
 * Lists files recursively, sorted and without duplicates. Learning platforms export one folder per student. A link is
 * not a duplicate of its target, because a student could then take the place of someone else's file.
 * @throws UsageError
 */
export function listSubmittedFiles(paths: readonly string[]): SubmittedFiles {
  const filesByFullPath = new Map<string, string>();
  const emptyFolders: string[] = [];
  let visitedCount = 0;
  const add = (path: string, isFolder: boolean) => {
    checkNameEncoding(path);
    visitedCount++;
    if (visitedCount > courseLimits.resultsFiles) {
      const folder = escapeControlChars(dirname(path));
      throw new UsageError(courseMessages().results.tooManyFiles(courseLimits.resultsFiles, folder));
    }
    if (!isFolder) {
      filesByFullPath.getOrInsert(resolve(path), path);
      return;
    }
    const entries = readdirSync(path, { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
      .sort((one, other) => comparePaths(one.name, other.name));
    if (entries.length === 0) emptyFolders.push(path);
    for (const entry of entries) add(join(path, entry.name), entry.isDirectory());
  };
  for (const path of new Set(paths)) {
    checkNameEncoding(path);
    try {
      add(path, statSync(path).isDirectory());
    } catch (error) {
      if (error instanceof UsageError) throw error;
      const failedPath = (error as NodeJS.ErrnoException).path ?? path;
      throw new UsageError(commonMessages().cannotRead(escapeControlChars(failedPath), fileErrorText(error)));
    }
  }
  return { files: [...filesByFullPath.values()], emptyFolders };
}

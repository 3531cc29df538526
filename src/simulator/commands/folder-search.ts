import { readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { commonMessages, fileErrorText } from '../../common/messages/common-messages.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';

export interface FolderEntry {
  readonly path: string;
  readonly name: string;
  readonly isFolder: boolean;
}

/**
 * Lists the files and folders below `root`, in path order, without hidden names and `node_modules`. It follows symbolic
 * links, and enters each folder once. A broken link is listed as a file.
 * @throws UsageError if a folder cannot be read.
 */
export function listRecursively(root: string, entered = new Set<string>()): FolderEntry[] {
  return readNewFolder(root, entered).flatMap((entry) =>
    entry.isFolder ? [entry, ...listRecursively(entry.path, entered)] : entry,
  );
}

function readNewFolder(folder: string, entered: Set<string>): FolderEntry[] {
  try {
    const realPath = realpathSync(folder);
    if (entered.has(realPath)) return [];
    entered.add(realPath);
    return readdirSync(folder, { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
      .filter((entry) => entry.isFile() || entry.isDirectory() || entry.isSymbolicLink())
      .sort((first, second) => (first.name < second.name ? -1 : 1))
      .map((entry) => {
        const path = join(folder, entry.name);
        return { path, name: entry.name, isFolder: entry.isSymbolicLink() ? isFolder(path) : entry.isDirectory() };
      });
  } catch (error) {
    throw new UsageError(commonMessages().cannotRead(escapeControlChars(folder), fileErrorText(error)));
  }
}

/** False for a missing path and for a broken link. */
export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

import { closeSync, lstatSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { withWriteError } from '../../terminal/output.ts';

export interface NewFile {
  readonly path: string;
  readonly content: string | Uint8Array;
}

/**
 * Creates all files with their folders, or none. Never replaces a file. Returns a function that removes them again.
 * @throws UsageError
 */
export function createFiles(files: readonly NewFile[]): () => void {
  const createdPaths: string[] = [];
  const remove = () => {
    for (const path of createdPaths) rmSync(path, { recursive: true, force: true });
  };
  const createFolder = (folder: string) => {
    if (pathExists(folder)) return;
    createFolder(dirname(folder));
    mkdirSync(folder);
    createdPaths.push(folder);
  };
  try {
    for (const { path, content } of files) {
      withWriteError(path, () => {
        createFolder(dirname(path));
        // On a full disk, the file is created and only the write fails.
        const descriptor = openSync(path, 'wx');
        createdPaths.push(path);
        try {
          writeFileSync(descriptor, content);
        } finally {
          closeSync(descriptor);
        }
      });
    }
  } catch (error) {
    remove();
    throw error;
  }
  return remove;
}

/** Whether the path exists, even as a dangling symbolic link. */
export function pathExists(path: string): boolean {
  return withWriteError(path, () => lstatSync(path, { throwIfNoEntry: false }) !== undefined);
}

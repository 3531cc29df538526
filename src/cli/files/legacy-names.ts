// A ZIP from Russian Windows leaves file names in CP866. Node decodes every name as UTF-8, and then can neither open such
// files nor tell them apart. These functions give them readable paths, and map those paths back to their bytes.

import { isUtf8 } from 'node:buffer';
import { type Dirent, existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, parse, sep } from 'node:path';

type FolderEntry = Omit<Dirent, 'name'> & { readonly name: string; readonly nameBytes: Buffer };

/** Lists a folder under unique, readable names. Open an entry through {@link toSystemPath}. */
export function listFolder(path: string): FolderEntry[] {
  const entries = readdirSync(toSystemPath(path), { withFileTypes: true, encoding: 'buffer' });
  const takenNames = new Set(entries.map(({ name }) => name.toString()));
  return entries.map((entry) => {
    const nameBytes = entry.name;
    const name = isUtf8(nameBytes) ? nameBytes.toString() : decodeUniquely(nameBytes, takenNames);
    takenNames.add(name);
    return Object.assign(entry, { name, nameBytes });
  });
}

function decodeUniquely(nameBytes: Buffer, takenNames: ReadonlySet<string>): string {
  const { name, ext } = parse(new TextDecoder('ibm866').decode(nameBytes));
  let stem = name;
  while (takenNames.has(stem + ext)) stem += ' (CP866)';
  return stem + ext;
}

/** Converts a readable path for `node:fs`. The path of a missing file stays as it is. */
export function toSystemPath(path: string): string | Buffer {
  const folder = dirname(path);
  if (!/\P{ASCII}/u.test(path) || folder === path || existsSync(path)) return path;
  const entry = listIfReadable(folder).find(({ name }) => name === basename(path));
  return entry ? Buffer.concat([Buffer.from(toSystemPath(folder)), Buffer.from(sep), entry.nameBytes]) : path;
}

export function pathExists(path: string): boolean {
  return existsSync(toSystemPath(path));
}

export function isFolder(path: string): boolean {
  return pathExists(path) && statSync(toSystemPath(path)).isDirectory();
}

/**
 * Returns the readable paths that a command line argument may stand for. Node replaces its invalid bytes with U+FFFD, so
 * several files can match. An argument without matches stays as it is.
 */
export function restoreArgument(path: string): string[] {
  if (!path.includes('\ufffd') || dirname(path) === path) return [path];
  const matches = restoreArgument(dirname(path)).flatMap((folder) =>
    listIfReadable(folder)
      .filter(({ nameBytes }) => nameBytes.toString() === basename(path))
      .map(({ name }) => join(folder, name)),
  );
  return matches.length > 0 ? matches : [path];
}

function listIfReadable(path: string): FolderEntry[] {
  try {
    return listFolder(path);
  } catch {
    return [];
  }
}

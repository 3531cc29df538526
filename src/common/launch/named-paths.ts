import { statSync } from 'node:fs';
import { resolve } from 'node:path';

/** Matches a quoted string, which may be a path with spaces or a nested shell command. */
const quotedString = /(?<=")[^"]+(?=")|(?<=')[^']+(?=')/g;
const unquotedWord = /[^\s"'`;&|()<>=,]+/g;

/**
 * Returns the possible working directories of a shell command, and the files that it mentions. Any word that is an
 * existing path counts, so forms such as `cd api` or `make -C api` need no special handling.
 */
export function findNamedPaths(command: string, cwd: string, expandWord = (word: string) => word) {
  const folders = new Set([cwd]);
  const files = new Set<string>();
  for (const word of [...(command.match(unquotedWord) ?? []), ...(command.match(quotedString) ?? [])]) {
    for (const path of [...folders].map((base) => resolve(base, expandWord(word)))) {
      if (pathKind(path) === 'folder' && path !== '/') folders.add(path);
      if (pathKind(path) === 'file') files.add(path);
    }
  }
  return { folders: [...folders], files: [...files] };
}

export function pathKind(path: string): 'folder' | 'file' | null {
  try {
    return statSync(path).isDirectory() ? 'folder' : 'file';
  } catch {
    return null;
  }
}

// Compares what the commands in a namespace see with the real files. It reads the namespace through `/proc`.

import { type BigIntStats, copyFileSync, lstatSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Overlays } from './overlays.ts';

interface FileChange {
  readonly path: string;
  /** Null if the file was deleted. */
  readonly stats: BigIntStats | null;
}

const pythonCache = '__pycache__';

/**
 * The errors that an overlay causes, as runtimes and C libraries print them. It cannot rename a folder that already
 * existed, take a file from another mount, replace a kept path, or change a file whose owner or group is not the user's.
 */
const overlayErrorPattern = new RegExp(
  [
    String.raw`\bEXDEV\b|cross-device link|ссылка между устройствами`,
    'EOVERFLOW|value too large for (?:defined )?data type|слишком велико для такого типа данных',
    'resource busy|ресурс занято',
  ].join('|'),
  'i',
);

/** The protected files, with the changes that the commands made to them. */
export class FileView {
  readonly #root: string;
  readonly #overlays: Overlays;

  constructor(holderPid: number, overlays: Overlays) {
    this.#root = `/proc/${holderPid}/root`;
    this.#overlays = overlays;
  }

  /** The folders that should be protected, but are not. */
  get unprotected(): readonly string[] {
    return this.#overlays.unprotected;
  }

  /** Whether a line of a command's output reports an error that the protection may have caused. */
  showsOverlayError(line: string): boolean {
    return this.#overlays.mounted.length > 0 && overlayErrorPattern.test(line);
  }

  /** Returns a text that changes whenever a protected file does. */
  fingerprint(): string {
    const describe = ({ path, stats }: FileChange) =>
      stats?.isDirectory() ? path : [path, stats?.ino, stats?.size, stats?.ctimeNs].join(' ');
    return this.#listOwnChanges().map(describe).join('\0');
  }

  /** Returns the files that were created, changed or deleted. A new or deleted folder stands for all that is in it. */
  listChangedPaths(): string[] {
    const paths = new Set(this.#listOwnChanges().map(({ path }) => path));
    return [...paths].filter((path) => !paths.has(dirname(path))).sort();
  }

  /** Copies Python's bytecode to the real files, so that it is compiled once. Python itself checks whether it is stale. */
  savePythonCaches(): void {
    for (const { path, stats } of this.#listChanges()) {
      const cache = dirname(path);
      if (!stats?.isFile() || basename(cache) !== pythonCache || !path.endsWith('.pyc')) continue;
      try {
        if (!tryStat(cache)) mkdirSync(cache);
        // Another instance may be reading the cache.
        const partialCopy = `${path}.${process.pid}`;
        copyFileSync(this.#root + path, partialCopy);
        renameSync(partialCopy, path);
      } catch {
        // The source's folder is read-only, or exists only in this view.
      }
    }
  }

  #listOwnChanges(): FileChange[] {
    return this.#listChanges().filter(({ path }) => !path.split('/').includes(pythonCache));
  }

  #listChanges(): FileChange[] {
    return this.#overlays.mounted.flatMap(({ folder, changes }) => this.#compare(folder, this.#root + changes));
  }

  /** The upper layer has only the folders in which something changed, so the other folders are never read. */
  #compare(folder: string, upperFolder: string): FileChange[] {
    const visibleNames = new Set(listNames(this.#root + folder));
    const deleted = listNames(folder)
      .filter((name) => !visibleNames.has(name))
      .map((name) => ({ path: join(folder, name), stats: null }));
    const written = listNames(upperFolder).flatMap((name) => {
      const path = join(folder, name);
      const upperPath = join(upperFolder, name);
      const stats = visibleNames.has(name) ? tryStat(upperPath) : null;
      if (!stats) return [];
      const change = isSameFile(stats, tryStat(path)) ? [] : [{ path, stats }];
      return stats.isDirectory() ? [...change, ...this.#compare(path, upperPath)] : change;
    });
    return [...deleted, ...written];
  }
}

/** Opening a file for writing copies it to the upper layer, even if nothing is written. */
function isSameFile(copy: BigIntStats, real: BigIntStats | null): boolean {
  if (copy.isDirectory()) return real?.isDirectory() ?? false;
  return copy.mode === real?.mode && copy.size === real.size && copy.mtimeNs === real.mtimeNs;
}

function tryStat(path: string): BigIntStats | null {
  try {
    return lstatSync(path, { bigint: true });
  } catch {
    return null;
  }
}

function listNames(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

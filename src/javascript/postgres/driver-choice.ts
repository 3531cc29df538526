// Chooses the copy of node-postgres for a program's pool. It must be the program's own: `instanceof pg.Pool`,
// `instanceof pg.DatabaseError` and `pg.types` work only within one copy. A copy is named by the path of its main file.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type pg from 'pg';

export type Driver = typeof pg;

const requireHere = createRequire(import.meta.url);
const fallbackCopy = requireHere.resolve('pg');
export const mainFile = /[\\/]node_modules[\\/]pg[\\/]lib[\\/]index\.js$/;
/** npm nests a copy in the one library that needs it. The store of pnpm has a name with a leading dot. */
const nestedCopy = /node_modules[\\/][^.].*[\\/]node_modules[\\/]/;

export function loadDriver(copy: string): Driver {
  return requireHere(copy);
}

/** Node also lists a CommonJS package here if an ES module has imported it. */
export function listLoadedCopies(): string[] {
  return Object.keys(requireHere.cache).filter((file) => mainFile.test(file));
}

export function readVersion(copy: string): string {
  return requireHere(join(copy, '../../package.json')).version;
}

function resolveCopy(file: string): string | null {
  try {
    return createRequire(file).resolve('pg');
  } catch {
    return null;
  }
}

/** Whether the package of a file or a folder depends on `pg`. */
function declaresDriver(path: string): boolean {
  const folder = dirname(path);
  try {
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8').trim());
    return 'pg' in { ...manifest.dependencies, ...manifest.devDependencies };
  } catch {
    return folder !== path && declaresDriver(folder);
  }
}

/** The copy that a file's code uses. A package manager may put ours within reach of a file that never imports it. */
export function findOwnCopy(file: string): string | null {
  const copy = resolveCopy(file);
  if (copy === fallbackCopy) return declaresDriver(file) ? copy : null;
  return copy !== null && listLoadedCopies().includes(copy) ? copy : null;
}

/** Returns the copy for a function that `file` defines, or several copies if it could be any of them. */
export function chooseCopies(file: string | null): [string, ...string[]] {
  const ownCopy = file === null ? null : findOwnCopy(file);
  if (ownCopy) return [ownCopy];
  // The function may only wrap the code of another package, as a test in a monorepo does.
  const nearest = file === null ? null : resolveCopy(file);
  const [first, ...others] = listLoadedCopies().filter(
    (copy) => copy !== fallbackCopy && !(nearest && nestedCopy.test(copy)),
  );
  return [first ?? nearest ?? fallbackCopy, ...others];
}

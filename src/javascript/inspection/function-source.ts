import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AnyFunction } from '../sandbox/patches.ts';
import { Inspector } from './inspector.ts';

/** Returns the absolute path of the file that defines a function, or null if it has none. */
export function locateFunction(target: unknown): string | null {
  const inspector = new Inspector();
  try {
    const url = inspector.findDefinition(target as AnyFunction)?.script.url ?? '';
    if (url.startsWith('file:')) return fileURLToPath(url);
    return isAbsolute(url) ? url : null;
  } finally {
    inspector.close();
  }
}

import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from './inspector.js';

/** By script id. Listing the scripts is slow. */
const scriptUrls = new Map<string, string>();

/** Returns the absolute path of the file that defines a function, or null if it has none. */
export function locateFunction(target: unknown): string | null {
  const url = inspect((inspector) => {
    const handle = inspector.describe(target);
    const unbound = inspector.readSlot(handle, '[[TargetFunction]]') ?? handle;
    const id: string | undefined = inspector.readSlot(unbound, '[[FunctionLocation]]')?.value?.scriptId;
    if (id === undefined) return '';
    if (!scriptUrls.has(id)) for (const script of inspector.listScripts()) scriptUrls.set(script.scriptId, script.url);
    return scriptUrls.get(id) ?? '';
  });
  if (url.startsWith('file:')) return fileURLToPath(url);
  return isAbsolute(url) ? url : null;
}

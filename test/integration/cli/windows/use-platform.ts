import { onTestFinished } from 'vitest';

/** Sets `process.platform` until the test ends. `node:path` and the file system remain those of this machine. */
export function usePlatform(value: NodeJS.Platform): void {
  const original = process.platform;
  Object.defineProperty(process, 'platform', { value });
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: original }));
}

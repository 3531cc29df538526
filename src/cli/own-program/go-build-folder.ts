import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';

/** `go run` deletes its build folder when it ends, but not after SIGKILL. So it builds in one that we delete. */
export function goBuildFolder(command: string, env: NodeJS.ProcessEnv): string | null {
  return /\bgo\s+run\b/.test(command) ? mkdtempSync(resolve(env.GOTMPDIR || tmpdir(), 'inbox-sim-go-')) : null;
}

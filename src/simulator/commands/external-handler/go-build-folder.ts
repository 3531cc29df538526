import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';

/** Creates a build folder for `go run` that we delete ourselves, because Go cannot clean up after SIGKILL. */
export function goBuildFolder(command: string, env: NodeJS.ProcessEnv): string | null {
  return /\bgo\s+run\b/.test(command) ? mkdtempSync(resolve(env.GOTMPDIR || tmpdir(), 'inbox-sim-go-')) : null;
}

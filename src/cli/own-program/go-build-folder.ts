import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** `go run` deletes its build folder when it ends, but not after SIGKILL. So it builds in one that we delete. */
export function goBuildFolder(command: string, env: NodeJS.ProcessEnv): { env: NodeJS.ProcessEnv; remove(): void } {
  if (!/\bgo\s+run\b/.test(command)) return { env, remove: () => {} };
  const folder = mkdtempSync(join(env.GOTMPDIR || tmpdir(), 'inbox-sim-go-'));
  const remove = () => {
    try {
      rmSync(folder, { recursive: true, force: true, maxRetries: 2 });
    } catch {
      // A leftover folder must not fail the run.
    }
  };
  return { env: { ...env, GOTMPDIR: folder }, remove };
}

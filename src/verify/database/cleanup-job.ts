// Drops what an unfinished run left on the user's server. This code runs inside the process reaper.

import { existsSync } from 'node:fs';
import { awaitWithin } from '../../common/api/time-limit.ts';
import { type ReaperJob, secretVariable } from '../../common/processes/process-reaper.ts';
import { dropRun } from './databases.ts';

export interface CleanupPlan {
  /** The name from `createRunName()`, which identifies the run's databases and roles. */
  readonly run: string;
  /** The URL may name certificate files relative to this folder. */
  readonly cwd: string;
}

const cleanupMilliseconds = 120_000;

export function createJob({ run, cwd }: CleanupPlan): ReaperJob {
  return {
    start: async () => null,
    async stop() {
      if (existsSync(cwd)) process.chdir(cwd);
      // If this fails too, the next run on that server drops the leftovers.
      await awaitWithin(dropRun(process.env[secretVariable] ?? '', run), cleanupMilliseconds).catch(() => {});
    },
  };
}

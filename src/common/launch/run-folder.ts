import { randomBytes } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { ProcessReaper } from '../processes/process-reaper.ts';

/** The temporary folder of one command of inbox-sim, and the process reaper that deletes it. */
export interface RunFolder {
  readonly folder: string;
  readonly reaper: ProcessReaper;
}

/** @throws the error of `mkdir`, whose `path` is the folder. */
export function openRunFolder(): RunFolder {
  const folder = resolve(tmpdir(), `inbox-sim-run-${randomBytes(4).toString('hex')}`);
  mkdirSync(folder, { mode: 0o700 });
  return { folder, reaper: new ProcessReaper({ folder }) };
}

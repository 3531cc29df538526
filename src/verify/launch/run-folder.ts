import { randomBytes } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { ProcessReaper } from '../../common/processes/process-reaper.ts';
import { CannotVerify } from '../model/setup-error.ts';

/**
 * Creates a temporary folder and the process reaper that deletes it.
 * @throws CannotVerify if the folder cannot be created.
 */
export function openRunFolder(): { readonly folder: string; readonly reaper: ProcessReaper } {
  const folder = resolve(tmpdir(), `inbox-sim-run-${randomBytes(4).toString('hex')}`);
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    throw new CannotVerify({ kind: 'setup-failed', step: `mkdir ${folder}`, detail: (error as Error).message });
  }
  return { folder, reaper: new ProcessReaper({ folder }) };
}

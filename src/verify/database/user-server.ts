import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ProcessReaper } from '../../common/processes/process-reaper.ts';
import type { CleanupPlan } from './cleanup-job.ts';
import { createRunName, type Databases, openDatabases } from './databases.ts';

/**
 * Opens the databases on the user's server. If this process ends without closing them, the process reaper drops them
 * and their roles.
 * @throws ServerUnavailable
 */
export async function openOnUserServer(url: string): Promise<Databases> {
  const plan: CleanupPlan = { run: createRunName(), cwd: process.cwd() };
  const job = { module: new URL('./cleanup-job.ts', import.meta.url).href, argument: plan };
  const reaper = new ProcessReaper({ ...createFolder(), job }, url);
  void reaper.jobReport();
  try {
    const databases = await openDatabases(url, { run: plan.run });
    return { ...databases, close: () => databases.close().finally(() => reaper.cancel()) };
  } catch (error) {
    await reaper.cancel();
    throw error;
  }
}

/** Without a folder, the cleanup still happens, but `process.exit()` does not wait for it. */
function createFolder(): { readonly folder?: string } {
  try {
    return { folder: mkdtempSync(join(resolve(tmpdir()), 'inbox-sim-cleanup-')) };
  } catch {
    return {};
  }
}

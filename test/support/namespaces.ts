import { spawnSync } from 'node:child_process';
import type { TestContext } from 'vitest';

/** Docker and Ubuntu 24.04 restrict user namespaces by default. `.ci/run` counts the skipped test as failed. */
export function skipWithoutNamespaces({ skip }: TestContext): void {
  const args = ['--user', '--map-root-user', '--net', '--mount', 'true'];
  const { status, error, stderr } = spawnSync('unshare', args, { encoding: 'utf8', timeout: 30_000 });
  if (status !== 0) skip(`needs Linux user namespaces: ${error?.message ?? stderr.trim()}`);
}

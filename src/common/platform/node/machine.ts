// The cores and the memory that this process may use, also in a container.

import { readFileSync } from 'node:fs';
import { availableParallelism, freemem, totalmem } from 'node:os';
import { posix } from 'node:path';

const usableShareOfMemoryLimit = 0.75;
const controlGroups = '/sys/fs/cgroup';

/** macOS and containers count reclaimable cache as used memory, so a fixed share is assumed to be free there. */
export function readFreeBytes(): number {
  const free = Math.max(freemem(), process.platform === 'darwin' ? totalmem() / 4 : 0);
  return Math.min(free, usableShareOfMemoryLimit * (process.constrainedMemory() || Number.POSITIVE_INFINITY));
}

/** The memory that this process and its children may hold together, if they hold `usedBytes` now. */
export function readUsableBytes(usedBytes: number): number {
  const containerBytes = process.constrainedMemory() || Number.POSITIVE_INFINITY;
  return Math.min(usedBytes + readFreeBytes(), usableShareOfMemoryLimit * containerBytes);
}

/** Node 20 counts all cores of the host, even if a container may use only some of their time. */
export function countUsableCores(read = readIfPresent, cores = availableParallelism()): number {
  const [, ownGroup = '/'] = /^0::(.*)$/m.exec(read('/proc/self/cgroup')) ?? [];
  const folders = ownGroup.split('/').map((_, index, names) => posix.join(controlGroups, ...names.slice(0, index + 1)));
  const quotas = [
    ...folders.map((folder) => read(`${folder}/cpu.max`).split(' ')),
    // Version 1 of the control groups has two files.
    [read(`${controlGroups}/cpu/cpu.cfs_quota_us`), read(`${controlGroups}/cpu/cpu.cfs_period_us`)],
  ];
  const limits = quotas.map(([quota, period]) => Number(quota) / Number(period)).filter((share) => share > 0);
  return Math.max(1, Math.floor(Math.min(cores, ...limits)));
}

function readIfPresent(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

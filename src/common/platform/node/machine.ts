// The memory that this process may use, also in a container.

import { readFileSync } from 'node:fs';
import { freemem, totalmem } from 'node:os';
import { posix } from 'node:path';

const usableShareOfMemoryLimit = 0.75;
const controlGroups = '/sys/fs/cgroup';

type ReadFile = (path: string) => string;

/** macOS and containers count reclaimable cache as used memory, so a fixed share is assumed to be free there. */
export function readFreeBytes(): number {
  const free = Math.max(freemem(), process.platform === 'darwin' ? totalmem() / 4 : 0);
  return Math.min(free, usableShareOfMemoryLimit * readMemoryLimit());
}

/** The memory that this process and its children may hold together, if they hold `usedBytes` now. */
export function readUsableBytes(usedBytes: number): number {
  return Math.min(usedBytes + readFreeBytes(), usableShareOfMemoryLimit * readMemoryLimit());
}

/** The hard limit. `process.constrainedMemory()` also counts a soft one, and ignores the parent groups. */
export function readMemoryLimit(read: ReadFile = readIfPresent): number {
  const files = [
    ...listGroupFolders(read, '').map((folder) => `${folder}/memory.max`),
    ...listGroupFolders(read, 'memory').map((folder) => `${folder}/memory.limit_in_bytes`),
  ];
  return Math.min(...files.map((file) => Number(read(file))).filter((bytes) => bytes > 0));
}

/** The control group of this process and its parents. Version 1 has a tree for each controller; version 2 names none. */
function listGroupFolders(read: ReadFile, controller: string): string[] {
  const memberships = [...read('/proc/self/cgroup').matchAll(/^\d+:([^:\n]*):(.*)$/gm)];
  const [, , ownGroup = '/'] = memberships.find(([, names = '']) => names.split(',').includes(controller)) ?? [];
  const names = ownGroup.split('/');
  return names.map((_, index) => posix.join(controlGroups, controller, ...names.slice(0, index + 1)));
}

function readIfPresent(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

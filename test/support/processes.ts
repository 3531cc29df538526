// Reads /proc on Linux, because a small container has no `ps`. Tests that use this file need the tag `posix`.

import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

const hasProc = process.platform === 'linux';

export function listCommandLines(): string[] {
  if (!hasProc) return execFileSync('ps', ['-Aww', '-o', 'args='], { encoding: 'utf8' }).split('\n');
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.map((pid) => readProcFile(pid, 'cmdline').replaceAll('\0', ' '));
}

/** Works only on Linux. */
export function childrenOf(parent: number): string[] {
  const parentOf = (pid: string) => Number(/.*\) . (\d+)/s.exec(readProcFile(pid, 'stat'))?.[1]);
  return readdirSync('/proc').filter((name) => /^\d+$/.test(name) && parentOf(name) === parent);
}

/** A zombie counts as gone, because a container may never reap it. */
export function stateOf(pid: string): 'running' | 'frozen' | 'gone' {
  if (!/^\d+$/.test(pid)) throw new Error(`not a process id: ${pid}`);
  const letter = readStateLetter(pid);
  if (letter === 'T') return 'frozen';
  return 'ZX'.includes(letter) ? 'gone' : 'running';
}

/** Empty if there is no such process. */
function readStateLetter(pid: string): string {
  if (hasProc) return /.*\) (.)/s.exec(readProcFile(pid, 'stat'))?.[1] ?? '';
  return spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout.trim().charAt(0);
}

function readProcFile(pid: string, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return '';
  }
}

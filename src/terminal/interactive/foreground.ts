import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

export interface TerminalJob {
  /** Does what Ctrl-Z does outside raw mode. */
  suspend(): void;
  end(): void;
}

/**
 * Attaches to terminal input only while the process is in the foreground, because the OS stops a background job that
 * reads input or changes its mode. `attach` returns a function that detaches.
 */
export function whileInForeground(attach: () => () => void): TerminalJob {
  let detach: (() => void) | null = null;
  const detachIfAttached = () => {
    detach?.();
    detach = null;
  };
  const attachIfInForeground = () => {
    if (!detach && isInForeground()) detach = attach();
  };
  const onContinue = () => {
    if (!isInForeground()) detachIfAttached();
    attachIfInForeground();
  };
  // A shell sends no signal when `fg` brings a running job forward.
  const timer = setInterval(attachIfInForeground, 1000).unref();
  process.on('SIGCONT', onContinue).on('exit', detachIfAttached);
  attachIfInForeground();
  return {
    suspend() {
      if (process.platform === 'win32') return;
      detachIfAttached();
      // Suspend the whole job, as the terminal would, because `npx` is waiting for this process.
      process.kill(0, 'SIGTSTP');
    },
    end() {
      clearInterval(timer);
      process.off('SIGCONT', onContinue).off('exit', detachIfAttached);
      detachIfAttached();
    },
  };
}

/** True also if the input is not the controlling terminal, or if the system has no job control. */
function isInForeground(): boolean {
  if (process.platform === 'win32' || process.stdin.fd === undefined) return true;
  try {
    const { own, foreground } = readProcessGroups();
    return foreground <= 0 || own === foreground;
  } catch {
    return true;
  }
}

/** The group of this process, and the foreground group of its terminal. */
function readProcessGroups(): { own: number; foreground: number } {
  if (process.platform !== 'linux') {
    const args = ['-o', 'pgid=', '-o', 'tpgid=', '-p', String(process.pid)];
    const [pgid, tpgid = '0'] = execFileSync('ps', args, { encoding: 'utf8', timeout: 1000 }).trim().split(/\s+/);
    return { own: Number(pgid), foreground: Number(tpgid) };
  }
  // The fields after the command's name, as proc(5) lists them.
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const [_state, _ppid, pgrp, _session, _tty, tpgid] = stat.slice(stat.lastIndexOf(')') + ') '.length).split(' ');
  return { own: Number(pgrp), foreground: Number(tpgid) };
}

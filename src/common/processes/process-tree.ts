import { spawnSync } from 'node:child_process';
import { closeSync, openSync, readdirSync, readlinkSync, readSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** The environment variable that every process in a tree inherits. Its value is unique to the tree. */
export const markVariable = 'INBOX_SIM_PROCESS';

/** Everything that the reaper needs to find a process tree. */
export interface TreeRoot {
  /** The leader of the tree's session and process group. */
  readonly pid: number;
  readonly mark: string;
  /** The leader's start time in `/proc` clock ticks; null without `/proc`. */
  readonly started: number | null;
  /** How many processes and threads the system had created by then. */
  readonly forks?: number;
}

interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  readonly session: number;
  readonly started: number;
  /** The CPU time used by the process and its exited children, in ticks. */
  readonly cpuTicks: number;
  /** Whether the process has exited and closed its files and ports, even if its parent has not reaped it yet. */
  readonly hasEnded: boolean;
  readonly isStopped: boolean;
  readonly isRunnable: boolean;
}

const tickMilliseconds = 10;
const longestPollMilliseconds = 5;
/** How long to wait after SIGKILL. Only a process stuck in the kernel takes longer. */
const killMilliseconds = 5000;
const killRetryMilliseconds = 100;
/** The timeout for a system tool, such as `taskkill`. */
const toolMilliseconds = 5000;
/** A process may fork between the search and the signal, so the search is repeated. */
const searchRounds = 10;
/** Too few to use up all process ids, of which Linux has at least 32,768 by default. */
const fewForks = 1000;

/** Identifies the whole tree under `pid`. Call this before the leader can be reaped. */
export function identifyTree(pid: number, mark: string): TreeRoot {
  return { pid, mark, started: readProcessEntry(pid)?.started ?? null, forks: countForks() };
}

function countForks(): number {
  return Number(/^processes (\d+)/m.exec(readProc('.', 'stat'))?.[1]);
}

/**
 * Lists the processes that may be newer than the leader. The kernel assigns ids in a cycle, so for a short-lived
 * command, that leaves out nearly all others.
 */
function listPidsSince({ pid: leader, forks = Number.NaN }: TreeRoot): number[] {
  const pids = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number);
  const lastPid = Number(readProc('.', 'loadavg').split(' ').at(-1));
  const hasNotWrapped = lastPid >= leader && countForks() - forks < fewForks;
  return hasNotWrapped ? pids.filter((pid) => pid >= leader) : pids;
}

/**
 * A process and its descendants: its process group and, on Linux, also the processes that left the group, as `timeout`,
 * `setsid` and daemons do.
 */
export class ProcessTree {
  readonly root: TreeRoot;
  #members: readonly ProcessEntry[] = [];

  constructor(root: TreeRoot) {
    this.root = root;
  }

  /** Sends the signal once to each process. On Windows, any signal kills. */
  signal(signal: NodeJS.Signals): void {
    if (process.platform === 'win32') {
      const options = { stdio: 'ignore', windowsHide: true, timeout: toolMilliseconds } as const;
      const { status } = spawnSync('taskkill', ['/pid', String(this.root.pid), '/t', '/f'], options);
      // The fallback reaches only the root. Its children then see the end of their standard input.
      if (status !== 0) sendSignal(this.root.pid, 'SIGKILL');
      return;
    }
    // Search first: a child cannot be traced to a parent that has died.
    let members = this.#search();
    sendSignal(-this.root.pid, signal);
    const signaledPids = new Set<number>();
    for (let round = 0; round < searchRounds; round++) {
      const outsideGroup = members.filter(({ pid, group }) => group !== this.root.pid && !signaledPids.has(pid));
      for (const { pid } of outsideGroup) {
        signaledPids.add(pid);
        sendSignal(pid, signal);
      }
      if (outsideGroup.length === 0) return;
      members = this.#search();
    }
  }

  /**
   * Returns the tree's CPU time in milliseconds. Without `/proc`, as on macOS, counts only the running members of the
   * process group.
   */
  cpuTime(): number {
    if (this.root.started !== null)
      return this.#search().reduce((sum, { cpuTicks }) => sum + tickMilliseconds * cpuTicks, 0);
    const { stdout } = spawnSync('ps', ['-A', '-o', 'pgid=', '-o', 'time='], {
      encoding: 'utf8',
      timeout: toolMilliseconds,
    });
    return sumCpuTime(stdout ?? '', this.root.pid);
  }

  /** Returns the tree's resident memory in bytes, or 0 without `/proc`. */
  residentBytes(): number {
    const readKibibytes = (pid: number) => Number(/^VmRSS:\s*(\d+)/m.exec(readProc(pid, 'status'))?.[1] ?? 0);
    return this.#search().reduce((sum, { pid }) => sum + 1024 * readKibibytes(pid), 0);
  }

  /** Whether one of the processes has a TCP socket with this local port, in its own network namespace. Always false without `/proc`. */
  ownsPort(port: number): boolean {
    const sockets = ['tcp', 'tcp6'].flatMap((file) => socketsAt(port, readProc(this.root.pid, `net/${file}`)));
    return this.#search().some(({ pid }) => openFiles(pid).some((file) => sockets.includes(file)));
  }

  /** Whether a signal has stopped one of the processes. Cheap enough to poll, and always false without `/proc`. */
  hasStoppedProcess(): boolean {
    return this.#hasProcess(({ isStopped }) => isStopped);
  }

  /** Whether the main thread of one of the processes uses the CPU or waits for it. Always false without `/proc`. */
  hasRunnableProcess(): boolean {
    return this.#hasProcess(({ isRunnable }) => isRunnable);
  }

  #hasProcess(matches: (entry: ProcessEntry) => boolean): boolean {
    const pids = new Set([this.root.pid, ...this.#members.map(({ pid }) => pid)]);
    for (const pid of pids) {
      const entry = readProcessEntry(pid);
      if (entry && matches(entry)) return true;
      for (const child of readProc(pid, `task/${pid}/children`).match(/\d+/g) ?? []) pids.add(Number(child));
    }
    return false;
  }

  /** Sends SIGKILL immediately, and resolves when the processes have released their ports. */
  async kill(): Promise<void> {
    const deadline = performance.now() + killMilliseconds;
    do {
      this.signal('SIGKILL');
      if (await this.waitForExit(killRetryMilliseconds)) return;
    } while (performance.now() < deadline);
  }

  /** Waits for all processes to exit, and returns whether they did so in time. `isCancelled` ends the wait early. */
  async waitForExit(milliseconds: number, isCancelled = () => false): Promise<boolean> {
    const deadline = performance.now() + milliseconds;
    for (let poll = 1; this.#isAlive(); poll++) {
      if (performance.now() >= deadline || isCancelled()) return false;
      await sleep(Math.min(poll, longestPollMilliseconds));
    }
    return true;
  }

  #isAlive(): boolean {
    if (this.root.started === null) return sendSignal(-this.root.pid, 0);
    const isStillThere = ({ pid, started }: ProcessEntry) => {
      const current = readProcessEntry(pid);
      return current?.started === started && !current.hasEnded;
    };
    return this.#members.some(isStillThere) || this.#search().length > 0;
  }

  #search(): readonly ProcessEntry[] {
    const { pid: leader, mark, started } = this.root;
    if (started === null) return [];
    const newerProcesses = listPidsSince(this.root)
      .flatMap((pid) => readProcessEntry(pid) ?? [])
      .filter((entry) => entry.started >= started && !entry.hasEnded);
    const newerPids = new Set(newerProcesses.map(({ pid }) => pid));
    const isKnown = (entry: ProcessEntry) =>
      this.#members.some(({ pid, started }) => pid === entry.pid && started === entry.started);
    // An orphan is reparented to an older process. If it also left the session, only `markVariable` identifies its
    // tree.
    const isMarked = ({ pid, parent }: ProcessEntry) =>
      !newerPids.has(parent) &&
      parent !== process.pid &&
      `\0${readProc(pid, 'environ')}`.includes(`\0${markVariable}=${mark}\0`);
    const members = new Set(
      newerProcesses.filter((entry) => entry.session === leader || isKnown(entry) || isMarked(entry)),
    );
    // The loop also visits the entries that it adds, so it finds all descendants.
    for (const { pid } of members) for (const entry of newerProcesses) if (entry.parent === pid) members.add(entry);
    this.#members = [...members];
    return this.#members;
  }
}

/**
 * Sums a process group's CPU time, in milliseconds. Each line of `ps` has a group and a time: `M:SS.ss` on macOS,
 * `[D-]HH:MM:SS` on Linux.
 */
export function sumCpuTime(psOutput: string, group: number): number {
  let total = 0;
  for (const line of psOutput.split('\n')) {
    const [id, time = ''] = line.trim().split(/\s+/);
    if (Number(id) !== group) continue;
    const [seconds = 0, minutes = 0, hours = 0, days = 0] = time.split(/[-:]/).map(Number).reverse();
    total += ((days * 24 + hours) * 60 + minutes) * 60 + seconds;
  }
  return Math.round(total * 1000);
}

/** Sends a signal and returns whether the process exists. A negative `pid` means a process group. */
function sendSignal(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}

/** Returns the sockets with this local port in a table of proc_net(5), named as the links in `/proc/PID/fd` are. */
function socketsAt(port: number, table: string): string[] {
  const addressEnd = `:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  return table.split('\n').flatMap((line) => {
    if (!line.includes(addressEnd)) return [];
    const [, localAddress, , , , , , , , inode] = line.trim().split(/\s+/);
    return localAddress?.endsWith(addressEnd) ? `socket:[${inode}]` : [];
  });
}

/** Leaves out a file that is closed meanwhile, and returns nothing for a process that is gone. */
function openFiles(pid: number): string[] {
  const orNothing = (read: () => string[]) => {
    try {
      return read();
    } catch {
      return [];
    }
  };
  const folder = `/proc/${pid}/fd`;
  return orNothing(() => readdirSync(folder)).flatMap((name) => orNothing(() => [readlinkSync(`${folder}/${name}`)]));
}

/** Shared, because a search reads hundreds of files, and `readFileSync` would allocate buffers for each. */
const procBuffer = Buffer.allocUnsafe(4096);

/** Reads a `/proc` file. Returns an empty string if the process is gone or belongs to another user. */
function readProc(pid: number | '.', file: string): string {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(`/proc/${pid}/${file}`, 'r');
    let text = '';
    for (let size = readSync(descriptor, procBuffer); size > 0; size = readSync(descriptor, procBuffer))
      text += procBuffer.toString('latin1', 0, size);
    return text;
  } catch {
    return '';
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** The field numbers in proc_pid_stat(5). */
const statFields = {
  state: 3,
  ppid: 4,
  pgrp: 5,
  session: 6,
  utime: 14,
  stime: 15,
  cutime: 16,
  cstime: 17,
  num_threads: 20,
  starttime: 22,
};

/** Parses the fields from `state` on. The process name before them may contain spaces and parentheses. */
function readProcessEntry(pid: number): ProcessEntry | null {
  const stat = readProc(pid, 'stat');
  if (stat === '') return null;
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const field = (name: keyof typeof statFields) => Number(fields[statFields[name] - statFields.state]);
  const [state] = fields;
  const isZombieOrDead = state === 'Z' || state === 'X';
  return {
    pid,
    parent: field('ppid'),
    group: field('pgrp'),
    session: field('session'),
    started: field('starttime'),
    cpuTicks: field('utime') + field('stime') + field('cutime') + field('cstime'),
    // The main thread is a zombie before the other threads have ended.
    hasEnded: isZombieOrDead && field('num_threads') <= 1,
    isStopped: state === 'T',
    isRunnable: state === 'R',
  };
}

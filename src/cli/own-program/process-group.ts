import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from 'node:child_process';
import { goBuildFolder } from './go-build-folder.js';

export interface ProcessExit {
  readonly code: number | null;
  readonly signal: string | null;
}

const isWindows = process.platform === 'win32';

/**
 * Runs the command `$1` beside a guard, which kills the group once descriptor 3 closes. The system closes it however
 * inbox-sim ends, even by SIGKILL. The guard is not the command's child, so the command never waits for it.
 */
const guardedCommand = '( (read line <&3; kill -s KILL -- -$$) & ) >/dev/null 2>&1; exec /bin/sh -c "$1" sh 3<&-';

/** How long to wait for the pipes to close. A daemon that has left the group may hold them forever. */
const closeMilliseconds = 500;

const liveGroups = new Set<ProcessGroup>();
process.on('exit', () => {
  for (const group of liveGroups) group.kill();
});

/** A shell command with all the processes that it starts, such as the binary behind `go run`. */
export class ProcessGroup {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolves once the command has ended and its output has been read. */
  readonly ended: Promise<ProcessExit>;
  readonly #removeBuildFolder: () => void;

  constructor(command: string, programEnv: NodeJS.ProcessEnv, cwd: string | undefined) {
    const { env, remove } = goBuildFolder(command, programEnv);
    this.#removeBuildFolder = remove;
    const child = isWindows
      ? spawn(command, { env, cwd, shell: true, windowsHide: true })
      : spawn('/bin/sh', ['-c', guardedCommand, 'sh', command], {
          env,
          cwd,
          detached: true,
          stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
        });
    this.child = child;
    liveGroups.add(this);
    // A broken pipe shows as the program's exit or silence.
    for (const stream of child.stdio ?? []) stream?.on('error', () => {});
    this.ended = new Promise((resolve) => {
      let timer: NodeJS.Timeout | undefined;
      const end = (code: number | null, signal: string | null) => {
        clearTimeout(timer);
        liveGroups.delete(this);
        for (const stream of child.stdio ?? []) stream?.destroy();
        remove();
        resolve({ code, signal });
      };
      child.on('error', () => end(null, null));
      child.on('close', end);
      child.on('exit', (code, signal) => {
        // Windows may already have given the id to another process.
        if (isWindows) liveGroups.delete(this);
        this.kill();
        timer = setTimeout(end, closeMilliseconds, code, signal);
      });
    });
  }

  kill(): void {
    const { pid } = this.child;
    if (!liveGroups.delete(this) || pid === undefined) return;
    try {
      if (isWindows) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { stdio: 'ignore', windowsHide: true });
      else process.kill(-pid, 'SIGKILL');
    } catch {
      // The group has already ended.
    }
    // The simulator may exit before it sees the group end.
    this.#removeBuildFolder();
  }
}

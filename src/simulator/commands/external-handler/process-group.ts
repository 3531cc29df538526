import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import type { Writable } from 'node:stream';
import { ProcessReaper, removeFolder } from '../../../common/processes/process-reaper.ts';
import { identifyGroup, killMilliseconds, ProcessTree } from '../../../common/processes/process-tree.ts';
import { toCmdSyntax } from '../../../common/text/windows-shell.ts';
import { goBuildFolder } from './go-build-folder.ts';

export interface ProcessExit {
  readonly code: number | null;
  readonly signal: string | null;
}

const isWindows = process.platform === 'win32';

/**
 * Delays the command `$1` until a line arrives on descriptor 3. We send it once the process reaper has registered the
 * group.
 */
const startGateScript = 'read -r line <&3 || exit; exec /bin/sh -c "$1" sh 3<&-';
const startGateDescriptor = 3;

/** How long to wait for the pipes to close. A daemon that has left the group may hold them forever. */
const closeMilliseconds = 500;

/** A handler is restarted for every run, so all runs share one process reaper. */
let sharedReaper: ProcessReaper | undefined;

/** A shell command with all the processes that it starts, such as the binary behind `go run`. */
export class ProcessGroup {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolves once the command has ended and its output has been read, or when {@link kill} times out. */
  readonly ended: Promise<ProcessExit>;
  readonly #reaper: ProcessReaper;
  readonly #buildFolder: string | null;
  /** Null once the group has been killed. */
  #tree: ProcessTree | null = null;
  #startKillTimeout = () => {};

  constructor(command: string, programEnv: NodeJS.ProcessEnv, cwd: string | undefined) {
    sharedReaper ??= new ProcessReaper();
    this.#reaper = sharedReaper;
    this.#buildFolder = goBuildFolder(command, programEnv);
    const env = this.#buildFolder ? { ...programEnv, GOTMPDIR: this.#buildFolder } : programEnv;
    const child = isWindows
      ? spawn(toCmdSyntax(command), { env, cwd, shell: true, windowsHide: true })
      : spawn('/bin/sh', ['-c', startGateScript, 'sh', command], {
          env,
          cwd,
          detached: true,
          stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
        });
    this.child = child;
    // A broken pipe is detected as a handler exit or timeout instead.
    for (const stream of child.stdio ?? []) stream?.on('error', () => {});
    if (child.pid !== undefined) {
      this.#tree = new ProcessTree(identifyGroup(child.pid, this.#reaper.newMark()));
      const openStartGate = () => (child.stdio[startGateDescriptor] as Writable | undefined)?.end('\n');
      this.#reaper.register(this.#tree, openStartGate, this.#buildFolder);
    }
    this.ended = new Promise((resolve) => {
      let timer: NodeJS.Timeout | undefined;
      const end = (code: number | null, signal: string | null) => {
        clearTimeout(timer);
        for (const stream of child.stdio ?? []) stream?.destroy();
        this.#unregister();
        resolve({ code, signal });
      };
      this.#startKillTimeout = () => {
        timer = setTimeout(() => {
          child.unref();
          end(null, 'SIGKILL');
        }, killMilliseconds);
      };
      child.on('error', () => end(null, null));
      child.on('close', end);
      child.on('exit', (code, signal) => {
        // Windows may already have given the id to another process.
        if (isWindows) this.#unregister();
        this.kill();
        clearTimeout(timer);
        timer = setTimeout(end, closeMilliseconds, code, signal);
      });
    });
  }

  kill(): void {
    this.#tree?.signal('SIGKILL');
    if (this.#tree) this.#startKillTimeout();
    // The simulator may exit before it sees the group end.
    this.#unregister();
  }

  #unregister(): void {
    removeFolder(this.#buildFolder);
    if (this.#tree) this.#reaper.unregister(this.#tree);
    this.#tree = null;
  }
}

import { type ChildProcessByStdio, spawn } from 'node:child_process';
import type { Writable } from 'node:stream';
import type { ProcessReaper } from '../../common/processes/process-reaper.ts';
import { identifyTree, markVariable, ProcessTree } from '../../common/processes/process-tree.ts';

export interface ShellCommand {
  readonly command: string;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** The path to which stdout and stderr are redirected. */
  readonly output: string;
  /** The prefix that runs the shell in a namespace. Empty without isolation. */
  readonly commandPrefix: readonly string[];
}

/** Delays the command until a line arrives on stdin. We send it once the process reaper has registered the process. */
const startGateScript = 'read -r line || exit; exec </dev/null >"$1" 2>&1; shift; exec "$@"';
/** Changes to the working directory. This must run after entering a namespace, which resets the directory. */
const chdirScript = 'cd "$2" && exec /bin/sh -c "$1" sh';

/**
 * A shell command and all its descendants. As in a container, the descendants are killed when the main process exits.
 */
export class RunningCommand {
  /** Resolves when all processes are gone: to `exit 1` or `SIGSEGV`, or to null after {@link kill} or {@link stop}. */
  readonly ended: Promise<string | null>;
  readonly #tree: ProcessTree | null = null;
  readonly #reaper: ProcessReaper;
  #state: 'running' | 'stopping' | 'ending' = 'running';
  #isFrozen = false;
  #status: string | null = null;
  #onEnded: (status: string | null) => void = () => {};

  constructor({ command, cwd, env, output, commandPrefix }: ShellCommand, reaper: ProcessReaper) {
    this.#reaper = reaper;
    this.ended = new Promise((resolve) => {
      this.#onEnded = resolve;
    });
    const mark = reaper.newMark();
    const onError = (error: NodeJS.ErrnoException) => this.#onExit(error.code ?? error.message);
    let child: ChildProcessByStdio<Writable, null, null>;
    try {
      child = spawn(
        '/bin/sh',
        ['-c', startGateScript, 'sh', output, ...commandPrefix, '/bin/sh', '-c', chdirScript, 'sh', command, cwd],
        {
          env: { ...env, [markVariable]: mark },
          stdio: ['pipe', 'ignore', 'ignore'],
          detached: true,
        },
      );
    } catch (error) {
      // Node throws some errors, such as E2BIG for a huge variable, and emits the others.
      onError(error as Error);
      return;
    }
    child.on('error', onError);
    child.on('exit', (code, signal) => this.#onExit(signal ?? `exit ${code}`));
    if (child.pid === undefined) return;
    child.stdin.on('error', () => {});
    this.#tree = new ProcessTree(identifyTree(child.pid, mark));
    reaper.register(this.#tree, () => child.stdin.end('\n'));
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#isFrozen = signal === 'SIGSTOP';
    if (this.#state !== 'ending') this.#tree?.signal(signal);
  }

  /** Whether something other than {@link signal} has stopped one of the processes. */
  isSuspended(): boolean {
    return !this.#isFrozen && (this.#tree?.hasStoppedProcess() ?? false);
  }

  isRunnable(): boolean {
    return this.#tree?.hasRunnableProcess() ?? false;
  }

  ownsPort(port: number): boolean {
    return this.#tree?.ownsPort(port) ?? false;
  }

  residentBytes(): number {
    return this.#tree?.residentBytes() ?? 0;
  }

  processorTime(): number {
    return this.#tree?.cpuTime() ?? 0;
  }

  /** Sends SIGKILL synchronously, and resolves when all processes have exited. */
  async kill(): Promise<void> {
    this.#status = null;
    await this.#end();
  }

  /**
   * Sends SIGTERM, and SIGKILL after the grace period. The shell itself exits immediately, so this waits for its last
   * child.
   */
  async stop(graceMilliseconds: number): Promise<void> {
    if (this.#state === 'running') {
      this.#state = 'stopping';
      this.#tree?.signal('SIGTERM');
      this.#tree?.signal('SIGCONT');
    }
    const isEnding = () => this.#state === 'ending';
    this.#status = null;
    if (!isEnding()) await this.#tree?.waitForExit(graceMilliseconds, isEnding);
    await this.#end();
  }

  #onExit(status: string): void {
    if (this.#state !== 'running') return;
    this.#status = status;
    void this.#end();
  }

  async #end(): Promise<unknown> {
    if (this.#state === 'ending') return this.ended;
    this.#state = 'ending';
    if (this.#tree) {
      await this.#tree.kill();
      this.#reaper.unregister(this.#tree);
    }
    this.#onEnded(this.#status);
    return this.ended;
  }
}

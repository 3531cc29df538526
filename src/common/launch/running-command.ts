import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable, Writable } from 'node:stream';
import type { ProcessReaper } from '../processes/process-reaper.ts';
import { identifyTree, markVariable, ProcessTree } from '../processes/process-tree.ts';
import { toCmdSyntax } from '../text/windows-shell.ts';

export interface ShellCommand {
  readonly command: string;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** The path to which stdout and stderr are redirected. Without it, the command has `pipes`, as it must on Windows. */
  readonly output?: string | undefined;
  /** The prefix that runs the shell in a namespace. Empty without isolation. */
  readonly commandPrefix: readonly string[];
}

export interface Pipes {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
}

export interface ProcessExit {
  readonly code: number | null;
  readonly signal: string | null;
  /** Like `exit 1` or `SIGSEGV`. If the shell could not start, this is the error code, and the other two are null. */
  readonly status: string;
}

/**
 * Delays the command `$1` until a line arrives on descriptor 3. We send it once the process reaper has registered the
 * process. `$2` is the output path, if there is one, and `$3` the working directory, which entering a namespace resets.
 */
const startScript = 'read -r line <&3 || exit; [ -z "$2" ] || exec >"$2" 2>&1; cd "$3" && exec /bin/sh -c "$1" sh 3<&-';
const startGateDescriptor = 3;

/** How long to wait for the pipes to close. Outside Linux, a daemon that has left the group may hold them forever. */
const closeMilliseconds = 500;

function spawnShell({ command, cwd, env, output, commandPrefix }: ShellCommand): ChildProcess {
  if (process.platform === 'win32') return spawn(toCmdSyntax(command), { env, cwd, shell: true, windowsHide: true });
  const [program = '', ...args] = [...commandPrefix, '/bin/sh', '-c', startScript, 'sh', command, output ?? '', cwd];
  const stream = output === undefined ? 'pipe' : 'ignore';
  return spawn(program, args, { env, stdio: [stream, stream, stream, 'pipe'], detached: true });
}

/**
 * A shell command and all its descendants. As in a container, the descendants are killed when the main process exits.
 */
export class RunningCommand {
  readonly #end = Promise.withResolvers<ProcessExit | null>();
  /** Resolves when all processes are gone and the pipes have been read. It is null after {@link kill} or {@link stop}. */
  readonly ended = this.#end.promise;
  /** Null if the command has an `output`, or could not start. */
  readonly pipes: Pipes | null = null;
  readonly #child: ChildProcess | null = null;
  readonly #tree: ProcessTree | null = null;
  readonly #reaper: ProcessReaper;
  #state: 'running' | 'stopping' | 'ending' = 'running';
  #isFrozen = false;
  #hasClosed = false;
  #exit: ProcessExit | null = null;

  constructor(shellCommand: ShellCommand, reaper: ProcessReaper) {
    this.#reaper = reaper;
    const mark = reaper.newMark();
    const onError = ({ code, message }: NodeJS.ErrnoException) =>
      this.#onExit({ code: null, signal: null, status: code ?? message });
    let child: ChildProcess;
    try {
      child = spawnShell({ ...shellCommand, env: { ...shellCommand.env, [markVariable]: mark } });
    } catch (error) {
      // Node throws some errors, such as E2BIG for a huge variable, and emits the others.
      onError(error as Error);
      return;
    }
    child.on('error', onError);
    if (child.pid === undefined) return;
    this.#child = child;
    child.on('exit', (code, signal) => this.#onExit({ code, signal, status: signal ?? `exit ${code}` }));
    child.on('close', () => {
      this.#hasClosed = true;
    });
    // A broken pipe shows as an exit or a timeout instead.
    for (const stream of child.stdio) stream?.on('error', () => {});
    const { stdin, stdout, stderr } = child;
    if (stdin && stdout && stderr) this.pipes = { stdin, stdout, stderr };
    this.#tree = new ProcessTree(identifyTree(child.pid, mark));
    reaper.register(this.#tree, () => (child.stdio[startGateDescriptor] as Writable | undefined)?.end('\n'));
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
    this.#exit = null;
    await this.#finish();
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
    this.#exit = null;
    if (!isEnding()) await this.#tree?.waitForExit(graceMilliseconds, isEnding);
    await this.#finish();
  }

  #onExit(exit: ProcessExit): void {
    if (this.#state !== 'running') return;
    this.#exit = exit;
    void this.#finish();
  }

  async #finish(): Promise<unknown> {
    if (this.#state === 'ending') return this.ended;
    this.#state = 'ending';
    if (this.#tree) {
      // Windows may already have given the id of an exited process to another one.
      if (process.platform !== 'win32' || this.#exit === null) await this.#tree.kill();
      this.#reaper.unregister(this.#tree);
    }
    if (this.#child && this.pipes) await this.#closePipes(this.#child);
    this.#end.resolve(this.#exit);
    return this.ended;
  }

  async #closePipes(child: ChildProcess): Promise<void> {
    if (!this.#hasClosed)
      await once(child, 'close', { signal: AbortSignal.timeout(closeMilliseconds) }).catch(() => child.unref());
    for (const stream of child.stdio) stream?.destroy();
  }
}

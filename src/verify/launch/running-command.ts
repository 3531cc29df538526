import { type ChildProcessByStdio, spawn } from 'node:child_process';
import type { Writable } from 'node:stream';
import type { Keeper } from '../../common/processes/keeper.js';
import { markVariable, ProcessTree, rootOf } from '../../common/processes/process-tree.js';

export interface ShellCommand {
  readonly command: string;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** The path that gets standard output and standard error. */
  readonly output: string;
  /** The words before the shell that lead it into a namespace; none without isolation. */
  readonly entry: readonly string[];
}

/** The command starts only after a line of input, which comes when the keeper knows the process. */
const gate = 'read -r line || exit; exec </dev/null >"$1" 2>&1; shift; exec "$@"';
/** Entering a namespace changes the working folder, so this comes after it. */
const inFolder = 'cd "$2" && exec /bin/sh -c "$1" sh';

/** A shell command with all that it starts. As in a container, the other processes end when the first one does. */
export class RunningCommand {
  /** Resolves when all processes are gone: to `exit 1` or `SIGSEGV`, or to null after {@link kill} or {@link stop}. */
  readonly ended: Promise<string | null>;
  readonly #tree: ProcessTree | null = null;
  readonly #keeper: Keeper;
  #state: 'running' | 'stopping' | 'ending' = 'running';
  #status: string | null = null;
  #onEnded: (status: string | null) => void = () => {};

  constructor({ command, cwd, env, output, entry }: ShellCommand, keeper: Keeper) {
    this.#keeper = keeper;
    this.ended = new Promise((resolve) => {
      this.#onEnded = resolve;
    });
    const mark = keeper.newMark();
    const onError = (error: NodeJS.ErrnoException) => this.#onExit(error.code ?? error.message);
    let child: ChildProcessByStdio<Writable, null, null>;
    try {
      child = spawn('/bin/sh', ['-c', gate, 'sh', output, ...entry, '/bin/sh', '-c', inFolder, 'sh', command, cwd], {
        env: { ...env, [markVariable]: mark },
        stdio: ['pipe', 'ignore', 'ignore'],
        detached: true,
      });
    } catch (error) {
      // Node throws some errors, such as E2BIG for a huge variable, and emits the others.
      onError(error as Error);
      return;
    }
    child.on('error', onError);
    child.on('exit', (code, signal) => this.#onExit(signal ?? `exit ${code}`));
    if (child.pid === undefined) return;
    child.stdin.on('error', () => {});
    this.#tree = new ProcessTree(rootOf(child.pid, mark));
    keeper.keep(this.#tree, () => child.stdin.end('\n'));
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    if (this.#state !== 'ending') this.#tree?.signal(signal);
  }

  processorTime(): number {
    return this.#tree?.processorTime() ?? 0;
  }

  /** Has sent SIGKILL when it returns. */
  async kill(): Promise<void> {
    this.#status = null;
    await this.#end();
  }

  /** A shell dies of SIGTERM at once, so the grace time lasts until its last child has ended. */
  async stop(graceMilliseconds: number): Promise<void> {
    if (this.#state === 'running') {
      this.#state = 'stopping';
      this.#tree?.signal('SIGTERM');
      this.#tree?.signal('SIGCONT');
    }
    const isEnding = () => this.#state === 'ending';
    this.#status = null;
    if (!isEnding()) await this.#tree?.endsWithin(graceMilliseconds, isEnding);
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
      this.#keeper.forget(this.#tree);
    }
    this.#onEnded(this.#status);
    return this.ended;
  }
}

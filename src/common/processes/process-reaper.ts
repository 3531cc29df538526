import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { chmodSync, existsSync, readdirSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import type { ProcessTree, TreeRoot } from './process-tree.ts';

/** The environment variable that passes a secret to the job. Unlike the command line, other users cannot read it. */
export const secretVariable = 'INBOX_SIM_REAPER_SECRET';

/** The reaper's configuration. It is passed on the command line, so it must not contain secrets. */
export interface ReaperConfig {
  /** A directory to remove after all other cleanup. */
  readonly folder?: string;
  /** The URL of a module that exports `createJob(argument): ReaperJob`. Exit waits for it only with a `folder`. */
  readonly job?: { readonly module: string; readonly argument: unknown };
}

/** A job that runs in the reaper process, for a server that needs a clean shutdown. */
export interface ReaperJob {
  /** Starts the job. The result is sent to the parent as JSON. `signal` aborts the start. */
  start(signal: AbortSignal): Promise<unknown>;
  /** Called after `start`, even if it failed. */
  stop(): Promise<void>;
}

export type ReaperCommand = { readonly keep: TreeRoot } | { readonly forget: string };

/** The single line that a reaper with a job prints. */
export type JobReport<Result> = { readonly result: Result } | { readonly failure: string };

/**
 * How long this process waits on exit for the job to stop, measured from the first stop request. The reaper finishes
 * its work regardless.
 */
const exitMilliseconds = 3000;
const pollMilliseconds = 10;
const removalRetries = 5;

/** All reapers share one `exit` listener, because Node prints a warning at more than ten. */
const exitCleanups = new Set<() => void>();

function runExitCleanups(): void {
  for (const cleanUp of exitCleanups) cleanUp();
}

/**
 * Kills child processes and removes their directories no matter how this process exits. A separate process does the
 * cleanup.
 */
export class ProcessReaper {
  readonly #config: ReaperConfig;
  readonly #trees = new Set<ProcessTree>();
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #ended: Promise<unknown>;
  readonly #id = randomBytes(4).toString('hex');
  #markCount = 0;
  /** When to stop waiting for the job; null until shutdown is requested. */
  #deadline: number | null = null;

  constructor(config: ReaperConfig = {}, secret?: string) {
    this.#config = config;
    const script = fileURLToPath(new URL('./reaper-process.ts', import.meta.url));
    this.#child = spawn(process.execPath, [script, JSON.stringify(config)], {
      cwd: '/',
      env: { ...process.env, NODE_OPTIONS: '', [secretVariable]: secret },
      stdio: ['pipe', 'pipe', 'ignore'],
      // Detached because Ctrl-C signals the whole foreground process group.
      detached: true,
      windowsHide: true,
    });
    this.#ended = new Promise((resolve) => this.#child.on('exit', resolve).on('error', resolve));
    this.#child.stdin.on('error', () => {});
    if (!config.job) this.#unref();
    if (exitCleanups.size === 0) process.on('exit', runExitCleanups);
    exitCleanups.add(this.#onExit);
  }

  /** Waits for the job's start result. Call this once, right after the constructor. */
  async jobReport<Result>(): Promise<JobReport<Result>> {
    const report = await new Promise<JobReport<Result>>((resolve) => {
      createInterface(this.#child.stdout).once('line', (line) => resolve(JSON.parse(line)));
      this.#child.on('error', ({ message }) => resolve({ failure: message }));
      this.#child.on('close', (code, signal) => resolve({ failure: signal ?? `exit code ${code}` }));
    });
    if (this.#deadline === null) this.#unref();
    return report;
  }

  newMark(): string {
    return `inbox-sim-${this.#id}-${++this.#markCount}`;
  }

  /**
   * Registers a process tree for cleanup. Calls `onRegistered` once the registration is written to the reaper's input.
   * The user's command must not start before then.
   */
  register(tree: ProcessTree, onRegistered: () => void): void {
    this.#trees.add(tree);
    this.#send({ keep: tree.root }, onRegistered);
  }

  /** Stops tracking a process tree. Call this as soon as the tree exits, because the OS reuses process ids. */
  unregister(tree: ProcessTree): void {
    if (this.#trees.delete(tree)) this.#send({ forget: tree.root.mark });
  }

  /** Shuts the reaper down. Resolves once the processes and the job have stopped and the directories are removed. */
  async close(): Promise<void> {
    this.#deadline ??= performance.now() + exitMilliseconds;
    this.#child.ref();
    this.#child.stdin.end();
    await this.#ended;
    exitCleanups.delete(this.#onExit);
    if (exitCleanups.size === 0) process.off('exit', runExitCleanups);
    removeFolder(this.#config.folder);
  }

  /** Ends the reaper without stopping its job, because the caller has done that cleanup itself. */
  cancel(): Promise<void> {
    this.#child.kill('SIGKILL');
    return this.close();
  }

  /** An unclosed reaper must not keep this process alive. */
  #unref(): void {
    for (const handle of [this.#child, this.#child.stdin as Socket, this.#child.stdout as Socket]) handle.unref();
  }

  #send(command: ReaperCommand, onWritten?: () => void): void {
    this.#child.stdin.write(`${JSON.stringify(command)}\n`, onWritten);
  }

  /** Cleans up synchronously on exit. The reaper would do the same, but only after the shell prompt returns. */
  readonly #onExit = (): void => {
    for (const tree of this.#trees) tree.signal('SIGKILL');
    const { job, folder = '' } = this.#config;
    if (job) this.#waitForJob(folder);
    else removeFolder(folder);
  };

  /** Waits synchronously, so that an interrupted run cannot continue and report that its server is gone. */
  #waitForJob(folder: string): void {
    this.#child.stdin.destroy();
    const deadline = this.#deadline ?? performance.now() + exitMilliseconds;
    // Nothing notifies this cell, so each wait is a synchronous sleep.
    const sleepCell = new Int32Array(new SharedArrayBuffer(4));
    while (existsSync(folder) && performance.now() < deadline) Atomics.wait(sleepCell, 0, 0, pollMilliseconds);
  }
}

export function removeFolder(folder: string | undefined): void {
  if (!folder) return;
  const remove = () => rmSync(folder, { recursive: true, force: true, maxRetries: removalRetries });
  try {
    try {
      remove();
    } catch {
      allowRemoval(folder);
      remove();
    }
  } catch {
    // A leftover folder must not fail the run.
  }
}

/** An overlay's work folder has no permissions, and Go makes the folders of a module read-only. */
function allowRemoval(folder: string): void {
  chmodSync(folder, 0o700);
  for (const entry of readdirSync(folder, { withFileTypes: true }))
    if (entry.isDirectory()) allowRemoval(join(folder, entry.name));
}

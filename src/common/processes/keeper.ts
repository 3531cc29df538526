import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { removeRecursively } from '../platform/node/remove.js';
import type { ProcessTree, TreeRoot } from './process-tree.js';

/** What the keeper's process gets on its command line, so it must hold no secret. */
export interface KeeperPlan {
  /** It is removed last. */
  readonly folder?: string;
  /** The URL of a module that exports `createJob(argument): KeeperJob`. The job needs a `folder`. */
  readonly job?: { readonly module: string; readonly argument: unknown };
}

/** Runs in the keeper's process. It is for a server that must not simply be killed. */
export interface KeeperJob {
  /** The result travels as JSON. `ending` asks it to give up. */
  start(ending: AbortSignal): Promise<unknown>;
  /** Follows `start`, also one that has failed. */
  stop(): Promise<void>;
}

export type KeeperOrder = { readonly keep: TreeRoot; readonly folder: string | null } | { readonly forget: string };

/** The one line that a keeper with a job prints. */
export type JobReport<Result> = { readonly result: Result } | { readonly failure: string };

/** How long an exit waits for a job to stop, from the first request. The keeper finishes its work in any case. */
const exitMilliseconds = 3000;

/** Ends child processes and removes their folders, however this process ends. A process of its own does that. */
export class Keeper {
  readonly #plan: KeeperPlan;
  /** Each with its own folder, if it has one. */
  readonly #trees = new Map<ProcessTree, string | null>();
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #ended: Promise<unknown>;
  readonly #id = randomBytes(4).toString('hex');
  #marks = 0;
  /** Null until the keeper is asked to end. */
  #deadline: number | null = null;

  constructor(plan: KeeperPlan = {}) {
    this.#plan = plan;
    const script = fileURLToPath(new URL('./keeper-process.js', import.meta.url));
    this.#child = spawn(process.execPath, [script, JSON.stringify(plan)], {
      cwd: '/',
      env: { ...process.env, NODE_OPTIONS: '' },
      stdio: ['pipe', 'pipe', 'ignore'],
      // Ctrl-C goes to the whole foreground process group.
      detached: true,
      windowsHide: true,
    });
    this.#ended = new Promise((done) => this.#child.on('exit', done).on('error', done));
    this.#child.stdin.on('error', () => {});
    if (!plan.job) this.#unref();
    process.on('exit', this.#onExit);
  }

  /** Call this once, right after the constructor. */
  async jobReport<Result>(): Promise<JobReport<Result>> {
    const report = await new Promise<JobReport<Result>>((done) => {
      createInterface(this.#child.stdout).once('line', (line) => done(JSON.parse(line)));
      this.#child.on('error', ({ message }) => done({ failure: message }));
      this.#child.on('close', (code, signal) => done({ failure: signal ?? `exit code ${code}` }));
    });
    if (this.#deadline === null) this.#unref();
    return report;
  }

  newMark(): string {
    return `inbox-sim-${this.#id}-${++this.#marks}`;
  }

  /** Calls `onKept` once the order is in the keeper's input. The command must wait for that before it starts. */
  keep(tree: ProcessTree, onKept: () => void, folder: string | null = null): void {
    this.#trees.set(tree, folder);
    this.#order({ keep: tree.root, folder }, onKept);
  }

  /** Call this when the tree has ended, because the system gives its ids to other processes. */
  forget(tree: ProcessTree): void {
    if (this.#trees.delete(tree)) this.#order({ forget: tree.root.mark });
  }

  /** Resolves when the processes, the job and the folders are gone. */
  async close(): Promise<void> {
    this.#deadline ??= performance.now() + exitMilliseconds;
    this.#child.ref();
    this.#child.stdin.end();
    await this.#ended;
    process.off('exit', this.#onExit);
    removeFolder(this.#plan.folder);
  }

  /** A keeper that was not closed must not keep this process alive. */
  #unref(): void {
    for (const handle of [this.#child, this.#child.stdin as Socket, this.#child.stdout as Socket]) handle.unref();
  }

  #order(order: KeeperOrder, onWritten?: () => void): void {
    this.#child.stdin.write(`${JSON.stringify(order)}\n`, onWritten);
  }

  /** The keeper would do the same, but only after the user has the prompt back. */
  readonly #onExit = (): void => {
    for (const [tree, folder] of this.#trees) {
      tree.signal('SIGKILL');
      removeFolder(folder);
    }
    const { job, folder = '' } = this.#plan;
    if (job) this.#waitForJob(folder);
    else removeFolder(folder);
  };

  /** This blocks, so that an interrupted run cannot go on to report that its server is gone. */
  #waitForJob(folder: string): void {
    this.#child.stdin.destroy();
    const deadline = this.#deadline ?? performance.now() + exitMilliseconds;
    const never = new Int32Array(new SharedArrayBuffer(4));
    while (existsSync(folder) && performance.now() < deadline) Atomics.wait(never, 0, 0, 10);
  }
}

export function removeFolder(folder: string | null | undefined): void {
  try {
    if (folder) removeRecursively(folder, 5);
  } catch {
    // A leftover folder must not fail the run.
  }
}

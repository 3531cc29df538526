import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, resolve } from 'node:path';
import type { Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { CannotVerify } from '../result.js';
import type { ProcessTree, TreeRoot } from './process-tree.js';

export type KeeperOrder = { readonly keep: TreeRoot } | { readonly forget: string };

/** Owns a temporary folder and the service's processes, and has a keeper that removes them if this process dies. */
export class Custody {
  readonly folder = resolve(tmpdir(), `inbox-sim-run-${randomBytes(4).toString('hex')}`);
  readonly #trees = new Set<ProcessTree>();
  readonly #keeper: ChildProcessByStdio<Writable, null, null>;
  readonly #keeperEnded: Promise<unknown>;
  #marks = 0;

  /** @throws CannotVerify if the folder cannot be made. */
  constructor() {
    try {
      mkdirSync(this.folder, { mode: 0o700 });
    } catch (error) {
      throw new CannotVerify({ kind: 'setup-failed', step: `mkdir ${this.folder}`, detail: (error as Error).message });
    }
    this.#keeper = spawn(process.execPath, [fileURLToPath(new URL('./keeper.js', import.meta.url)), this.folder], {
      cwd: '/',
      env: { ...process.env, NODE_OPTIONS: '' },
      stdio: ['pipe', 'ignore', 'ignore'],
      // Ctrl-C goes to the whole foreground process group.
      detached: true,
    });
    this.#keeperEnded = new Promise((done) => this.#keeper.on('exit', done).on('error', done));
    this.#keeper.unref();
    (this.#keeper.stdin as Socket).on('error', () => {}).unref();
    process.on('exit', this.#removeAll);
  }

  newMark(): string {
    return `${basename(this.folder)}-${++this.#marks}`;
  }

  /** Calls `onKept` once the order is in the keeper's input. */
  keep(tree: ProcessTree, onKept: () => void): void {
    this.#trees.add(tree);
    this.#order({ keep: tree.root }, onKept);
  }

  /** Call this when the tree has ended, because the system gives its ids to other processes. */
  forget(tree: ProcessTree): void {
    if (this.#trees.delete(tree)) this.#order({ forget: tree.root.mark });
  }

  async close(): Promise<void> {
    this.#keeper.ref();
    this.#keeper.stdin.end();
    await this.#keeperEnded;
    process.off('exit', this.#removeAll);
    removeFolder(this.folder);
  }

  #order(order: KeeperOrder, onWritten?: () => void): void {
    this.#keeper.stdin.write(`${JSON.stringify(order)}\n`, onWritten);
  }

  /** The keeper would do the same, but only after the user has the prompt back. */
  readonly #removeAll = (): void => {
    for (const tree of this.#trees) tree.signal('SIGKILL');
    removeFolder(this.folder);
  };
}

export function removeFolder(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  } catch {
    // A leftover folder must not fail the run.
  }
}

import { type ChildProcess, execFile, spawn } from 'node:child_process';
import type { Server, Socket } from 'node:net';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { openRunFolder } from '../run-folder.ts';
import type { Attempts } from './attempts.ts';
import { bridge } from './bridge.ts';
import type { HolderReply, HolderTask } from './holder.ts';
import { findHostSockets } from './host-sockets.ts';
import { CannotIsolate, findPrograms, type ProgramPaths } from './programs.ts';
import type { Routes } from './routes.ts';

const holderScript = fileURLToPath(new URL('./holder.ts', import.meta.url));
const maxErrorChars = 1000;

const isolationError = (detail: string) => new CannotIsolate({ reason: 'refused', detail: detail.trim() });

/** A network namespace with only a loopback device, and a mount namespace that hides the host's Unix sockets. */
export class Namespace {
  readonly #programs: ProgramPaths;
  readonly #holder: ChildProcess;
  /** Resolves to the holder's error output or exit status when it exits. */
  readonly #ended: Promise<string>;
  readonly #pendingReplies = new Map<number, (failure: string | undefined, handle?: unknown) => void>();
  readonly #bridgeClosers: (() => void)[] = [];
  /** The client's port inside the namespace, for each open connection to a test server. */
  readonly #innerPorts = new Map<Socket, number | undefined>();
  #taskCount = 0;

  private constructor(programs: ProgramPaths) {
    this.#programs = programs;
    const args = ['--user', '--map-root-user', '--net', '--mount', process.execPath, holderScript];
    this.#holder = spawn(programs.unshare, args, {
      cwd: '/',
      env: { LD_LIBRARY_PATH: process.env.LD_LIBRARY_PATH },
      stdio: ['pipe', 'ignore', 'pipe', 'ipc'],
      // Ctrl-C goes to the whole foreground process group.
      detached: true,
    });
    let errors = '';
    this.#holder.stderr?.setEncoding('utf8').on('data', (text: string) => {
      errors = (errors + text).slice(0, maxErrorChars);
    });
    this.#ended = new Promise((resolve) => {
      this.#holder.on('error', ({ message }) => resolve(message));
      this.#holder.on('close', (code, signal) => resolve(errors || (signal ?? `exit ${code}`)));
    });
    void this.#ended.then((failure) => {
      for (const settle of this.#pendingReplies.values()) settle(failure);
    });
    this.#holder.on('message', ({ id, failure, attempts }: HolderReply, handle) =>
      this.#pendingReplies.get(id)?.(failure, handle ?? attempts),
    );
  }

  /** `folder` must exist, and the caller removes it. @throws CannotIsolate */
  static async open(folder: string, routes: Routes, programs?: ProgramPaths): Promise<Namespace> {
    if (process.platform !== 'linux') throw new CannotIsolate({ reason: 'not-linux' });
    const namespace = new Namespace(programs ?? findPrograms());
    try {
      await namespace.#request({ prepare: { programs: namespace.#programs, folder, ...findHostSockets() } });
      for (const [port, target] of routes) {
        const listener = (await namespace.#request({ listen: port })) as Server;
        namespace.#bridgeClosers.push(bridge(listener, target, (inner, outer) => namespace.#track(inner, outer)));
      }
      await namespace.#request({ release: true });
      return namespace;
    } catch (error) {
      await namespace.close();
      throw error;
    }
  }

  /**
   * The prefix that runs a command in these namespaces, in the directory `/`. Both programs exec the next one, so the
   * process id is preserved. The holder is root in the namespace, so a nested user namespace restores the user's ids
   * and prevents the command from undoing the mounts.
   */
  get commandPrefix(): [string, ...string[]] {
    const { nsenter, unshare } = this.#programs;
    return [
      nsenter,
      `--target=${this.#holder.pid}`,
      '--user',
      '--net',
      '--mount',
      '--preserve-credentials',
      unshare,
      '--user',
      `--map-user=${process.geteuid?.()}`,
      `--map-group=${process.getegid?.()}`,
    ];
  }

  /**
   * Connects to a port inside the namespace. Returns null if nothing is listening.
   * @throws CannotIsolate
   */
  async connect(port: number): Promise<Socket | null> {
    const socket = (await this.#request({ connect: port })) as Socket | undefined;
    return socket?.on('error', () => {}) ?? null;
  }

  /** Translates the client port that a test server sees. */
  findInnerPort(outerPort: number): number | undefined {
    return [...this.#innerPorts].find(([outer]) => outer.localPort === outerPort)?.[1];
  }

  #track(inner: Socket, outer: Socket): void {
    this.#innerPorts.set(outer, inner.remotePort);
    outer.on('close', () => this.#innerPorts.delete(outer));
  }

  /** Returns null if the holder has exited. */
  readAttempts(): Promise<Attempts | null> {
    return this.#request({ readAttempts: true }).then(
      (attempts) => attempts as Attempts,
      () => null,
    );
  }

  /** The caller must first stop the commands that run in the namespace. */
  async close(): Promise<void> {
    for (const close of this.#bridgeClosers.splice(0)) close();
    this.#holder.kill('SIGKILL');
    await this.#ended;
  }

  async #request(task: HolderTask): Promise<unknown> {
    if (!this.#holder.connected) throw isolationError(await this.#ended);
    const id = ++this.#taskCount;
    return new Promise((resolve, reject) => {
      this.#pendingReplies.set(id, (failure, handle) => {
        this.#pendingReplies.delete(id);
        if (failure === undefined) resolve(handle);
        else reject(isolationError(failure));
      });
      // Ignore write errors. If the holder exited, its error output is more informative.
      this.#holder.send({ id, task }, () => {});
    });
  }
}

/**
 * Runs a no-op command in a namespace to check that this system supports isolation.
 * @throws CannotIsolate
 */
export async function tryIsolation(): Promise<void> {
  const { folder, reaper } = openRunFolder();
  try {
    const namespace = await Namespace.open(folder, new Map());
    const [program, ...args] = namespace.commandPrefix;
    await promisify(execFile)(program, [...args, '/bin/sh', '-c', ':'])
      .catch(({ stderr, message }: Error & { stderr?: string }) => Promise.reject(isolationError(stderr || message)))
      .finally(() => namespace.close());
  } finally {
    await reaper.close();
  }
}

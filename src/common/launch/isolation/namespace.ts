import { type ChildProcess, spawn } from 'node:child_process';
import type { Server, Socket } from 'node:net';
import { fileURLToPath } from 'node:url';
import { assertDefined } from '../../base/assert.ts';
import type { Attempts } from './attempts.ts';
import type { FilePlan } from './file-plan.ts';
import { FileView } from './file-view.ts';
import type { HolderReply, HolderTask } from './holder.ts';
import { findHostSockets } from './host-sockets.ts';
import type { Overlays } from './overlays.ts';
import { CannotIsolate, findPrograms, type ProgramPaths } from './programs.ts';

const holderScript = fileURLToPath(new URL('./holder.ts', import.meta.url));
const maxErrorChars = 1000;
/** A mount can hang, for example on a network file system. */
const replyMilliseconds = 60_000;
const noFiles: FilePlan = { folders: [], keptPaths: [] };

const isolationError = (detail: string) => new CannotIsolate({ reason: 'refused', detail: detail.trim() });

/**
 * A network namespace with only a loopback device, and a mount namespace that protects files and hides the host's Unix
 * sockets.
 */
export class Namespace {
  readonly #programs: ProgramPaths;
  readonly #holder: ChildProcess;
  /** Resolves to the holder's error output or exit status when it exits. */
  readonly #ended: Promise<string>;
  readonly #pendingReplies = new Map<number, (failure: string | undefined, handle?: unknown) => void>();
  #taskCount = 0;
  #files: FileView | null = null;

  private constructor(programs: ProgramPaths, parent: Namespace | null) {
    this.#programs = programs;
    const { unshare } = programs;
    // A new mount namespace starts as a copy of its parent, so both have the same overlays.
    const [program, ...args] = parent ? parent.#enter('--mount', unshare) : [unshare, '--user', '--map-root-user'];
    this.#holder = spawn(program, [...args, '--net', '--mount', process.execPath, holderScript], {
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
    this.#holder.on('message', ({ id, failure, result }: HolderReply, handle) =>
      this.#pendingReplies.get(id)?.(failure, handle ?? result),
    );
  }

  /**
   * `folder` must exist, and the caller removes it. If `files` is a namespace, the new one shares its view of the files.
   * @throws CannotIsolate
   */
  static async open(folder: string, files: FilePlan | Namespace, programs = findPrograms()): Promise<Namespace> {
    const parent = files instanceof Namespace ? files : null;
    const namespace = new Namespace(programs, parent);
    try {
      const prepare = { programs, folder, files: files instanceof Namespace ? noFiles : files, ...findHostSockets() };
      const overlays = (await namespace.#request({ prepare })) as Overlays;
      namespace.#files = parent?.files ?? new FileView(assertDefined(namespace.#holder.pid, 'holder'), overlays);
      return namespace;
    } catch (error) {
      await namespace.close();
      throw error;
    }
  }

  get files(): FileView {
    return assertDefined(this.#files, 'file view');
  }

  /**
   * The prefix that runs a command in these namespaces, in the directory `/`. Both programs exec the next one, so the
   * process id is preserved. The holder is root in the namespace, so a nested user namespace restores the user's ids
   * and prevents the command from undoing the mounts.
   */
  get commandPrefix(): [string, ...string[]] {
    const ids = [`--map-user=${process.geteuid?.()}`, `--map-group=${process.getegid?.()}`];
    return this.#enter('--net', '--mount', this.#programs.unshare, '--user', ...ids);
  }

  #enter(...args: string[]): [string, ...string[]] {
    return [this.#programs.nsenter, `--target=${this.#holder.pid}`, '--user', '--preserve-credentials', ...args];
  }

  /**
   * Listens on a loopback port inside the namespace. Port 0 takes a free one.
   * @throws CannotIsolate
   */
  async listen(port: number): Promise<Server> {
    return (await this.#request({ listen: port })) as Server;
  }

  /**
   * Connects to a port inside the namespace. Returns null if nothing is listening.
   * @throws CannotIsolate
   */
  async connect(port: number): Promise<Socket | null> {
    const socket = (await this.#request({ connect: port })) as Socket | undefined;
    return socket?.on('error', () => {}) ?? null;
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
    this.#holder.kill('SIGKILL');
    await this.#ended;
  }

  async #request(task: HolderTask): Promise<unknown> {
    if (!this.#holder.connected) throw isolationError(await this.#ended);
    const id = ++this.#taskCount;
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(isolationError('timeout')), replyMilliseconds);
      this.#pendingReplies.set(id, (failure, handle) => {
        clearTimeout(timer);
        this.#pendingReplies.delete(id);
        if (failure === undefined) resolve(handle);
        else reject(isolationError(failure));
      });
      // Ignore write errors. If the holder exited, its error output is more informative.
      this.#holder.send({ id, task }, () => {});
    });
  }
}

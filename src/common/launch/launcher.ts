import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Bug } from '../base/assert.ts';
import { removeFolder } from '../processes/process-reaper.ts';
import { buildEnvironment } from './environment.ts';
import type { Attempts } from './isolation/attempts.ts';
import { type FileRequest, planFiles } from './isolation/file-plan.ts';
import type { FileView } from './isolation/file-view.ts';
import { Namespace } from './isolation/namespace.ts';
import { CannotIsolate, findPrograms } from './isolation/programs.ts';
import { connectToLoopback } from './loopback.ts';
import type { RunFolder } from './run-folder.ts';
import { RunningCommand, type ShellCommand } from './running-command.ts';

export interface LauncherOptions {
  readonly run: RunFolder;
  /** The name of the launcher's own folder inside the run folder. */
  readonly name: string;
  readonly userEnv: NodeJS.ProcessEnv;
  /** The files to protect, or a launcher whose view of the files to share. Null turns isolation off. */
  readonly isolation: FileRequest | Launcher | null;
}

const probeMilliseconds = 30_000;

/**
 * Starts a user's commands, for `verify`, `check` and `--program`. They get a minimal environment and, with isolation,
 * their own network and a view of the files whose changes are discarded.
 */
export class Launcher {
  readonly folder: string;
  readonly temporaryFolder: string;
  readonly #options: LauncherOptions;
  readonly #commands = new Set<RunningCommand>();
  #namespace: Namespace | null = null;
  #closed: Promise<void> | null = null;

  private constructor(options: LauncherOptions) {
    this.#options = options;
    this.folder = join(options.run.folder, options.name);
    this.temporaryFolder = join(this.folder, 'tmp');
  }

  /** @throws CannotIsolate */
  static async open(options: LauncherOptions): Promise<Launcher> {
    const launcher = new Launcher(options);
    const { run, userEnv, isolation } = options;
    mkdirSync(launcher.temporaryFolder, { recursive: true });
    if (!isolation) return launcher;
    const programs = findPrograms();
    const files = isolation instanceof Launcher ? isolation.#namespace : planFiles(isolation, run.folder, userEnv);
    if (!files) throw new Bug('a launcher without isolation has no files to share');
    launcher.#namespace = await Namespace.open(launcher.folder, files, programs);
    return launcher;
  }

  /**
   * Like {@link open}, but also checks that this system can start an isolated command in `cwd`.
   * @throws CannotIsolate
   */
  static async openTested(options: LauncherOptions, cwd: string): Promise<Launcher> {
    const launcher = await Launcher.open(options);
    if (!launcher.#namespace) return launcher;
    const [program, ...args] = launcher.#namespace.commandPrefix;
    try {
      await promisify(execFile)(program, [...args, '/bin/sh', '-c', 'cd "$0"', cwd], { timeout: probeMilliseconds });
      return launcher;
    } catch (error) {
      await launcher.close();
      const { stderr, message } = error as Error & { readonly stderr?: string };
      throw new CannotIsolate({ reason: 'refused', detail: (stderr || message).trim() });
    }
  }

  /** Null without isolation. */
  get files(): FileView | null {
    return this.#namespace?.files ?? null;
  }

  /** `env` has the variables that the command gets besides the defaults. */
  start({ env, ...command }: Omit<ShellCommand, 'commandPrefix'>): RunningCommand {
    if (this.#closed) throw new Bug('the launcher is closed');
    const { userEnv, run } = this.#options;
    const running = new RunningCommand(
      {
        ...command,
        env: buildEnvironment(userEnv, env, this.temporaryFolder),
        commandPrefix: this.#namespace?.commandPrefix ?? [],
      },
      run.reaper,
    );
    this.#commands.add(running);
    void running.ended.then(() => this.#commands.delete(running));
    return running;
  }

  /**
   * Listens on a loopback port that the commands can reach. Port 0 takes a free one.
   * @throws CannotIsolate
   */
  async listen(port: number): Promise<Server> {
    if (this.#namespace) return this.#namespace.listen(port);
    const listener = createServer();
    await once(listener.listen(port, '127.0.0.1'), 'listening');
    return listener;
  }

  /**
   * Connects to a command's loopback port. Returns null if nothing is listening.
   * @throws CannotIsolate
   */
  connect(port: number): Promise<Socket | null> {
    return this.#namespace ? this.#namespace.connect(port) : connectToLoopback(port);
  }

  /** Returns what the commands failed to reach, or null without isolation. */
  async readAttempts(): Promise<Attempts | null> {
    return (await this.#namespace?.readAttempts()) ?? null;
  }

  /** Sends SIGKILL to the commands synchronously, and discards their changes. */
  close(): Promise<void> {
    this.#closed ??= Promise.all([...this.#commands].map((running) => running.kill())).then(async () => {
      await this.#namespace?.close();
      removeFolder(this.folder);
    });
    return this.#closed;
  }
}

import { type SpawnOptions, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Readable, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { setLanguage } from '../../src/common/messages/language.ts';
import { requireBuild } from './build.ts';

/** With this PATH, a new process suggests commands that start with `inbox-sim`. */
export const pathWithInboxSim = `${fileURLToPath(new URL('path', import.meta.url))}${delimiter}${process.env.PATH}`;

export interface CliResult {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly out: string;
  readonly err: string;
}

/** An environment that keeps the output independent of this machine. Each command gets a new state folder. */
export const plain = {
  PATH: pathWithInboxSim,
  HOME: process.env.HOME,
  get XDG_STATE_HOME() {
    return join(process.env.INBOX_SIM_TEST_STATE ?? tmpdir(), randomUUID());
  },
};

export interface CliOptions {
  readonly cwd?: string | URL;
  readonly env?: NodeJS.ProcessEnv;
  /** The command's standard input; null is a pipe that stays open and empty. */
  readonly input?: string | null;
}

let last: Promise<unknown> = Promise.resolve();

/**
 * Runs a command in the test process, without a terminal. Calls run sequentially and share one PostgreSQL. Use
 * {@link program} to test signals, pipes and colors in a real process.
 */
export async function cli(args: readonly string[], { input = '', ...options }: CliOptions = {}): Promise<CliResult> {
  const stdin = input === null ? new Readable({ read: () => {} }) : Readable.from([Buffer.from(input)]);
  const stdout = new Collector();
  const stderr = new Collector();
  const code = await runHere(args, { stdin, stdout, stderr }, options);
  return { code, signal: null, out: stdout.text, err: stderr.text };
}

export interface Streams {
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
}

/** Runs a command in the test's process after the previous one has ended, and returns its exit code. */
export function runHere(
  args: readonly string[],
  streams: Streams,
  options: Pick<CliOptions, 'cwd' | 'env'>,
): Promise<number> {
  const call = last.then(() => runNow(args, streams, options));
  last = call.catch(() => {});
  return call;
}

async function runNow(
  args: readonly string[],
  streams: Streams,
  { cwd = '.', env = plain }: Pick<CliOptions, 'cwd' | 'env'>,
): Promise<number> {
  requireBuild();
  const { runCommand } = await import('../../src/cli/run-command.ts');
  const folder = process.cwd();
  const environment = process.env;
  const own = Object.getOwnPropertyDescriptors(process);
  process.chdir(cwd instanceof URL ? fileURLToPath(cwd) : cwd);
  const variables = { NODE_COMPILE_CACHE: environment.NODE_COMPILE_CACHE, ...env };
  process.env = Object.fromEntries(Object.entries(variables).filter(([, value]) => value !== undefined));
  detectCiAgain();
  for (const [name, value] of Object.entries(streams)) {
    Object.defineProperty(process, name, { value, configurable: true });
  }
  try {
    return await runCommand(args);
  } finally {
    Object.defineProperties(process, { stdin: own.stdin, stdout: own.stdout, stderr: own.stderr });
    process.env = environment;
    process.chdir(folder);
    setLanguage('en');
  }
}

/** `ci-info` reads the environment when it loads, and the commands of this process share one copy of it. */
function detectCiAgain(): void {
  const require = createRequire(import.meta.url);
  const shared = require('ci-info');
  const path = require.resolve('ci-info');
  const module = require.cache[path];
  delete require.cache[path];
  shared.isCI = require(path).isCI;
  require.cache[path] = module;
}

/** A stream that collects its input. */
class Collector extends Writable {
  readonly #pieces: Buffer[] = [];

  override _write(piece: Buffer, _encoding: string, done: () => void): void {
    this.#pieces.push(piece);
    done();
  }

  get text(): string {
    return Buffer.concat(this.#pieces).toString('utf8');
  }
}

/** Runs a command in a new process, without a terminal. */
export async function program(args: readonly string[], options: SpawnOptions = {}): Promise<CliResult> {
  const { bin } = await import('./built.ts');
  return ended(spawn(process.execPath, [bin, ...args], { env: plain, stdio: ['ignore', 'pipe', 'pipe'], ...options }));
}

/** Runs a command in bash, for pipes and redirections, with `inbox-sim` on PATH. Tag the test `posix`. */
export function shell(command: string, cwd?: string): Promise<CliResult> {
  requireBuild();
  return ended(spawn('bash', ['-c', command], { cwd, env: plain, stdio: ['ignore', 'pipe', 'pipe'] }));
}

/** Runs a JavaScript module in a new process. */
export function script(text: string, options: SpawnOptions = {}): Promise<CliResult> {
  const args = ['--input-type=module', '--eval', text];
  return ended(spawn(process.execPath, args, { env: plain, stdio: ['ignore', 'pipe', 'pipe'], ...options }));
}

export function ended(child: ReturnType<typeof spawn>): Promise<CliResult> {
  let out = '';
  let err = '';
  child.stdout?.setEncoding('utf8').on('data', (text: string) => {
    out += text;
  });
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    err += text;
  });
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code, signal) => resolve({ code, signal, out, err }));
  });
}

/** Gives `use` an empty folder and removes it afterwards. */
export async function inFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
  // The temporary folder is behind a symlink on macOS, and may have a short 8.3 name on Windows.
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'inbox-sim-')));
  try {
    return await use(folder);
  } finally {
    // Windows cannot remove the working directory, and a command may still be waiting at a prompt there.
    if (process.platform === 'win32' && process.cwd().startsWith(folder)) process.chdir(tmpdir());
    rmSync(folder, { recursive: true, force: true });
  }
}

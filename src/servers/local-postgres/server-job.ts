// Creates, starts and stops the server for `--postgres local`. This code runs inside the process reaper.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, unlinkSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type { ReaperJob } from '../../common/processes/process-reaper.ts';
import { copyPackage } from './embedded-package.ts';
import type { ServerPlan } from './local-server.ts';

/** The startup timeout is generous, because startup can take minutes on an overloaded machine. */
const startSeconds = 300;
const commandMilliseconds = (startSeconds + 10) * 1000;
const portAttempts = 5;

/** The locales to try. The embedded PostgreSQL uses the first, which older versions of macOS and glibc lack. */
const characterLocales = ['C.UTF-8', 'en_US.UTF-8', 'C'];

/** An ICU locale, such as `de` or `en-US`. The name of a system locale has an underscore or a dot, or is in capitals. */
const languageTag = /^[a-z]{2,3}(?:-[a-zA-Z0-9]+)*$/;

const postgresOrLocaleVariable = /^(?:PG|LC_|LANG)/;
const errorLine = /FATAL|PANIC|error:|could not/;
const logLinePrefix = /^.*(?=FATAL|PANIC)/;

export function createJob(plan: ServerPlan): ReaperJob {
  return new ServerJob(plan);
}

class ServerJob implements ReaperJob {
  private readonly plan: ServerPlan;
  readonly #logPath: string;
  #bin: string;

  constructor(plan: ServerPlan) {
    this.plan = plan;
    this.#logPath = join(plan.folder, 'log');
    this.#bin = plan.installation.bin;
  }

  async start(stopSignal: AbortSignal): Promise<{ readonly port: number }> {
    const { installation, folder, settings, data } = this.plan;
    if (installation.needsCopy) this.#bin = copyPackage(this.#bin, folder);
    await this.#initialize(stopSignal);
    for (let attempt = 1; ; attempt++) {
      stopSignal.throwIfAborted();
      const port = await findFreePort();
      const options = Object.entries({ ...settings, port }).map(([name, value]) => `-c ${name}=${value}`);
      const args = ['start', '--wait', `--timeout=${startSeconds}`, '--silent', '-D', data, '-o', options.join(' ')];
      // Never cancel this, because `pg_ctl stop` cannot find a server that is just starting.
      const hasStarted = await this.#run('pg_ctl', args);
      if (hasStarted) return { port };
      // Another process may have taken the port meanwhile.
      if (attempt === portAttempts || !this.#logText().includes('could not bind')) throw this.#errorFromLog('pg_ctl');
    }
  }

  /** Writes no file, because the disk may be full. */
  async stop(): Promise<void> {
    const args = ['stop', '--wait', '--mode=immediate', '-D', this.plan.data];
    const child = spawn(join(this.#bin, 'pg_ctl'), args, { ...this.#spawnOptions(), stdio: 'ignore' });
    await once(child, 'exit').catch(() => {});
  }

  async #initialize(stopSignal: AbortSignal): Promise<void> {
    const { passwordFile, installation, data, locale, trustsLogins } = this.plan;
    const authMethod = trustsLogins ? 'trust' : 'scram-sha-256';
    const options = ['--username=postgres', `--pwfile=${passwordFile}`, `--auth=${authMethod}`, '--no-sync'];
    // A random password of this length needs no slow hash, and a run opens many connections.
    if (installation.majorVersion >= 16) options.push('--set=scram_iterations=1');
    for (const localeOptions of listLocaleOptions(locale)) {
      const formatOptions = ['--encoding=UTF8', '--locale=C', ...localeOptions, '--wal-segsize=1'];
      const hasSucceeded = await this.#run('initdb', [`--pgdata=${data}`, ...options, ...formatOptions], stopSignal);
      if (hasSucceeded) return unlinkSync(passwordFile);
      if (!this.#logText().includes('invalid locale')) break;
    }
    throw this.#errorFromLog('initdb');
  }

  /** Runs a PostgreSQL tool with its output redirected to the log. Returns whether it succeeded. */
  async #run(name: string, args: readonly string[], cancelSignal?: AbortSignal): Promise<boolean> {
    cancelSignal?.throwIfAborted();
    const output = openSync(this.#logPath, 'w');
    const child = spawn(join(this.#bin, name), args, {
      ...this.#spawnOptions(),
      cwd: this.plan.folder,
      stdio: ['ignore', output, output],
      detached: process.platform !== 'win32',
    });
    closeSync(output);
    const kill = (signal: NodeJS.Signals) => {
      try {
        // A negative pid addresses the whole process group.
        process.kill(-Number(child.pid), signal);
      } catch {
        child.kill(signal);
      }
    };
    // Unlike SIGKILL, this lets a backend release its shared memory.
    const terminate = () => kill('SIGTERM');
    cancelSignal?.addEventListener('abort', terminate);
    const timer = setTimeout(kill, commandMilliseconds, 'SIGKILL');
    try {
      const [exitCode] = await once(child, 'exit');
      return exitCode === 0;
    } finally {
      clearTimeout(timer);
      cancelSignal?.removeEventListener('abort', terminate);
    }
  }

  #spawnOptions() {
    const { user } = this.plan;
    // PGDATA, PGPORT and the like are meant for the user's own server.
    const inheritedVariables = Object.entries(process.env).filter(([name]) => !postgresOrLocaleVariable.test(name));
    const env = { ...Object.fromEntries(inheritedVariables), LC_ALL: 'C' };
    return { env, windowsHide: true, ...(user && { uid: user.uid, gid: user.gid }) };
  }

  #logText(): string {
    return readFileSync(this.#logPath, 'utf8');
  }

  /** Uses the first error in the log, because the later ones are its consequences. */
  #errorFromLog(name: string): Error {
    const lines = this.#logText().trim().split('\n');
    const line = lines.find((candidate) => errorLine.test(candidate)) ?? lines.at(-1);
    return new Error(line?.replace(logLinePrefix, '') || `${name} failed`);
  }
}

/** Returns the alternative locale options for `initdb`, in the order to try them. */
function listLocaleOptions(locale: string | null): string[][] {
  if (locale !== null && !languageTag.test(locale)) return [[`--lc-collate=${locale}`, `--lc-ctype=${locale}`]];
  const icu = locale === null ? [] : ['--locale-provider=icu', `--icu-locale=${locale}`];
  return characterLocales.map((name) => [`--lc-ctype=${name}`, ...icu]);
}

async function findFreePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}

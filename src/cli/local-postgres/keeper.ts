// A process of its own that creates a server, keeps it until its standard input ends, and then removes it. The system
// closes that input however inbox-sim ends, even by SIGKILL. The argument is a `ServerPlan` as JSON.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { copyPackage } from './embedded-package.js';
import type { KeeperReport, ServerPlan } from './local-server.js';

const { folder, data, passwordFile, installation, user, settings }: ServerPlan = JSON.parse(process.argv[2] ?? '');
const log = join(folder, 'log');
let { bin } = installation;

/** A busy machine may take minutes for what an idle one does in a second. */
const startSeconds = 300;
const commandMilliseconds = (startSeconds + 10) * 1000;
const portAttempts = 5;

/** The embedded PostgreSQL has the first. Older versions of macOS and glibc lack it. */
const characterLocales = ['C.UTF-8', 'en_US.UTF-8', 'C'];

const ending = new AbortController();
const ended = once(ending.signal, 'abort');
const end = () => ending.abort();
process.stdin.on('close', end).on('error', end).resume();
process.stdout.on('error', end);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, end);

/** Runs a program of PostgreSQL, with its output in the log. Returns whether it succeeded. */
async function run(name: string, args: readonly string[], cancel?: AbortSignal): Promise<boolean> {
  cancel?.throwIfAborted();
  const output = openSync(log, 'w');
  const child = spawn(join(bin, name), args, {
    cwd: folder,
    stdio: ['ignore', output, output],
    detached: process.platform !== 'win32',
    windowsHide: true,
    ...(user && { uid: user.uid, gid: user.gid }),
  });
  closeSync(output);
  const kill = (signal: NodeJS.Signals) => {
    try {
      process.kill(-Number(child.pid), signal);
    } catch {
      child.kill(signal);
    }
  };
  // Unlike SIGKILL, this lets a backend release its shared memory.
  const terminate = () => kill('SIGTERM');
  cancel?.addEventListener('abort', terminate);
  const timer = setTimeout(kill, commandMilliseconds, 'SIGKILL');
  try {
    return (await once(child, 'exit'))[0] === 0;
  } finally {
    clearTimeout(timer);
    cancel?.removeEventListener('abort', terminate);
  }
}

const logText = () => readFileSync(log, 'utf8');

/** The first complaint in the log, which names the cause; the later ones follow from it. */
function failureOf(name: string): Error {
  const lines = logText().trim().split('\n');
  const line = lines.find((each) => /FATAL|PANIC|error:|could not/.test(each)) ?? lines.at(-1);
  return new Error(line?.replace(/^.*(?=FATAL|PANIC)/, '') || `${name} failed`);
}

async function initialise(): Promise<void> {
  const options = ['--username=postgres', `--pwfile=${passwordFile}`, '--auth=scram-sha-256', '--no-sync'];
  // A random password of this length needs no slow hash, and a run opens many connections.
  if (installation.majorVersion >= 16) options.push('--set=scram_iterations=1');
  for (const locale of characterLocales) {
    const format = ['--encoding=UTF8', '--locale=C', `--lc-ctype=${locale}`, '--wal-segsize=1'];
    if (await run('initdb', [`--pgdata=${data}`, ...options, ...format], ending.signal)) return rmSync(passwordFile);
    if (!logText().includes('invalid locale')) break;
  }
  throw failureOf('initdb');
}

async function freePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}

async function start(): Promise<number> {
  for (let attempt = 1; ; attempt++) {
    ending.signal.throwIfAborted();
    const port = await freePort();
    const options = Object.entries({ ...settings, port }).map(([name, value]) => `-c ${name}=${value}`);
    // Never cancelled: `pg_ctl stop` cannot find a server that has only begun to start.
    if (
      await run('pg_ctl', [
        'start',
        '--wait',
        `--timeout=${startSeconds}`,
        '--silent',
        '-D',
        data,
        '-o',
        options.join(' '),
      ])
    )
      return port;
    // Another process may have taken the port meanwhile.
    if (attempt === portAttempts || !logText().includes('could not bind')) throw failureOf('pg_ctl');
  }
}

function report(message: KeeperReport): void {
  process.stdout.write(`${JSON.stringify(message)}\n`);
}

/** Writes no file, because the disk may be full. */
async function stop(): Promise<void> {
  const child = spawn(join(bin, 'pg_ctl'), ['stop', '--wait', '--mode=immediate', '-D', data], {
    stdio: 'ignore',
    windowsHide: true,
    ...(user && { uid: user.uid, gid: user.gid }),
  });
  await once(child, 'exit').catch(() => {});
}

try {
  if (installation.needsCopy) bin = copyPackage(bin, folder);
  await initialise();
  report({ port: await start() });
  await ended;
} catch (error) {
  report({ failure: (error as Error).message });
} finally {
  await stop();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  process.stdin.destroy();
}

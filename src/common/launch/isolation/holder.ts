// The holder is the first process in a launcher's namespaces. It configures them, and then opens sockets in them for
// inbox-sim: a socket stays in its namespace when passed to another process. The holder exits when its stdin
// closes, and the kernel removes the namespaces when their last process exits.

import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, realpathSync, type Stats, statSync, watch, writeFileSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { connectToLoopback } from '../loopback.ts';
import { type Attempts, nameServer, readAttempts, startNameServer } from './attempts.ts';
import type { FilePlan } from './file-plan.ts';
import { type HostSockets, isPostgresFile, listOwnSockets, listPostgresSockets } from './host-sockets.ts';
import { mountOverlays, type Overlays } from './overlays.ts';
import type { ProgramPaths } from './programs.ts';

export interface NamespaceConfig extends HostSockets {
  readonly programs: ProgramPaths;
  /** A scratch folder for the holder. */
  readonly folder: string;
  readonly files: FilePlan;
}

export type HolderTask =
  | { readonly prepare: NamespaceConfig }
  | { readonly listen: number }
  | { readonly connect: number }
  | { readonly readAttempts: true };

/** The reply to a task. A listener or socket handle may be attached. */
export interface HolderReply {
  readonly id: number;
  readonly failure?: string;
  readonly result?: Attempts | Overlays;
}

const rescanMilliseconds = 500;

/** Includes the connections that are still pending. */
let ownRejections = 0;

function run(program: string, ...args: string[]): void {
  execFileSync(program, args, { stdio: ['ignore', 'ignore', 'pipe'] });
}

function bringUpLoopback({ programs: { ip, mount }, folder }: NamespaceConfig): void {
  if (ip !== null) {
    run(ip, 'link', 'set', 'lo', 'up');
    // With AI_ADDRCONFIG, glibc does not resolve `localhost` to IPv4 if 127.0.0.1 is the only configured address.
    run(ip, 'address', 'add', '127.0.0.2/8', 'dev', 'lo');
  } else {
    // A new sysfs shows the devices of this namespace. The flags are IFF_UP and IFF_LOOPBACK.
    const sysfs = join(folder, 'sys');
    mkdirSync(sysfs);
    run(mount, '-n', '-t', 'sysfs', 'sysfs', sysfs);
    writeFileSync(join(sysfs, 'class/net/lo/flags'), '0x9');
  }
  try {
    writeFileSync('/proc/sys/net/ipv4/ip_unprivileged_port_start', '0');
  } catch {
    // Only a service with a port below 1024 needs this, and its log will say so.
  }
}

async function takeOverNameLookups({ programs: { mount }, folder }: NamespaceConfig): Promise<void> {
  try {
    await startNameServer();
    const path = join(folder, 'resolv.conf');
    writeFileSync(path, `nameserver ${nameServer}\nsearch .\n`);
    run(mount, '-n', '--bind', path, '/etc/resolv.conf');
  } catch {
    // Lookups fail anyway. The report then lacks the names.
  }
}

function resolveRealPaths(paths: readonly string[], isWanted: (stats: Stats) => boolean): string[] {
  const realPaths = paths.flatMap((path) => {
    try {
      return isWanted(statSync(path)) ? [realpathSync(path)] : [];
    } catch {
      // The path no longer exists, or the service cannot access it either.
      return [];
    }
  });
  return [...new Set(realPaths)];
}

function hideHostSockets({ programs: { mount }, folder, hiddenFolders, hiddenSockets }: NamespaceConfig): void {
  for (const path of resolveRealPaths(hiddenFolders, (stats) => stats.isDirectory()))
    run(mount, '-n', '-t', 'tmpfs', 'tmpfs', path);
  const listVisible = () => resolveRealPaths(hiddenSockets, (stats) => stats.isSocket());
  const toOctalEscape = (character: string) => `\\${character.charCodeAt(0).toString(8).padStart(3, '0')}`;
  const escapeForFstab = (path: string) => path.replace(/[ \t\n\\]/g, toOctalEscape);
  const lines = listVisible().map((path) => `/dev/null ${escapeForFstab(path)} none bind 0 0\n`);
  if (lines.length === 0) return;
  const fstabPath = join(folder, 'fstab');
  writeFileSync(fstabPath, lines.join(''));
  // A socket may disappear in the meantime, so check the result instead of the exit code.
  const { stderr } = spawnSync(mount, ['-n', '-a', '-T', fstabPath], { encoding: 'utf8' });
  const [stillVisible] = listVisible();
  if (stillVisible !== undefined) throw new Error(`cannot hide ${stillVisible}: ${stderr}`);
}

/** Hides the PostgreSQL sockets that appear later. The kernel drops a mount when the host deletes the file under it. */
function hideNewPostgresSockets(config: NamespaceConfig): void {
  const resolveSockets = (paths: string[]) => resolveRealPaths(paths, (stats) => stats.isSocket());
  const rescan = () => {
    const visibleSockets = resolveSockets(config.watchedFolders.flatMap(listPostgresSockets));
    if (visibleSockets.length === 0) return;
    // The service may run its own server, such as PgBouncer.
    const ownSockets = resolveSockets(listOwnSockets());
    try {
      hideHostSockets({
        ...config,
        hiddenFolders: [],
        hiddenSockets: visibleSockets.filter((path) => !ownSockets.includes(path)),
      });
    } catch {
      // The socket may have been replaced again. The next scan retries.
    }
  };
  for (const folder of config.watchedFolders) {
    try {
      watch(folder, (_, name) => isPostgresFile(name ?? '') && rescan()).on('error', () => {});
    } catch {
      // The folder is missing, or the inotify limit is reached. The timer covers both, and also a recreated folder.
    }
  }
  setInterval(rescan, rescanMilliseconds);
  rescan();
}

function reply(message: HolderReply, handle?: Server | Socket, onSent = () => {}): void {
  process.send?.(message, handle, {}, onSent);
}

async function runTask(id: number, task: HolderTask): Promise<void> {
  if ('connect' in task) {
    ownRejections++;
    // Node keeps reading a sent socket until the receiver acknowledges it, and discards those bytes.
    const socket = await connectToLoopback(task.connect, { isPaused: true });
    if (socket?.remoteFamily === 'IPv4') ownRejections--;
    return reply({ id }, socket ?? undefined);
  }
  if ('readAttempts' in task) return reply({ id, result: readAttempts(ownRejections) });
  if ('listen' in task) {
    const listener = createServer();
    await once(listener.listen(task.listen, '127.0.0.1'), 'listening');
    // The holder's own handle would accept some of the connections.
    return reply({ id }, listener, () => void listener.close());
  }
  const config = task.prepare;
  // An overlay would cover the other mounts.
  const overlays = mountOverlays(config.programs.mount, config.files, config.folder);
  bringUpLoopback(config);
  await takeOverNameLookups(config);
  hideHostSockets(config);
  hideNewPostgresSockets(config);
  return reply({ id, result: overlays });
}

// The IPC channel cannot signal this: Node never emits `disconnect` while a sent handle is unacknowledged.
process.stdin.on('close', () => process.exit()).resume();
process.on('message', ({ id, task }: { id: number; task: HolderTask }) => {
  runTask(id, task).catch(({ message }: Error) => reply({ id, failure: message }));
});

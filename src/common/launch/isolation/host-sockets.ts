// A Unix socket is a file, so a network namespace does not hide it. These functions only list names, and connect to nothing.

import { type Dirent, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const defaultPostgresFolders = ['/run/postgresql', '/var/run/postgresql'];
/** The folders that have held a PostgreSQL socket. They are remembered, because an instance may start during a restart. */
const seenPostgresFolders = new Set<string>();

export interface HostSockets {
  readonly hiddenSockets: readonly string[];
  /** The folders that exist only for PostgreSQL's sockets. Hiding them also hides the socket of a restarted server. */
  readonly hiddenFolders: readonly string[];
  /** All folders in which PostgreSQL may create a socket, including shared ones such as /tmp, which must stay visible. */
  readonly watchedFolders: readonly string[];
}

const maxRunFolderDepth = 5;
/** The path in each line of `/proc/net/unix`, which is its eighth column. */
const socketPaths = /(?<=^(?:\S+ +){7})\/.*/gm;
/** The same, except in the lines of connected stream sockets (type 0001, state 02 or 03). */
const boundSocketPaths = /(?<=^(?:\S+ +){4}(?!0001 0[23])(?:\S+ +){3})\/.*/gm;

/** Matches a PostgreSQL socket or its lock file. */
export const isPostgresFile = (path: string): boolean => basename(path).startsWith('.s.PGSQL.');

/**
 * Finds the possible Unix sockets on the host. It also scans directories, because the kernel's list omits other network
 * namespaces, such as containers.
 */
export function findHostSockets(): HostSockets {
  const runFolders = ['/run', '/var/run', process.env.XDG_RUNTIME_DIR ?? []].flat();
  const clientFolders = ['/tmp', process.env.PGHOST ?? ''].filter((folder) => folder.startsWith('/'));
  const sockets = [
    ...(readOrEmpty('/proc/net/unix').match(socketPaths) ?? []),
    ...runFolders.flatMap((folder) => socketsIn(folder, maxRunFolderDepth)),
    // Other sockets in /tmp stay visible, because the service may have left one there and need to replace it.
    ...clientFolders.flatMap(listPostgresSockets),
  ];
  for (const path of sockets.filter(isPostgresFile)) seenPostgresFolders.add(dirname(path));
  return {
    hiddenSockets: [...new Set(sockets)],
    hiddenFolders: [...defaultPostgresFolders, ...[...seenPostgresFolders].filter(holdsOnlyPostgresFiles)],
    watchedFolders: [...new Set([...defaultPostgresFolders, ...clientFolders, ...seenPostgresFolders])],
  };
}

/**
 * Lists the sockets bound in this network namespace. It skips connected stream sockets, which show
 * the path of their server, even if that runs in another namespace.
 */
export function listOwnSockets(): string[] {
  return readOrEmpty('/proc/net/unix').match(boundSocketPaths) ?? [];
}

export function listPostgresSockets(folder: string): string[] {
  return listEntries(folder)
    .map(({ name }) => join(folder, name))
    .filter((path) => isPostgresFile(path) && tryStat(path)?.isSocket());
}

function holdsOnlyPostgresFiles(folder: string): boolean {
  try {
    return folder !== '/tmp' && readdirSync(folder).every(isPostgresFile);
  } catch {
    return false;
  }
}

/**
 * Finds sockets recursively. It does not cross file systems, because disks and container files are also mounted under
 * /run.
 */
function socketsIn(folder: string, depth: number, device = deviceOf(folder)): string[] {
  return listEntries(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return depth > 0 && deviceOf(path) === device ? socketsIn(path, depth - 1, device) : [];
    // A socket that is bind-mounted into a container is listed as a regular file.
    return entry.isSocket() || (entry.isFile() && tryStat(path)?.isSocket()) ? [path] : [];
  });
}

const deviceOf = (folder: string) => tryStat(`${folder}/`)?.dev;

function tryStat(path: string) {
  try {
    return lstatSync(path);
  } catch {
    return null;
  }
}

function listEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

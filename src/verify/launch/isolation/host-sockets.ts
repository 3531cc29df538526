// A Unix socket is a file, so a network namespace does not hide it. These functions only list names, and connect to nothing.

import { type Dirent, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** PostgreSQL's usual folders. They are hidden whole, because a server that restarts makes a new socket. */
export const postgresFolders = ['/run/postgresql', '/var/run/postgresql'];

const runDepth = 5;

/** Paths that may be sockets of this machine. The kernel lists only those of our own network, and not a container's. */
export function hostSockets(): string[] {
  const bound = read('/proc/net/unix').match(/(?<=^(?:\S+ +){7})\/.*/gm) ?? [];
  const runFolders = ['/run', '/var/run', process.env.XDG_RUNTIME_DIR ?? []].flat();
  // Any other socket in /tmp may be one that the service has left, and will want to replace.
  const ofPostgres = ['/tmp', process.env.PGHOST ?? []]
    .flat()
    .filter((folder) => folder.startsWith('/'))
    .flatMap((folder) => socketsIn(folder, 0))
    .filter((path) => path.includes('/.s.PGSQL.'));
  return [...new Set([...bound, ...runFolders.flatMap((folder) => socketsIn(folder, runDepth)), ...ofPostgres])];
}

/** Stays on one file system, because disks and the files of containers are mounted below /run too. */
function socketsIn(folder: string, depth: number, device = deviceOf(folder)): string[] {
  return entriesOf(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return depth > 0 && deviceOf(path) === device ? socketsIn(path, depth - 1, device) : [];
    // A socket that is mounted into a container is listed as the plain file under it.
    return entry.isSocket() || (entry.isFile() && statsOf(path)?.isSocket()) ? [path] : [];
  });
}

const deviceOf = (folder: string) => statsOf(`${folder}/`)?.dev;

function statsOf(path: string) {
  try {
    return lstatSync(path);
  } catch {
    return null;
  }
}

function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

// A Unix socket is a file, so a network namespace does not hide it. These functions only list names, and connect to nothing.

import { type Dirent, lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * PostgreSQL's default socket directories. They are hidden entirely, because a restarted server creates a new socket.
 */
export const postgresFolders = ['/run/postgresql', '/var/run/postgresql'];

const runDepth = 5;

/**
 * Returns the paths of possible Unix sockets on the host. It also scans directories, because the kernel's list omits
 * other network namespaces, such as containers.
 */
export function hostSockets(): string[] {
  const bound = read('/proc/net/unix').match(/(?<=^(?:\S+ +){7})\/.*/gm) ?? [];
  const runFolders = ['/run', '/var/run', process.env.XDG_RUNTIME_DIR ?? []].flat();
  // Other sockets in /tmp stay visible, because the service may have left one there and need to replace it.
  const postgresSockets = ['/tmp', process.env.PGHOST ?? []]
    .flat()
    .filter((folder) => folder.startsWith('/'))
    .flatMap((folder) => socketsIn(folder, 0))
    .filter((path) => path.includes('/.s.PGSQL.'));
  return [...new Set([...bound, ...runFolders.flatMap((folder) => socketsIn(folder, runDepth)), ...postgresSockets])];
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

function read(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

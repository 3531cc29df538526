import { readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from '../../common/model/errors.ts';
import { serverMessages } from '../messages/server-messages.ts';

/** The user that a server runs as when root starts it. PostgreSQL refuses to run as root. */
export interface ServerUser {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
}

/** `nobody` comes first, because `postgres` can read the machine's real databases. */
const preferredNames = ['nobody', 'daemon', 'postgres'];

/** Matches `name:password:uid:gid:`, and captures all but the password. */
const passwdEntry = /^([^#:\n]+):[^:\n]*:(-?\d+):(-?\d+):/gm;
const executeBits = { owner: 0o100, group: 0o010, others: 0o001 };

/**
 * Picks an existing unprivileged user to run the server. Returns null if this process is not running as root.
 * @throws UsageError if root is the only user.
 */
export function pickServerUser(): ServerUser | null {
  if (process.geteuid?.() !== 0) return null;
  const user = unprivilegedUserIn(readPasswdFile());
  if (!user) throw new UsageError(serverMessages().server.local.noUser);
  return user;
}

function readPasswdFile(): string {
  try {
    return readFileSync('/etc/passwd', 'utf8');
  } catch {
    return '';
  }
}

/** Node takes user and group ids as signed 32-bit integers. */
const toNodeId = (digits: string | undefined) => Number(digits) | 0;

/** `passwd` is a text in the format of `/etc/passwd`. */
export function unprivilegedUserIn(passwd: string): ServerUser | null {
  const users = [...passwd.matchAll(passwdEntry)]
    .map(([, name = '', uid, gid]) => ({ name, uid: toNodeId(uid), gid: toNodeId(gid) }))
    .filter(({ uid, gid }) => uid !== 0 && gid !== 0);
  for (const preferredName of preferredNames) {
    const user = users.find(({ name }) => name === preferredName);
    if (user) return user;
  }
  return users[0] ?? null;
}

/** Whether the user may enter `folder` and every folder above it. */
export function canEnter(user: ServerUser, folder: string): boolean {
  for (let path = realpathSync(folder); ; path = dirname(path)) {
    const { mode, uid, gid } = statSync(path);
    let bit = executeBits.others;
    if (uid === user.uid) bit = executeBits.owner;
    else if (gid === user.gid) bit = executeBits.group;
    if ((mode & bit) === 0) return false;
    if (dirname(path) === path) return true;
  }
}

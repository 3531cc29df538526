import { accessSync, constants } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';

/** An ordinary user's PATH often lacks the folders with `sbin`. */
const systemFolders = ['/usr/bin', '/bin', '/usr/sbin', '/sbin'];

/** The absolute paths of the programs that isolation runs. A command's own PATH may lack them. */
export interface ProgramPaths {
  readonly unshare: string;
  readonly nsenter: string;
  readonly mount: string;
  /** Null if `ip` is not installed, as in minimal containers. Isolation works without it. */
  readonly ip: string | null;
}

export type IsolationProblem =
  | { readonly reason: 'not-linux' }
  | { readonly reason: 'no-program'; readonly program: string }
  /** `detail` is the error message from the OS. */
  | { readonly reason: 'refused'; readonly detail: string };

export class CannotIsolate extends Error {
  readonly problem: IsolationProblem;

  constructor(problem: IsolationProblem) {
    super(problem.reason === 'refused' ? problem.detail : problem.reason);
    this.problem = problem;
  }
}

/** @throws CannotIsolate */
export function findPrograms(folders = [...(process.env.PATH ?? '').split(delimiter), ...systemFolders]): ProgramPaths {
  if (process.platform !== 'linux') throw new CannotIsolate({ reason: 'not-linux' });
  const find = (name: string) =>
    folders
      .filter((folder) => isAbsolute(folder))
      .map((folder) => join(folder, name))
      .find(isExecutable) ?? null;
  const findOrThrow = (program: string) => {
    const path = find(program);
    if (path === null) throw new CannotIsolate({ reason: 'no-program', program });
    return path;
  };
  return {
    unshare: findOrThrow('unshare'),
    nsenter: findOrThrow('nsenter'),
    mount: findOrThrow('mount'),
    ip: find('ip'),
  };
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

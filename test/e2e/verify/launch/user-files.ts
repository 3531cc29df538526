import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { inFolder, plain, program } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/write-files.ts';

/** The current user, and for root also an ordinary one. */
export const users = [
  { user: 'the current user', ids: {} },
  ...(process.getuid?.() === 0 ? [{ user: 'an ordinary user', ids: { uid: 21_000, gid: 21_000 } }] : []),
];

export interface UserFiles {
  readonly root: string;
  readonly env: NodeJS.ProcessEnv;
  /** Runs inbox-sim in `project`. `text` is its standard output on one line. */
  run(args: readonly string[], env?: NodeJS.ProcessEnv): Promise<{ code: number | null; text: string; err: string }>;
  /** Returns every file below the root. */
  read(): Record<string, string>;
}

/** Writes the files into a new folder, whose subfolders `home`, `project` and `tmp` belong to the user. */
export function withUserFiles<T>(
  files: Readonly<Record<string, string>>,
  ids: { readonly uid?: number; readonly gid?: number },
  use: (userFiles: UserFiles) => Promise<T>,
): Promise<T> {
  return inFolder(async (root) => {
    writeFiles(root, files);
    execFileSync('mkdir', ['-p', 'home', 'project', 'tmp'], { cwd: root });
    if (ids.uid !== undefined) execFileSync('chown', ['-R', `${ids.uid}:${ids.gid}`, root]);
    const env = {
      PATH: plain.PATH,
      HOME: join(root, 'home'),
      TMPDIR: join(root, 'tmp'),
      XDG_STATE_HOME: '/dev/null',
      NODE_DISABLE_COMPILE_CACHE: '1',
    };
    const run: UserFiles['run'] = async (args, moreEnv) => {
      const { code, out, err } = await program(args, {
        cwd: join(root, 'project'),
        env: { ...env, ...moreEnv },
        ...ids,
      });
      return { code, text: out.replace(/\s+/g, ' '), err };
    };
    const read = () => {
      const entries = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
      const paths = entries.map(({ parentPath, name }) => join(parentPath, name));
      return Object.fromEntries(paths.map((path) => [relative(root, path), readFileSync(path, 'utf8')]));
    };
    return use({ root, env, run, read });
  });
}

// Decides which folders isolation protects, and which paths in them stay real.

import { existsSync, mkdirSync, realpathSync } from 'node:fs';
import { userInfo } from 'node:os';
import { isAbsolute, join, relative, sep } from 'node:path';

export interface FileRequest {
  /** The working folders of the commands. HOME is always protected. */
  readonly folders: readonly string[];
  /** The paths whose writes the user keeps. */
  readonly keptPaths: readonly string[];
  /** The shell commands, which show what compilers will run. */
  readonly commands: readonly string[];
}

/** Real paths that exist. A folder comes before what is inside it. */
export interface FilePlan {
  readonly folders: readonly string[];
  readonly keptPaths: readonly string[];
}

interface CompilerCache {
  readonly path: string;
  /** Only an existing path can be kept, so the cache is created if a command runs this compiler. */
  readonly compiler?: string;
}

/** Whether the path is the folder, or is below it. */
export function isInside(path: string, folder: string): boolean {
  return relative(folder, path).split(sep)[0] !== '..';
}

export function planFiles(request: FileRequest, runFolder: string, env: NodeJS.ProcessEnv): FilePlan {
  const caches = listCompilerCaches(request.folders, env).filter(({ path }) => isAbsolute(path));
  const programs = new Set(request.commands.flatMap((command) => command.match(/[\w.-]+(?=\s)/g) ?? []));
  for (const { path, compiler } of caches) if (compiler && programs.has(compiler)) createCache(path);
  const keptPaths = resolvePaths([runFolder, ...request.keptPaths, ...caches.map(({ path }) => path)]);
  const folders = resolvePaths([...listHomeFolders(env), ...request.folders]);
  return { folders: folders.filter((folder) => !keptPaths.some((kept) => isInside(folder, kept))), keptPaths };
}

/** The JVM and ssh take the home folder from the user's account, and ignore the variable. */
function listHomeFolders({ HOME }: NodeJS.ProcessEnv): string[] {
  const folders = HOME ? [HOME] : [];
  try {
    return [...folders, userInfo().homedir];
  } catch {
    // A container may run under an id that has no account.
    return folders;
  }
}

/** Python keeps its cache beside each source file, so `FileView` saves that one. */
function listCompilerCaches(folders: readonly string[], env: NodeJS.ProcessEnv): CompilerCache[] {
  const home = env.HOME ?? '';
  const cacheHome = env.XDG_CACHE_HOME || join(home, '.cache');
  const [goPath] = (env.GOPATH ?? '').split(':');
  const crates = folders.filter((folder) => existsSync(join(folder, 'Cargo.toml')));
  return [
    { path: env.GOCACHE || join(cacheHome, 'go-build'), compiler: 'go' },
    { path: env.GOMODCACHE || join(goPath || join(home, 'go'), 'pkg/mod') },
    // Every `go` command updates its counters here.
    { path: join(env.XDG_CONFIG_HOME || join(home, '.config'), 'go/telemetry') },
    ...crates.map((crate) => ({ path: env.CARGO_TARGET_DIR || join(crate, 'target'), compiler: 'cargo' })),
    { path: join(env.CARGO_HOME || join(home, '.cargo'), 'registry') },
    { path: join(env.GRADLE_USER_HOME || join(home, '.gradle'), 'caches') },
    { path: env.DENO_DIR || join(cacheHome, 'deno'), compiler: 'deno' },
    ...['ccache', 'sccache', 'zig'].map((name) => ({ path: join(cacheHome, name) })),
  ];
}

function createCache(path: string): void {
  try {
    mkdirSync(path, { recursive: true });
  } catch {
    // The compiler then creates it among the changes that are discarded.
  }
}

function resolvePaths(paths: readonly string[]): string[] {
  const realPaths = paths.filter((path) => isAbsolute(path) && existsSync(path)).map((path) => realpathSync(path));
  return [...new Set(realPaths)].sort();
}
